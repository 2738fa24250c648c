//! Combines a user's files, options and cluster into one question for the models.

mod files;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{bail, ensure};
use bellwether_model::guarantees::advice::{Anomaly, Answer, Change, Log, Setup, Topic};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::Acks;

use self::files::{Candidate, File, weakest};
use crate::answers::{Claim, Guarantee};
use crate::clients::Client;
use crate::found::{Application, Cluster, Config, REPLICATION_FACTOR, Spelling};
use crate::running;
pub use crate::server::internal_name;
use crate::server::{self, Server, log_of};
use crate::settings::{self, Checked, Entry, Note, Notes, Origin, abbreviated, printable};
use crate::source::Place;
use crate::version::Version;

/// Where the settings come from, and what to assume. A missing file stands for the defaults.
pub struct Request<'a> {
    /// The brokers' settings.
    pub config: Option<&'a Path>,
    /// Addresses of a running cluster. If there are any, the cluster is read instead of `config`.
    pub bootstrap: Vec<String>,
    /// The settings for connecting to that cluster.
    pub command_config: Option<&'a Path>,
    /// Topic settings that override those of the brokers and of existing topics.
    pub topic_config: &'a [Entry],
    /// A replication factor that overrides the default and that of existing topics.
    pub replicas: Option<u32>,
    pub producer: Option<&'a Path>,
    pub consumer: Option<&'a Path>,
    /// The client of a plain list of settings. A framework's file names its own.
    pub client: Option<Client>,
    /// Words that choose among the clusters, profiles or channels of a file.
    pub select: &'a [String],
    /// The version of a cluster whose file names none.
    pub version: Option<Version>,
    /// How many crashes may lose unflushed data.
    pub crashes_with_data_loss: u32,
    pub protocol: Protocol,
    /// The guarantees that must hold. Reading fails if they may depend on a setting that was not understood.
    pub required: &'a [Guarantee],
}

/// The settings that the models are asked about.
pub struct Question {
    pub protocol: Protocol,
    /// The producer's client.
    pub client: Client,
    consumer_client: Client,
    /// The settings of the cluster and its clients. `setup.topic` describes a new topic: the brokers' defaults, with
    /// the request's overrides.
    pub setup: Setup,
    /// Whether the request overrides the replication factor.
    has_replicas: bool,
    /// The topics of a running cluster or of a file, including the internal ones. `None` if neither lists any.
    pub topics: Option<BTreeMap<String, Topic>>,
    /// The topics whose settings could not be read, each with the error.
    pub unread: BTreeMap<String, String>,
    /// Each setting that the answers depend on, with what it belongs to: `brokers`, `topic`, `producer` or `consumer`.
    pub sources: Vec<(&'static str, Entry)>,
    /// Messages for the user about how the settings were read.
    pub notes: Vec<String>,
    /// Whether any note reports a setting that was not read and that could change an answer.
    pub has_unread_settings: bool,
}

impl Question {
    /// The settings that this user would have to write to rule out the answer's anomaly.
    pub fn repair(&self, answer: &Answer) -> Option<Vec<String>> {
        let of_departure = || {
            let spelled = |(name, value): &(&str, &str)| <[String; 2]>::from(self.client.spell(name, value)).join("=");
            let repair = self.claim(answer.anomaly).departure(answer)?.repair;
            (!repair.is_empty()).then(|| repair.iter().map(spelled).collect())
        };
        answer.remedy.as_ref().map(|changes| self.describe(changes)).or_else(of_departure)
    }

    fn describe(&self, changes: &[Change]) -> Vec<String> {
        let of_client = |change| match change {
            Change::CommitAfter | Change::ResetToEarliest | Change::ReadCommitted => {
                self.consumer_client.describe(change)
            }
            _ => self.client.describe(change),
        };
        let of_cluster = |change| server::describe(change, |log| self.exists(log));
        changes.iter().map(|&change| of_cluster(change).unwrap_or_else(|| of_client(change))).collect()
    }

    /// The claim that the anomaly cannot happen with these settings.
    pub fn claim(&self, anomaly: Anomaly) -> Claim {
        Claim { client: self.client, setup: self.setup, anomaly }
    }

