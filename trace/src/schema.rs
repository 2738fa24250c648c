//! Generates the JSON Schema of a trace's lines from the events, and from that schema the page of the fields of
//! the header and the events of replication.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema, schema_for};
use serde_json::{Value, json};

use crate::{Header, Line, ReplicaKey, TopicId, TopicPartition};

/// One line of a trace of Bellwether: the header, or an event.
#[derive(JsonSchema)]
#[schemars(untagged)]
#[expect(dead_code, reason = "only its schema is used")]
enum TraceLine {
    Header(Header),
    Event(Box<Line>),
}

const UUID: &str = "[A-Za-z0-9_-]{21}[AQgw]";

macro_rules! text_schema {
    ($id:ty, $pattern:literal, $description:literal) => {
        impl JsonSchema for $id {
            fn schema_name() -> Cow<'static, str> {
                stringify!($id).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!({"type": "string", "pattern": format!($pattern, UUID), "description": $description})
            }
        }
    };
}

text_schema!(TopicId, "^{}$", "A topic's id, as Kafka prints it: 16 bytes as 22 characters of URL-safe base64.");
text_schema!(TopicPartition, "^{}:-?[0-9]+$", "A topic's id, a colon, and the partition's number.");
text_schema!(ReplicaKey, "^-?[0-9]+(:{})?$", "A node's id, then a colon and its directory's id if it has one.");

fn schema() -> Value {
    let mut schema = schema_for!(TraceLine).to_value();
    // `create` has a flag with the name of a field of the partition's state. Serde reads the flag, but schemars lists
    // the other field.
    let mut events = schema["$defs"]["Line"]["oneOf"].as_array_mut().into_iter().flatten();
    let create = events.find(|event| event["properties"]["e"]["const"] == "create").unwrap();
    let meaning = "Whether the partition has eligible leader replicas (KIP-966).";
    create["properties"]["elr"] = json!({"type": "boolean", "description": meaning});
    let range = &mut schema["$defs"]["Range_of_int64"];
    range["description"] = "A range of offsets.".into();
    range["properties"]["start"]["description"] = "The first offset.".into();
    range["properties"]["end"]["description"] = "The offset after the last.".into();
    schema
}

const HEAD: &str = r#"# The fields of a trace

This page lists the header and the events of replication. [Traces](traces.md) explains the files, and what the oracle
demands of the order of events. Each event also has the fields `n`, `s`, `l` and `e`. A field that is marked *optional*
may be left out if it is false, zero, empty or null, or has the default that its row names.

[The JSON Schema](trace.schema.json) describes all events in the same way. Both are generated from the code. In the
folder `specs`, this command prints the description and the fields of `txn-end`:

```sh
jq '."$defs" as $d | $d.Line.oneOf[] | select(.properties.e.const == "txn-end") | ., $d[."$ref"[8:] // empty]' trace.schema.json
```
"#;

