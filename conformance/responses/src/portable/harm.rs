//! Decides whether the difference between a response and Apache Kafka's can harm a client.
//!
//! Both responses are normalised, so fields with their default value are missing. That includes the error code of a
//! success.

use std::collections::BTreeSet;

use super::apis::{Api, Receiver};
use super::correct::MALFORMED;
use super::detail::{Detail, default_at, joined};
use crate::value::Value;

/// The effect of a difference, from the mildest to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Effect {
    Harmless,
    /// Harmless to clients, but the script's later steps assume that the cluster responded as Kafka did.
    Diverges,
    Harmful,
}

/// The effect of a difference, and a description of the difference.
type Found = (Effect, Detail);
const SAME: Found = (Effect::Harmless, Detail::NONE);

/// Fields that describe the cluster, or on which no client depends.
const IGNORED: &[&str] = &[
    "throttleTimeMs",
    "errorMessage",
    "recordErrors",
    "brokers",
    "clusterId",
    "controllerId",
    "nodeId",
    "host",
    "port",
    "nodeEndpoints",
    "currentLeader",
    "leaderId",
    "leaderEpoch",
    "replicaNodes",
    "isrNodes",
    "offlineReplicas",
    "preferredReadReplica",
    "authorizedOperations",
    "topicAuthorizedOperations",
    "clusterAuthorizedOperations",
    "configs",
    "topicConfigErrorCode",
    "replicationFactor",
    "clientId",
    "clientHost",
    "heartbeatIntervalMs",
    "coordinatorEpoch",
    "lastTimestamp",
    "transactionStartTimeMs",
    "assignorName",
    "groupEpoch",
    "assignmentEpoch",
    "unknownStateFilters",
];
/// Fields whose values are the broker's choice.
const CHOSEN: &[&str] = &["sessionId", "generationId", "memberEpoch", "producerEpoch", "leader", "targetAssignment"];
/// Fields that identify an element of a list.
const KEYS: &[&str] = &[
    "name",
    "topic",
    "topicId",
    "index",
    "partition",
    "partitionIndex",
    "groupId",
    "key",
    "transactionalId",
    "memberId",
    "producerId",
];

/// Errors with which Kafka tells a client to retry, where another broker may do the work at once.
const NOT_YET: &[&str] = &["CONCURRENT_TRANSACTIONS", "MEMBER_ID_REQUIRED"];
/// Errors after which a client retries, or assumes success. A broker must not return one of them where Kafka refuses
/// the request.
const NO_REFUSAL: &[&str] = &[
    "REQUEST_TIMED_OUT",
    "NETWORK_EXCEPTION",
    "KAFKA_STORAGE_ERROR",
    "NOT_ENOUGH_REPLICAS",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "COORDINATOR_LOAD_IN_PROGRESS",
    "COORDINATOR_NOT_AVAILABLE",
    "NOT_COORDINATOR",
    "CONCURRENT_TRANSACTIONS",
    "DUPLICATE_SEQUENCE_NUMBER",
];
/// Errors from which a client recovers, grouped by how it recovers. Any other error is a refusal.
const REACTIONS: &[&[&str]] = &[
    &[
        "UNKNOWN_TOPIC_OR_PARTITION",
        "UNKNOWN_TOPIC_ID",
        "INCONSISTENT_TOPIC_ID",
        "LEADER_NOT_AVAILABLE",
        "NOT_LEADER_OR_FOLLOWER",
        "UNKNOWN_LEADER_EPOCH",
        "FENCED_LEADER_EPOCH",
    ],
    &["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "FENCED_MEMBER_EPOCH", "STALE_MEMBER_EPOCH"],
    &["FETCH_SESSION_ID_NOT_FOUND", "INVALID_FETCH_SESSION_EPOCH", "FETCH_SESSION_TOPIC_ID_ERROR"],
    &["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"],
    &["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE"],
    &["OFFSET_OUT_OF_RANGE"],
    &["REBALANCE_IN_PROGRESS"],
    &["MEMBER_ID_REQUIRED"],
    &["CONCURRENT_TRANSACTIONS"],
    &["UNSTABLE_OFFSET_COMMIT"],
    &["TOPIC_ALREADY_EXISTS"],
];

struct Context<'a> {
    api: &'a Api,
    request: &'a Value,
    read_committed: bool,
    /// Whether the response has any records, so that a consumer makes progress.
    has_records: bool,
}