    /// Whether the cluster has this log, or the request describes it. The brokers' defaults then do not apply to it.
    fn exists(&self, log: Log) -> bool {
        let mut names = self.topics.iter().flat_map(BTreeMap::keys);
        log == Log::Topic && self.has_replicas || names.any(|name| log_of(name) == log)
    }
}

impl Request<'_> {
    /// Reads the files and the cluster.
    pub fn read(&self) -> anyhow::Result<Question> {
        let [mut of_brokers, mut of_topic, mut of_producer, mut of_consumer] = <[Notes; 4]>::default();
        let config = File::read(self.config, &mut of_brokers)?;
        let producer = File::read(self.producer, &mut of_producer)?;
        let consumer = File::read(self.consumer, &mut of_consumer)?;
        self.check_selection([&config, &producer, &consumer])?;

        // A framework's file configures each client that has no file of its own.
        let shared = [&producer, &consumer, &config].into_iter().find(|file| !file.applications.is_empty());
        let [producer, consumer] = [(&producer, self.producer), (&consumer, self.consumer)]
            .map(|(own, path)| shared.filter(|_| path.is_none()).unwrap_or(own));
        let (client, producer) = self.client(
            producer,
            |both| &both.producer,
            Client::producer,
            &mut of_producer,
            |one| (one.acks != Acks::None, one.acks == Acks::All, one.is_idempotent(), one.transactional),
        )?;
        if let Some((why, _)) = client.refusal(&producer) {
            bail!("the client {} would not start: {why}", client.name());
        }
        let (consumer_client, consumer) = self.client(
            consumer,
            |both| &both.consumer,
            Client::consumer,
            &mut of_consumer,
            |one| (!one.commits_first, !one.resets_to_latest, one.read_committed),
        )?;

        let (server, mut topics, unread) = if self.bootstrap.is_empty() {
            let server = self.server(&config, &mut of_brokers)?;
            (server, topics_of(&config, &server, &mut of_topic)?, BTreeMap::new())
        } else {
            let cluster =
                running::read(&self.bootstrap, settings::client::read(self.command_config)?, &mut of_brokers)?;
            (cluster.server, Some(cluster.topics), cluster.unread)
        };
        let mut setup = Setup {
            topic: self.with_options(server.topic, &mut of_topic)?,
            offsets: server.offsets,
            transactions: server.transactions,
            elr: server.elr,
            kip_890: server.kip_890,
            crashes_with_data_loss: self.crashes_with_data_loss,
            producer,
            consumer,
        };
        for (name, topic) in topics.iter_mut().flatten() {
            match log_of(name) {
                Log::Topic => *topic = self.with_options(*topic, &mut Notes::default())?,
                Log::Offsets => setup.offsets = *topic,
                Log::Transactions => setup.transactions = *topic,
            }
        }

        let needs_consumer = self.required.iter().any(|guarantee| guarantee.forbids(Anomaly::Missed));
        let needed = [&of_producer, &of_brokers, &of_topic].into_iter().chain(needs_consumer.then_some(&of_consumer));
        let not_read = distinct(needed.flat_map(|notes| &notes.all).filter(|note| note.may_change_answers()));
        ensure!(
            self.required.is_empty() || not_read.is_empty(),
            "--require cannot be checked, because the answers may depend on what was not read:\n  {}",
            not_read.join("\n  ")
        );
        let notes = || [&of_producer, &of_consumer, &of_brokers, &of_topic].into_iter().flat_map(|notes| &notes.all);
        let parts =
            [("brokers", &of_brokers), ("topic", &of_topic), ("producer", &of_producer), ("consumer", &of_consumer)];
        Ok(Question {
            protocol: self.protocol,
            client,
            consumer_client,
            setup,
            has_replicas: self.replicas.is_some(),
            topics,
            unread,
            sources: parts
                .iter()
                .flat_map(|(part, notes)| notes.used.iter().map(|used| (*part, used.clone())))
                .collect(),
            notes: distinct(notes()),
            has_unread_settings: notes().any(Note::may_change_answers),
        })
    }

    fn check_selection(&self, files: [&File; 3]) -> anyhow::Result<()> {
        let clusters = files.iter().flat_map(|file| &file.clusters).map(|cluster| &cluster.name);
        let applications = files.iter().flat_map(|file| &file.applications).map(|application| &application.name);
        let names: Vec<String> = clusters.chain(applications).cloned().collect::<BTreeSet<_>>().into_iter().collect();
        match self.select.iter().find(|word| !names.iter().any(|name| is_called(name, word))) {
            Some(word) if names.is_empty() => bail!("--select {}: the files offer no choice", printable(word)),
            Some(word) => bail!("--select {}: the files have only {}", printable(word), abbreviated(&names)),
            None => Ok(()),
        }
    }

