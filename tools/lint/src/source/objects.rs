//! Keeps one copy of a Kubernetes object that a manifest lists twice.

use std::collections::HashSet;

use super::{Node, Value};

/// Applying a manifest leaves the last copy. Copies that may be patches, or the branches of a template, all stay.
pub(super) fn distinct(parts: &mut Vec<Node>, is_template: bool) {
    let mut seen = HashSet::new();
    let mut is_last = |node: &Node| {
        let identity = ["kind", "metadata.name", "metadata.namespace", "apiVersion"]
            .map(|path| node.text_at(path).map(str::to_owned));
        if identity[..2].contains(&None) {
            return true;
        }
        let is_whole = !is_template && node.at("spec.selector").is_some();
        let entries = if is_whole { Vec::new() } else { node.entries() };
        seen.insert((identity, entries.into_iter().map(|entry| (entry.key, entry.value)).collect::<Vec<_>>()))
    };
    let mut keep_last = |all: &[Node]| {
        let mut kept: Vec<Node> = all.iter().rev().filter(|node| all.len() == 1 || is_last(node)).cloned().collect();
        kept.reverse();
        kept
    };
    *parts = keep_last(parts);
    for list in parts.iter_mut().filter(|part| matches!(part.text_at("kind"), Some("List" | "Template"))) {
        let mut fields = list.fields().to_vec();
        for (_, members) in fields.iter_mut().filter(|(_, node)| !node.items().is_empty()) {
            members.value = Value::List(keep_last(members.items()).into());
        }
        list.value = Value::Map(fields.into());
    }
}
