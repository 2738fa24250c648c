//! Generates the types of the message bodies that have gained a version since `kafka-protocol` was generated. They have
//! the names, fields and defaults that this crate gives them, so they can take the place of its types.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use serde_json::Value;

use super::definition::{Field, Message, Versions, snake};

/// The structs of one message that are written, and those that are left to write.
struct Structs<'a> {
    message: Message<'a>,
    named: BTreeSet<&'a str>,
    due: Vec<(&'a str, &'a Value)>,
}

impl<'a> Structs<'a> {
    fn structure(&mut self, name: &str, fields: &'a Value) -> Result<String, String> {
        let mut text = format!("structure! {{\n    {name} {{\n");
        for field in self.message.fields(fields)? {
            let place = place(&field)?;
            let kind = self.kind(field.kind, &field)?;
            let kind = if field.nullable { format!("Option<{kind}>") } else { kind };
            let name = &field.name;
            let row = format!("{name} with_{name}: {kind} = {}, {place};", default(&field));
            let row = if row.len() > 112 { row.replacen(" =", "\n            =", 1) } else { row };
            let _ = writeln!(text, "        {row}");
        }
        Ok(text + "    }\n}\n")
    }

    fn kind(&mut self, kind: &'a str, field: &Field<'a>) -> Result<String, String> {
        Ok(match (kind, field.definition["entityType"].as_str()) {
            (array, _) if array.starts_with("[]") => format!("Vec<{}>", self.kind(&array[2..], field)?),
            (_, Some(entity)) => entity[..1].to_uppercase() + &entity[1..],
            ("bool", _) => "bool".into(),
            ("uuid", _) => "Uuid".into(),
            ("string", _) => "StrBytes".into(),
            ("records", _) => "Bytes".into(),
            (int, _) if int.starts_with("int") => int.replace("int", "i"),
            ("uint16", _) => "u16".into(),
            (name, _) => {
                if self.named.insert(name) {
                    self.due.push((name, self.message.inner(name, field.definition)?));
                }
                name.into()
            }
        })
    }
}

/// The code that says which versions have the field, and its tag if it is a tagged field.
fn place(field: &Field<'_>) -> Result<String, String> {
    let range = |versions: Versions| match versions {
        Versions::ALL => "ALL".to_owned(),
        Versions { first, last: i16::MAX } => format!("since({first})"),
        Versions { first, last } => format!("within({first}, {last})"),
    };
    let place = match (field.plain, field.tagged) {
        (Some(versions), None) => range(versions),
        (None, Some((tag, versions))) => format!("{}.tagged({tag})", range(versions)),
        // No version has this field, but the struct in `kafka-protocol` still does.
        (None, None) => "NEVER".to_owned(),
        (Some(_), Some(_)) => return Err(format!("{} is tagged in some versions only", field.name)),
    };
    let is_ignorable = field.definition["ignorable"] == true && place != "ALL";
    Ok(if is_ignorable { place + ".ignorable()" } else { place })
}

fn default(field: &Field<'_>) -> String {
    let value = &field.definition["default"];
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    match text.as_str() {
        "null" if value.is_string() => "None".into(),
        "null" | "" if field.nullable => "Some(unset())".into(),
        "null" | "" => "unset()".into(),
        number if field.definition["entityType"].is_string() => format!("({number}).into()"),
        _ => text,
    }
}

/// The file of one message.
fn body(name: &str, definition: &Value) -> Result<String, String> {
    let message = Message::of(definition)?.ok_or("no version is in use")?;
    let Versions { first, last } = message.valid;
    let mut text = format!(
        "//! The types of {name}. Written by `cargo xtask schemas`.\n\nuse super::codec::prelude::*;\n\n\
         message!({name}, {first}..={last}, {});\n",
        message.first_flexible()
    );
    if let Some(api) = name.strip_suffix("Request") {
        let _ = writeln!(text, "request!({api}, {name}, {api}Response);");
    }
    let mut structs = Structs { due: vec![(name, message.body)], message, named: BTreeSet::new() };
    while let Some((name, fields)) = structs.due.pop() {
        let _ = write!(text, "\n{}", structs.structure(name, fields)?);
    }
    Ok(text)
}

/// All files, by their names. `older` has the definitions that `kafka-protocol` was generated from.
pub fn bodies(
    definitions: &BTreeMap<String, Value>,
    older: &BTreeMap<String, Value>,
) -> Result<BTreeMap<String, String>, String> {
    let mut files = BTreeMap::new();
    let (mut modules, mut uses) = (String::new(), String::new());
    for (name, definition) in definitions.iter().filter(|(_, definition)| definition["apiKey"].is_number()) {
        // `kafka-protocol` leaves out a version that was not stable yet, so compare the stability too.
        let versions = |of: &Value| (of["validVersions"].clone(), of["latestVersionUnstable"] == true);
        if older.get(name).is_some_and(|before| versions(before) != versions(definition)) {
            let module = snake(name);
            files.insert(format!("{module}.rs"), body(name, definition).map_err(|why| format!("{name}: {why}"))?);
            let _ = writeln!(modules, "pub mod {module};");
            let _ = writeln!(uses, "pub use {module}::{name};");
        }
    }
    let index = format!(
        "//! The bodies of Kafka's messages. They are those of `kafka-protocol`, except for the ones that have gained a\n\
         //! version since. Written by `cargo xtask schemas`.\n\n\
         use crate::codec;\n\n{modules}\npub use kafka_protocol::messages::*;\n\n{uses}"
    );
    files.insert("mod.rs".to_owned(), index);
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::super::definition::parse;
    use super::*;

    #[test]
    fn a_definition_becomes_a_struct_for_each_of_its_types() {
        let definition = r#"{ "validVersions": "1-4", "flexibleVersions": "3+", "fields": [
            { "name": "Node", "type": "int32", "versions": "2+", "entityType": "brokerId", "default": "-1" },
            { "name": "Gone", "type": "int8", "versions": "0", "ignorable": true },
            { "name": "Pairs", "type": "[]Pair", "versions": "0+", "nullableVersions": "2+", "fields": [
              { "name": "Rack", "type": "string", "versions": "4+", "taggedVersions": "4+", "tag": 7,
                "nullableVersions": "4+", "default": "null" }]}]}"#;
        let text = body("DoItRequest", &parse(definition).unwrap()).unwrap();
        let lines: Vec<_> = text.lines().map(str::trim).filter(|line| line.ends_with(';')).skip(1).collect();
        let expected = [
            "message!(DoItRequest, 1..=4, 3);",
            "request!(DoIt, DoItRequest, DoItResponse);",
            "node with_node: BrokerId = (-1).into(), since(2);",
            "gone with_gone: i8 = unset(), NEVER.ignorable();",
            "pairs with_pairs: Option<Vec<Pair>> = Some(unset()), ALL;",
            "rack with_rack: Option<StrBytes> = None, since(4).tagged(7);",
        ];
        assert_eq!(lines, expected);
    }
}