/// The worst difference between two responses to a request.
pub(super) fn compare(api: &Api, request: &Value, recorded: &Value, actual: &Value) -> Found {
    if recorded == actual {
        return SAME;
    }
    let mut has_records = false;
    actual.clone().walk_mut("", &mut |field, batch| has_records |= field == "records" && batch.get("offset").is_some());
    let read_committed = request.get("isolationLevel") == Some(&Value::Int(1));
    Context { api, request, read_committed, has_records }.structs("", recorded, actual)
}

/// For responses in different versions: compares only whether the request took effect.
pub(super) fn compare_effects(recorded: &Value, actual: &Value) -> Found {
    match (first_error(recorded), first_error(actual)) {
        (Some(error), None) | (None, Some(error)) => {
            (Effect::Diverges, Detail::of(format!("only one response has {error}")))
        }
        _ => SAME,
    }
}

/// Whether a request that writes may have changed something: the response refuses neither all of it, nor each part.
pub(super) fn has_effect(response: &Value) -> bool {
    if let Some(error) = own_error(response) {
        return NOT_YET.contains(&error);
    }
    let Value::Map(fields) = response else { return true };
    let parts = fields.iter().flat_map(|(name, _)| response.list(name));
    let mut parts = parts.filter(|part| matches!(part, Value::Map(_))).peekable();
    parts.peek().is_none() || parts.any(has_effect)
}

/// A struct's own error, ignoring nested structs. A closed connection counts as an error.
fn own_error(value: &Value) -> Option<&str> {
    match value {
        Value::Text(text) => (text == "closed").then_some(text),
        _ => value
            .get("errorCode")
            .or(value.get("partitionErrorCode"))
            .map(|error| error.text().unwrap_or("an unknown error")),
    }
}

/// The first error in a response, at any depth.
pub(super) fn first_error(value: &Value) -> Option<&str> {
    let inner = || match value {
        Value::List(items) => items.iter().filter(|item| item.text().is_none()).find_map(first_error),
        Value::Map(fields) => {
            fields.iter().filter(|(_, value)| value.text().is_none()).find_map(|(_, value)| first_error(value))
        }
        _ => None,
    };
    own_error(value).or_else(inner)
}

fn worst(found: impl Iterator<Item = Found>) -> Found {
    found.fold(SAME, |worst, next| if next.0 > worst.0 { next } else { worst })
}

