//! Normalises responses for recording and comparison: values that differ between runs become names in angle brackets, and
//! defaults are omitted.

use std::collections::BTreeMap;

use bellwether_wire::ResponseError;

use crate::codec::uuid_text;
use crate::schema::{Field, Kind};
use crate::value::Value;

/// Values kept by a script, each with the name of its original field.
pub type Kept = BTreeMap<String, (String, Value)>;

/// Timestamps within this range of the current time count as now, in ms.
const NOW: i64 = 86_400_000;
/// The batch attribute that marks its timestamp as the time when the cleaner may remove its tombstones (KIP-534).
const DELETE_HORIZON: i64 = 64;

/// Replaces everything that differs between runs. Lists of structs are sorted, since Kafka's order often comes from a
/// hash map.
pub fn normal(fields: &[Field], value: &Value, kept: &Kept) -> Value {
    let Value::Map(given) = value else { return value.clone() };
    let mut out = Vec::new();
    for (name, value) in given {
        let Some(field) = fields.iter().find(|field| field.name == *name) else {
            out.push((name.clone(), value.clone()));
            continue;
        };
        if *value == field.default {
            continue;
        }
        let value = match (&field.kind, value) {
            (Kind::Struct(inner), Value::Map(_)) => normal(inner, value, kept),
            (Kind::List(element), Value::List(items)) => {
                let mut items: Vec<_> = match &**element {
                    Kind::Struct(inner) => items.iter().map(|item| normal(inner, item, kept)).collect(),
                    kind => items.iter().map(|item| plain(name, kind, item, kept)).collect(),
                };
                // The order of replicas matters, because the first is preferred; that of other node lists does not.
                let nodes = name.starts_with("isr") || name.contains("eligibleLeader");
                let in_transaction = name == "partitions" && fields.iter().any(|field| field.name == "topic");
                if matches!(**element, Kind::Struct(_)) || nodes || in_transaction {
                    items.sort_by_cached_key(Value::to_string);
                }
                Value::List(items)
            }
            (kind, value) => plain(name, kind, value, kept),
        };
        out.push((name.clone(), value));
    }
    Value::Map(out)
}

/// Normalises a value that is not a struct.
fn plain(name: &str, kind: &Kind, value: &Value, kept: &Kept) -> Value {
    let same =
        |(_, (field, known)): &(&String, &(String, Value))| known == value && (field == name || unmistakable(known));
    if let Some((kept, _)) = kept.iter().find(same) {
        return Value::Text(format!("${kept}"));
    }
    let lower = name.to_ascii_lowercase();
    let placeholder = match (kind, value) {
        (Kind::Int(2), Value::Int(code)) if lower.ends_with("errorcode") => {
            return Value::Text(error_name(*code as i16));
        }
        (Kind::Uuid, Value::Text(id)) if *id != uuid_text(&[0; 16]) => "<id>",
        (Kind::String, Value::Text(text)) if !text.is_empty() => match lower.as_str() {
            "host" | "clienthost" => "<host>",
            "clusterid" => "<cluster>",
            "memberid" | "leader" => "<member>",
            "logdir" => "<path>",
            "documentation" => "<text>",
            _ if lower.ends_with("message") => "<text>",
            _ => return value.clone(),
        },
        (Kind::Int(_) | Kind::Uint16, Value::Int(number)) => match lower.as_str() {
            "port" => "<port>",
            // With KRaft, any broker may be reported as the controller.
            "controllerid" if *number >= 0 => "<broker>",
            "producerid" if *number >= 0 => "<producer>",
            "sessionid" => "<session>",
            "brokerepoch" | "finalizedfeaturesepoch" if *number >= 0 => "<epoch>",
            "totalbytes" | "usablebytes" if *number > 0 => "<bytes>",
            _ if is_now(*number) => "<now>",
            _ => return value.clone(),
        },
        (Kind::Records, records) => return without_times(records, kept),
        _ => return value.clone(),
    };
    Value::Text(placeholder.into())
}

/// Whether a value is specific enough to be recognised in any field.
fn unmistakable(value: &Value) -> bool {
    value.text().is_some_and(|text| text.len() > 20)
}

fn is_now(time: i64) -> bool {
    let now = crate::host::wall_ms();
    (now - NOW..now + NOW).contains(&time)
}

/// Normalises record batches, whose own fields may contain times and producer ids.
fn without_times(value: &Value, kept: &Kept) -> Value {
    match value {
        Value::List(items) => Value::List(items.iter().map(|item| without_times(item, kept)).collect()),
        Value::Map(fields) => {
            let has_horizon =
                value.get("attributes").and_then(Value::int).is_some_and(|bits| bits & DELETE_HORIZON != 0);
            let horizon = value.get("time").and_then(Value::int).filter(|_| has_horizon);
            let field = |(name, value): &(String, Value)| {
                (
                    name.clone(),
                    match value {
                        Value::List(records) if horizon.is_some() => {
                            let dated = |record| without_times(&with_whole_time(record, horizon.unwrap_or(0)), kept);
                            Value::List(records.iter().map(dated).collect())
                        }
                        Value::Int(_) => plain(name, &Kind::Int(8), value, kept),
                        value => without_times(value, kept),
                    },
                )
            };
            Value::Map(fields.iter().map(field).collect())
        }
        value => value.clone(),
    }
}

/// Replaces a record's timestamp delta with its absolute timestamp. `base` is the batch's timestamp.
fn with_whole_time(record: &Value, base: i64) -> Value {
    let Value::Map(fields) = record else { return record.clone() };
    let time = base.saturating_add(record.get("time").and_then(Value::int).unwrap_or(0));
    let others = fields.iter().filter(|(name, _)| name != "time").cloned();
    Value::Map(others.chain([("time".into(), Value::Int(time))]).collect())
}

/// Kafka's name for an error.
fn error_name(code: i16) -> String {
    let Some(error) = ResponseError::try_from_code(code) else { return "NONE".into() };
    if let ResponseError::Unknown(code) = error {
        return code.to_string();
    }
    let mut name = String::new();
    for letter in format!("{error:?}").chars() {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push('_');
        }
        name.push(letter.to_ascii_uppercase());
    }
    name
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema::messages;

    #[test]
    fn values_that_differ_between_runs_are_replaced_by_names() {
        let fields = &messages()["MetadataResponse"].fields;
        let response = Value::parse(
            "{throttleTimeMs: 0, clusterId: abc, brokers: [{nodeId: 2, host: b, port: 5, rack: null}, {nodeId: 1, host: a, port: 9, rack: r}],
              topics: [{errorCode: 3, name: t, topicId: AAAAAAAAAAAAAAAAAAAAAQ}, {errorCode: 0, name: u, topicId: AAAAAAAAAAAAAAAAAAAAAw}]}",
        );
        let kept = Kept::from([("id".into(), ("topicId".into(), Value::Text("AAAAAAAAAAAAAAAAAAAAAw".into())))]);
        assert_eq!(
            normal(fields, &response.unwrap(), &kept).to_string(),
            "{clusterId: <cluster>, brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r}, {nodeId: 2, host: <host>, port: <port>}], \
             topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t, topicId: <id>}, {name: u, topicId: $id}]}"
        );
    }

    #[test]
    fn a_small_kept_number_is_only_recognised_in_its_own_field() {
        let kept = Kept::from([("producer".into(), ("producerId".into(), Value::Int(7)))]);
        let shown = |name: &str| plain(name, &Kind::Int(8), &Value::Int(7), &kept).to_string();
        assert_eq!((shown("producerId"), shown("baseOffset")), ("$producer".into(), "7".into()));
    }
}
