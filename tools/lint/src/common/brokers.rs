//! Recognises a broker's settings, in a file or in a container.
//!
//! Such settings describe one `node`. Nodes that share a quorum or a ZooKeeper form a `cluster`, and some of their
//! settings are decided by the `controllers`.

pub(crate) mod cluster;
mod controllers;
pub(crate) mod node;

use std::collections::HashSet;

use crate::server;
use crate::settings::Entry;
use crate::source::{Document, Format};

/// The keys that say who a node is, and where it runs.
pub(crate) const IDENTITY: [&str; 10] = [
    "node.id",
    "broker.id",
    "process.roles",
    "log.dirs",
    "listeners",
    "advertised.listeners",
    "advertised.host.name",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    server::ZOOKEEPER,
];
/// More keys by which a broker's settings are recognised.
const COMMON: [&str; 10] = [
    "auto.create.topics.enable",
    "controller.listener.names",
    "delete.topic.enable",
    "inter.broker.listener.name",
    "listener.security.protocol.map",
    "log.retention.hours",
    "log.segment.bytes",
    "num.io.threads",
    "num.network.threads",
    "num.partitions",
];
/// Topics and other servers have these keys too.
const SHARED: [&str; 5] = ["listeners", "num.partitions", server::ZOOKEEPER, server::MIN_ISR, server::UNCLEAN];
/// The keys of clients, Connect, MirrorMaker and Schema Registry.
const FOREIGN: [&str; 6] =
    ["bootstrap.servers", "group.id", "clusters", "connector.class", "key.converter", "kafkastore.bootstrap.servers"];

/// Whether a document has the settings of a broker or a controller.
pub(crate) fn describes_a_node(document: &Document) -> bool {
    // The keys of a ConfigMap may be the settings themselves.
    let is_flat = document.format == Format::Properties || document.format == Format::Variables;
    let entries = if is_flat && document.image.is_none() { document.entries() } else { Vec::new() };
    has_usual_name(document) && entries.iter().any(|entry| matters(&entry.key)) || are_a_brokers(&entries)
}

pub(crate) fn has_usual_name(document: &Document) -> bool {
    document.name.starts_with("server.properties")
}

pub(crate) fn is_broker_key(key: &str) -> bool {
    IDENTITY.contains(&key) || COMMON.contains(&key) || matters(key)
}

/// Whether the answers depend on this setting of a broker.
pub(crate) fn matters(key: &str) -> bool {
    server::NAMES.contains(&key)
}

/// Whether these are a broker's settings. One key is not enough: a data directory's `meta.properties` has an id too.
pub(crate) fn are_a_brokers(entries: &[Entry]) -> bool {
    let has = |keys: &[&str]| entries.iter().any(|entry| keys.contains(&&*entry.key));
    let keys: HashSet<&str> = entries.iter().map(|entry| &*entry.key).filter(|key| is_broker_key(key)).collect();
    keys.len() > 1 && keys.iter().any(|key| !SHARED.contains(key)) && (has(&IDENTITY[..4]) || !has(&FOREIGN))
}
