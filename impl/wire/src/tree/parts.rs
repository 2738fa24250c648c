//! The parts of a message: the partitions, topics, groups or transactions that it is about.

use bytes::Bytes;
use kafka_protocol::messages::ApiKey;
use uuid::Uuid;

use super::{Exchange, RequestTree, ResponseTree, Struct, Value};
use crate::schema::{self, Field, Kind};

/// What a field names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// A topic, by name.
    Topic,
    /// A topic, by id.
    TopicId,
    /// A partition's index.
    Partition,
    /// A group.
    Group,
    /// A transactional id.
    TransactionalId,
    /// A coordinator's key, a configured resource, or the producer of a marker.
    Key,
    /// The number that says what the key is.
    KeyType,
}

/// An innermost element of a message, such as a partition. It is identified by the names in its own fields and in the
/// structs around it, such as the topic and the group.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Part {
    names: Vec<(Role, Name)>,
    /// The roles for which the request means "all", such as all topics, instead of listing names.
    every: &'static [Role],
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum Name {
    Int(i64),
    Id(Uuid),
    Text(Bytes),
}

/// Whether any version of an API's requests can name this. A topic counts whether it is given by name or by id.
pub fn can_name(api: ApiKey, wanted: Role) -> bool {
    fn within(api: ApiKey, fields: &[Field], wanted: Role) -> bool {
        fields.iter().any(|field| match (field.kind, role(api, field)) {
            (Kind::Array(Kind::Struct(inner)), _) => lists_parts(api, field) && within(api, inner.fields, wanted),
            (_, Some(Role::TopicId)) if wanted == Role::Topic => true,
            (_, role) => role == Some(wanted),
        })
    }
    key_types(api).iter().any(|(_, role)| *role == wanted)
        || schema::of_request(api).is_some_and(|message| within(api, message.body.fields, wanted))
}

impl Part {
    /// The name of its topic, group or transaction.
    pub fn text(&self, role: Role) -> Option<&str> {
        if let Name::Text(text) = self.get(role)? { std::str::from_utf8(text).ok() } else { None }
    }

    /// The id of its topic.
    pub fn topic_id(&self) -> Option<Uuid> {
        if let Name::Id(id) = self.get(Role::TopicId)? { Some(*id) } else { None }
    }

    /// The index of its partition.
    pub fn partition(&self) -> Option<i32> {
        if let Name::Int(index) = self.get(Role::Partition)? { Some(*index as i32) } else { None }
    }

    /// Whether it asks for all topics, or all partitions, without listing them.
    pub fn covers_every(&self, role: Role) -> bool {
        self.every.contains(&role)
    }

    /// Adds the name of a topic that is given by id.
    pub fn set_topic(&mut self, name: Bytes) {
        self.set(Role::Topic, Name::Text(name));
    }

    /// The same part without the names that have these roles.
    pub fn without(mut self, roles: &[Role]) -> Part {
        self.names.retain(|(role, _)| !roles.contains(role));
        self
    }

    pub(super) fn get(&self, role: Role) -> Option<&Name> {
        self.names.iter().find(|(of, _)| *of == role).map(|(_, name)| name)
    }

    /// Adds the names that are in the struct's own fields.
    pub(super) fn with_fields(self, api: ApiKey, fields: &Struct) -> Part {
        fields.0.iter().fold(self, |part, slot| part.with(role(api, slot.field), &slot.value))
    }

    fn with(mut self, role: Option<Role>, value: &Value) -> Part {
        match (role, value) {
            (Some(role), Value::Int(number)) => self.set(role, Name::Int(*number)),
            (Some(role), Value::Id(id)) => self.set(role, Name::Id(*id)),
            (Some(role), Value::Text(text)) => self.set(role, Name::Text(text.clone())),
            _ => {}
        }
        self
    }

    fn set(&mut self, role: Role, name: Name) {
        self.names.retain(|(of, _)| *of != role);
        self.names.push((role, name));
    }
}

impl RequestTree {
    /// The request's parts in order. A request that lists nothing is one part.
    pub fn parts(&self) -> Vec<Part> {
        parts(self.exchange, &self.body)
    }

    /// Keeps the parts for which `keep` is true, given in the order of [`RequestTree::parts`].
    pub fn retain_parts(&mut self, keep: impl IntoIterator<Item = bool>) {
        retain(self.exchange.api, &mut self.body, &mut keep.into_iter());
    }
}

