//! Combines a user's files, options and cluster into one question for the models.

mod files;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::{bail, ensure};
use bellwether_model::guarantees::advice::{Anomaly, Answer, Change, Log, Setup, Topic};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::Acks;

use self::files::{Candidate, File, PARTIAL, is_called, note, selected, weakest};
use crate::claim::{Claim, Guarantee};
use crate::clients::{ACKS, Client};
use crate::command_config;
use crate::found::{self, Application, Cluster, Config, Spelling};
use crate::judge::membership::Membership;
use crate::place::{Place, abbreviated, printable};
use crate::repository::STDIN;
use crate::running;
pub use crate::server::internal_name;
use crate::server::{self, REPLICATION_FACTOR, Server, UNCLEAN, log_of};
use crate::settings::{Checked, Entry, Kind, Note, Notes, Origin};
use crate::storage::{self, Hazard, Storage, UNREAD_RECORDS};
use crate::version::Version;

/// Picks an application's producer or its consumer.
type Role = fn(&Application) -> &Option<Config>;
const PRODUCER: Role = |both| &both.producer;
const CONSUMER: Role = |both| &both.consumer;

const UNREAD_CONTROLLERS: &str = "The controllers' settings were not read, because no broker shows them. If their files \
     have unclean.leader.election.enable=true, any acknowledged record may be lost. Once you have checked that they do \
     not, add --topic-config unclean.leader.election.enable=false.";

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
    /// The number of racks over which the replicas are spread, in place of what the files or the cluster show.
    pub racks: Option<u32>,
    /// The file with the producer's settings.
    pub producer: Option<&'a Path>,
    /// The file with the consumer's settings.
    pub consumer: Option<&'a Path>,
    /// The client of a plain list of settings. Without it, the keys decide. A framework's file names its own.
    pub client: Option<Client>,
    /// Words that choose among the clusters, profiles or channels of a file.
    pub select: &'a [String],
    /// The version of a cluster whose file names none.
    pub version: Option<Version>,
    /// How many crashes may lose unflushed data.
    pub crashes_with_data_loss: u32,
    /// Whether to ask about Apache Kafka's protocol or about Bellwether's.
    pub protocol: Protocol,
    /// The guarantees that must hold. Reading fails if they may depend on a setting that was not understood.
    pub required: &'a [Guarantee],
}

/// The settings that the models are asked about.
pub struct Question {
    /// Whether the answers are for Apache Kafka's protocol or for Bellwether's.
    pub protocol: Protocol,
    /// The producer's client.
    pub client: Client,
    consumer_client: Client,
    /// The settings of the cluster and its clients. `setup.topic` describes a new topic: the brokers' defaults, with
    /// the request's overrides.
    pub setup: Setup,
    /// Whether the request overrides the replication factor.
    has_replicas: bool,
    /// Whether a topic with the brokers' defaults gets an answer even if there are `topics`. Files may list only some.
    pub(crate) has_new_topic: bool,
    /// The topics of a running cluster or of a file, including the internal ones. `None` if neither lists any.
    pub topics: Option<BTreeMap<String, Topic>>,
    /// The topics whose settings could not be read, each with the error.
    pub unread: BTreeMap<String, String>,
    pub(crate) storage: Storage,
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
            let repair = self.claim(answer.anomaly).departure(answer)?.repair(&self.setup.producer);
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
        let paths = [self.config, self.producer, self.consumer];
        let from_stdin = paths.into_iter().filter(|path| *path == Some(Path::new(STDIN)));
        ensure!(from_stdin.count() < 2, "only one file can be standard input");
        let files @ [config, producer, consumer] =
            [&File::read(self.config)?, &File::read(self.producer)?, &File::read(self.consumer)?];
        self.check_selection(files)?;
        of_brokers.all.clone_from(&config.notes);
        check_role(producer, PRODUCER, "producer", &mut of_producer);
        check_role(consumer, CONSUMER, "consumer", &mut of_consumer);

        // A framework's file configures each client that has no file of its own.
        let shared = [producer, consumer, config].into_iter().find(|file| !file.applications.is_empty());
        let [producer, consumer] = [(producer, self.producer), (consumer, self.consumer)]
            .map(|(own, path)| shared.filter(|_| path.is_none()).unwrap_or(own));
        let (client, producer) = self.client(producer, PRODUCER, Client::producer, &mut of_producer, |one| {
            (one.acks != Acks::None, one.acks == Acks::All, one.is_idempotent(), one.transactional)
        })?;
        if let Some((why, _)) = client.refusal(&producer) {
            bail!("the client {} would not start: {why}", client.name());
        }
        let (consumer_client, consumer) =
            self.client(consumer, CONSUMER, Client::consumer, &mut of_consumer, |one| {
                (!one.commits_first, !one.resets_to_latest, one.read_committed)
            })?;

