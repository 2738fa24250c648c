//! Generates the functions that read and write the records of a group coordinator, and the messages of the consumer
//! protocol inside them.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde_json::Value;

use super::definition::{Field, Message, Versions, snake};

/// Fields with another name here: Kafka's name in snake case, and ours.
type Renamed = &'static [(&'static str, &'static str)];

const GROUP: (&str, &str) = ("group_id", "group");
const MEMBER: (&str, &str) = ("member_id", "member");

/// The messages and structs that are types of ours: Kafka's name, our name, and the fields that have another name here,
/// `_` for one that we skip. Any other struct is a tuple of its fields. A record whose key is not here is skipped.
const OURS: &[(&str, &str, Renamed)] = &[
    ("OffsetCommitKey", "GroupRecord::OffsetCommit", &[]),
    ("OffsetCommitValue", "OffsetValue", &[]),
    ("GroupMetadataKey", "GroupRecord::GroupMetadata", &[]),
    ("GroupMetadataValue", "GroupMetadataValue", &[]),
    ("MemberMetadata", "ClassicMemberValue", &[]),
    ("ConsumerGroupMetadataKey", "GroupRecord::ConsumerGroupMetadata", &[GROUP]),
    ("ConsumerGroupMemberMetadataKey", "GroupRecord::MemberMetadata", &[GROUP, MEMBER]),
    ("ConsumerGroupMemberMetadataValue", "MemberMetadataValue", &[("classic_member_metadata", "classic")]),
    ("ClassicMemberMetadata", "ClassicMemberMetadata", &[("supported_protocols", "protocols")]),
    ("ConsumerGroupTargetAssignmentMetadataKey", "GroupRecord::TargetAssignmentEpoch", &[GROUP]),
    ("ConsumerGroupTargetAssignmentMemberKey", "GroupRecord::TargetAssignment", &[GROUP, MEMBER]),
    ("ConsumerGroupCurrentMemberAssignmentKey", "GroupRecord::CurrentAssignment", &[GROUP, MEMBER]),
    (
        "ConsumerGroupCurrentMemberAssignmentValue",
        "CurrentAssignmentValue",
        &[("assigned_partitions", "assigned"), ("partitions_pending_revocation", "pending_revocation")],
    ),
    ("ConsumerGroupRegularExpressionKey", "GroupRecord::RegularExpression", &[GROUP, ("regular_expression", "regex")]),
    ("ShareGroupMemberMetadataKey", "GroupRecord::ShareMember", &[GROUP, MEMBER]),
    ("ShareGroupMemberMetadataValue", "ShareMemberValue", &[]),
    ("ShareGroupMetadataKey", "GroupRecord::ShareGroupMetadata", &[GROUP]),
    ("ShareGroupTargetAssignmentMetadataKey", "GroupRecord::ShareTargetEpoch", &[GROUP]),
    ("ShareGroupTargetAssignmentMemberKey", "GroupRecord::ShareTarget", &[GROUP, MEMBER]),
    ("ShareGroupCurrentMemberAssignmentKey", "GroupRecord::ShareAssignment", &[GROUP, MEMBER]),
    ("ShareGroupCurrentMemberAssignmentValue", "ShareAssignmentValue", &[("assigned_partitions", "assigned")]),
    ("ShareGroupStatePartitionMetadataKey", "GroupRecord::SharePartitions", &[GROUP]),
    ("ShareGroupStatePartitionMetadataValue", "SharePartitionsValue", &[]),
    (
        "ConsumerProtocolSubscription",
        "Subscription",
        &[("user_data", "_"), ("owned_partitions", "owned"), ("rack_id", "rack")],
    ),
    ("ConsumerProtocolAssignment", "ConsumerAssignment", &[("assigned_partitions", "partitions")]),
];

/// Optional tagged fields that Kafka lacks, each an int32: Kafka's name for the message, the field, and its tag.
const ADDED: &[(&str, &str, &str)] = &[("GroupMetadataValue", "latest_generation", "latest_generation::TAG")];

