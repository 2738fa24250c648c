//! What the readers of Helm's values and of Strimzi's resources both do with YAML: merge it, and notice templates.

use std::collections::HashMap;

use crate::found::Found;
use crate::place::{Place, printable};
use crate::server;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;
use crate::source::{Node, Value};
use crate::values::Scalar;

/// A longer path is not one that matters, and a deeper tree could exhaust the stack.
pub(crate) const MAX_PATH: usize = 16;
pub(crate) const TEMPLATE: &str = "A template decides what stands here. Render it, and check the result.";

pub(crate) fn mapping(place: &Place, fields: Vec<(String, Node)>) -> Node {
    Node { place: place.clone(), value: Value::Map(fields.into()) }
}

/// `value` inside mappings with these keys.
pub(crate) fn nested(path: &[String], value: Node) -> Node {
    path.iter().rfold(value, |inner, key| mapping(&inner.place.clone(), vec![(key.clone(), inner)]))
}

/// Merges as Helm and Kustomize do: mappings key by key. Any other value replaces the old one, and null removes it.
pub(crate) fn merged(base: &Node, over: &Node) -> Node {
    let (Value::Map(old), Value::Map(new)) = (&base.value, &over.value) else { return over.clone() };
    let mut added: HashMap<&str, &Node> = new.iter().map(|(key, node)| (key.as_str(), node)).collect();
    let merge = |(key, node): &(String, Node)| {
        (key.clone(), added.remove(key.as_str()).map_or_else(|| node.clone(), |over| merged(node, over)))
    };
    let mut fields: Vec<_> = old.iter().map(merge).collect();
    fields.extend(new.iter().filter(|(key, _)| added.contains_key(key.as_str())).cloned());
    mapping(&over.place, fields)
}

/// The value at a path, unless Helm's `if` takes it for false because it is empty.
pub(crate) fn given<'a>(node: &'a Node, path: &str) -> Option<&'a Node> {
    node.at(path).filter(|node| match &node.value {
        Value::Null(_) => false,
        Value::Text(text) | Value::Block(text) => !text.trim().is_empty(),
        Value::List(items) => !items.is_empty(),
        Value::Map(fields) => !fields.is_empty(),
    })
}

/// The line at which a template may add or replace the value at a path.
pub(crate) fn template_at<'a>(mut node: &'a Node, path: &str) -> Option<&'a Place> {
    for wanted in path.split('.') {
        if node.items().iter().chain([node]).any(Node::is_unknown) {
            return Some(&node.place);
        }
        let present = node.get(wanted);
        let may_be_wanted = |start: &str| start == wanted || present.is_none() && wanted.starts_with(start);
        if let Some((_, place)) = node.gaps().find(|(gap, _)| may_be_wanted(gap.start)) {
            return Some(place);
        }
        node = present?;
    }
    None
}

/// An entry for a value that should be a scalar. Anything else has a value that no setting accepts.
pub(crate) fn entry(key: &str, node: &Node) -> Entry {
    let inside = || node.entries().into_iter().map(|entry| entry.value).find(|value| !value.is_known());
    let value = node.scalar().cloned().or_else(inside).unwrap_or_else(|| Scalar::unknown("{…}"));
    Entry::of(&node.place, key, value)
}

/// The settings that the judge looks at.
fn names() -> impl Iterator<Item = &'static str> {
    server::NAMES.into_iter().chain([REPLICATION_FACTOR])
}

/// Whether a key looks like a setting that matters.
pub(crate) fn matters(entry: &Entry) -> bool {
    names().any(|name| entry.resembles(name))
}

/// Settings for a broker or a topic, as they are collected from several places.
#[derive(Default)]
pub(crate) struct Collected {
    pub(crate) entries: Vec<Entry>,
    /// The sources that could not be read, each with a sentence that says why.
    pub(crate) unread: Vec<(Place, String)>,
}

impl Collected {
    pub(crate) fn add_template(&mut self, place: Option<&Place>) {
        self.unread.extend(place.map(|place| (place.clone(), TEMPLATE.to_owned())));
    }

    /// Adds a mapping whose keys reach Kafka as they are written.
    pub(crate) fn add(&mut self, settings: &Node, found: &mut Found) {
        if !matches!(settings.value, Value::Map(_) | Value::Null(_)) {
            match settings.entries().iter().any(|entry| !entry.value.is_known()) {
                true => self.add_template(Some(&settings.place)),
                false => self.unread.push((settings.place.clone(), "Settings must be a mapping here.".to_owned())),
            }
        }
        for (key, node) in settings.fields() {
            let own = entry(key, node);
            let is_exact = |name| *key == name && name != REPLICATION_FACTOR;
            if own.gap().is_some() {
                self.add_template(Some(&node.place));
            } else if matches!(node.value, Value::Null(_)) {
                // Helm and Kubernetes drop such a key.
            } else if names().any(is_exact) || node.text().is_some() && !matters(&own) {
                self.entries.push(own);
            } else {
                let unknown = mapping(&node.place, vec![(key.clone(), node.clone())]);
                ignore_all(&unknown, "Kafka has no setting with this name", found);
            }
        }
    }

    /// Reports the sources that could not be read, and returns whether there are any.
    pub(crate) fn report(&self, found: &mut Found) -> bool {
        self.unread.iter().for_each(|(place, why)| found.unread(place, why));
        !self.unread.is_empty()
    }
}

/// Reports each value in a tree that looks like a setting that matters. `why` is a clause.
pub(crate) fn ignore_all(node: &Node, why: &str, found: &mut Found) {
    for entry in node.entries().iter().filter(|entry| matters(entry) && entry.gap().is_none()) {
        ignore(entry, why, found);
    }
}

pub(crate) fn ignore(entry: &Entry, why: &str, found: &mut Found) {
    let message = format!("{} has no effect: {why}.", printable(entry.written_key()));
    found.ignored.extend(entry.place().map(|place| (place.clone(), message)));
}

/// A mapping without the values at these paths.
pub(crate) fn without(node: &Node, paths: &[&str]) -> Node {
    let field = |(key, node): &(String, Node)| {
        let below: Vec<&str> =
            paths.iter().filter_map(|path| path.strip_prefix(key.as_str())?.strip_prefix('.')).collect();
        let rest = || if below.is_empty() { node.clone() } else { without(node, &below) };
        (!paths.contains(&key.as_str())).then(|| (key.clone(), rest()))
    };
    mapping(&node.place, node.fields().iter().filter_map(field).collect())
}

/// Marks every line of a tree as understood.
pub(crate) fn explain_all(node: &Node, found: &mut Found) {
    found.explain(&node.place);
    if let (Value::Block(text), Some(first)) = (&node.value, node.place.line) {
        (first..first + text.lines().count()).for_each(|line| found.explain(&node.place.with_line(line)));
    }
    node.items().iter().chain(node.fields().iter().map(|(_, node)| node)).for_each(|node| explain_all(node, found));
}