impl Context<'_> {
    fn structs(&self, path: &str, recorded: &Value, actual: &Value) -> Found {
        if own_error(recorded).or(own_error(actual)).is_some() {
            return self.errors(path, recorded, actual);
        }
        let names = [recorded, actual].into_iter().flat_map(|value| match value {
            Value::Map(fields) => &fields[..],
            _ => &[],
        });
        let names: BTreeSet<&str> = names.map(|(name, _)| name.as_str()).collect();
        worst(names.into_iter().map(|name| self.field(&joined(path, name), name, recorded, actual)))
    }

    fn differs(&self, effect: Effect, path: &str, recorded: Option<&Value>, actual: Option<&Value>) -> Found {
        let default = default_at(self.api.name, path);
        let shown = |value: Option<&Value>| value.or(default).map_or("the default".into(), Value::to_string);
        (effect, Detail::value(path, &shown(recorded), &shown(actual)))
    }

    /// Names an element of a list by the fields that identify it.
    fn element(&self, path: &str, item: &Value) -> String {
        let named = |key: &&str| {
            let index = || default_at(self.api.name, &joined(path, key)).filter(|default| default.int() == Some(0));
            Some(format!("{key} {}", item.get(key).or_else(index)?))
        };
        let keys: Vec<String> = KEYS.iter().filter(|_| matches!(item, Value::Map(_))).filter_map(named).collect();
        if keys.is_empty() { item.to_string() } else { format!("the entry with {}", keys.join(" and ")) }
    }

    fn field(&self, path: &str, name: &str, recorded_in: &Value, actual_in: &Value) -> Found {
        let (recorded, actual) = (recorded_in.get(name), actual_in.get(name));
        let is_assignment = name == "assignment" && self.api.name.starts_with("ConsumerGroup");
        match (name, recorded, actual) {
            ("records" | "abortedTransactions", ..) => self.records(path, recorded_in, actual_in),
            _ if recorded == actual || IGNORED.contains(&name) || name.starts_with("tag ") => SAME,
            // Which partition of the offsets topic holds a group depends on the group's name.
            ("partitions", ..) if recorded_in.get("topic").and_then(Value::text) == Some("__consumer_offsets") => SAME,
            ("logStartOffset", ..) if self.api.name == "Produce" => SAME,
            ("lastStableOffset", ..) if !self.read_committed => SAME,
            // For a duplicate, Kafka returns the timestamp of the batch, even if the producer set it.
            ("logAppendTimeMs", Some(Value::Int(_)), _) => SAME,
            // Between two transactions, these states are the same to a producer.
            ("transactionState", Some(Value::Text(ended)), Some(Value::Text(state)))
                if ended.starts_with("Complete") && state == "Empty" =>
            {
                SAME
            }
            // During a rebalance, the assignment is that of a generation that has ended.
            ("memberAssignment", _, None) if recorded_in.get("memberMetadata").is_none() => SAME,
            ("groupState", ..) if self.api.name == "ConsumerGroupDescribe" => SAME,
            ("members", None, _) if self.api.name == "JoinGroup" => SAME,
            ("waited", Some(_), _) => SAME,
            ("waited", None, _) => {
                (Effect::Harmful, Detail::of("the response took all the time that the request allowed"))
            }
            _ if CHOSEN.contains(&name) || is_assignment => {
                let effect = if self.api.writes || name == "sessionId" { Effect::Diverges } else { Effect::Harmless };
                self.differs(effect, path, recorded, actual)
            }
            (_, Some(recorded @ Value::Map(_)), Some(actual @ Value::Map(_))) => self.structs(path, recorded, actual),
            (_, Some(Value::List(_)), _) | (_, _, Some(Value::List(_))) => {
                self.lists(path, recorded_in.list(name), actual_in.list(name))
            }
            // Clients treat null like an empty text.
            _ if [recorded, actual].iter().all(|v| v.is_none_or(|v| *v == Value::Null || v.text() == Some(""))) => SAME,
            _ => self.differs(Effect::Harmful, path, recorded, actual),
        }
    }

    /// Compares two lists, ignoring their order and repeated elements.
    fn lists(&self, path: &str, recorded: &[Value], actual: &[Value]) -> Found {
        let is_same = |one: &Value, other: &Value| match one {
            Value::Map(_) => KEYS.iter().all(|key| one.get(key) == other.get(key) || self.may_lack(key, one, other)),
            _ => one == other,
        };
        let lacks = |wanted: &Value| {
            // If each list has just this one element, its fields say more than its absence.
            let compared = match (recorded, actual) {
                ([_], [other @ Value::Map(_)]) => self.structs(path, wanted, other),
                _ => SAME,
            };
            match compared {
                (Effect::Harmful, detail) => detail,
                _ => Detail::element(path, "lacks", &self.element(path, wanted)),
            }
        };
        let missing = recorded.iter().map(|wanted| {
            let candidates =
                actual.iter().filter(|other| is_same(wanted, other)).map(|other| self.structs(path, wanted, other));
            candidates.min_by_key(|(effect, _)| *effect).unwrap_or_else(|| {
                let is_malformed = first_error(wanted).is_some_and(|error| MALFORMED.contains(&error));
                if self.says_nothing(wanted) || is_malformed { SAME } else { (Effect::Harmful, lacks(wanted)) }
            })
        });
        // A fetch session may repeat what has not changed, and more metadata does no harm.
        let extra = actual.iter().filter(|item| {
            !["Fetch", "Metadata"].contains(&self.api.name) && !recorded.iter().any(|other| is_same(other, item))
        });
        let extra = extra.filter(|item| first_error(item).is_none() && !self.says_nothing(item));
        worst(
            missing.chain(
                extra.map(|item| (Effect::Harmful, Detail::element(path, "also has", &self.element(path, item)))),
            ),
        )
    }

    /// Whether an element only names a topic, without any partitions, in a response that is about partitions.
    fn says_nothing(&self, item: &Value) -> bool {
        let is_bare = matches!(item, Value::Map(fields) if fields.len() == 1);
        is_bare
            && !matches!(self.api.receiver, Receiver::Any | Receiver::Controller)
            && ["name", "topic", "topicId"].iter().any(|key| item.get(key).is_some())
    }

    /// Whether two list elements may match although they differ in `key`. An element with an error need not repeat its
    /// producer id, or both the name and the id of its topic.
    fn may_lack(&self, key: &str, one: &Value, other: &Value) -> bool {
        let has_name = one.get("name").and_then(Value::text).is_some();
        own_error(one).or(own_error(other)).is_some()
            && (key == "topicId" && has_name || key == "producerId" || key == "name" && !has_name)
    }

    /// Compares the errors of two structs. A broker may report an error for the whole request, or for its parts.
    fn errors(&self, path: &str, recorded_in: &Value, actual_in: &Value) -> Found {
        let (recorded, actual) = (first_error(recorded_in), first_error(actual_in));
        let changed = if self.api.writes { Effect::Diverges } else { Effect::Harmless };
        let reaction = |error| REACTIONS.iter().position(|errors| errors.contains(&error));
        let effect = match (recorded, actual) {
            (Some(recorded), None) if MALFORMED.contains(&recorded) || NOT_YET.contains(&recorded) => changed,
            (Some(recorded), Some(actual)) => match reaction(recorded) {
                // A member leaves its group whatever the error is.
                _ if recorded == actual || MALFORMED.contains(&recorded) || self.api.name == "LeaveGroup" => {
                    Effect::Harmless
                }
                None if !NO_REFUSAL.contains(&actual) || NO_REFUSAL.contains(&recorded) => Effect::Harmless,
                Some(expected) if Some(expected) == reaction(actual) => Effect::Harmless,
                _ => Effect::Harmful,
            },
            _ => Effect::Harmful,
        };
        // Kafka's producer reports the offset in the response, even after some errors.
        let offsets = [recorded_in, actual_in].map(|response| response.get("baseOffset"));
        let is_partition = path.ends_with("partitionResponses") && actual.is_some();
        if effect == Effect::Harmless && is_partition && offsets[0] == Some(&Value::Int(-1)) && offsets[0] != offsets[1]
        {
            let actual = offsets[1].and_then(Value::int).unwrap_or(0).to_string();
            return (Effect::Harmful, Detail::value(&format!("{path}.baseOffset of a refused batch"), "-1", &actual));
        }
        let is_of_partition = [recorded_in, actual_in].iter().any(|one| one.get("partitionErrorCode").is_some());
        let field = if is_of_partition { "partitionErrorCode" } else { "errorCode" };
        (effect, Detail::error(&joined(path, field), recorded, actual))
    }

    /// Compares what a consumer gets. A broker may send more or fewer records than Kafka, in other batches.
    fn records(&self, path: &str, recorded: &Value, actual: &Value) -> Found {
        let end = recorded.get("lastStableOffset").and_then(Value::int).filter(|_| self.read_committed);
        // A batch that begins before the requested offset need not come whole.
        let index = recorded.get("partitionIndex");
        let asked = self.request.list("topics").iter().flat_map(|topic| topic.list("partitions"));
        let asked = asked.filter(|asked| asked.get("partition").filter(|index| index.int() != Some(0)) == index);
        let from = asked.map(|asked| asked.get("fetchOffset").and_then(Value::int).unwrap_or(0)).min().unwrap_or(0);
        let [recorded, actual] = [recorded, actual].map(|partition| {
            delivered(partition).into_iter().filter(|(offset, _)| *offset >= from).collect::<Vec<_>>()
        });
        let makes_progress = recorded.is_empty() || !actual.is_empty() || self.has_records;
        let is_stable = actual.iter().all(|(offset, record)| record.is_none() || end.is_none_or(|end| *offset < end));
        if makes_progress && is_stable && recorded.iter().zip(&actual).all(|(one, other)| one == other) {
            return SAME;
        }
        // The first offset at which the two differ.
        let is_unstable = |(offset, record): &Delivered| record.is_some() && end.is_some_and(|end| *offset >= end);
        let differs = |nth: &usize| match (recorded.get(*nth), actual.get(*nth)) {
            (Some(one), Some(other)) => one != other,
            (_, other) => other.is_none_or(is_unstable),
        };
        let nth = (0..=actual.len()).find(differs).unwrap_or_default();
        (Effect::Harmful, of_records(path, recorded.get(nth), actual.get(nth)))
    }
}