/// Code for one struct, whose fields are in variables of their names.
struct Code {
    /// Takes the struct apart, or puts it together.
    pattern: String,
    /// Reads the fields from `r`, but not the unknown tagged fields at the end.
    read: String,
    /// Skips the unknown tagged fields. Only needed where something follows the struct.
    skip: &'static str,
    /// Writes the fields to `w`.
    write: String,
}

/// Our name for a message or struct, and the fields that we rename.
fn ours(kafka: &str) -> Option<(&'static str, Renamed)> {
    OURS.iter().find(|(name, ..)| *name == kafka).map(|(_, ours, renamed)| (*ours, *renamed))
}

/// The code for a struct of the message. `more` is a field that only our type has.
fn code(message: &Message<'_>, kafka: &str, fields: &Value, more: Option<&str>) -> Result<Code, String> {
    let (ours, renamed) = ours(kafka).unwrap_or(("", &[]));
    let (mut names, mut read, mut write) = (Vec::new(), String::new(), String::new());
    let mut end = None;
    for field in message.fields(fields)? {
        let renamed = renamed.iter().find(|(kafka, _)| *kafka == field.name);
        let name = renamed.map_or(field.name.as_str(), |(_, ours)| ours);
        let (get, put) = match (field.plain, field.tagged) {
            (Some(versions), None) => {
                let (get, put) = value(&message.only(versions), &field, name)?;
                match (condition("r", versions), condition("w", versions)) {
                    (Some(r), Some(w)) => {
                        (format!("if {r} {{ {get} }} else {{ {} }}", default(&field)?), format!("if {w} {{ {put} }}"))
                    }
                    _ => (get, put),
                }
            }
            (None, Some((tag, versions)))
                if end.is_none() && versions.first <= message.flexible && versions.last == i16::MAX =>
            {
                let (get, put) = tagged(message, &field, name, tag)?;
                end = Some(put);
                (get, String::new())
            }
            (None, None) => continue,
            _ => return Err(format!("{name} is not the only tagged field of all flexible versions")),
        };
        let _ = write!(read, "let {name} = {get};");
        write.push_str(&put);
        if name != "_" {
            names.push(name.to_owned());
        }
    }
    if let Some((_, name, tag)) = ADDED.iter().find(|(of, ..)| *of == kafka) {
        let put =
            format!("match {name} {{ Some(value) => w.tagged({tag}.into(), |w| w.i32(*value)), None => w.end() }}");
        if end.replace(put).is_some() {
            return Err(format!("{name} is not the only tagged field"));
        }
        let _ = write!(read, "let {name} = r.tagged({tag}.into(), Reader::i32)?;");
        names.push((*name).to_owned());
    }
    let flexible = message.flexible != i16::MAX;
    let skip = if flexible && end.is_none() { "r.end()?;" } else { "" };
    if flexible {
        write.push_str(end.as_deref().unwrap_or("w.end();"));
    }
    names.extend(more.map(str::to_owned));
    let names_of_all = names.join(", ");
    let pattern = match (ours, names.len()) {
        ("", 1) => names_of_all,
        ("", _) => format!("({names_of_all})"),
        (ours, _) => format!("{ours} {{ {names_of_all} }}"),
    };
    Ok(Code { pattern, read, skip, write })
}

/// The Rust condition that the version of `of` is in this range. `None` if the range has all versions.
pub fn condition(of: &str, versions: Versions) -> Option<String> {
    Some(match versions {
        Versions::ALL => return None,
        Versions { first, last: i16::MAX } => format!("{of}.version >= {first}"),
        Versions { first, last } if first == last => format!("{of}.version == {first}"),
        Versions { first, last } => format!("({first}..={last}).contains(&{of}.version)"),
    })
}

