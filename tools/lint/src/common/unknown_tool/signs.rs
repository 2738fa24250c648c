//! Decides whether a key is Kafka's, from its path, its neighbours and its document.
//!
//! Many systems have a replication factor, and some have acks. The nearest sign counts.

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use super::keys::{ancestors, before, before_any, listed, scope, split_last, words_of};
use crate::settings::Entry;
use crate::source::{Document, Format};

/// Words that stand for Kafka, besides those that contain its name.
const KAFKA: &str = "msk strimzi confluent confluentinc ksql ksqldb sarama kcat";
/// Other message brokers and protocols, which may have topics and acks of their own.
const BROKERS: &str = "pulsar bookkeeper nats jetstream rabbit rabbitmq amqp activemq artemis jms mqtt rocketmq nsq \
                       celery fluvio iggy pubsub";
/// Redpanda has Kafka's clients, but replicates in its own way.
const REDPANDA: &str = "redpanda redpandadata rpk";
/// Systems that have a replication factor and no topics, and words from their settings.
const STORES: &str = "cassandra scylla scylladb cql cqlsh keyspace strategy hdfs dfs hadoop hbase ozone kudu loki \
                      mimir cortex tempo pyroscope thanos ring ingester distributor alertmanager victoria \
                      victoriametrics vmcluster vminsert vmselect solr qdrant weaviate yugabyte yb arangodb \
                      aerospike influx influxdb zeebe camunda pinot druid garage ipfs hazelcast ignite nebula \
                      janusgraph clickhouse doris starrocks tarantool rethinkdb ravendb portworx longhorn ceph";
/// Keys whose values say which program is meant.
const IDENTITIES: &str = "image repository type kind class driver provider plugin chart apiversion command";
/// Keys whose values say where a cluster is. The first ones are Kafka's own.
const BOOTSTRAP: &str = "bootstrap.servers bootstrap.server metadata.broker.list broker.list seed.brokers";
const ADDRESSES: &str = "brokers broker hosts servers bootstrap cluster.name cluster";
/// A longer value is a script or a file, and its pairs are entries of their own.
const MAX_VALUE: usize = 256;

/// What a key sets.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum About {
    Client,
    Topic,
    /// Replication, but not evidently that of a topic.
    Replication,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum System {
    Kafka,
    Broker,
    Redpanda,
    Store,
}

impl System {
    fn of(word: &str) -> Option<System> {
        static ALL: LazyLock<HashMap<&str, System>> = LazyLock::new(|| {
            let lists = [
                (KAFKA, System::Kafka),
                (BROKERS, System::Broker),
                (REDPANDA, System::Redpanda),
                (STORES, System::Store),
            ];
            lists.into_iter().flat_map(|(list, system)| list.split(' ').map(move |word| (word, system))).collect()
        });
        if word.contains("kafka") { Some(System::Kafka) } else { ALL.get(word).copied() }
    }

    fn all_in(text: &str) -> impl Iterator<Item = System> {
        words_of(text).into_iter().filter_map(|word| System::of(&word))
    }

    /// Whether such a key is Kafka's if this system is nearest. `None` if the system has no such key.
    fn verdict(self, about: About) -> Option<bool> {
        match (self, about) {
            (System::Kafka, _) | (System::Redpanda, About::Client) => Some(true),
            (System::Store, About::Client | About::Topic) => None,
            _ => Some(false),
        }
    }
}

/// The systems that a document names anywhere, and those in the names of its file and nearest folders.
pub(crate) struct Background {
    anywhere: BTreeSet<System>,
    in_name: BTreeSet<System>,
    is_variables: bool,
}

impl Background {
    pub(crate) fn of(document: &Document) -> Background {
        let names = [Some(&document.name), document.owner.as_ref(), document.image.as_ref()];
        let in_name: BTreeSet<_> = names.into_iter().flatten().flat_map(|name| System::all_in(name)).collect();
        let folders = document.folder.iter().rev().take(3).map(|folder| folder.to_string_lossy());
        let is_variables = document.format == Format::Variables;
        let variables = if is_variables { document.entries() } else { Vec::new() };
        let texts = folders.chain([(*document.text).into()]);
        let texts = texts.chain(variables.iter().flat_map(|entry| [(&entry.key).into(), entry.value.as_str().into()]));
        let words: BTreeSet<String> = texts.flat_map(|text| words_of(&text)).collect();
        let anywhere = words.iter().filter_map(|word| System::of(word)).chain(in_name.iter().copied()).collect();
        Background { anywhere, in_name, is_variables }
    }
}