/// An offset, and the record that a consumer gets there.
type Delivered = (i64, Option<Value>);

fn of_records(path: &str, recorded: Option<&Delivered>, actual: Option<&Delivered>) -> Detail {
    if let (Some((offset, Some(one))), Some((at, Some(other)))) = (recorded, actual)
        && offset == at
        && let Some(field) = ["crc", "value", "key", "headers", "time"].iter().find(|f| one.get(f) != other.get(f))
    {
        let shown = |record: &Value| record.get(field).map_or("as written".into(), Value::to_string);
        let detail = Detail::value(&format!("{path}.{field} at offset {offset}"), &shown(one), &shown(other));
        return Detail { kind: joined(path, field), is_corrupt: *field != "time", ..detail };
    }
    let shown = |delivered: Option<&Delivered>| match delivered {
        Some((offset, Some(record))) => format!("{} at offset {offset}", record.get("value").unwrap_or(record)),
        Some((offset, None)) => format!("a marker or an aborted record at offset {offset}"),
        None => "nothing".to_owned(),
    };
    Detail::value(path, &shown(recorded), &shown(actual))
}

/// The offsets in a partition's response, each with the record that a consumer gets at that offset. There is no record
/// for a marker, or within a transaction that the response lists as aborted.
fn delivered(partition: &Value) -> Vec<Delivered> {
    let number = |of: &Value, field: &str| of.get(field).and_then(Value::int);
    let (mut aborted, mut records) = (partition.list("abortedTransactions").to_vec(), Vec::new());
    for batch in partition.list("records") {
        let Some(base) = number(batch, "offset") else { continue };
        let attributes = number(batch, "attributes").unwrap_or(0);
        let (is_transactional, is_marker) = (attributes & 16 != 0, attributes & 32 != 0);
        let has_begun = |listed: &Value| {
            listed.get("producerId") == batch.get("producerId") && number(listed, "firstOffset").unwrap_or(0) <= base
        };
        let is_hidden = is_marker || is_transactional && aborted.iter().any(has_begun);
        if is_marker {
            aborted.retain(|listed| !has_begun(listed));
        }
        for (place, record) in (0..).zip(batch.list("records")) {
            let mut whole = match record {
                Value::Map(_) => record.clone(),
                value => Value::Map(vec![("key".into(), Value::Null), ("value".into(), value.clone())]),
            };
            let offset = base.saturating_add(number(record, "offset").unwrap_or(place));
            let time = match batch.get("time") {
                Some(now @ Value::Text(_)) => now.clone(),
                _ => Value::Int(
                    number(batch, "time").unwrap_or(1_000).saturating_add(number(record, "time").unwrap_or(0)),
                ),
            };
            // With LogAppendTime, each record has the batch's maximum timestamp.
            whole.set("time", batch.get("maxTime").filter(|_| attributes & 8 != 0).cloned().unwrap_or(time));
            if let Value::Map(fields) = &mut whole {
                fields.retain(|(name, _)| name != "offset");
                fields.extend(batch.get("crc").map(|wrong| ("crc".to_owned(), wrong.clone())));
            }
            records.push((offset, (!is_hidden).then_some(whole)));
        }
    }
    records
}

