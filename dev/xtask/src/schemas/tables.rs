//! Generates the tables of message bodies: one file for each API, and an index.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use serde_json::Value;

use super::definition::{Field, Message, Versions, snake};

/// A struct's fields as a `Schema`.
fn schema(message: &Message<'_>, fields: &Value) -> Result<String, String> {
    let (mut plain, mut tagged) = (String::new(), String::new());
    for field in message.fields(fields)? {
        if let Some(versions) = field.plain {
            let _ = write!(plain, "{},", row(message, &field, versions)?);
        }
        if let Some((tag, versions)) = field.tagged {
            let _ = write!(tagged, "({tag}, {}),", row(message, &field, versions)?);
        }
    }
    Ok(match tagged.as_str() {
        "" => format!("plain(&[{plain}])"),
        tagged => format!("Schema {{ fields: &[{plain}], tagged: &[{tagged}] }}"),
    })
}

fn row(message: &Message<'_>, field: &Field<'_>, versions: Versions) -> Result<String, String> {
    let kind = kind(message, field.kind, field)?;
    let name = &field.name;
    let row = match versions {
        Versions::ALL => format!("all(\"{name}\", {kind})"),
        Versions { first, last: i16::MAX } => format!("since({first}, \"{name}\", {kind})"),
        Versions { first, last } => format!("within({first}, {last}, \"{name}\", {kind})"),
    };
    let entity = match field.definition["entityType"].as_str() {
        Some("topicName") => ".names(Role::Topic)",
        Some("groupId") => ".names(Role::Group)",
        Some("transactionalId") => ".names(Role::TransactionalId)",
        _ => "",
    };
    Ok(format!("{row}{entity}{}", default(field)))
}

/// The call that sets a field's default, unless that is zero or empty.
fn default(field: &Field<'_>) -> String {
    let value = &field.definition["default"];
    match value.as_str().map_or_else(|| value.as_i64().unwrap_or(0).to_string(), str::to_owned).as_str() {
        "true" => ".or(1)".into(),
        _ if *value == true => ".or(1)".into(),
        "" | "0" | "false" => String::new(),
        "null" => ".or(NULL)".into(),
        number => format!(".or({number})"),
    }
}

fn kind(message: &Message<'_>, kind: &str, field: &Field<'_>) -> Result<String, String> {
    Ok(match kind {
        "bool" | "int8" => "Fixed(1)".into(),
        "int16" | "uint16" => "Fixed(2)".into(),
        "int32" | "uint32" => "Fixed(4)".into(),
        "int64" | "float64" => "Fixed(8)".into(),
        "uuid" => "Fixed(16)".into(),
        "string" => "Str".into(),
        "bytes" | "records" => "Bytes".into(),
        array if array.starts_with("[]") => format!("Array(&{})", self::kind(message, &array[2..], field)?),
        name => {
            let schema = schema(message, message.inner(name, field.definition)?)?;
            // An array may be null, but not its elements.
            let nullable = field.nullable && kind == field.kind;
            format!("{}(&{schema})", if nullable { "NullableStruct" } else { "Struct" })
        }
    })
}

/// The table of one message. `None` if no version of it is in use, or only one that Kafka may still change.
fn table(definition: &Value) -> Result<Option<String>, String> {
    let Some(message) = Message::of(definition)? else { return Ok(None) };
    if definition["latestVersionUnstable"] == true && message.valid.first == message.valid.last {
        return Ok(None);
    }
    let body = schema(&message, message.body)?;
    let (first, last) =
        (message.valid.first, message.valid.last - i16::from(definition["latestVersionUnstable"] == true));
    Ok(Some(format!("Message {{ versions: {first}..={last}, flexible: {}, body: &{body} }}", message.first_flexible())))
}

