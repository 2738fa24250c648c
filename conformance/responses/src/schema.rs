//! The messages of Kafka's protocol, in every version.
//!
//! They are defined in `schemas.txt`, one field per line: name, type, versions, then the versions in which it may be
//! null, its tag, its default. The file is generated from the definitions in Kafka's own jar
//! (`cargo xtask responses --schemas`), so this codec is independent of the broker's.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::LazyLock;

use crate::value::Value;

/// A range of versions, both ends included.
pub type Versions = RangeInclusive<i16>;

/// A request, a response, or an embedded message.
#[derive(Debug)]
pub struct Message {
    /// The API key; -1 for embedded messages.
    pub key: i16,
    /// The versions that Kafka supports.
    pub versions: Versions,
    /// The versions with compact lengths and tagged fields (KIP-482).
    pub flexible: Versions,
    /// The fields, in order.
    pub fields: Vec<Field>,
}

/// A field.
#[derive(Debug)]
pub struct Field {
    /// Kafka's name for it.
    pub name: String,
    /// Its type.
    pub kind: Kind,
    /// The versions that have it.
    pub versions: Versions,
    /// The versions in which it may be null.
    pub nullable: Versions,
    /// Its tag, and the versions in which it is tagged.
    pub tag: Option<(u32, Versions)>,
    /// Its default value.
    pub default: Value,
}

/// The type of a field.
#[derive(Debug)]
#[allow(missing_docs, reason = "Kafka's names for them")]
pub enum Kind {
    Bool,
    /// A signed integer with this many bytes.
    Int(usize),
    Uint16,
    Uint32,
    Float64,
    Uuid,
    String,
    Bytes,
    Records,
    Struct(Vec<Field>),
    List(Box<Kind>),
}

/// All messages by name, such as `FetchRequest`.
pub fn messages() -> &'static BTreeMap<String, Message> {
    static MESSAGES: LazyLock<BTreeMap<String, Message>> =
        LazyLock::new(|| read(include_str!("../schemas.txt")).unwrap_or_else(|why| panic!("schemas.txt: {why}")));
    &MESSAGES
}

/// Parses `0+`, `3-5`, `7` or `none`.
fn versions(text: &str) -> Option<Versions> {
    #[allow(clippy::reversed_empty_ranges, reason = "no version at all")]
    let range = match text {
        "none" => RangeInclusive::new(0, -1),
        _ => match (text.strip_suffix('+'), text.split_once('-')) {
            (Some(first), _) => first.parse().ok()?..=i16::MAX,
            (None, Some((first, last))) => first.parse().ok()?..=last.parse().ok()?,
            (None, None) => text.parse().ok()?..=text.parse().ok()?,
        },
    };
    Some(range)
}

fn read(text: &str) -> Result<BTreeMap<String, Message>, String> {
    let mut messages = BTreeMap::new();
    let mut lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).peekable();
    while let Some(line) = lines.next() {
        let bad = || format!("'{line}' is not a message");
        let [name, key, valid, flexible] = line.split(' ').collect::<Vec<_>>()[..] else { return Err(bad()) };
        let message = Message {
            key: key.parse().map_err(|_| bad())?,
            versions: versions(valid).ok_or_else(bad)?,
            flexible: versions(flexible).ok_or_else(bad)?,
            fields: fields(&mut lines, 1)?,
        };
        messages.insert(name.to_owned(), message);
    }
    Ok(messages)
}

/// Parses the fields at this indentation.
fn fields<'a>(
    lines: &mut std::iter::Peekable<impl Iterator<Item = &'a str>>,
    depth: usize,
) -> Result<Vec<Field>, String> {
    let mut fields = Vec::new();
    while let Some(line) = lines.next_if(|line| line.bytes().take_while(|b| *b == b' ').count() == depth) {
        let bad = || format!("'{line}' is not a field");
        let mut words = line.trim_start().splitn(4, ' ');
        let mut word = || words.next().ok_or_else(bad);
        let (name, kind, within) = (word()?.to_owned(), word()?, versions(word()?).ok_or_else(bad)?);
        let more = words.next().unwrap_or_default();
        let (more, default) = more.split_once('=').unwrap_or((more, ""));
        let mut field = Field {
            name,
            kind: Kind::Bool,
            versions: within,
            nullable: RangeInclusive::new(0, -1),
            tag: None,
            default: Value::Null,
        };
        let mut options = more.split_whitespace();
        while let Some(option) = options.next() {
            let mut next = || options.next().ok_or_else(bad);
            match option {
                "null" => field.nullable = versions(next()?).ok_or_else(bad)?,
                "tag" => field.tag = Some((next()?.parse().map_err(|_| bad())?, versions(next()?).ok_or_else(bad)?)),
                _ => return Err(bad()),
            }
        }
        field.kind = kind_of(kind, || self::fields(lines, depth + 1))?;
        field.default = default_of(&field.kind, default).ok_or_else(bad)?;
        fields.push(field);
    }
    Ok(fields)
}

fn kind_of(name: &str, inner: impl FnOnce() -> Result<Vec<Field>, String>) -> Result<Kind, String> {
    if let Some(element) = name.strip_prefix("[]") {
        return Ok(Kind::List(Box::new(kind_of(element, inner)?)));
    }
    Ok(match name {
        "bool" => Kind::Bool,
        "int8" => Kind::Int(1),
        "int16" => Kind::Int(2),
        "int32" => Kind::Int(4),
        "int64" => Kind::Int(8),
        "uint16" => Kind::Uint16,
        "uint32" => Kind::Uint32,
        "float64" => Kind::Float64,
        "uuid" => Kind::Uuid,
        "string" => Kind::String,
        "bytes" => Kind::Bytes,
        "records" => Kind::Records,
        "struct" => Kind::Struct(inner()?),
        _ => return Err(format!("unknown type {name}")),
    })
}

fn default_of(kind: &Kind, text: &str) -> Option<Value> {
    Some(match kind {
        _ if text == "null" => Value::Null,
        Kind::Bool => Value::Bool(text == "true"),
        Kind::Int(_) | Kind::Uint16 | Kind::Uint32 if text.is_empty() => Value::Int(0),
        Kind::Int(_) | Kind::Uint16 | Kind::Uint32 => Value::Int(text.parse().ok()?),
        Kind::Float64 => Value::Float(text.parse().unwrap_or(0.0)),
        Kind::Uuid => Value::Text(crate::codec::uuid_text(&[0; 16])),
        Kind::String | Kind::Bytes => Value::Text(text.to_owned()),
        Kind::Records => Value::Null,
        Kind::List(_) => Value::List(Vec::new()),
        Kind::Struct(_) => Value::Map(Vec::new()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_schema_has_every_client_api() {
        let fetch = &messages()["FetchRequest"];
        assert_eq!((fetch.key, &fetch.versions, fetch.flexible.start()), (1, &(4..=18), &12));
        let wait = fetch.fields.iter().find(|field| field.name == "maxBytes").unwrap();
        assert_eq!(wait.default, Value::Int(0x7fff_ffff));
        for range in bellwether_wire::SUPPORTED {
            let name = format!("{:?}Request", range.key);
            assert_eq!(messages().get(&name).map(|m| m.key), Some(range.key as i16), "{name}");
        }
    }

    #[test]
    fn an_invalid_field_line_is_an_error() {
        assert!(read("A 1 0-1 none\n x int7 0+\n").is_err());
        assert!(read("A 1 0-1\n").is_err());
        assert!(read("A 1 0-1 none\n x int8\n").is_err());
        assert!(read("A 1 0-1 none\n x int8 0+ tagged\n").is_err());
    }
}
