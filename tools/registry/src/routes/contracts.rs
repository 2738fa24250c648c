//! Data contracts: the metadata and rules that come with a schema, and that a new version inherits.

use std::collections::BTreeSet;

use serde_json::Value;

use super::register::Candidate;
use crate::error::{Code, Error};
use crate::schema::Schema;
use crate::state::State;
use crate::subject::Subject;

/// The property that lists the names which no field may have.
const RESERVED: &str = "confluent:reserved";
/// The property with the version that the client expects.
const VERSION: &str = "confluent:version";

/// Metadata as it is stored. Clients expect the values of properties to be strings.
pub(super) fn checked_metadata(mut metadata: Value) -> Result<Value, Error> {
    remove_nulls(&mut metadata);
    if !metadata.is_null() && !metadata.is_object() {
        return Err(Code::BadRequest.with("The metadata must be a JSON object."));
    }
    for (_, value) in metadata.get_mut("properties").and_then(Value::as_object_mut).into_iter().flatten() {
        if !value.is_string() {
            *value = value.to_string().into();
        }
    }
    Ok(metadata)
}

/// A rule set as it is stored. Rules are merged by name, so each needs its own.
pub(super) fn checked_rules(mut rule_set: Value) -> Result<Value, Error> {
    remove_nulls(&mut rule_set);
    let are_named = |rules: &Vec<Value>| {
        let mut names = BTreeSet::new();
        rules.iter().all(|rule| name_of(rule).is_some_and(|name| !name.is_empty() && names.insert(name)))
    };
    match &rule_set {
        Value::Null => Ok(rule_set),
        Value::Object(lists) if lists.values().filter_map(Value::as_array).all(are_named) => Ok(rule_set),
        _ => Err(Code::InvalidRules.with("Invalid rule set: it must have lists of rules with distinct names.")),
    }
}

/// Merges three layers: the configured default, the request's or else the latest version's, and the configured override.
pub(super) fn completed(state: &State, subject: &Subject, given: &Schema, latest: Option<&Schema>) -> Schema {
    let (mut metadata, rule_set) = latest.map(|it| (it.metadata.clone(), it.rule_set.clone())).unwrap_or_default();
    if let Some(Value::Object(properties)) = metadata.get_mut("properties") {
        properties.remove(VERSION);
    }
    let layers = |name: &str, own: &Value, inherited: &Value| {
        let mut merged = state.config(subject, &format!("default{name}")).clone();
        merge(&mut merged, if own.is_null() { inherited } else { own });
        merge(&mut merged, state.config(subject, &format!("override{name}")));
        merged
    };
    Schema {
        metadata: layers("Metadata", &given.metadata, &metadata),
        rule_set: layers("RuleSet", &given.rule_set, &rule_set),
        ..given.clone()
    }
}

/// With `validateFields`, no field may have a reserved name, and a name stays reserved.
pub(super) fn reserved_field_problems(new: &Candidate, latest: Option<&Schema>) -> Vec<String> {
    let mut reserved = BTreeSet::new();
    reserved.extend(reserved_in(&new.schema));
    let removed = latest.into_iter().flat_map(reserved_in).filter(|name| !reserved.contains(name));
    let used = new.parsed.field_names().into_iter().filter(|name| reserved.contains(name.as_str()));
    let removed = removed.map(|name| format!("the new schema has the reserved field {name} removed from {RESERVED}"));
    removed.chain(used.map(|name| format!("a field conflicts with the reserved field {name}"))).collect()
}

fn reserved_in(schema: &Schema) -> impl Iterator<Item = &str> {
    let list = schema.property(RESERVED).and_then(Value::as_str).unwrap_or_default();
    list.split(',').map(str::trim).filter(|name| !name.is_empty())
}

/// Objects merge by key, lists of rules by name, and lists of strings by value.
fn merge(base: &mut Value, layer: &Value) {
    match (base, layer) {
        (_, Value::Null) => {}
        (Value::Object(base), Value::Object(layer)) => {
            layer.iter().for_each(|(key, value)| merge(base.entry(key).or_insert(Value::Null), value));
        }
        (Value::Array(base), Value::Array(layer)) => {
            let mut names = BTreeSet::new();
            names.extend(layer.iter().filter_map(|item| name_of(item).or(item.as_str())));
            base.retain(|item| name_of(item).or(item.as_str()).is_some_and(|name| !names.contains(name)));
            base.extend(layer.iter().cloned());
        }
        (base, layer) => *base = layer.clone(),
    }
}

fn name_of(rule: &Value) -> Option<&str> {
    rule.get("name")?.as_str()
}

/// Some clients write null where others leave a member out.
fn remove_nulls(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(remove_nulls),
        Value::Object(members) => {
            members.retain(|_, value| !value.is_null());
            members.values_mut().for_each(remove_nulls);
        }
        _ => {}
    }
}