    /// The items that `--select` names. If it names none of them, all of them.
    fn selected<'a, T>(&self, all: impl Iterator<Item = &'a T>, name: fn(&T) -> &str) -> Vec<&'a T> {
        let matches = |item: &T| self.select.iter().filter(|word| is_called(name(item), word)).count();
        let mut all: Vec<&T> = all.collect();
        let most = all.iter().map(|item| matches(item)).max();
        all.retain(|item| Some(matches(item)) == most);
        all
    }

    /// Reads the producer or the consumer of a file, as `role` chooses.
    fn client<T: PartialEq, S: Ord>(
        &self,
        file: &File,
        role: fn(&Application) -> &Option<Config>,
        read: fn(Client, Vec<Entry>, &mut Notes) -> Checked<T>,
        notes: &mut Notes,
        strength: fn(&T) -> S,
    ) -> anyhow::Result<(Client, T)> {
        let mut candidates = Vec::new();
        let with_role = file.applications.iter().filter(|application| role(application).is_some());
        for application in self.selected(with_role, |application| &application.name) {
            let (Some(config), client) = (role(application), application.client) else { continue };
            let (name, mut notes) = (&application.name, Notes::default());
            ensure!(
                self.client.is_none_or(|given| given == client),
                "{} uses --client {}",
                printable(name),
                client.name()
            );
            let meaning = (client, read(client, config.entries.clone(), &mut notes)?);
            candidates.push(Candidate { name, config, meaning, notes });
        }
        if let Some(chosen) = weakest(candidates, |(_, meaning)| strength(meaning), notes) {
            return Ok(chosen);
        }
        let client = self.client.or(file.applications.first().map(|application| application.client));
        let client = client.unwrap_or(Client::Java);
        Ok((client, read(client, file.plain.clone(), notes)?))
    }

    fn server(&self, file: &File, notes: &mut Notes) -> anyhow::Result<Server> {
        let plain = Config::new(&Place::of_file(""), file.plain.clone(), Spelling::prefixed(""));
        let plain = [Cluster::new(String::new(), plain)];
        let clusters = if file.clusters.is_empty() { &plain[..] } else { &file.clusters };
        let mut candidates = Vec::new();
        for cluster in self.selected(clusters.iter(), |cluster| &cluster.name) {
            let (config, mut notes) = (&cluster.config, Notes::default());
            let meaning = server::server(config.entries.clone(), cluster.version(self.version).0, &mut notes)?;
            candidates.push(Candidate { name: &cluster.name, config, meaning, notes });
        }
        let strength = |Server { topic, elr, .. }: &Server| (!topic.unclean, topic.effective_min_isr(), *elr);
        weakest(candidates, strength, notes).ok_or_else(|| anyhow::anyhow!("--select chooses no cluster"))
    }

    fn with_options(&self, topic: Topic, notes: &mut Notes) -> Checked<Topic> {
        let origin = Origin::Other("--replicas".to_owned());
        let replicas =
            self.replicas.map(|count| Entry { origin, key: REPLICATION_FACTOR.into(), value: count.to_string() });
        server::topic(topic, self.topic_config.iter().cloned().chain(replicas).collect(), notes)
    }
}

/// The topics that a file lists, on a cluster with these defaults.
fn topics_of(file: &File, server: &Server, notes: &mut Notes) -> Checked<Option<BTreeMap<String, Topic>>> {
    let mut topics = BTreeMap::new();
    for topic in &file.topics {
        let mut name = topic.name.trim_start_matches("topic ").to_owned();
        let default = match log_of(&name) {
            Log::Topic => server.topic,
            Log::Offsets => server.offsets,
            Log::Transactions => server.transactions,
        };
        if topics.contains_key(&name) {
            name = format!("{name} ({})", topic.config.place);
        }
        topics.insert(name, server::topic(default, topic.config.entries.clone(), notes)?);
    }
    Ok((!topics.is_empty()).then_some(topics))
}

/// Whether `word` is the name, or one of its words.
fn is_called(name: &str, word: &str) -> bool {
    name == word || name.split([' ', '(', ')', ',']).any(|own| own == word)
}

/// A file that serves both clients is read twice, so its notes come twice.
fn distinct<'a>(notes: impl Iterator<Item = &'a Note>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    notes.map(Note::to_string).filter(|note| seen.insert(note.clone())).collect()
}
