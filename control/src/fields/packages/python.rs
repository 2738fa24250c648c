//! Python takes a kind as a string and its fields as keywords: a `Literal` of the names, and a `TypedDict` of the fields.

use super::{distinct_fields, literals};
use crate::fields::types::PARTIES;
use crate::fields::{Field, Form, Type, kinds, waits};

pub(super) fn types() -> String {
    let (kinds, waits) = (Vec::from_iter(kinds()), Vec::from_iter(waits()));
    let faults_doc = "The fields of all kinds of faults. The broker rejects fields that do not fit the kind.";
    [
        names("Kind", &kinds),
        names("Until", &waits),
        typed_dict("FaultFields", faults_doc, &kinds),
        typed_dict("WaitFields", "The fields of all conditions.", &waits),
    ]
    .concat()
}

fn names(alias: &str, forms: &[&Form]) -> String {
    let lines: String = forms.iter().map(|form| format!("    {:?},\n", form.name)).collect();
    format!("\n{alias} = Literal[\n{lines}]\n")
}

fn typed_dict(class: &str, doc: &str, forms: &[&Form]) -> String {
    let line = |field: &Field| {
        // `from` is a keyword. The package removes the underscore before it sends the field.
        let name = if field.name == "from" { "from_" } else { field.name };
        format!("    {name}: {}\n", type_of(field))
    };
    let lines: String = distinct_fields(forms).into_iter().map(line).collect();
    format!("\n\nclass {class}(TypedDict, total=False):\n    \"\"\"{doc}\"\"\"\n\n{lines}")
}

fn type_of(field: &Field) -> String {
    match (field.name, field.takes) {
        ("fault", _) => "Fault | int".into(),
        // `None` is allowed so that a test can pass `Fault.node`, which may be `None`, as this field.
        ("node", _) => "int | None".into(),
        (_, Type::Flag) => "bool".into(),
        (_, Type::Number(..) | Type::Millis(..)) => "int".into(),
        (_, Type::Probability) => "float".into(),
        (_, Type::Text | Type::Api) => "str".into(),
        (_, Type::ErrorCode) => "str | int".into(),
        (_, Type::Choice(words)) => format!("Literal[{}]", literals(words, ", ")),
        (_, Type::Parties) => format!("Literal[{}] | list[int]", literals(PARTIES, ", ")),
        (name, takes) => panic!("give '{name}' a type in Python: {takes:?}"),
    }
}
