//! A counterexample in the Informal Trace Format of Quint and Apalache (Apalache's ADR-015).

use std::path::Path;

use bellwether_model::bound;
use bellwether_model::counterexample::{Counterexample, Fact, Node};
use serde_json::{Map, Value, json};

/// The variable that has the text of the last step.
const STEP: &str = "step";

/// Writes the first counterexample of a command, or says that there is none.
pub fn save_first(path: &Path, first: Option<&Counterexample>) -> anyhow::Result<()> {
    let Some(example) = first else {
        eprintln!("there is no counterexample, so {} was not written", path.display());
        return Ok(());
    };
    super::save(path, &format!("{:#}\n", itf(example)))
}

/// Each node is a variable, whose value is a record of its facts.
fn itf(example: &Counterexample) -> Value {
    let steps = example.steps.iter().map(|step| (step.text.as_str(), &step.nodes));
    let all = std::iter::once(("", &example.start)).chain(steps);
    let states: Vec<Value> = all.enumerate().map(|(index, (step, nodes))| state(index, step, nodes)).collect();
    let variables = example.start.iter().map(|node| identifier(&node.name)).chain([STEP.to_owned()]);
    let source = format!("Bellwether's model {} in the bound {}", example.model, bound::line(&example.bound));
    json!({
        "#meta": {"format": "ITF", "source": source, "status": "violation", "description": example.wrong},
        "vars": variables.collect::<Vec<_>>(),
        "states": states,
    })
}

fn state(index: usize, step: &str, nodes: &[Node]) -> Value {
    let mut state = Map::from_iter([("#meta".to_owned(), json!({"index": index})), (STEP.to_owned(), step.into())]);
    for node in nodes {
        state.insert(
            identifier(&node.name),
            node.facts.iter().map(|(name, fact)| (identifier(name), value(fact))).collect(),
        );
    }
    state.into()
}

/// Turns a name into an identifier. The format's Python reader makes attributes of fields, so the keyword `is` is
/// renamed.
fn identifier(name: &str) -> String {
    let name = if name == "is" { "status" } else { name };
    name.to_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "_")
}

fn integer(number: impl Into<i64>) -> Value {
    json!({"#bigint": number.into().to_string()})
}

fn value(fact: &Fact) -> Value {
    match fact {
        // As in Kafka, -1 stands for none.
        Fact::Number(number) => integer(number.unwrap_or(-1)),
        Fact::Numbers(set) => json!({"#set": set.iter().map(integer).collect::<Vec<_>>()}),
        Fact::Texts(texts) => json!(texts),
        Fact::Log(log) => {
            log.iter().map(|record| json!({"id": integer(record.id), "epoch": integer(record.epoch)})).collect()
        }
        text => json!(text.to_string()),
    }
}
