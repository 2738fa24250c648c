//! Reads the variables of Confluent's and Debezium's Connect images, and the settings of Debezium Server.

use super::worker::{self, STORES};
use crate::common::prefixed::{self, Keys, OF_CONSUMERS, OF_PRODUCERS, SERVERS};
use crate::found::{Config, Found};
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;
use crate::source::{Document, Format};
use crate::values::placeholders;

const DEBEZIUM: &str = "Debezium's Connect image";
const SINK: &str = "debezium.sink.kafka.producer.";

/// The settings of the workers that these variables describe.
///
/// Confluent's image has no defaults that matter (`kafka-connect.properties.template` in 8.3). The image of ksqlDB runs
/// a worker with the same variables after `KSQL_`.
pub(super) fn workers(document: &Document, found: &mut Found) -> Vec<Keys> {
    let all = prefixed::config_of(document, &document.parts);
    let has = |key: &str| all.entries.iter().any(|entry| entry.written_key() == key);
    let image = document.image.as_deref().unwrap_or_default();
    // Debezium's image does not start without these two, so they also show an image that is built on it.
    let has_topics = has("CONFIG_STORAGE_TOPIC") && has("OFFSET_STORAGE_TOPIC");
    if image.contains("debezium/connect") || has_topics && !has("CONNECT_CONFIG_STORAGE_TOPIC") {
        return vec![debezium(&all, has_topics, found)];
    }
    let is_evidence = |entry: &Entry| {
        let is_of = |prefix, names: &[&str]| entry.key.strip_prefix(prefix).is_some_and(|name| names.contains(&name));
        worker::is_evidence(&entry.key) || is_of("producer.", &OF_PRODUCERS) || is_of("consumer.", &OF_CONSUMERS)
    };
    let configs = ["connect.", "ksql.connect."].map(|prefix| prefixed::below(&all, prefix));
    configs.into_iter().filter(|config| config.entries.iter().any(is_evidence)).map(Keys::of).collect()
}

/// `docker-entrypoint.sh` of `connect-base` 3.6 writes the variables into Kafka's sample
/// `connect-distributed.properties`, which gives each storage topic one replica.
fn debezium(all: &Config, has_topics: bool, found: &mut Found) -> Keys {
    let plain = Keys::of(all.clone());
    for store in STORES {
        plain.misplaced(&[store], &[REPLICATION_FACTOR], "the worker", &format!("connect.{store}"), found);
    }
    let mut config = prefixed::below(all, "connect.");
    let replicas = STORES.map(|store| Entry::default_of(DEBEZIUM, &format!("{store}{REPLICATION_FACTOR}"), "1"));
    let converter = Entry::default_of(DEBEZIUM, "key.converter", "org.apache.kafka.connect.json.JsonConverter");
    // The script replaces `CONNECT_BOOTSTRAP_SERVERS` with `BOOTSTRAP_SERVERS`, or else with the servers of a link.
    let servers = plain.get(SERVERS).cloned().unwrap_or_else(|| Entry::default_of(DEBEZIUM, SERVERS, ""));
    config.entries = [replicas.into(), vec![converter], config.entries, vec![servers]].concat();
    plain.explain(found);
    Keys::of(Config { is_partial: !has_topics, ..config })
}

/// Reports the producer of Debezium Server, to which `KafkaChangeConsumer` adds no defaults (3.6).
pub(super) fn debezium_server(document: &Document, found: &mut Found) {
    if document.format != Format::Variables && !document.text.contains("debezium") {
        return;
    }
    let all = Keys::of(prefixed::config_of(document, &document.parts));
    // The server is a Quarkus application, which runs with the profile prod.
    let prefixes = [SINK, &format!("%prod.{SINK}")];
    let lookup = |name: &str| all.get(name).map(|entry| entry.value.to_string());
    let resolved = |entry: &Entry| entry.with_value(&placeholders::resolve(&entry.value, &lookup));
    let entries: Vec<Entry> = all.under(&prefixes, &OF_PRODUCERS).iter().map(resolved).collect();
    let servers = all.under(&prefixes, &[SERVERS]).last().map(|entry| resolved(entry).value.to_string());
    if entries.is_empty() && servers.is_none() {
        return;
    }
    found.claim(document);
    let sink = all.under(&["", "%prod."], &["debezium.sink.type"]).last().map(resolved);
    if sink.is_none_or(|sink| sink.word() == "kafka" || !sink.value.is_known()) {
        let config = Config { is_partial: servers.is_none(), ..all.config(SINK, entries) };
        prefixed::add_producer("Debezium Server".to_owned(), servers, config, found);
    }
    let store = "debezium.source.offset.storage.";
    let config = all.config(store, all.under(&[store], &[REPLICATION_FACTOR]).iter().map(resolved).collect());
    let servers = all.servers(&[SINK, "debezium.source."]);
    prefixed::add_topic("the offset storage topic of Debezium Server".to_owned(), servers, config, found);
    all.explain(found);
}
