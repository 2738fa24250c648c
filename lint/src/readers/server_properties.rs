//! Reads a broker's `server.properties`, as a file or inside a ConfigMap.
//!
//! Each file describes one `node`. Nodes that share a quorum or a ZooKeeper form a `cluster`, and some of their
//! settings are decided by the `controllers`. The reader of containers reports its brokers through the same modules.

pub(super) mod cluster;
mod controllers;
pub(super) mod node;
pub(super) mod template;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, HashSet};

use self::node::KafkaNode;
use crate::found::{Config, Found, Spelling};
use crate::repository::{Repository, files_in};
use crate::server;
use crate::settings::Entry;
use crate::source::{Document, Format};

/// The keys that say who a node is, and where it runs.
pub(super) const IDENTITY: [&str; 10] = [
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

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut homes: BTreeMap<String, (&Document, Vec<KafkaNode>)> = BTreeMap::new();
    for document in repository.documents() {
        if let Some(node) = Some(document).filter(|document| !found.is_claimed(document)).and_then(node_of) {
            found.claim(document);
            homes.entry(document.home()).or_insert((document, Vec::new())).1.push(node);
        }
    }
    let named: HashSet<_> = repository.named.iter().collect();
    let mut scopes: BTreeMap<String, Vec<KafkaNode>> = BTreeMap::new();
    for (home, (first, mut nodes)) in homes {
        if named.contains(&first.place) {
            nodes.extend(siblings(repository, first).filter(|node| !named.contains(&node.config.place)));
        }
        // Each node may have a folder or a ConfigMap of its own.
        let around = if first.owner.is_some() { Some(&*first.folder) } else { first.folder.parent() };
        let around = around.filter(|_| nodes.len() == 1).map(|folder| format!("{}/*", folder.display()));
        scopes.entry(around.unwrap_or(home)).or_default().append(&mut nodes);
    }
    for nodes in scopes.into_values() {
        cluster::report(nodes, &HashSet::new(), found);
    }
}

/// The nodes in a file's folder. They only count towards the size of its cluster.
fn siblings(repository: &Repository, document: &Document) -> impl Iterator<Item = KafkaNode> {
    let paths = files_in(&document.folder).into_iter();
    let paths = paths.filter(|path| path.extension().is_some_and(|extension| extension == "properties"));
    let nodes = paths.filter_map(|path| node_of(&*repository.load(&path, Format::Properties).ok()??));
    nodes.map(|node| KafkaNode { is_reported: false, ..node })
}

fn node_of(document: &Document) -> Option<KafkaNode> {
    let (entries, unread) = describes_a_node(document).then(|| template::settings(document))?;
    let is_whole = has_usual_name(document) || entries.iter().any(|entry| IDENTITY.contains(&&*entry.key));
    let config = Config { is_partial: !is_whole, ..Config::new(&document.place, entries, Spelling::prefixed("")) };
    let name = document.owner.as_ref().unwrap_or(&document.name);
    let mut node = KafkaNode::new(name, config);
    unread.into_iter().for_each(|unread| node.lacks(unread));
    Some(node)
}

/// Whether a document has the settings of a broker or a controller.
pub(super) fn describes_a_node(document: &Document) -> bool {
    // The keys of a ConfigMap may be the settings themselves.
    let is_flat = document.format == Format::Properties || document.format == Format::Variables;
    let entries = if is_flat && document.image.is_none() { document.entries() } else { Vec::new() };
    has_usual_name(document) && entries.iter().any(|entry| matters(&entry.key)) || are_a_brokers(&entries)
}

fn has_usual_name(document: &Document) -> bool {
    document.name.starts_with("server.properties")
}

pub(super) fn is_broker_key(key: &str) -> bool {
    IDENTITY.contains(&key) || COMMON.contains(&key) || matters(key)
}

/// Whether the answers depend on this setting of a broker.
pub(super) fn matters(key: &str) -> bool {
    server::NAMES.contains(&key)
}

/// Whether these are a broker's settings. One key is not enough: a data directory's `meta.properties` has an id too.
pub(super) fn are_a_brokers(entries: &[Entry]) -> bool {
    let has = |keys: &[&str]| entries.iter().any(|entry| keys.contains(&&*entry.key));
    let keys: HashSet<&str> = entries.iter().map(|entry| &*entry.key).filter(|key| is_broker_key(key)).collect();
    keys.len() > 1 && keys.iter().any(|key| !SHARED.contains(key)) && (has(&IDENTITY[..4]) || !has(&FOREIGN))
}