/// The method of `Reader` and `Writer` for a type, and the prefix for the writer's argument: `*` if the argument must
/// be dereferenced. `None` for a struct.
fn method(kind: &str, nullable: bool) -> Option<(&'static str, &'static str)> {
    Some(match (kind, nullable) {
        ("int8", _) => ("i8", "*"),
        ("int16", _) => ("i16", "*"),
        ("int32", _) => ("i32", "*"),
        ("int64", _) => ("i64", "*"),
        ("uuid", _) => ("uuid", "*"),
        ("string", false) => ("str", ""),
        ("string", true) => ("nullable", ""),
        ("bytes", false) => ("bytes", ""),
        ("bytes", true) => ("nullable_bytes", ""),
        _ => return None,
    })
}

/// An expression that reads a field, and a statement that writes it.
fn value(message: &Message<'_>, field: &Field<'_>, name: &str) -> Result<(String, String), String> {
    let Some(element) = field.kind.strip_prefix("[]") else {
        // `nullable_bytes` does not support compact lengths, because no message needs that.
        let known = method(field.kind, field.nullable)
            .filter(|(method, _)| *method != "nullable_bytes" || message.flexible == i16::MAX);
        let (method, by) = known.ok_or_else(|| format!("{name} has the type {}, which is unknown here", field.kind))?;
        return Ok((format!("r.{method}()?"), format!("w.{method}({by}{name});")));
    };
    let (get, each, put) = match method(element, false) {
        Some((method, by)) => (format!("Reader::{method}"), "each".to_owned(), format!("w.{method}({by}each);")),
        None => {
            let Code { pattern, read, skip, write } =
                code(message, element, message.inner(element, field.definition)?, None)?;
            (format!("|r| {{ {read} {skip} Ok({pattern}) }}"), pattern, write)
        }
    };
    Ok((format!("r.array({get})?"), format!("w.count({name}.len()); for {each} in {name} {{ {put} }}")))
}

/// The same for a tagged field, which is left out if it has its default value.
fn tagged(message: &Message<'_>, field: &Field<'_>, name: &str, tag: u64) -> Result<(String, String), String> {
    if let Some((method, by)) = method(field.kind, field.nullable) {
        let default = default(field)?;
        return Ok((
            format!("r.tagged({tag}, Reader::{method})?.unwrap_or({default})"),
            format!(
                "if {by}{name} == {default} {{ w.end(); }} else {{ w.tagged({tag}, |w| w.{method}({by}{name})); }}"
            ),
        ));
    }
    let Code { pattern, read, write, .. } =
        code(message, field.kind, message.inner(field.kind, field.definition)?, None)?;
    Ok((
        format!("r.tagged_struct({tag}, |r| {{ {read} Ok({pattern}) }})?"),
        format!("match {name} {{ Some({pattern}) => w.tagged_struct({tag}, |w| {{ {write} }}), None => w.end() }}"),
    ))
}

/// The value of a field in the versions that do not have it.
fn default(field: &Field<'_>) -> Result<String, String> {
    Ok(match (field.kind, &field.definition["default"]) {
        ("uuid", Value::Null) => "Uuid::nil()".into(),
        (array, Value::Null) if array.starts_with("[]") => "Default::default()".into(),
        (int, Value::Null) if int.starts_with("int") => "0".into(),
        (_, Value::Number(number)) => number.to_string(),
        (_, Value::String(null)) if null == "null" => "None".into(),
        (_, Value::String(number)) if number.parse::<i64>().is_ok() => number.clone(),
        (kind, other) => return Err(format!("{} is a {kind} with the default {other}", field.name)),
    })
}

/// What each file uses. `super` has our types.
const USES: &str = "use super::reader::Reader;\nuse super::writer::Writer;\nuse super::*;\n";

