//! Reads a connector: what it overrides in its worker's clients, and the topics that are created for it.
//!
//! The sources are `Worker`, `SourceConnectorConfig` and `SinkConnectorConfig` in Kafka 4.4. Workers allow overrides by
//! default since 3.0. A worker that forbids one refuses the connector, so no override is dropped silently.

use std::collections::BTreeSet;

use super::mirror;
use super::worker::{CONNECT, Inherited, Worker};
use crate::clients::TRANSACTIONAL_ID;
use crate::common::prefixed::{self, Keys, OF_CONSUMERS, OF_PRODUCERS, OF_TOPICS};
use crate::found::{Config, Found};
use crate::place::printable;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

pub(super) const CLASS: &str = "connector.class";
pub(super) const PRODUCER: &str = "producer.override.";
const CONSUMER: &str = "consumer.override.";
const DEAD_LETTERS: &str = "errors.deadletterqueue.topic.";

/// What a sentence calls a connector.
pub(super) fn name(name: Option<&str>) -> String {
    name.map_or("the connector".to_owned(), |name| format!("connector {}", printable(name.trim())))
}

pub(super) fn add(name: &str, keys: &Keys, worker: &Worker, found: &mut Found) {
    let class = keys.get(CLASS).map(Entry::word).unwrap_or_default();
    let is_sink = is_sink(&class);
    let servers = keys.servers(&["admin.override."]).or_else(|| worker.servers.clone());
    if let Some(part) = mirror::Part::of(&class) {
        return mirror::add_connector(part, name, keys, worker, found);
    }
    // Without a class, this is an excerpt, and the rest may well name the topic.
    let has_dead_letters = match keys.get(&format!("{DEAD_LETTERS}name")) {
        Some(topic) => is_sink != Some(false) && !topic.word().is_empty(),
        None => class.is_empty() && keys.has(&format!("{DEAD_LETTERS}{REPLICATION_FACTOR}")),
    };
    let replicas = keys.under(&[DEAD_LETTERS], &[REPLICATION_FACTOR]);
    if has_dead_letters {
        let entries = [vec![Entry::default_of(CONNECT, REPLICATION_FACTOR, "3")], replicas].concat();
        let config = keys.config(DEAD_LETTERS, entries);
        prefixed::add_topic(format!("the dead-letter topic of {name}"), servers.clone(), config, found);
    }
    if is_sink != Some(true) || has_dead_letters {
        add_producer(name, keys, worker, is_sink != Some(true), found);
    }
    let consumer = worker.consumer.overridden(keys, CONSUMER, &OF_CONSUMERS);
    let overrides = consumer.entries.len() > worker.consumer.entries.len();
    if is_sink == Some(true) && !worker.is_reported || is_sink != Some(false) && overrides {
        let (cluster, config) = client(keys, CONSUMER, consumer, worker);
        prefixed::add_consumer(name.to_owned(), cluster, config, found);
    }
    add_created_topics(name, keys, servers.as_ref(), is_sink != Some(true) && worker.creates_topics, found);
    keys.skip(&[PRODUCER], &OF_PRODUCERS);
    add_own_topics(name, keys, servers.as_ref(), found);
    keys.misplaced(&["producer."], &OF_PRODUCERS, "the producer that Connect gives to a connector", PRODUCER, found);
    keys.misplaced(&["consumer."], &OF_CONSUMERS, "the consumer that Connect gives to a connector", CONSUMER, found);
    keys.explain(found);
}

/// `None` if the name does not show it. `class` is in lower case.
fn is_sink(class: &str) -> Option<bool> {
    let short = class.rsplit('.').next().unwrap_or_default();
    if short.contains("sink") {
        Some(true)
    } else {
        (short.contains("source") || class.starts_with("io.debezium.")).then_some(false)
    }
}

/// Reports the producer of a source's records, or of a sink's dead letters.
pub(super) fn add_producer(name: &str, keys: &Keys, worker: &Worker, is_source: bool, found: &mut Found) {
    let mut producer = worker.producer.overridden(keys, PRODUCER, &OF_PRODUCERS);
    // The worker's own report covers a source, and also a sink unless only the sources have transactions.
    let differs = producer.entries.len() > worker.producer.entries.len() || !is_source && worker.has_transactions;
    if is_source && worker.has_transactions {
        producer.entries.extend(keys.under(&[PRODUCER], &[TRANSACTIONAL_ID]));
        worker.impose(&mut producer.entries, found);
    }
    if differs || !worker.is_reported {
        let (cluster, config) = client(keys, PRODUCER, producer, worker);
        prefixed::add_producer(name.to_owned(), cluster, config, found);
    }
}

fn client(keys: &Keys, prefix: &str, client: Inherited, worker: &Worker) -> (Option<String>, Config) {
    let config = keys.config(prefix, client.entries);
    (client.servers, Config { is_partial: keys.is_partial || worker.is_partial, ..config })
}

/// Reports the groups of `topic.creation.*`, if the worker creates topics for this connector.
fn add_created_topics(name: &str, keys: &Keys, servers: Option<&String>, is_active: bool, found: &mut Found) {
    let listed = keys.get("topic.creation.groups").map_or("", |entry| &entry.value);
    let groups: BTreeSet<&str> = listed.split(',').map(str::trim).chain(["default"]).collect();
    for group in groups {
        let prefix = format!("topic.creation.{group}.");
        let own = keys.under(&[&prefix], &OF_TOPICS);
        if is_active && !own.is_empty() {
            // Of the settings that matter, a group inherits only this one.
            let inherited = keys.under(&["topic.creation.default."], &[REPLICATION_FACTOR]);
            let of_group = if group == "default" { String::new() } else { format!(" in group {}", printable(group)) };
            let config = keys.config(&prefix, [inherited, own].concat());
            prefixed::add_topic(format!("the topics that {name} creates{of_group}"), servers.cloned(), config, found);
        }
    }
}

/// Reports the topics that a plugin creates for itself, with keys such as `reporter.error.topic.replication.factor`.
pub(super) fn add_own_topics(name: &str, keys: &Keys, servers: Option<&String>, found: &mut Found) {
    let is_own = |start: &&str| !format!("{start}.topic.").starts_with(DEAD_LETTERS) && !start.contains("creation.");
    let starts = keys.names().filter_map(|key| key.strip_suffix(".topic.replication.factor")).filter(is_own);
    for start in starts.collect::<BTreeSet<_>>() {
        let prefix = format!("{start}.topic.");
        let config = keys.config(&prefix, keys.under(&[&prefix], &[REPLICATION_FACTOR]));
        let cluster = keys.servers(&[&prefix]).or_else(|| servers.cloned());
        prefixed::add_topic(format!("the {} topic of {name}", printable(start)), cluster, config, found);
    }
}
