//! Combines a user's files, options and cluster into one question for the models.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::ensure;
use bellwether_model::guarantees::advice::{Change, Log, Setup, Topic};
use bellwether_model::kafka::Protocol;

use crate::answers::Guarantee;
use crate::clients::Client;
pub use crate::readers::server::internal_name;
use crate::readers::{cluster, server, spring};
use crate::settings::{Entry, Notes, file};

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
    pub client: Client,
    /// How many crashes may lose unflushed data.
    pub crashes_with_data_loss: u32,
    pub protocol: Protocol,
    /// The guarantees that must hold. Reading fails if they may depend on a setting that was not understood.
    pub required: &'a [Guarantee],
}

/// The settings that the models are asked about.
pub struct Question {
    pub protocol: Protocol,
    pub client: Client,
    /// The settings of the cluster and its clients. `setup.topic` describes a new topic: the brokers' defaults, with
    /// the request's overrides.
    pub setup: Setup,
    /// Whether the request overrides the replication factor.
    has_replicas: bool,
    /// The topics of a running cluster, including the internal ones. `None` if only files were read.
    pub topics: Option<BTreeMap<String, Topic>>,
    /// The topics whose settings could not be read, each with the error.
    pub unread: BTreeMap<String, String>,
    /// Messages for the user about how the settings were read.
    pub notes: Vec<String>,
    /// Whether any note reports a setting that was not read and that could change an answer.
    pub has_unread_settings: bool,
}

impl Question {
    /// Describes changes as the settings that this user would have to write.
    pub fn describe(&self, changes: &[Change]) -> Vec<String> {
        let of_cluster = |change| server::describe(change, |log| self.exists(log));
        changes.iter().map(|&change| of_cluster(change).unwrap_or_else(|| self.client.describe(change))).collect()
    }

    /// Whether the cluster has this log, or the request describes it. The brokers' defaults then do not apply to it.
    fn exists(&self, log: Log) -> bool {
        let mut names = self.topics.iter().flat_map(BTreeMap::keys);
        log == Log::Topic && self.has_replicas || names.any(|name| log_of(name) == log)
    }
}

pub(crate) fn log_of(topic: &str) -> Log {
    [Log::Offsets, Log::Transactions].into_iter().find(|log| internal_name(*log) == Some(topic)).unwrap_or(Log::Topic)
}

fn documents(path: Option<&Path>, notes: &mut Notes) -> anyhow::Result<Vec<Vec<Entry>>> {
    path.map_or(Ok(Vec::new()), |path| file::read_with_notes(path, notes))
}

impl Request<'_> {
    /// Reads the files and the cluster.
    pub fn read(&self) -> anyhow::Result<Question> {
        let (client, [mut notes, mut of_consumer]) = (self.client, <[Notes; 2]>::default());
        let config = documents(self.config, &mut notes)?;
        let producer = documents(self.producer, &mut notes)?;
        let consumer = documents(self.consumer, &mut of_consumer)?;

        let application = [&producer, &consumer, &config].into_iter().find(|file| spring::is_spring(file));
        ensure!(application.is_none() || client == Client::Java, "a Spring application uses --client java");
        let entries = |own: &Vec<Vec<Entry>>, is_given: bool, role, notes: &mut Notes| {
            let file = if is_given { own } else { application.unwrap_or(own) };
            if spring::is_spring(file) { spring::client_entries(file, role, notes) } else { file.concat() }
        };
        let producer = entries(&producer, self.producer.is_some(), "producer", &mut notes);
        let consumer = entries(&consumer, self.consumer.is_some(), "consumer", &mut of_consumer);
        let (producer, consumer) =
            (client.producer(producer, &mut notes)?, client.consumer(consumer, &mut of_consumer)?);
        notes.all.append(&mut of_consumer.all);
        let has_unread_consumer_settings = !of_consumer.unread.is_empty();
        if self.required.iter().any(|guarantee| matches!(guarantee, Guarantee::AtLeastOnce | Guarantee::ExactlyOnce)) {
            notes.unread.append(&mut of_consumer.unread);
        }

        let (server, mut topics, unread) = if self.bootstrap.is_empty() {
            (server::server(config.concat(), &mut notes)?, None, BTreeMap::new())
        } else {
            let login = documents(self.command_config, &mut Notes::default())?.concat();
            let cluster = cluster::read(&self.bootstrap, login, &mut notes)?;
            (cluster.server, Some(cluster.topics), cluster.unread)
        };
        let with_options = |topic: Topic, notes: &mut Notes| {
            let replicas = self.replicas.unwrap_or(topic.replicas);
            server::topic(Topic { replicas, ..topic }, self.topic_config.to_vec(), notes)
        };
        let mut setup = Setup {
            topic: with_options(server.topic, &mut notes)?,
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
                Log::Topic => *topic = with_options(*topic, &mut Notes::default())?,
                Log::Offsets => setup.offsets = *topic,
                Log::Transactions => setup.transactions = *topic,
            }
        }
        let [notes, not_read] = [notes.all, notes.unread].map(|mut notes| {
            // A file that serves both clients is read twice, so its notes come twice.
            let mut seen = std::collections::BTreeSet::new();
            notes.retain(|note| seen.insert(note.clone()));
            notes
        });
        ensure!(
            self.required.is_empty() || not_read.is_empty(),
            "--require cannot be checked, because the answers may depend on what was not read:\n  {}\nWrite the settings into a \
             properties file, under the client's own names.",
            not_read.join("\n  ")
        );
        Ok(Question {
            protocol: self.protocol,
            client,
            setup,
            has_replicas: self.replicas.is_some(),
            topics,
            unread,
            notes,
            has_unread_settings: has_unread_consumer_settings || !not_read.is_empty(),
        })
    }
}