#[cfg(test)]
mod tests {
    use super::Effect::{Diverges, Harmful, Harmless};
    use super::*;

    fn effect(api: &str, request: &str, recorded: &str, actual: &str) -> Effect {
        let [request, recorded, actual] = [request, recorded, actual].map(|text| Value::parse(text).unwrap());
        compare(Api::of(api).unwrap(), &request, &recorded, &actual).0
    }

    #[test]
    fn errors_differ_harmlessly_only_if_a_client_reacts_to_them_alike() {
        let response = |fields: &str| format!("{{responses: [{{name: t, partitionResponses: [{{{fields}}}]}}]}}");
        let error = |name: &str| response(&format!("errorCode: {name}, baseOffset: -1"));
        for (recorded, actual, expected) in [
            (
                error("CORRUPT_MESSAGE"),
                response("errorCode: INVALID_RECORD, baseOffset: -1, errorMessage: <text>"),
                Harmless,
            ),
            (error("UNKNOWN_TOPIC_ID"), error("NOT_LEADER_OR_FOLLOWER"), Harmless),
            (error("INVALID_REQUIRED_ACKS"), response(""), Diverges),
            (error("CORRUPT_MESSAGE"), response(""), Harmful),
            (error("INVALID_RECORD"), error("REQUEST_TIMED_OUT"), Harmful),
            (error("OUT_OF_ORDER_SEQUENCE_NUMBER"), error("INVALID_RECORD"), Harmful),
            (error("INVALID_RECORD"), response("errorCode: INVALID_RECORD"), Harmful),
            (response("baseOffset: 2"), response("baseOffset: 3"), Harmful),
            (response("baseOffset: 2"), "closed".to_owned(), Harmful),
            (response("baseOffset: 2"), "{}".to_owned(), Harmful),
        ] {
            assert_eq!(effect("Produce", "{}", &recorded, &actual), expected, "{recorded} and {actual}");
        }
    }

