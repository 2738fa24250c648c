//! TypeScript takes a kind as a string and its fields as an object: an interface maps each name to its fields.

use super::{block_comment, camel_case, literals, sentence};
use crate::fields::types::PARTIES;
use crate::fields::{Field, Form, Type, kinds, waits};

/// The kinds that take one of several sets of fields. The first field of each set is required.
const ALTERNATIVES: [(&str, [&[&str]; 2]); 2] = [
    ("move-coordinator", [&["group", "to"], &["transactional_id", "to"]]),
    ("end-session", [&["group", "member", "client_id"], &["node"]]),
];

pub(super) fn types() -> String {
    let faults: String = kinds().map(|form| entry(form, form.fields().collect())).collect();
    // `Broker.wait` itself adds `timeoutMs` to the fields of each condition.
    let own_fields = |form: &Form| form.fields().filter(|field| field.name != "timeout_ms").collect();
    let conditions: String = waits().map(|form| entry(form, own_fields(form))).collect();
    format!(
        "\n/** The kinds of faults, with their fields. */\nexport interface Faults {{\n{faults}}}\n\
         \n/** The conditions of a wait, with their fields. */\nexport interface Conditions {{\n{conditions}}}\n"
    )
}

fn entry(form: &Form, fields: Vec<&Field>) -> String {
    let shape = match ALTERNATIVES.iter().find(|(name, _)| *name == form.name) {
        None => object(&fields, None),
        Some((name, sets)) => {
            let is_listed = |field: &&Field| sets.iter().any(|set| set.contains(&field.name));
            assert!(fields.iter().all(is_listed), "a field of {name} is missing in ALTERNATIVES");
            let of_set =
                |set: &[&str]| Vec::from_iter(fields.iter().copied().filter(|field| set.contains(&field.name)));
            sets.map(|set| object(&of_set(set), Some(set[0]))).join(" | ")
        }
    };
    let key = if form.name.contains('-') { format!("{:?}", form.name) } else { form.name.to_owned() };
    format!("{}  {key}: {shape};\n", block_comment("  ", &sentence(form.about)))
}

fn object(fields: &[&Field], also_required: Option<&str>) -> String {
    let member = |field: &&Field| {
        let optional = if field.required || also_required == Some(field.name) { "" } else { "?" };
        let doc = block_comment("    ", &sentence(field.about));
        format!("{doc}    {}{optional}: {};\n", camel_case(field.name), type_of(field))
    };
    format!("{{\n{}  }}", fields.iter().map(member).collect::<String>())
}

fn type_of(field: &Field) -> String {
    match (field.name, field.takes) {
        ("fault", _) => "Fault | number".into(),
        (_, Type::Flag) => "boolean".into(),
        (_, Type::Number(..) | Type::Millis(..) | Type::Probability) => "number".into(),
        (_, Type::Text | Type::Api) => "string".into(),
        (_, Type::ErrorCode) => "string | number".into(),
        (_, Type::Choice(words)) => literals(words, " | "),
        (_, Type::Parties) => literals(PARTIES, " | ") + " | number[]",
        (name, takes) => panic!("give '{name}' a type in TypeScript: {takes:?}"),
    }
}
