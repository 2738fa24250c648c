//! Reads a broker's `server.properties`, as a file or inside a ConfigMap.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, HashSet};

use crate::common::brokers::node::KafkaNode;
use crate::common::brokers::{IDENTITY, cluster, describes_a_node, has_usual_name};
use crate::common::gaps;
use crate::found::{Config, Found, Spelling};
use crate::repository::{Repository, files_in};
use crate::source::{Document, Format};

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
    let (entries, unread) = describes_a_node(document).then(|| gaps::of_broker(document))?;
    let is_whole = has_usual_name(document) || entries.iter().any(|entry| IDENTITY.contains(&&*entry.key));
    let config = Config { is_partial: !is_whole, ..Config::new(&document.place, entries, Spelling::prefixed("")) };
    let name = document.owner.as_ref().unwrap_or(&document.name);
    let mut node = KafkaNode::new(name, config);
    unread.into_iter().for_each(|unread| node.lacks(unread));
    Some(node)
}