    #[test]
    fn a_fetch_is_judged_by_what_a_consumer_gets() {
        let response = |fields: &str| format!("{{responses: [{{topic: t, partitions: [{{{fields}}}]}}]}}");
        let batches = "{offset: 0, records: [a, b]}, {offset: 2, attributes: 16, producerId: $p, records: [c]}";
        let aborted = "abortedTransactions: [{producerId: $p, firstOffset: 2}]";
        for (actual, expected) in [
            ("records: [{offset: 0, codec: gzip, records: [a]}, {offset: 1, records: [b]}, {cutAfter: 9}]", Harmless),
            ("records: [{offset: 1, records: [b]}]", Harmless),
            ("records: [{offset: 0, records: [a, x]}]", Harmful),
            ("records: [{offset: 0, time: 7, records: [a, b]}]", Harmful),
            ("records: [{offset: 2, attributes: 16, producerId: $p, records: [c]}]", Harmful),
            ("records: []", Harmful),
            (&format!("records: [{batches}]"), Harmful),
        ] {
            let request = "{isolationLevel: 1, topics: [{topic: t, partitions: [{fetchOffset: 1}]}]}";
            let recorded = response(&format!("{aborted}, records: [{batches}]"));
            assert_eq!(effect("Fetch", request, &recorded, &response(actual)), expected, "{actual}");
        }
    }

    #[test]
    fn a_difference_names_its_field_and_both_values() {
        let described = |api, recorded: &str, actual: &str| {
            let [request, recorded, actual] = ["{}", recorded, actual].map(|text| Value::parse(text).unwrap());
            let (_, detail) = compare(Api::of(api).unwrap(), &request, &recorded, &actual);
            (detail.brief, detail.is_corrupt)
        };
        let fetched = |partitions: &str| format!("{{responses: [{{topic: t, partitions: [{partitions}]}}]}}");
        let log = |values: &str| format!("{{records: [{{offset: 0, records: [{values}]}}]}}");
        for (recorded, actual, brief, is_corrupt) in [
            ("{highWatermark: 3}", "{}", "highWatermark is 0, not 3", false),
            ("{errorCode: OFFSET_OUT_OF_RANGE}", "{}", "errorCode is NONE, not OFFSET_OUT_OF_RANGE", false),
            (
                "{highWatermark: 3}, {partitionIndex: 1}",
                "{partitionIndex: 1}",
                "partitions lacks the entry with partitionIndex 0",
                false,
            ),
            (&log("a, b, c"), &log("a, x, c"), "value at offset 1 is x, not b", true),
            (&log("a"), "{records: []}", "records is nothing, not a at offset 0", false),
        ] {
            assert_eq!(described("Fetch", &fetched(recorded), &fetched(actual)), (brief.to_owned(), is_corrupt));
        }
        let left =
            described("LeaveGroup", "{members: [{}]}", "{members: [{memberId: m, errorCode: UNKNOWN_MEMBER_ID}]}");
        assert_eq!(left.0, "errorCode is UNKNOWN_MEMBER_ID, not NONE");
    }

    #[test]
    fn a_brokers_own_choices_end_the_script_and_fail_nothing() {
        assert_eq!(effect("JoinGroup", "{}", "{generationId: 1}", "{generationId: 2}"), Diverges);
        assert_eq!(effect("Fetch", "{}", "{sessionId: $s}", "{}"), Diverges);
        assert_eq!(effect("Fetch", "{}", "{waited: true}", "{}"), Harmless);
        assert_eq!(effect("Fetch", "{}", "{}", "{waited: true}"), Harmful);
    }
}
