//! Reads a Connect worker: the clients that it gives to connectors, and its three storage topics.
//!
//! The defaults are those of `Worker` and `DistributedConfig` in Kafka 4.4. Connect switches idempotence off since
//! 3.0.2 and 3.1.1, and has exactly-once source connectors since 3.3.

use crate::clients::{ACKS, AUTO_COMMIT, IDEMPOTENCE, IN_FLIGHT, ISOLATION, RESET, RETRIES, TRANSACTIONAL_ID};
use crate::common::prefixed::{self, Keys, OF_CONSUMERS, OF_PRODUCERS, OF_TOPICS};
use crate::found::Found;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

pub(super) const CONNECT: &str = "Kafka Connect";
pub(super) const EXACTLY_ONCE: &str = "exactly.once.source.support";
/// The prefixes of the storage topics' settings.
pub(super) const STORES: [&str; 3] = ["config.storage.", "offset.storage.", "status.storage."];

const PRODUCER_DEFAULTS: [(&str, &str); 3] = [(ACKS, "all"), (IDEMPOTENCE, "false"), (IN_FLIGHT, "1")];
const CONSUMER_DEFAULTS: [(&str, &str); 2] = [(AUTO_COMMIT, "false"), (RESET, "earliest")];
/// Only a standalone worker has this setting.
const OFFSETS_FILE: &str = "offset.storage.file.filename";

/// What a connector inherits from its worker.
pub(super) struct Worker {
    pub(super) servers: Option<String>,
    pub(super) producer: Inherited,
    pub(super) consumer: Inherited,
    pub(super) has_transactions: bool,
    pub(super) creates_topics: bool,
    pub(super) is_partial: bool,
    /// Whether its clients have been reported, so that a connector matters only if it overrides them.
    pub(super) is_reported: bool,
}

/// The settings of one kind of client.
pub(super) struct Inherited {
    pub(super) servers: Option<String>,
    pub(super) entries: Vec<Entry>,
}

impl Worker {
    /// The worker of a connector whose files do not describe one.
    pub(super) fn unknown(servers: Option<String>) -> Worker {
        let client = |defaults: &[(&str, &str)]| Inherited {
            servers: servers.clone(),
            entries: defaults.iter().map(|(key, value)| Entry::default_of(CONNECT, key, value)).collect(),
        };
        Worker {
            producer: client(&PRODUCER_DEFAULTS),
            consumer: client(&CONSUMER_DEFAULTS),
            servers,
            has_transactions: false,
            creates_topics: true,
            is_partial: true,
            is_reported: false,
        }
    }

    pub(super) fn of(keys: &Keys, found: &mut Found) -> Worker {
        let mut worker = Worker {
            has_transactions: prefixed::is_on(keys, EXACTLY_ONCE, &["enabled"], &["disabled", "preparing"], found),
            creates_topics: !keys.is("topic.creation.enable", "false"),
            is_partial: keys.is_partial,
            ..Worker::unknown(keys.servers(&[""]))
        };
        worker.producer = worker.producer.overridden(keys, "producer.", &OF_PRODUCERS);
        worker.consumer = worker.consumer.overridden(keys, "consumer.", &OF_CONSUMERS);
        if worker.has_transactions {
            worker.producer.entries.extend(keys.under(&["producer."], &[TRANSACTIONAL_ID]));
        }
        worker
    }

    /// Adds what the worker imposes on the producer of a source connector (`exactlyOnceSourceTaskProducerConfigs`).
    pub(super) fn impose(&self, producer: &mut Vec<Entry>, found: &mut Found) {
        if self.has_transactions {
            let owner = "Kafka Connect with exactly-once source connectors";
            prefixed::force(producer, owner, IDEMPOTENCE, "true", found);
            prefixed::force(producer, owner, TRANSACTIONAL_ID, "generated", found);
        }
    }

    /// Reports the producer that a source connector gets if it overrides nothing.
    pub(super) fn add_producer(&self, name: &str, keys: &Keys, found: &mut Found) {
        let mut entries = self.producer.entries.clone();
        self.impose(&mut entries, found);
        prefixed::add_producer(
            name.to_owned(),
            self.producer.servers.clone(),
            keys.config("producer.", entries),
            found,
        );
    }
}

impl Inherited {
    pub(super) fn overridden(&self, keys: &Keys, prefix: &str, names: &[&str]) -> Inherited {
        let entries = [self.entries.clone(), keys.under(&[prefix], names)].concat();
        Inherited { servers: keys.servers(&[prefix]).or_else(|| self.servers.clone()), entries }
    }
}

/// Whether only a worker has a setting with this key.
pub(super) fn is_evidence(key: &str) -> bool {
    is_of_stores(key) || [OFFSETS_FILE, EXACTLY_ONCE].contains(&key)
}

fn is_of_stores(key: &str) -> bool {
    let rest = STORES.iter().find_map(|store| key.strip_prefix(store));
    rest.is_some_and(|rest| rest == "topic" || OF_TOPICS.contains(&rest))
}

/// Reports a worker that can run any connector.
pub(super) fn add(name: &str, keys: &Keys, found: &mut Found) -> Worker {
    let worker = Worker::of(keys, found);
    // A source's producer and a sink's consumer do not work together, so each is an application of its own.
    worker.add_producer(name, keys, found);
    let consumer = keys.config("consumer.", worker.consumer.entries.clone());
    prefixed::add_consumer(name.to_owned(), worker.consumer.servers.clone(), consumer, found);
    if keys.names().any(is_of_stores) {
        add_stores(name, keys, found);
    }
    super::connector::add_own_topics(name, keys, worker.servers.as_ref(), found);
    finish(keys, found);
    Worker { is_reported: true, ..worker }
}

/// Reports the topics in which a distributed worker keeps configurations, offsets and statuses.
pub(super) fn add_stores(name: &str, keys: &Keys, found: &mut Found) {
    for store in STORES {
        let entries = [vec![Entry::default_of(CONNECT, REPLICATION_FACTOR, "3")], keys.under(&[store], &OF_TOPICS)];
        let name = format!("the {}topic of {name}", store.replace('.', " "));
        prefixed::add_topic(name, keys.servers(&[""]), keys.config(store, entries.concat()), found);
    }
}

/// Accounts for the settings that reach no connector.
pub(super) fn finish(keys: &Keys, found: &mut Found) {
    // Settings without a prefix reach only the clients of the storage topics. `KafkaBasedLog` and the stores replace
    // all that matter there, except these two.
    keys.skip(&["", "admin."], &[RETRIES, ISOLATION]);
    let of_connectors = |client: &str| format!("the {client}s of connectors");
    keys.misplaced(&["", "producer.override."], &OF_PRODUCERS, &of_connectors("producer"), "producer.", found);
    keys.misplaced(&["", "consumer.override."], &OF_CONSUMERS, &of_connectors("consumer"), "consumer.", found);
    for entry in keys.under(&[""], &OF_TOPICS) {
        prefixed::ignore(&entry, "has no effect: a Connect worker has this setting only for each storage topic", found);
    }
    keys.explain(found);
}
