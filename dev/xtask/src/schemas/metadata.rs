//! Generates the records of the metadata log: a struct for each, with the functions that read and write it.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde_json::{Value, json};

use super::definition::{Field, Message};
use super::records::condition;

/// The records that the broker reads or writes, without the "Record" at the end of Kafka's names.
const RECORDS: [&str; 21] = [
    "RegisterBroker",
    "UnregisterBroker",
    "Topic",
    "Partition",
    "Config",
    "PartitionChange",
    "FenceBroker",
    "UnfenceBroker",
    "RemoveTopic",
    "UserScramCredential",
    "FeatureLevel",
    "ClientQuota",
    "ProducerIds",
    "BrokerRegistrationChange",
    "NoOp",
    "RemoveUserScramCredential",
    "ClearElr",
    "DelegationToken",
    "AccessControlEntry",
    "RemoveAccessControlEntry",
    "RemoveDelegationToken",
];

/// The tagged fields that we add to NoOpRecord, which has none in Kafka (`impl/log/README.md`).
fn our_fields() -> Value {
    let field =
        |name, tag| json!({ "name": name, "type": "bytes", "versions": "0+", "taggedVersions": "0+", "tag": tag });
    json!([field("JsonRecord", 10_000), field("SnapshotState", 10_001)])
}

/// Code for one field.
struct Code {
    /// Its type.
    rust: String,
    /// An expression that reads it from `r`.
    read: String,
    /// An expression that writes it to `w`.
    write: String,
}

/// The whole file.
pub fn records(definitions: &BTreeMap<String, Value>) -> Result<String, String> {
    let [mut structs, mut variants, mut read, mut write] = [const { String::new() }; 4];
    for variant in RECORDS {
        let name = format!("{variant}Record");
        let definition = definitions.get(&name).ok_or_else(|| format!("there is no {name}"))?;
        let message = Message::of(definition)?.filter(|message| message.flexible == 0);
        let message = message.ok_or_else(|| format!("{name} is not flexible in all versions"))?;
        let fields = if variant == "NoOp" { &our_fields() } else { message.body };
        add_struct(&message, &name, fields, &mut structs).map_err(|why| format!("{name}: {why}"))?;
        let (kind, newest) = (&definition["apiKey"], message.valid.last);
        let _ = write!(variants, "{variant}({name}),");
        let versions = if newest == 0 { "0".to_owned() } else { format!("0..={newest}") };
        let _ = write!(read, "({kind}, {versions}) => Self::{variant}({name}::read(r)?),");
        let _ = write!(write, "Self::{variant}(record) => record.write(begin(w, {kind}, {newest})),");
    }
    Ok(format!(
        "//! The records of the metadata log, field by field. Written by `cargo xtask schemas`.\n\n\
         #![allow(missing_docs, reason = \"the names are Kafka's\")]\n\n\
         use bytes::Bytes;\nuse uuid::Uuid;\n\nuse super::begin;\nuse crate::coordinator::{{Reader, Result, Writer}};\n\n\
         /// A record of the metadata log in Kafka's schema.\n\
         #[derive(PartialEq, Debug)]\npub enum KafkaRecord {{ {variants} }}\n\n\
         impl KafkaRecord {{\n\
         /// Reads the fields after type and version. `None` if either is unknown.\n\
         pub(super) fn read(kind: i16, r: &mut Reader<'_>) -> Result<Option<Self>> {{\n\
         Ok(Some(match (kind, r.version) {{ {read} _ => return Ok(None) }})) }}\n\n\
         /// Writes the record in its newest version.\n\
         pub(super) fn write(&self, w: &mut Writer) {{ match self {{ {write} }} }} }}\n{structs}"
    ))
}