        let clusters = selected(self.select, config.clusters.iter(), |cluster| &cluster.name);
        let (server, mut topics, unread, storage) = if self.bootstrap.is_empty() {
            let server = self.server(config, &clusters, &mut of_brokers)?;
            let membership = Membership::of(&config.clusters);
            let is_selected = |nth: &usize| clusters.iter().any(|one| std::ptr::eq(*one, &config.clusters[*nth]));
            let mut topics: Vec<_> = files.iter().flat_map(|file| &file.topics).collect();
            topics.retain(|topic| {
                let homes = topic.cluster.as_ref().map_or(&[][..], |name| membership.named(name, &topic.config.place));
                homes.is_empty() || homes.iter().any(is_selected)
            });
            let storage = storage_of(config, &clusters, &topics, &mut of_brokers);
            (server, topics_of(&topics, &server, &mut of_topic)?, BTreeMap::new(), storage)
        } else {
            let cluster = self.running_cluster(&mut of_brokers)?;
            (cluster.server, Some(cluster.topics), cluster.unread, cluster.storage)
        };
        of_topic.all.extend(retention_note(self.topic_config));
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
        let own = topics.iter().flatten().filter(|(name, _)| log_of(name) == Log::Topic).map(|(_, topic)| topic);
        let most = own.fold(setup.topic.replicas, |most, topic| most.max(topic.replicas));
        for cluster in clusters.iter().filter(|cluster| cluster.brokers.is_some_and(|brokers| brokers < most)) {
            let text = format!("The cluster has too few brokers for {most} replicas.");
            of_brokers.all.push(note(Kind::Unread, &cluster.config.place, text));
        }
        for notes in [&mut of_producer, &mut of_consumer, &mut of_brokers] {
            let used =
                notes.used.iter().filter(|used| files.iter().any(|file| file.placeholders.contains(&used.origin)));
            notes.all.extend(used.map(|used| used.note("is a placeholder, whose default was used.")));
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
            has_new_topic: self.bootstrap.is_empty() && (config.topics.is_empty() || !clusters.is_empty()),
            topics,
            unread,
            storage: self.storage_with_options(storage),
            sources: parts
                .iter()
                .flat_map(|(part, notes)| notes.used.iter().map(|used| (*part, used.clone())))
                .collect(),
            notes: distinct(notes()),
            has_unread_settings: notes().any(Note::may_change_answers),
        })
    }

    fn running_cluster(&self, notes: &mut Notes) -> anyhow::Result<running::Cluster> {
        let mut cluster = running::read(&self.bootstrap, command_config::read(self.command_config)?, notes)?;
        // Only the controller decides on unclean elections, and a topic's own setting overrides the controller's.
        if cluster.has_unread_controllers && !self.topic_config.iter().any(|entry| entry.key == UNCLEAN) {
            notes.push(UNREAD_CONTROLLERS.to_owned());
            if self.required.iter().any(|guarantee| guarantee.forbids(Anomaly::Lost(Log::Topic))) {
                cluster.unread.insert("the controllers".to_owned(), "their settings could not be read".to_owned());
            }
        }
        Ok(cluster)
    }

    fn storage_with_options(&self, mut storage: Storage) -> Storage {
        if self.racks.is_some() || self.replicas.is_some() {
            storage.racks = self.racks.or(storage.racks);
            storage.largest_shares.clear();
        }
        if let Some(flushes) = storage::flushes(self.topic_config) {
            storage.flushes_by_default = flushes;
            storage.flushing.clear();
        }
        storage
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

    /// Reads the producer or the consumer of a file, as `role` chooses.
    fn client<T: PartialEq, S: Ord>(
        &self,
        file: &File,
        role: Role,
        read: fn(Client, Vec<Entry>, &mut Notes) -> Checked<T>,
        notes: &mut Notes,
        strength: fn(&T) -> S,
    ) -> anyhow::Result<(Client, T)> {
        notes.all.extend(file.notes.iter().cloned());
        let mut candidates = Vec::new();
        let with_role = file.applications.iter().filter(|application| role(application).is_some());
        for application in selected(self.select, with_role, |application| &application.name) {
            let (Some(config), client) = (role(application), application.client) else { continue };
            let (name, mut notes) = (&application.name, Notes::default());
            ensure!(
                self.client.is_none_or(|given| given == client),
                "{} uses --client {}",
                printable(name),
                client.name()
            );
            let meaning = (client, read(client, config.entries.clone(), &mut notes)?);
            // Of the Java producer's settings, only acks can lose a record.
            let has_acks = client == Client::Java && notes.source(ACKS).and_then(Entry::place).is_some();
            let needs_only_acks = !self.required.is_empty()
                && self.required.iter().all(|one| matches!(one, Guarantee::NoLoss | Guarantee::AtLeastOnce));
            let is_partial = config.is_partial && !(has_acks && needs_only_acks);
            candidates.push(Candidate { name, config, is_partial, meaning, notes });
        }
        if let Some(chosen) = weakest(candidates, |(_, meaning)| strength(meaning), notes) {
            return Ok(chosen);
        }
        let shown = file.client.or(file.applications.first().map(|application| application.client));
        let client = self.client.or(shown).unwrap_or(Client::Java);
        if self.client.is_none() && file.client.is_some_and(|shown| shown != Client::Java) {
            notes.push(format!("The settings seem to be those of {}. Choose another with --client.", client.title()));
        }
        Ok((client, read(client, file.plain.clone(), notes)?))
    }

    fn server(&self, file: &File, clusters: &[&Cluster], notes: &mut Notes) -> anyhow::Result<Server> {
        let plain = Config::new(&Place::of_file(""), file.plain.clone(), Spelling::prefixed(""));
        let plain = Cluster::new(String::new(), plain);
        let mut candidates = Vec::new();
        for cluster in clusters.iter().copied().chain(clusters.is_empty().then_some(&plain)) {
            let (config, mut notes) = (&cluster.config, Notes::default());
            let meaning = server::server(config.entries.clone(), cluster.version(self.version).0, &mut notes)?;
            candidates.push(Candidate { name: &cluster.name, config, is_partial: config.is_partial, meaning, notes });
        }
        let strength = |Server { topic, elr, .. }: &Server| (!topic.unclean, topic.effective_min_isr(), *elr);
        weakest(candidates, strength, notes).ok_or_else(|| anyhow::anyhow!("--select chooses no cluster"))
    }

    fn with_options(&self, topic: Topic, notes: &mut Notes) -> Checked<Topic> {
        let origin = Origin::Other("--replicas".to_owned());
        let replicas = self.replicas.map(|count| Entry {
            origin,
            key: REPLICATION_FACTOR.into(),
            value: count.to_string().into(),
        });
        server::topic(topic, self.topic_config.iter().cloned().chain(replicas).collect(), notes)
    }
}