/// All files of the tables, by their names.
pub fn tables(definitions: &BTreeMap<String, Value>) -> Result<BTreeMap<String, String>, String> {
    let mut files = BTreeMap::new();
    let mut apis = BTreeMap::new();
    for (name, request) in definitions.iter().filter(|(_, definition)| definition["type"] == "request") {
        let wrong = |why: String| format!("{name}: {why}");
        let api = name.strip_suffix("Request").ok_or_else(|| wrong("a request of another name".into()))?;
        let response =
            definitions.get(&format!("{api}Response")).ok_or_else(|| wrong("there is no response".into()))?;
        let (Some(request_table), Some(response_table)) = (table(request).map_err(wrong)?, table(response)?) else {
            continue;
        };
        let key = request["apiKey"].as_i64().ok_or_else(|| wrong("there is no API key".into()))?;
        let text = format!(
            "//! The bodies of {api}. Written by `cargo xtask schemas`.\n\nuse crate::schema::*;\n\n\
             pub(super) static REQUEST: Message = {request_table};\n\n\
             pub(super) static RESPONSE: Message = {response_table};\n"
        );
        files.insert(format!("{}.rs", snake(api)), text);
        apis.insert(key, api);
    }
    let mut index = "//! The tables by API. Written by `cargo xtask schemas`.\n\n".to_owned();
    let mut modules: Vec<_> = apis.values().map(|api| snake(api)).collect();
    modules.sort_unstable();
    modules.iter().for_each(|module| index.push_str(&format!("mod {module};\n")));
    index.push_str("\nuse kafka_protocol::messages::ApiKey;\n\nuse super::Message;\n");
    for (name, what) in [("REQUEST", "request"), ("RESPONSE", "response")] {
        let _ = write!(
            index,
            "\n/// The {what} body of an API, `None` for one without a table.\n\
             pub(crate) fn of_{what}(key: ApiKey) -> Option<&'static Message> {{\nSome(match key {{\n"
        );
        apis.values().for_each(|api| index.push_str(&format!("ApiKey::{api} => &{}::{name},\n", snake(api))));
        index.push_str("#[allow(unreachable_patterns, reason = \"`kafka-protocol` may know more APIs\")]\n_ => return None,\n})\n}\n");
    }
    files.insert("mod.rs".to_owned(), index);
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::super::definition::parse;
    use super::*;

    #[test]
    fn a_definition_becomes_a_table() {
        let definition = r#"// A licence.
            { "apiKey": 1, "type": "request", "name": "DoItRequest", "validVersions": "1-4", "flexibleVersions": "3+",
              "commonStructs": [{ "name": "Pair", "versions": "0+", "fields": [
                { "name": "Left", "type": "int32", "versions": "0+" }]}],
              "fields": [ // What is asked.
                { "name": "TopicId", "type": "uuid", "versions": "2+", "about": "see https://host" },
                { "name": "Old", "type": "[]string", "versions": "0-2", "entityType": "groupId" },
                { "name": "Gone", "type": "int8", "versions": "0" },
                { "name": "Pairs", "type": "[]Pair", "versions": "0+" },
                { "name": "Cursor", "type": "Cursor", "versions": "1+", "nullableVersions": "1+", "fields": [
                  { "name": "At", "type": "int64", "versions": "1+", "default": "-1" }]},
                { "name": "Rack", "type": "string", "versions": "1+", "taggedVersions": "4+", "tag": 7 }]}"#;
        let expected = "Message { versions: 1..=4, flexible: 3, body: &Schema { fields: &[\
            since(2, \"topic_id\", Fixed(16)),\
            within(0, 2, \"old\", Array(&Str)).names(Role::Group),\
            all(\"pairs\", Array(&Struct(&plain(&[all(\"left\", Fixed(4)),])))),\
            all(\"cursor\", NullableStruct(&plain(&[all(\"at\", Fixed(8)).or(-1),]))),\
            within(0, 3, \"rack\", Str),\
            ], tagged: &[(7, since(4, \"rack\", Str)),] } }";
        assert_eq!(table(&parse(definition).unwrap()).unwrap().as_deref(), Some(expected));
    }

    #[test]
    fn a_message_without_a_stable_version_has_no_table() {
        let table = |versions: &str, unstable: bool| {
            let definition = format!(
                r#"{{"validVersions": "{versions}", "flexibleVersions": "none", "latestVersionUnstable": {unstable}, "fields": []}}"#
            );
            table(&parse(&definition).unwrap()).unwrap()
        };
        assert_eq!(table("none", false), None);
        assert_eq!(table("0", true), None);
        assert_eq!(
            table("0-1", true).as_deref(),
            Some("Message { versions: 0..=0, flexible: i16::MAX, body: &plain(&[]) }")
        );
    }

    #[test]
    fn an_invalid_definition_is_an_error() {
        let with = |field: &str| {
            table(&parse(&format!(r#"{{"validVersions": "0", "fields": [{{{field}}}]}}"#)).unwrap()).unwrap_err()
        };
        assert_eq!(with(r#""name": "A", "versions": "0+", "type": "Unknown""#), "nothing says what Unknown is");
        assert_eq!(with(r#""name": "A", "versions": "soon", "type": "int8""#), "'soon' are no versions");
        assert!(parse("{").is_err());
    }
}