/// Adds a struct to the file, after the structs inside it.
fn add_struct(message: &Message<'_>, name: &str, fields: &Value, file: &mut String) -> Result<(), String> {
    let [mut members, mut reads, mut tagged_reads, mut writes] = [const { String::new() }; 4];
    let mut tagged_writes = BTreeMap::new();
    for field in message.fields(fields)? {
        let Code { rust, read, write } = code(message, &field, file)?;
        let member = &field.name;
        let _ = write!(members, "pub {member}: {rust},");
        match (field.plain, field.tagged) {
            (Some(versions), None) if versions.last == i16::MAX => {
                let default = default(&field).unwrap_or("Default::default()");
                let _ = match condition("r", versions) {
                    Some(present) => write!(reads, "{member}: if {present} {{ {read}? }} else {{ {default} }},"),
                    None => write!(reads, "{member}: {read}?,"),
                };
                let _ = write!(writes, "{write};");
            }
            (None, Some((tag, versions))) if versions.last == i16::MAX => {
                let (is_set, or_default) = match default(&field) {
                    None => (format!("!self.{member}.is_empty()"), "unwrap_or_default()".to_owned()),
                    Some("None") => (format!("self.{member}.is_some()"), "flatten()".to_owned()),
                    Some(default) => (format!("self.{member} != {default}"), format!("unwrap_or({default})")),
                };
                let _ = write!(tagged_reads, "{member}: r.clone().tagged({tag}, |r| {read})?.{or_default},");
                tagged_writes.insert(tag, format!("({tag}, {is_set}, &|w| {write}),"));
            }
            _ => return Err(format!("{member} does not keep its place up to the newest version")),
        }
    }
    let end = match tagged_writes.into_values().collect::<String>().as_str() {
        "" => "w.end();".to_owned(),
        fields => format!("w.end_with(&[{fields}]);"),
    };
    let _ = write!(
        file,
        "\n#[derive(PartialEq, Debug)]\npub struct {name} {{ {members} }}\n\nimpl {name} {{\n\
         fn read(r: &mut Reader<'_>) -> Result<Self> {{\n\
         let fields = Self {{ {reads} {tagged_reads} }}; r.end().map(|()| fields) }}\n\n\
         fn write(&self, w: &mut Writer) {{ {writes} {end} }} }}\n"
    );
    Ok(())
}

/// The Rust type for a fixed-size type of Kafka's. In lower case, it is also the name of the method of `Reader` and
/// `Writer`.
fn fixed(kind: &str) -> Option<&'static str> {
    Some(match kind {
        "bool" => "bool",
        "int8" => "i8",
        "int16" => "i16",
        "uint16" => "u16",
        "int32" => "i32",
        "int64" => "i64",
        "float64" => "f64",
        "uuid" => "Uuid",
        _ => return None,
    })
}

fn code(message: &Message<'_>, field: &Field<'_>, file: &mut String) -> Result<Code, String> {
    let Field { name, kind, nullable, .. } = field;
    let Some(element) = kind.strip_prefix("[]") else {
        let (rust, method, by) = match (fixed(kind), *kind, nullable) {
            (Some(rust), ..) => (rust, rust.to_lowercase(), ""),
            (_, "string", false) => ("String", "str".to_owned(), "&"),
            (_, "string", true) => ("Option<String>", "nullable".to_owned(), "&"),
            (_, "bytes", false) => ("Bytes", "bytes".to_owned(), "&"),
            _ => return Err(format!("{name} has the type {kind}, which is unknown here")),
        };
        let write = format!("w.{method}({by}self.{name})");
        return Ok(Code { rust: rust.to_owned(), read: format!("r.{method}()"), write });
    };
    let (rust, read, write) = match fixed(element) {
        Some(rust) => {
            let method = rust.to_lowercase();
            (rust, format!("Reader::{method}"), format!("|each, w| w.{method}(*each)"))
        }
        None if element == "string" => ("String", "Reader::str".to_owned(), "|each, w| w.str(each)".to_owned()),
        None => {
            add_struct(message, element, message.inner(element, field.definition)?, file)?;
            (element, format!("{element}::read"), format!("{element}::write"))
        }
    };
    let (rust, method) =
        if *nullable { (format!("Option<Vec<{rust}>>"), "nullable_array") } else { (format!("Vec<{rust}>"), "array") };
    Ok(Code { rust, read: format!("r.{method}({read})"), write: format!("w.{method}(&self.{name}, {write})") })
}

/// The value of a field that is left out. `None` if it is empty.
fn default<'a>(field: &Field<'a>) -> Option<&'a str> {
    match field.definition["default"].as_str() {
        Some("null") => Some("None"),
        None if field.kind.starts_with("int") => Some("0"),
        default => default,
    }
}