/// The settings of these topics, on a cluster with these defaults.
fn topics_of(all: &[&found::Topic], server: &Server, notes: &mut Notes) -> Checked<Option<BTreeMap<String, Topic>>> {
    let mut topics = BTreeMap::new();
    for topic in all {
        let mut name = topic.name.trim_start_matches("topic ").to_owned();
        let default = match log_of(&name) {
            Log::Topic => server.topic,
            Log::Offsets => server.offsets,
            Log::Transactions => server.transactions,
        };
        let own = server::topic(default, topic.config.entries.clone(), notes)?;
        while topics.get(&name).is_some_and(|other| *other != own) {
            name = format!("{name} ({})", topic.config.place);
        }
        topics.insert(name, own);
        notes.all.extend(topic.config.is_partial.then(|| note(Kind::Unread, &topic.config.place, PARTIAL)));
    }
    Ok((!topics.is_empty()).then_some(topics))
}

/// What the files say about storage. `clusters` are the selected ones, each of which may be one broker.
fn storage_of(config: &File, clusters: &[&Cluster], topics: &[&found::Topic], notes: &mut Notes) -> Storage {
    let mut brokers = Vec::from_iter(clusters.iter().map(|cluster| &cluster.config.entries));
    brokers.extend(clusters.is_empty().then_some(&config.plain));
    let mut storage = Storage::default();
    let is_one_cluster = clusters.windows(2).all(|pair| pair[0].identity() == pair[1].identity());
    storage.racks = storage::count_racks(clusters).filter(|_| is_one_cluster);
    storage.flushes_by_default = brokers.iter().all(|entries| storage::flushes(entries) == Some(true));
    storage.ephemeral = clusters.iter().find_map(|cluster| cluster.ephemeral.as_ref()).map(Hazard::ephemeral_storage);
    notes.all.extend(brokers.iter().find_map(|entries| retention_note(entries)));
    for topic in topics {
        storage.add_topic(topic.name.trim_start_matches("topic "), &topic.config.entries);
        notes.all.extend(retention_note(&topic.config.entries));
    }
    storage
}

fn retention_note(entries: &[Entry]) -> Option<Note> {
    storage::short_retention(entries).map(|entry| entry.note(&format!("was not explored: {UNREAD_RECORDS}.")))
}

/// Adds a note if a file was given for a client, and a reader found only other things in it.
fn check_role(file: &File, role: Role, word: &str, notes: &mut Notes) {
    // Without any settings, Spring Boot's clients have the defaults of the Java client.
    let has_role = |one: &Application| role(one).is_some() || one.name.starts_with("the Spring application");
    if let Some(place) = file.recognised.as_ref().filter(|_| !file.applications.iter().any(has_role)) {
        notes.all.push(note(Kind::Unread, place, format!("No {word} was recognised in this file.")));
    }
}

/// A file that serves both clients is read twice, so its notes come twice.
fn distinct<'a>(notes: impl Iterator<Item = &'a Note>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    notes.map(Note::to_string).filter(|note| seen.insert(note.clone())).collect()
}
