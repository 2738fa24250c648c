//! Translates between a script and a shared cluster: names get a prefix on the way out, and lose it on the way back.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use super::apis::{Api, Named};
use super::routes::Routes;
use super::{ClusterInfo, Halt};
use crate::codec::text_of;
use crate::value::Value;

/// The minimum timeout of a request. The scripts use timeouts below a second. Those were enough for the idle cluster
/// that was recorded, but this cluster may be busy.
const TIMEOUT_MS: i64 = 15_000;

pub(super) struct Names {
    prefix: String,
    on_cluster: BTreeMap<(Named, String), String>,
    in_script: BTreeMap<String, String>,
    /// For each producer id that the script makes up, the one that the cluster has issued in its place.
    producer_ids: BTreeMap<i64, i64>,
}

impl Names {
    pub(super) fn new(prefix: String) -> Names {
        Names { prefix, on_cluster: BTreeMap::new(), in_script: BTreeMap::new(), producer_ids: BTreeMap::new() }
    }

    /// The names of this kind that were sent.
    pub(super) fn used(&self, kind: Named) -> BTreeSet<String> {
        self.on_cluster.iter().filter(|((own, _), _)| *own == kind).map(|(_, name)| name.clone()).collect()
    }

    /// The cluster's name for a topic that the script has named.
    pub(super) fn topic(&self, name: &str) -> Option<String> {
        self.on_cluster.get(&(Named::Topic, name.to_owned())).cloned()
    }

    /// Replaces the names in a request.
    pub(super) fn outgoing(&mut self, api: &Api, body: &mut Value, routes: &mut Routes<'_>) -> Result<(), Halt> {
        let mut outcome = Ok(());
        for (path, kind) in api.names {
            body.each_mut(path, &mut |value| {
                if let (Value::Text(name), Ok(())) = (value, &outcome) {
                    outcome = self.translate(*kind, name, routes).map(|translated| *name = translated);
                }
            });
        }
        outcome
    }

    /// Replaces the producer ids that the script makes up by ids from InitProducerId. Call it before kept ids are filled in.
    pub(super) fn issue_producer_ids(&mut self, body: &mut Value, routes: &mut Routes<'_>) -> Result<(), Halt> {
        let mut outcome = Ok(());
        body.walk_mut("", &mut |field, value| {
            let id = match (field, value) {
                ("producerId" | "v3AndBelowProducerId", id) => Some(id),
                ("producer", Value::List(parts)) => parts.first_mut(),
                _ => None,
            };
            if let (Some(Value::Int(id @ 0..)), Ok(())) = (id, &outcome) {
                outcome = self.producer_id(*id, routes).map(|issued| *id = issued);
            }
        });
        outcome
    }

    fn producer_id(&mut self, made_up: i64, routes: &mut Routes<'_>) -> Result<i64, Halt> {
        Ok(match self.producer_ids.entry(made_up) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(unknown) => *unknown.insert(routes.new_producer_id()?),
        })
    }

    /// Gives a name its prefix. One request may name several groups, or several transactional ids, so these must have
    /// the same coordinator. A number in the name is varied until they do.
    fn translate(&mut self, kind: Named, name: &str, routes: &mut Routes<'_>) -> Result<String, Halt> {
        let key = (kind, name.to_owned());
        if let Some(known) = self.on_cluster.get(&key) {
            return Ok(known.clone());
        }
        let translated = match kind {
            Named::Topic => format!("{}{name}", self.prefix),
            _ => {
                routes.with_same_coordinator(kind, (0..100).map(|number| format!("{}{number}-{name}", self.prefix)))?
            }
        };
        // A response shows a name with unusual characters as bytes.
        self.in_script.insert(text_of(translated.as_bytes()), text_of(name.as_bytes()));
        self.on_cluster.insert(key, translated.clone());
        Ok(translated)
    }

    /// Restores the names in a response, and removes other people's groups and transactions from lists.
    pub(super) fn incoming(&self, response: &mut Value) {
        response.walk_mut("", &mut |field, value| match (field, value) {
            ("groups" | "transactionStates", Value::List(items)) => items.retain(|item| {
                let name = item.get("groupId").or(item.get("transactionalId")).and_then(Value::text);
                name.is_none_or(|name| self.in_script.contains_key(name))
            }),
            (_, Value::Text(name)) => {
                if let Some(original) = self.in_script.get(name) {
                    name.clone_from(original);
                }
            }
            _ => {}
        });
    }
}

/// Adapts the constants in a request, before kept values are filled in. New topics go to the broker `home`.
pub(super) fn adapted(api: &Api, body: &Value, cluster: &ClusterInfo, home: i32) -> Value {
    let mut body = body.clone();
    body.walk_mut("", &mut |field, value| {
        if let ("timeoutMs", Value::Int(timeout @ 1..TIMEOUT_MS)) = (field, value) {
            *timeout = TIMEOUT_MS;
        }
    });
    if api.name == "CreateTopics" {
        body.each_mut("topics", &mut |topic| adapt_topic(topic, cluster, home));
    }
    body
}

fn adapt_topic(topic: &mut Value, cluster: &ClusterInfo, home: i32) {
    let text = |text: &str| Value::Text(text.to_owned());
    let pair = |one: (&str, Value), other: (&str, Value)| {
        Value::Map([one, other].map(|(name, value)| (name.to_owned(), value)).into())
    };
    let mut configs = topic.list("configs").to_vec();
    for (name, value) in &cluster.topic_configs {
        if configs.iter().all(|config| config.get("name") != Some(&text(name))) {
            configs.push(pair(("name", text(name)), ("value", text(value))));
        }
    }
    topic.set("configs", Value::List(configs));
    // A request may name any partitions of the script, so they should have one leader.
    if let Some(count @ 1..) = topic.get("numPartitions").and_then(Value::int).filter(|_| cluster.assigns_replicas) {
        let at_home = |index| {
            pair(("partitionIndex", Value::Int(index)), ("brokerIds", Value::List(vec![Value::Int(home.into())])))
        };
        topic.set("assignments", Value::List((0..count).map(at_home).collect()));
        topic.set("numPartitions", Value::Int(-1));
        topic.set("replicationFactor", Value::Int(-1));
    }
}