/// The functions for records.
pub fn records(definitions: &BTreeMap<String, Value>) -> Result<String, String> {
    let mut kinds = BTreeMap::new();
    for (name, definition, ..) in of_type(definitions, "coordinator-key") {
        let value = name.replace("Key", "Value");
        let value_definition = definitions.get(&value).ok_or_else(|| format!("there is no {value}"))?;
        let (_, key) = whole(name, definition, Some("value"))?;
        let (message, value) = whole(&value, value_definition, None)?;
        let kind = definition["apiKey"].as_i64().ok_or_else(|| format!("{name} has no type"))?;
        kinds.insert(kind, (key, message.valid.last, message.first_flexible(), value));
    }
    let (mut versions, mut read, mut write) = (String::new(), String::new(), String::new());
    for (kind, (key, newest, flexible, value)) in kinds {
        let _ = write!(versions, "{kind} => ({newest}, {flexible}),");
        let _ = write!(
            read,
            "{kind} => {{ {} let value = value.map(|r| {{ {} Ok({}) }}).transpose()?; {} }}",
            key.read, value.read, value.pattern, key.pattern
        );
        let _ = write!(
            write,
            "{} => {{ w.i16({kind}); {} if let Some({}) = value {{ let w = v; w.begin({newest}, {flexible}); {} }} }}",
            key.pattern, key.write, value.pattern, value.write
        );
    }
    Ok(format!(
        "//! The records of a group coordinator, field by field. Written by `cargo xtask schemas`.\n\n{USES}\n\
         /// The newest version of the values of a type, and the first flexible one. `None` for a type that we skip.\n\
         pub(super) fn versions(kind: i16) -> Option<(i16, i16)> {{ Some(match kind {{ {versions} _ => return None }}) }}\n\n\
         /// Reads the key after its type, and the value after its version.\n\
         pub(super) fn read(kind: i16, r: &mut Reader<'_>, value: Option<&mut Reader<'_>>) -> Result<GroupRecord> {{\n\
         Ok(match kind {{ {read} _ => GroupRecord::Other(kind) }}) }}\n\n\
         /// Writes the key to `w` and the value to `v`, which stays empty if there is none.\n\
         pub(super) fn write(record: &GroupRecord, w: &mut Writer, v: &mut Writer) {{\n\
         match record {{ {write} GroupRecord::Other(kind) => w.i16(*kind) }} }}\n"
    ))
}

/// The functions for the consumer protocol.
pub fn consumer_protocol(definitions: &BTreeMap<String, Value>) -> Result<String, String> {
    let mut file = format!("//! The consumer protocol, field by field. Written by `cargo xtask schemas`.\n\n{USES}");
    for (name, definition, ours, renamed) in of_type(definitions, "data") {
        let (message, Code { pattern, read, write, .. }) = whole(name, definition, None)?;
        let function = snake(ours);
        let _ = write!(
            file,
            "\n/// Reads a {name} after its version.\n\
             pub(super) fn read_{function}(r: &mut Reader<'_>) -> Result<{ours}> {{ {read} Ok({pattern}) }}\n"
        );
        if renamed.iter().all(|(_, ours)| *ours != "_") {
            let _ = write!(
                file,
                "\n/// Writes a {name}, beginning with its version.\n\
                 pub(super) fn write_{function}({pattern}: &{ours}, w: &mut Writer) {{ w.begin({}, {}); {write} }}\n",
                message.valid.last,
                message.first_flexible()
            );
        }
    }
    Ok(file)
}

/// The definitions of this type for which we have a name, each with its result from [`ours`].
fn of_type<'a>(definitions: &'a BTreeMap<String, Value>, kind: &str) -> Vec<(&'a str, &'a Value, &'a str, Renamed)> {
    let wanted = definitions.iter().filter(|(_, definition)| definition["type"] == kind);
    wanted.filter_map(|(name, definition)| ours(name).map(|(ours, names)| (&**name, definition, ours, names))).collect()
}

/// The code for a whole message.
fn whole<'a>(name: &str, definition: &'a Value, more: Option<&str>) -> Result<(Message<'a>, Code), String> {
    let wrong = |why: String| format!("{name}: {why}");
    let message = Message::of(definition).map_err(wrong)?.ok_or_else(|| wrong("no version is in use".into()))?;
    let code = code(&message, name, message.body, more).map_err(wrong)?;
    Ok((message, code))
}

