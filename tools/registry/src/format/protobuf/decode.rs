//! Shows a record as JSON, with the names that the schema gives its fields.

use std::collections::BTreeMap;

use base64::prelude::{BASE64_STANDARD, Engine};
use bellwether_trace::IntoMap;
use prost_reflect::prost::encoding::decode_varint;
use prost_reflect::{DynamicMessage, FileDescriptor, Kind, MessageDescriptor, Value};

use super::literal::map_value;
use crate::json::{Json, Number};

pub(super) fn record(file: &FileDescriptor, mut data: &[u8]) -> Result<Json, String> {
    let kind = indexed_message(file, &mut data).ok_or("the message indexes name no message of the schema")?;
    // prost stops at 100 levels, which also bounds the recursion below.
    Ok(object(&DynamicMessage::decode(kind, data).map_err(|error| error.to_string())?))
}

/// Reads a count and that many positions, from the outermost message inwards. A count of 0 means the first message.
fn indexed_message(file: &FileDescriptor, data: &mut &[u8]) -> Option<MessageDescriptor> {
    let mut next = || usize::try_from(decode_varint(data).ok().filter(|zigzag| zigzag % 2 == 0)? / 2).ok();
    let count = next()?;
    let mut message = file.messages().nth(if count == 0 { 0 } else { next()? })?;
    for _ in 1..count {
        // Confluent's client for Python counts the entries of maps, and that for JavaScript does not.
        let index = next()?;
        let counted = message.child_messages().nth(index).filter(|child| !child.is_map_entry());
        message = counted.or_else(|| message.child_messages().filter(|child| !child.is_map_entry()).nth(index))?;
    }
    Some(message)
}

fn object(message: &DynamicMessage) -> Json {
    let mut unknown = BTreeMap::<u32, Vec<u8>>::new();
    message.unknown_fields().for_each(|field| field.encode(unknown.entry(field.number()).or_default()));
    let fields = message.fields().map(|(field, value)| (field.name().to_owned(), json(value, &field.kind())));
    let extensions = message.extensions().map(|(own, value)| (own.json_name().to_owned(), json(value, &own.kind())));
    let unknown =
        unknown.iter().map(|(number, bytes)| (number.to_string(), Json::String(BASE64_STANDARD.encode(bytes))));
    Json::Object(fields.chain(extensions).chain(unknown).collect())
}

fn json(value: &Value, kind: &Kind) -> Json {
    match value {
        Value::Bool(value) => Json::Bool(*value),
        Value::I32(number) => Json::Number((*number).into()),
        Value::I64(number) => Json::Number((*number).into()),
        Value::U32(number) => Json::Number((*number).into()),
        Value::U64(number) => Json::Number((*number).into()),
        // Widening would turn 0.1 into 0.10000000149011612.
        Value::F32(number) => float(number.to_string().parse().unwrap_or(f64::NAN)),
        Value::F64(number) => float(*number),
        Value::String(text) => text.as_str().into(),
        Value::Bytes(bytes) => Json::String(BASE64_STANDARD.encode(bytes)),
        Value::EnumNumber(number) => {
            let known = kind.as_enum().and_then(|kind| kind.get_value(*number));
            known.map_or(Json::Number((*number).into()), |known| known.name().into())
        }
        Value::Message(message) => object(message),
        Value::List(items) => Json::Array(items.iter().map(|item| json(item, kind)).collect()),
        Value::Map(map) => {
            let kind = map_value(kind);
            let entries = map.iter().into_map().into_iter().map(|(key, value)| {
                let name = key.as_str().map_or_else(|| json(&key.clone().into(), &kind).to_string(), str::to_owned);
                (name, json(value, &kind))
            });
            Json::Object(entries.collect())
        }
    }
}

fn float(number: f64) -> Json {
    Number::from_f64(number).map_or_else(|| Json::String(number.to_string().replace("inf", "Infinity")), Json::Number)
}