impl ResponseTree {
    /// Its parts in order.
    pub fn parts(&self) -> Vec<Part> {
        parts(self.exchange, &self.body)
    }
}

pub(super) fn role(api: ApiKey, field: &Field) -> Option<Role> {
    Some(match (field.name, field.kind) {
        ("topic_id", _) => Role::TopicId,
        ("group_id", _) => Role::Group,
        ("index" | "partition" | "partition_index" | "partition_id", Kind::Fixed(4)) => Role::Partition,
        ("partitions" | "partition_indexes", Kind::Array(Kind::Fixed(4))) => Role::Partition,
        ("key" | "coordinator_keys" | "resource_name", _) if !key_types(api).is_empty() => Role::Key,
        ("key_type" | "resource_type", _) if !key_types(api).is_empty() => Role::KeyType,
        ("producer_id", _) if api == ApiKey::WriteTxnMarkers => Role::Key,
        _ => return field.role,
    })
}

/// What a key names, by its type (`CoordinatorType`, `ConfigResource.Type`).
fn key_types(api: ApiKey) -> &'static [(i64, Role)] {
    match api {
        ApiKey::FindCoordinator => &[(0, Role::Group), (1, Role::TransactionalId)],
        ApiKey::DescribeConfigs | ApiKey::AlterConfigs | ApiKey::IncrementalAlterConfigs => {
            &[(2, Role::Topic), (32, Role::Group)]
        }
        _ => &[],
    }
}

/// Whether a field is an array whose elements are parts, or contain them.
fn lists_parts(api: ApiKey, field: &Field) -> bool {
    match field.kind {
        // Partitions that leave a fetch session, and the replicas of a new topic, get no response of their own.
        Kind::Array(_) if matches!(field.name, "forgotten_topics_data" | "assignments") => false,
        Kind::Array(Kind::Struct(inner)) => {
            inner.fields.iter().any(|field| role(api, field).is_some() || lists_parts(api, field))
        }
        Kind::Array(_) => role(api, field).is_some(),
        _ => false,
    }
}

fn parts(exchange: Exchange, body: &Struct) -> Vec<Part> {
    let mut parts = Vec::new();
    collect(exchange, body, Part::default(), &mut parts);
    for part in &mut parts {
        let key_type = part.get(Role::KeyType).unwrap_or(&Name::Int(0));
        let named = key_types(exchange.api).iter().find(|(number, _)| Name::Int(*number) == *key_type);
        if let (Some((_, role)), Some(key)) = (named, part.get(Role::Key)) {
            part.set(*role, key.clone());
        }
    }
    parts
}

fn collect(exchange: Exchange, fields: &Struct, outer: Part, parts: &mut Vec<Part>) {
    let api = exchange.api;
    let (mut part, before) = (outer.with_fields(api, fields), parts.len());
    for slot in fields.0.iter().filter(|slot| lists_parts(api, slot.field)) {
        for element in slot.value.elements() {
            match element {
                Value::Struct(inner) => collect(exchange, inner, part.clone(), parts),
                name => parts.push(part.clone().with(role(api, slot.field), name)),
            }
        }
    }
    if parts.len() == before {
        part.every = match (api, exchange.version, fields.get("topics")) {
            (ApiKey::Metadata, _, Some(Value::Null)) | (ApiKey::Metadata, 0, Some(_)) => &[Role::Topic],
            (ApiKey::OffsetFetch, _, Some(Value::Null)) => &[Role::Topic, Role::Partition],
            _ => &[],
        };
        parts.push(part);
    }
}

/// Returns whether any part of the struct remains.
fn retain(api: ApiKey, fields: &mut Struct, keep: &mut impl Iterator<Item = bool>) -> bool {
    let (mut had, mut has) = (false, false);
    for slot in fields.0.iter_mut().filter(|slot| lists_parts(api, slot.field)) {
        let Value::Array(elements) = &mut slot.value else { continue };
        had |= !elements.is_empty();
        elements.retain_mut(|element| match element {
            Value::Struct(inner) => retain(api, inner, keep),
            _ => keep.next().unwrap_or(true),
        });
        has |= !elements.is_empty();
    }
    if had { has } else { keep.next().unwrap_or(true) }
}