/// The signs in one part of a document.
pub(crate) struct Signs<'a> {
    background: &'a Background,
    /// The systems that the keys and values of each scope name.
    neighbours: HashMap<&'a str, BTreeSet<System>>,
    addresses: HashMap<&'a str, &'a Entry>,
}

impl<'a> Signs<'a> {
    pub(crate) fn new(background: &'a Background, entries: &'a [Entry]) -> Self {
        let mut signs = Signs { background, neighbours: HashMap::new(), addresses: HashMap::new() };
        for entry in entries.iter().filter(|entry| entry.value.len() <= MAX_VALUE) {
            let key = entry.key.strip_suffix("[0]").unwrap_or(&entry.key);
            let ((mapping, last), bootstrap) = (split_last(key), before_any(key, BOOTSTRAP));
            let address = bootstrap.or_else(|| before_any(key, ADDRESSES));
            if let Some(prefix) = address.filter(|_| entry.value.contains(|c: char| !c.is_ascii_digit())) {
                // Variables of one program share a prefix, or stand next to others that have none.
                let above = before(prefix, "kafka").filter(|_| background.is_variables);
                for prefix in [prefix].into_iter().chain(above) {
                    signs.addresses.entry(scope(prefix)).or_insert(entry);
                }
            }
            // A topic or a host can be named after any system, so most values count only in favour of Kafka.
            let is_identity = listed(IDENTITIES, &last.to_ascii_lowercase());
            let of_value = System::all_in(&entry.value).filter(|system| is_identity || *system == System::Kafka);
            let of_key = System::all_in(last).filter(|system| background.is_variables || *system == System::Kafka);
            let is_kafkas = bootstrap.is_some() || entry.value.contains(":9092");
            let systems: Vec<System> = of_value.chain(of_key).chain(is_kafkas.then_some(System::Kafka)).collect();
            if !systems.is_empty() {
                let mapping = if background.is_variables { mapping } else { address.unwrap_or(mapping) };
                signs.neighbours.entry(scope(mapping)).or_default().extend(systems);
            }
        }
        signs
    }

    /// Whether the key with this prefix is Kafka's. `None` if nothing nearby shows it.
    pub(crate) fn nearby(&self, prefix: &str, about: About) -> Option<bool> {
        let at = |scope: &str| {
            let verdicts: Vec<bool> = self.neighbours.get(scope)?.iter().filter_map(|one| one.verdict(about)).collect();
            let is_mixed = verdicts.contains(&true) && verdicts.contains(&false);
            if is_mixed { Some(about != About::Replication) } else { verdicts.first().copied() }
        };
        let words = words_of(prefix);
        let last_of = |words: &[String]| words.iter().rev().find_map(|word| System::of(word)?.verdict(about));
        // After such a word come the names of topics and producers, which can be anything.
        let names = words.iter().position(|word| listed("topic topics producer producers consumer consumers", word));
        let (path, names) = words.split_at(names.unwrap_or(words.len()));
        // A command or a type says more than the name of the service that it stands in.
        let own = at(scope(prefix)).filter(|is_kafkas| !is_kafkas || scope(prefix).ends_with(']'));
        let in_name = || self.background.in_name.iter().find_map(|system| system.verdict(about));
        own.or_else(|| last_of(path))
            .or_else(|| last_of(names).filter(|is_kafkas| *is_kafkas || about == About::Client))
            .or_else(|| ancestors(scope(prefix)).find_map(at))
            .or_else(in_name)
    }

    /// Whether the document names Kafka and no other system with such a key. `None` if it names neither.
    pub(crate) fn anywhere(&self, about: About) -> Option<bool> {
        let all = &self.background.anywhere;
        let has_kafka = all.contains(&System::Kafka);
        let has_other = all.iter().any(|system| system.verdict(about) == Some(false));
        (has_kafka || has_other).then_some(has_kafka && (!has_other || about != About::Replication))
    }

    /// The nearest entry that names a cluster.
    pub(crate) fn address(&self, prefix: &str) -> Option<&'a Entry> {
        ancestors(scope(prefix)).find_map(|scope| self.addresses.get(scope).copied())
    }
}
