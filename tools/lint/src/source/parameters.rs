//! Fills the parameters of an OpenShift template into its objects.

use std::collections::HashMap;

use super::{Holder, Node, Value};
use crate::settings::Entry;
use crate::values::placeholders::{OPENSHIFT, expand};

/// After this many uses, only short values are filled in, so that the file cannot multiply its size.
const MANY: usize = 4 << 10;
const MAX_VALUE: usize = 32;

/// A parameter without a value stays unknown.
pub(super) fn fill(part: &mut Node, holders: &mut Vec<Holder>) {
    let Some(list) = part.get("parameters").filter(|_| part.text_at("kind") == Some("Template")) else { return };
    let parameter = |item: &Node| {
        let (name, value) = item.text_at("name").zip(item.get("value"))?;
        let text = value.text().unwrap_or_default();
        Some((name.to_owned(), Entry::at(&value.place, name, text)))
    };
    *part = filled(part, &list.items().iter().filter_map(parameter).collect(), holders);
}

fn filled(node: &Node, parameters: &HashMap<String, Entry>, holders: &mut Vec<Holder>) -> Node {
    let mut fill_lines = |text: &str, step: usize| {
        let mut all = String::new();
        for (nth, line) in text.split_inclusive('\n').enumerate() {
            let (line, source) = expand(line, OPENSHIFT, &|name| {
                parameters.get(name).filter(|one| holders.len() < MANY || one.value.len() <= MAX_VALUE)
            });
            let place = node.place.with_line(node.place.line.unwrap_or(1) + nth * step);
            holders.extend(source.map(|source| Holder::new(place, &line, source.clone())));
            all += &line;
        }
        all.into()
    };
    let value = match &node.value {
        Value::Text(text) if !text.is_known() => Value::Text(fill_lines(text, 0)),
        Value::Block(text) if !text.is_known() => Value::Block(fill_lines(text, 1)),
        Value::List(items) => Value::List(items.iter().map(|item| filled(item, parameters, holders)).collect()),
        Value::Map(fields) => {
            Value::Map(fields.iter().map(|(key, node)| (key.clone(), filled(node, parameters, holders))).collect())
        }
        other => other.clone(),
    };
    Node { place: node.place.clone(), value }
}