#[cfg(test)]
mod tests {
    use super::super::definition::parse;
    use super::*;

    fn code_of(name: &str, versions: &str, flexible: &str, fields: &str) -> Result<Code, String> {
        let about = format!(r#""validVersions": "{versions}", "flexibleVersions": "{flexible}""#);
        whole(name, &parse(&format!("{{ {about}, \"fields\": [{fields}] }}"))?, None).map(|(_, code)| code)
    }

    #[test]
    fn a_definition_becomes_code_that_reads_and_writes_it() {
        let fields = r#"
            { "name": "Epoch", "type": "int32", "versions": "3+", "default": -1 },
            { "name": "Once", "type": "int64", "versions": "1", "default": "-1" },
            { "name": "Rack", "type": "string", "versions": "0+", "nullableVersions": "0+" },
            { "name": "Pairs", "type": "[]Pair", "versions": "0+", "fields": [
              { "name": "Id", "type": "uuid", "versions": "0+" },
              { "name": "Of", "type": "[]int32", "versions": "0+" }]},
            { "name": "Hash", "type": "int64", "versions": "4+", "taggedVersions": "4+", "tag": 2 }"#;
        let code = code_of("Unnamed", "0-4", "4+", fields).unwrap();
        assert_eq!(code.pattern, "(epoch, once, rack, pairs, hash)");
        let read = "let epoch = if r.version >= 3 { r.i32()? } else { -1 };\
            let once = if r.version == 1 { r.i64()? } else { -1 };\
            let rack = r.nullable()?;\
            let pairs = r.array(|r| { let id = r.uuid()?;let of = r.array(Reader::i32)?; r.end()?; Ok((id, of)) })?;\
            let hash = r.tagged(2, Reader::i64)?.unwrap_or(0);";
        assert_eq!(code.read, read);
        let write = "if w.version >= 3 { w.i32(*epoch); }\
            if w.version == 1 { w.i64(*once); }\
            w.nullable(rack);\
            w.count(pairs.len()); for (id, of) in pairs { \
            w.uuid(*id);w.count(of.len()); for each in of { w.i32(*each); }w.end(); }\
            if *hash == 0 { w.end(); } else { w.tagged(2, |w| w.i64(*hash)); }";
        assert_eq!(code.write, write);
    }

    #[test]
    fn our_names_replace_kafkas() {
        let fields = r#"{ "name": "AssignedPartitions", "type": "[]string", "versions": "0+" }"#;
        let code = code_of("ConsumerProtocolAssignment", "0-3", "none", fields).unwrap();
        assert_eq!(code.pattern, "ConsumerAssignment { partitions }");
        assert_eq!(code.read, "let partitions = r.array(Reader::str)?;");
        assert_eq!(code.write, "w.count(partitions.len()); for each in partitions { w.str(each); }");
    }

    #[test]
    fn what_the_generator_does_not_know_is_an_error() {
        let wrong = |fields: &str| code_of("A", "0-1", "0+", fields).map(|code| code.read).unwrap_err();
        let tagged = |tag: u8| {
            format!(r#"{{ "name": "T", "type": "int8", "versions": "0+", "taggedVersions": "0+", "tag": {tag} }}"#)
        };
        let second = wrong(&format!("{}, {}", tagged(0), tagged(1)));
        assert_eq!(second, "A: t is not the only tagged field of all flexible versions");
        let bytes = r#"{ "name": "B", "type": "bytes", "versions": "0+", "nullableVersions": "0+" }"#;
        assert_eq!(wrong(bytes), "A: b has the type bytes, which is unknown here");
        let default = r#"{ "name": "S", "type": "string", "versions": "1+" }"#;
        assert_eq!(wrong(default), "A: s is a string with the default null");
    }
}