/// The enum `Event` begins with the events of replication, and this is the first event after them.
const FIRST_AFTER_REPLICATION: &str = "group-load";

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn fields(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

fn description(schema: &Value) -> String {
    schema["description"].as_str().unwrap_or_default().replace(['[', ']'], "")
}

/// The name of the type to which a schema refers.
fn referred(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.strip_prefix("#/$defs/")
}

/// A type in words, such as "list of integer", or the form of a variant, such as `{"diverging": …}`.
fn type_of(schema: &Value) -> String {
    let joined = |list: &Value, word: &dyn Fn(&Value) -> String, glue| Vec::from_iter(items(list).map(word)).join(glue);
    let plain = |name: &Value| match name.as_str().unwrap() {
        "array" if schema["prefixItems"].is_array() => {
            format!("pair of {}", joined(&schema["prefixItems"], &type_of, " and "))
        }
        "array" => format!("list of {}", type_of(&schema["items"])),
        other => other.to_owned(),
    };
    if let Some(name) = referred(schema) {
        format!("[{name}](#{})", name.to_lowercase())
    } else if !schema["const"].is_null() {
        format!("`{}`", schema["const"])
    } else if schema["enum"].is_array() {
        joined(&schema["enum"], &|value| format!("`{value}`"), ", ")
    } else if schema["anyOf"].is_array() {
        joined(&schema["anyOf"], &type_of, " or ")
    } else if schema["type"].is_array() {
        joined(&schema["type"], &plain, " or ")
    } else {
        plain(&schema["type"])
    }
}

/// The rows for the fields of an object. A field that holds another object is followed by the fields of that one.
fn write_rows(out: &mut String, prefix: &str, object: &Value) {
    for (name, field) in fields(&object["properties"]).filter(|(name, _)| *name != "e") {
        let is_required = items(&object["required"]).any(|required| required == name);
        let (optional, meaning) = (if is_required { "" } else { ", optional" }, description(field).replace('\n', " "));
        writeln!(out, "| `{prefix}{name}` | {}{optional} | {meaning} |", type_of(field)).unwrap();
        write_rows(out, &format!("{prefix}{name}."), field);
    }
}

fn write_section(out: &mut String, title: &str, text: &str, schema: &Value) {
    write!(out, "\n### {title}\n\n{text}\n\n").unwrap();
    if schema["properties"].is_object() {
        out.push_str("| field | type | meaning |\n|---|---|---|\n");
        write_rows(out, "", schema);
    } else if schema["oneOf"].is_array() {
        out.push_str("| one of | type | meaning |\n|---|---|---|\n");
    } else {
        writeln!(out, "| type |\n|---|\n| {} |", type_of(schema)).unwrap();
    }
    for variant in items(&schema["oneOf"]) {
        let meaning = description(variant).replace('\n', " ");
        let Some((name, content)) = fields(&variant["properties"]).next() else {
            writeln!(out, "| {} | string | {meaning} |", type_of(variant)).unwrap();
            continue;
        };
        writeln!(out, "| `{{\"{name}\": …}}` | {} | {meaning} |", type_of(content)).unwrap();
        write_rows(out, &format!("{name}."), content);
    }
}

/// Adds the names of the types to which a schema refers, directly or through other types.
fn add_referred<'a>(names: &mut BTreeSet<&'a str>, schema: &'a Value, types: &'a Value) {
    if let Some(name) = referred(schema)
        && names.insert(name)
    {
        add_referred(names, &types[name], types);
    }
    for part in items(schema).chain(fields(schema).map(|(_, part)| part)) {
        add_referred(names, part, types);
    }
}

fn page(schema: &Value) -> String {
    let (types, mut used, mut out) = (&schema["$defs"], BTreeSet::new(), format!("{HEAD}\n## Events\n"));
    write_section(&mut out, "The header", &description(&types["Header"]), &types["Header"]);
    add_referred(&mut used, &types["Header"], types);
    for event in items(&types["Line"]["oneOf"]) {
        let name = event["properties"]["e"]["const"].as_str().unwrap();
        if name == FIRST_AFTER_REPLICATION {
            break;
        }
        write_section(&mut out, &format!("`{name}`"), &description(event), event);
        add_referred(&mut used, event, types);
    }
    out.push_str("\n## Types\n");
    for name in used {
        write_section(&mut out, name, &description(&types[name]), &types[name]);
    }
    out
}

#[test]
fn the_schema_and_its_page_match_the_events() {
    let schema = schema();
    for (name, text) in [("trace.schema.json", format!("{schema:#}\n")), ("trace-fields.md", page(&schema))] {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../specs").join(name);
        if std::env::var_os("BELLWETHER_REWRITE").is_some() {
            std::fs::write(&path, &text).unwrap();
        }
        let is_current = std::fs::read_to_string(&path).is_ok_and(|stored| stored == text);
        assert!(is_current, "specs/{name} is outdated: run this test with BELLWETHER_REWRITE=1");
    }
}
