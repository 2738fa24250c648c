//! Reads the settings of Kafka Streams.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, HashSet};

use crate::clients::RESET;
use crate::common::client_defaults::Defaults;
use crate::common::gaps;
use crate::common::prefixed::{self, Keys, SERVERS};
use crate::common::streams::{GUARANTEE, add};
use crate::dependencies::Dependencies;
use crate::found::{Config, Found};
use crate::place::printable;
use crate::repository::Repository;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;
use crate::source::{Document, Format};
use crate::values::is_known;

const ID: &str = "application.id";

/// Settings that only Kafka Streams has.
const OWN_KEYS: [&str; 12] = [
    GUARANTEE,
    "cache.max.bytes.buffering",
    "default.deserialization.exception.handler",
    "default.key.serde",
    "default.production.exception.handler",
    "default.timestamp.extractor",
    "default.value.serde",
    "main.consumer.auto.offset.reset",
    "num.standby.replicas",
    "num.stream.threads",
    "statestore.cache.max.bytes",
    "topology.optimization",
];
/// Settings that show Kafka Streams beside an `application.id`.
const WITH_ID: [&str; 4] = [SERVERS, REPLICATION_FACTOR, "commit.interval.ms", "state.dir"];
/// Settings that a plain client needs, and for which Kafka Streams has no use.
const OF_PLAIN_CLIENTS: [&str; 5] =
    ["group.id", "key.serializer", "value.serializer", "key.deserializer", "value.deserializer"];
/// What may follow a prefix that ends with `streams`, such as ksqlDB's `ksql.streams`.
const AFTER_STREAMS: [&str; 6] = [REPLICATION_FACTOR, RESET, "acks", "producer.", "consumer.", "topic.min.insync."];
/// The most parts that a prefix may have.
const MAX_PREFIX: usize = 8;

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let dependencies = Dependencies::of(repository);
    for document in repository.documents() {
        if found.is_claimed(document) {
            continue;
        }
        let size = if document.format == Format::Properties { usize::MAX } else { 1 };
        for parts in document.parts.chunks(size) {
            read_part(document, &prefixed::config_of(document, parts), &dependencies, found);
        }
    }
}

fn read_part(document: &Document, all: &Config, dependencies: &Dependencies, found: &mut Found) {
    let prefixes = prefixes(&all.entries);
    if prefixes.is_empty() {
        return;
    }
    let mut groups: BTreeMap<&str, Vec<Entry>> = BTreeMap::new();
    for entry in &all.entries {
        if let Some(prefix) = starts(&entry.key).filter(|start| prefixes.contains(start)).last() {
            groups.entry(prefix).or_default().push(entry.renamed(&entry.key[prefix.len()..]));
        }
    }
    let defaults = Defaults::of_java(dependencies, &document.place);
    let whole = Keys::of(all.clone());
    for (prefix, mut entries) in groups {
        let id = entries.iter().rfind(|entry| entry.key == ID).map(|entry| printable(entry.value.trim()));
        // With a prefix, the application's code decides what else it passes on.
        let is_partial = gaps::in_list(&entries, found) || id.is_none() || !prefix.is_empty();
        let name = match (id.filter(|id| is_known(id)), &document.owner) {
            (Some(id), _) => format!("the Streams application {id}"),
            (None, Some(owner)) => format!("the Streams application of {owner}"),
            (None, None) => "the Streams application".to_owned(),
        };
        // The servers are often shared with other clients, and then stand further out.
        entries.extend(whole.under(&starts(prefix).collect::<Vec<_>>(), &[SERVERS]));
        let spelling = prefixed::with_prefix(&all.spelling, prefix);
        add(&name, &Config { place: all.place.clone(), entries, spelling, is_partial }, &defaults, found);
        // Under a prefix, the rest of the document may be for other clients.
        if prefix.is_empty() {
            found.claim(document);
        }
    }
}

/// The prefixes under which keys are evidently those of `StreamsConfig`. Each is empty or ends with a dot.
fn prefixes(entries: &[Entry]) -> HashSet<&str> {
    let known: HashSet<&str> = entries.iter().map(|entry| entry.key.as_str()).collect();
    let is_evidence = |prefix: &str, rest: &str| {
        let has = |names: &[&str]| names.iter().any(|name| known.contains(format!("{prefix}{name}").as_str()));
        // Brokers have settings for the groups of Streams applications, with the same names.
        OWN_KEYS.contains(&rest) && !prefix.ends_with("group.streams.")
            || rest == ID && has(&WITH_ID) && !has(&OF_PLAIN_CLIENTS)
            || prefix.ends_with("streams.") && AFTER_STREAMS.iter().any(|start| rest.starts_with(start))
    };
    // Spring's reader finds its keys below a prefix too.
    let keys = known.iter().filter(|key| !key.contains("spring.kafka.") && !key.contains("spring.cloud.stream."));
    keys.filter_map(|key| starts(key).find(|prefix| is_evidence(prefix, &key[prefix.len()..]))).collect()
}

/// The prefixes of a key, shortest first: nothing, `a.` and `a.b.` for `a.b.c`.
fn starts(key: &str) -> impl Iterator<Item = &str> {
    [""].into_iter().chain(key.match_indices('.').take(MAX_PREFIX).map(|(at, _)| &key[..=at]))
}
