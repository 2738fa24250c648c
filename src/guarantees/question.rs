//! The options with which users ask about their own settings, and what their files and their cluster say.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::ensure;
use bellwether_broker::HostPort;
use bellwether_model::guarantees::advice::{Log, MOST_LOSSY_STOPS, Setup, Topic};
use bellwether_model::kafka::Protocol;

use super::clients::Client;
use super::{cluster, server, spring};
use crate::check::As;
use crate::settings::{Entry, Notes, file};

#[derive(clap::Args, PartialEq, Debug, Default)]
#[group(id = "own", multiple = true, conflicts_with_all = ["models", "write", "check"])]
#[command(next_help_heading = "Your own settings")]
pub(super) struct OwnArgs {
    /// The brokers' server.properties [default: Kafka's defaults]
    #[arg(long, value_name = "FILE", conflicts_with = "bootstrap")]
    config: Option<PathBuf>,
    /// Read the settings of every topic from this running cluster. Nothing is changed
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',')]
    bootstrap: Vec<HostPort>,
    /// Kafka's usual file for the client that reads the cluster, with its TLS and SASL
    #[arg(long, value_name = "FILE", requires = "bootstrap")]
    command_config: Option<PathBuf>,
    /// A setting of the topic; with --bootstrap, pretend that your topics have it
    #[arg(long, value_name = "KEY=VALUE", value_parser = topic_entry)]
    topic_config: Vec<Entry>,
    /// The topic's replication factor [default: default.replication.factor]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=i64::from(i16::MAX)))]
    replicas: Option<u32>,
    /// The producer's settings: properties, YAML or JSON. A Spring application's file also configures the consumer
    #[arg(long, value_name = "FILE")]
    producer: Option<PathBuf>,
    /// The consumer's settings
    #[arg(long, value_name = "FILE")]
    consumer: Option<PathBuf>,
    /// The client whose defaults and spellings apply [default: java]
    #[arg(long, value_enum, ignore_case = true)]
    client: Option<Client>,
    /// How many stops may lose unflushed records, at most 2 [default: 1]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(0..=i64::from(MOST_LOSSY_STOPS)))]
    lossy_stops: Option<u32>,
    /// The protocol [default: design]
    #[arg(long = "as", value_enum)]
    protocol: Option<As>,
    /// Exit with 1 unless these promises hold
    #[arg(long, value_enum, value_name = "PROMISE,…", value_delimiter = ',')]
    pub(super) require: Vec<Promise>,
    /// Also write the answers as a page, with a sequence diagram of each example
    #[arg(long, value_name = "FILE")]
    pub(super) html: Option<PathBuf>,
    /// Also write the first example in the Informal Trace Format of Quint and Apalache
    #[arg(long, value_name = "FILE")]
    pub(super) itf: Option<PathBuf>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub(super) enum Promise {
    /// No acknowledged record is lost; with --bootstrap, in any topic that exists
    NoLoss,
    /// The producer's retries write no record twice
    NoDuplicate,
    /// They write no record after a later one
    InOrder,
    /// no-loss, and a group misses no record
    AtLeastOnce,
    /// at-least-once and no-duplicate, no output appears twice, and no transaction's state is lost
    ExactlyOnce,
}

fn topic_entry(text: &str) -> Result<Entry, String> {
    let (key, value) = text.split_once('=').ok_or("expected KEY=VALUE")?;
    Ok(Entry { place: "--topic-config".to_owned(), key: key.trim().to_owned(), value: value.to_owned() })
}

/// What is asked.
pub(super) struct Question {
    pub(super) protocol: Protocol,
    pub(super) client: Client,
    /// Its topic is a new one, with the brokers' defaults and the options.
    pub(super) setup: Setup,
    /// Whether the options set the replication factor.
    has_replicas: bool,
    /// The topics of a cluster, including the internal ones; None for files.
    pub(super) topics: Option<BTreeMap<String, Topic>>,
    /// The topics whose settings could not be read, each with the error.
    pub(super) unread: BTreeMap<String, String>,
    pub(super) notes: Vec<String>,
}

impl Question {
    /// Whether the cluster has this log, or the options describe it, so that the brokers' defaults do not.
    pub(super) fn exists(&self, log: Log) -> bool {
        let mut names = self.topics.iter().flat_map(BTreeMap::keys);
        log == Log::Topic && self.has_replicas || names.any(|name| log_of(name) == log)
    }
}

pub(super) fn log_of(topic: &str) -> Log {
    [Log::Offsets, Log::Transactions]
        .into_iter()
        .find(|log| server::internal_name(*log) == Some(topic))
        .unwrap_or(Log::Topic)
}

fn documents(path: Option<&Path>, notes: &mut Notes) -> anyhow::Result<Vec<Vec<Entry>>> {
    path.map_or(Ok(Vec::new()), |path| file::read_with_notes(path, notes))
}

impl OwnArgs {
    pub(super) fn read(&self) -> anyhow::Result<Question> {
        let (client, [mut notes, mut of_consumer]) = (self.client.unwrap_or(Client::Java), <[Notes; 2]>::default());
        let config = documents(self.config.as_deref(), &mut notes)?;
        let producer = documents(self.producer.as_deref(), &mut notes)?;
        let consumer = documents(self.consumer.as_deref(), &mut of_consumer)?;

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
        if self.require.iter().any(|promise| matches!(promise, Promise::AtLeastOnce | Promise::ExactlyOnce)) {
            notes.unread.append(&mut of_consumer.unread);
        }

        let (server, mut topics, unread) = if self.bootstrap.is_empty() {
            (server::server(config.concat(), &mut notes)?, None, BTreeMap::new())
        } else {
            let addresses: Vec<String> = self.bootstrap.iter().map(HostPort::to_string).collect();
            let login = documents(self.command_config.as_deref(), &mut Notes::default())?.concat();
            let cluster = cluster::read(&addresses, login, &mut notes)?;
            (cluster.server, Some(cluster.topics), cluster.unread)
        };
        let with_options = |topic: Topic, notes: &mut Notes| {
            let replicas = self.replicas.unwrap_or(topic.replicas);
            server::topic(Topic { replicas, ..topic }, self.topic_config.clone(), notes)
        };
        let mut setup = Setup {
            topic: with_options(server.topic, &mut notes)?,
            offsets: server.offsets,
            transactions: server.transactions,
            elr: server.elr,
            kip_890: server.kip_890,
            lossy_stops: self.lossy_stops.unwrap_or(1),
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
            // One file may be read for both clients.
            let mut seen = std::collections::BTreeSet::new();
            notes.retain(|note| seen.insert(note.clone()));
            notes
        });
        ensure!(
            self.require.is_empty() || not_read.is_empty(),
            "--require cannot be checked, because the answers may depend on what was not read:\n  {}\nWrite the settings into a \
             properties file, under the client's own names.",
            not_read.join("\n  ")
        );
        let protocol = self.protocol.map_or(Protocol::Design, Protocol::from);
        Ok(Question { protocol, client, setup, has_replicas: self.replicas.is_some(), topics, unread, notes })
    }
}
