//! Reads the settings of Kafka Connect, of MirrorMaker 2, and of the tools that Strimzi and Debezium build around them.
//!
//! A `worker` gives each connector a producer or a consumer, whose settings the `connector` may override. MirrorMaker 2
//! is a worker with three connectors (`mirror`). This module finds their settings in files, `images` finds them among
//! variables, and `strimzi` in resources.

mod connector;
mod images;
mod mirror;
mod strimzi;
#[cfg(test)]
mod tests;
mod worker;

use std::collections::HashMap;

use self::worker::Worker;
use crate::common::prefixed::{Keys, SERVERS};
use crate::found::Found;
use crate::repository::Repository;
use crate::source::{Document, Format, Node};

/// Keys that only a connector has start like this.
const OF_CONNECTORS: [&str; 4] =
    ["producer.override.", "consumer.override.", "topic.creation.default.", "errors.deadletterqueue."];

/// What a flat list of settings is for.
#[derive(Clone, Copy)]
enum Kind {
    Worker,
    Connector,
    MirrorMaker,
}

/// A connector, which is read once all workers are known.
struct Pending<'a> {
    document: &'a Document,
    name: String,
    keys: Keys,
    /// The Strimzi resource of its worker.
    resource: Option<strimzi::Name>,
}

struct Reader<'a, 'f> {
    found: &'f mut Found,
    connectors: Vec<Pending<'a>>,
    /// The bootstrap servers of the workers in a folder. `None` if they differ.
    servers: HashMap<&'a std::path::Path, Option<String>>,
    resources: strimzi::Workers<'a>,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let mut reader = Reader { found, connectors: Vec::new(), servers: HashMap::new(), resources: Default::default() };
    repository.documents().for_each(|document| reader.document(document));
    let Reader { found, connectors, servers, resources } = reader;
    for Pending { document, name, keys, resource } in connectors {
        let unknown = Worker::unknown(servers.get(document.folder.as_path()).cloned().flatten());
        let worker = resource.and_then(|name| resources.get(&name, document)).unwrap_or(&unknown);
        connector::add(&name, &keys, worker, found);
    }
}

impl<'a> Reader<'a, '_> {
    fn document(&mut self, document: &'a Document) {
        match document.format {
            // Such a `.env` file has been read as part of a container.
            Format::Variables if document.owner.is_none() && self.found.is_claimed(document) => return,
            Format::Variables => {
                for keys in images::workers(document, self.found) {
                    self.add(Kind::Worker, document, None, keys);
                }
            }
            Format::Properties => {
                let entries = document.entries();
                if let Some(kind) = kind(entries.iter().map(|entry| entry.key.as_str())) {
                    let keys = Keys::of_entries(&document.place, entries, self.found);
                    self.add(kind, document, None, keys);
                }
            }
            Format::Yaml | Format::Json => document.parts.iter().for_each(|part| self.search(document, part, None)),
            Format::Hcl | Format::Text => {}
        }
        images::debezium_server(document, self.found);
    }

    /// Finds settings at any depth, because requests, lists and the values of charts all wrap them differently. `name`
    /// is the nearest name around the node.
    fn search(&mut self, document: &'a Document, node: &'a Node, name: Option<&'a str>) {
        if self.resource(document, node) {
            return;
        }
        let scalars = node.fields().iter().filter(|(_, value)| value.text().is_some());
        if let Some(kind) = kind(scalars.map(|(key, _)| key.as_str())) {
            let keys = Keys::of_entries(&node.place, node.entries(), self.found);
            return self.add(kind, document, name, keys);
        }
        let name = node.text_at("name").or(node.text_at("metadata.name")).or(name);
        for child in node.items().iter().chain(node.fields().iter().map(|(_, child)| child)) {
            self.search(document, child, name);
        }
    }

    fn add(&mut self, kind: Kind, document: &'a Document, name: Option<&str>, mut keys: Keys) {
        self.found.claim(document);
        match kind {
            Kind::MirrorMaker => mirror::add_flows(&keys, self.found),
            Kind::Connector => {
                let name = connector::name(name.or(keys.get("name").map(|entry| entry.value.as_str())));
                self.connectors.push(Pending { document, name, keys, resource: None });
            }
            Kind::Worker => {
                // No worker starts without a converter, so the rest of its settings must be elsewhere.
                keys.is_partial |= !keys.has(SERVERS) || !keys.has("key.converter");
                let owner = document.owner.as_ref().map(|owner| format!(" of {owner}")).unwrap_or_default();
                let Worker { servers, .. } = worker::add(&format!("the Connect worker{owner}"), &keys, self.found);
                let known = self.servers.entry(&document.folder).or_insert_with(|| servers.clone());
                known.take_if(|known| Some(&*known) != servers.as_ref());
            }
        }
    }
}

/// What settings with these keys are for, if anything.
fn kind<'k>(keys: impl Iterator<Item = &'k str> + Clone) -> Option<Kind> {
    let any = |test: &dyn Fn(&str) -> bool| keys.clone().any(test);
    let has = |wanted: &str| any(&|key| key == wanted);
    let is_for_clients = |key: &str| key == SERVERS || key.starts_with("producer.") || key.starts_with("consumer.");
    if any(&|key| key.contains("->") && key.ends_with(".enabled")) && any(&mirror::is_evidence)
        || has(mirror::CLUSTERS) && any(&|key| key.ends_with(".bootstrap.servers")) && has("replication.factor")
    {
        Some(Kind::MirrorMaker)
    } else if has(connector::CLASS) {
        Some(Kind::Connector)
    } else if any(&worker::is_evidence) || has(SERVERS) && has("key.converter") {
        Some(Kind::Worker)
    } else if any(&|key| OF_CONNECTORS.iter().any(|start| key.starts_with(start))) {
        Some(Kind::Connector)
    } else {
        (has("key.converter") && any(&is_for_clients)).then_some(Kind::Worker)
    }
}
