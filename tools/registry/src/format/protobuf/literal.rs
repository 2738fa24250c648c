//! Prints the values of options and defaults.
//!
//! prost-reflect's own printer gives maps a random order, so a schema would have no stable identity.

use bellwether_trace::IntoMap;
use prost_reflect::{DynamicMessage, Kind, ReflectMessage, Value};

use super::check;

/// The fields that are set, as names and values. A list or a map gives one pair for each of its items.
pub(super) fn members(
    message: &DynamicMessage,
    extension_name: &dyn Fn(&str) -> String,
) -> Result<Vec<(String, String)>, String> {
    if let Some(unknown) = message.unknown_fields().next() {
        let (number, owner) = (unknown.number(), message.descriptor());
        return Err(format!("an option sets field {number} of {}, which no import defines", owner.full_name()));
    }
    let fields = message.fields().map(|(field, value)| match field.kind() {
        Kind::Message(group) if field.is_group() => (group.name().to_owned(), field.kind(), value),
        kind => (field.name().to_owned(), kind, value),
    });
    let extensions = message.extensions().map(|(own, value)| (extension_name(own.full_name()), own.kind(), value));
    let (mut members, mut bytes) = (Vec::new(), 0);
    for (name, kind, value) in fields.chain(extensions) {
        let mut add = |item: String| {
            bytes += name.len() + item.len();
            members.push((name.clone(), item));
            check::printed(bytes)
        };
        match value {
            Value::List(items) => items.iter().try_for_each(|item| add(literal(item, &kind)?))?,
            Value::Map(map) => {
                for (key, value) in map.iter().into_map() {
                    let (key, value) = (literal(&key.clone().into(), &kind)?, literal(value, &map_value(&kind))?);
                    add(format!("{{ key: {key}, value: {value} }}"))?;
                }
            }
            single => add(literal(single, &kind)?)?,
        }
    }
    Ok(members)
}

pub(super) fn literal(value: &Value, kind: &Kind) -> Result<String, String> {
    Ok(match value {
        Value::Bool(value) => value.to_string(),
        Value::I32(number) => number.to_string(),
        Value::I64(number) => number.to_string(),
        Value::U32(number) => number.to_string(),
        Value::U64(number) => number.to_string(),
        Value::F32(number) => format!("{number:?}").to_lowercase(),
        Value::F64(number) => format!("{number:?}").to_lowercase(),
        Value::String(text) => quote(text.as_bytes()),
        Value::Bytes(bytes) => quote(bytes),
        Value::EnumNumber(number) => {
            let known = kind.as_enum().and_then(|kind| kind.get_value(*number));
            known.map_or_else(|| number.to_string(), |known| known.name().to_owned())
        }
        Value::Message(message) => {
            let members = members(message, &|name| format!("[{name}]"))?;
            let members: Vec<_> = members.iter().map(|(name, value)| format!(" {name}: {value}")).collect();
            format!("{{{} }}", members.join(","))
        }
        Value::List(_) | Value::Map(_) => return Err("a list or a map is not a single value".to_owned()),
    })
}

/// The type of a map's values, given that of its entries.
pub(super) fn map_value(entry: &Kind) -> Kind {
    entry.as_message().and_then(|entry| entry.get_field(2)).map_or(Kind::Bytes, |value| value.kind())
}

pub(super) fn quote(bytes: &[u8]) -> String {
    let mut text = String::from('"');
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match c {
                '"' | '\\' | '\n' | '\r' | '\t' => text.extend(c.escape_default()),
                _ if c.is_ascii_control() => text += &format!("\\{:03o}", u32::from(c)),
                _ => text.push(c),
            }
        }
        text.extend(chunk.invalid().iter().map(|byte| format!("\\{byte:03o}")));
    }
    text + "\""
}
