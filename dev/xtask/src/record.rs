//! `cargo xtask record`: writes again all that is generated from the models and their rules.

use crate::{command, passes};

const MODELS: [&str; 7] = ["replication", "groups", "transactions", "quorum", "shares", "compaction", "exactly-once"];

/// In the order in which they must run: later parts read what earlier ones have written.
const PARTS: [&str; 7] = ["searches", "traces", "mutants", "scopes", "guarantees", "examples", "specs"];

pub(crate) fn record(words: &[&str]) -> Result<bool, String> {
    for line in commands(words)? {
        println!("$ {line}");
        let mut command = command(&line);
        command.env("BELLWETHER_REWRITE", "1");
        if !passes(command)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The commands for the named models and parts. Where none is named, all are meant.
fn commands(words: &[&str]) -> Result<Vec<String>, String> {
    if words.iter().any(|word| !MODELS.contains(word) && !PARTS.contains(word)) {
        let (models, parts) = (MODELS.join(", "), PARTS.join(", "));
        return Err(format!("usage: cargo xtask record [MODEL…] [PART…]\nmodels: {models}\nparts: {parts}"));
    }
    let chosen = |all: &[&'static str]| {
        let named = Vec::from_iter(all.iter().copied().filter(|name| words.contains(name)));
        if named.is_empty() { all.to_vec() } else { named }
    };
    let models = chosen(&MODELS);
    Ok(chosen(&PARTS).into_iter().flat_map(|part| commands_of(part, &models)).collect())
}

fn commands_of(part: &str, models: &[&str]) -> Vec<String> {
    let has_replication = models.contains(&"replication");
    let (build, program) = ("cargo build --release --bin bellwether-check", "target/release/bellwether-check");
    let mutants = format!("python3 model/runs/mutants.py {program} {}", models.join(" "));
    let scopes =
        Vec::from_iter(recorded_scopes(models).map(|of| format!("python3 model/runs/scopes.py {of} {program}")));
    let coordinators = "cargo run --features mutants --example coordinators";
    let lines = match part {
        "searches" if has_replication => vec!["cargo xtask test recorded::tests::deep::"],
        "searches" => vec!["cargo test -p bellwether -p bellwether-model --lib the_records_of_coordinators"],
        "traces" if has_replication => vec!["cargo run --example counterexamples", coordinators],
        "traces" => vec![coordinators],
        "mutants" => vec![build, &mutants],
        "scopes" => [build].into_iter().chain(scopes.iter().map(String::as_str)).collect(),
        "guarantees" => vec![
            "cargo test -p bellwether -p bellwether-model --lib the_recorded_answers_of_each_example",
            "cargo run -- guarantees --write specs/guarantees.md",
        ],
        "examples" => vec!["cargo test --test traceability -- --ignored no_further_example"],
        _ => vec!["cargo test --test traceability -- the_pages_say the_pictures_are"],
    };
    lines.into_iter().map(str::to_owned).collect()
}

/// Each `MODEL SCOPE` that has a file in `model/runs/`.
fn recorded_scopes(models: &[&str]) -> impl Iterator<Item = String> {
    let all = models.iter().flat_map(|model| ["quick", "standard", "deep"].map(|scope| (model, scope)));
    all.filter(|(model, scope)| crate::root().join(format!("model/runs/{model}_scope-{scope}.json")).exists())
        .map(|(model, scope)| format!("{model} {scope}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_recorded_run_is_written() {
        let all = commands(&[]).unwrap().join("\n");
        for entry in std::fs::read_dir(crate::root().join("model/runs")).unwrap() {
            let name = entry.unwrap().file_name().into_string().unwrap();
            if let Some(run) = name.strip_suffix(".json") {
                assert!(all.contains(&run.replace("_scope-", " ").replace("_mutants", "")), "{name}");
            }
        }
    }

    #[test]
    fn names_select_models_and_parts() {
        let chosen = commands(&["specs", "shares", "scopes"]).unwrap();
        assert!(matches!(&chosen[..], [_, scope, specs] if scope.contains("shares deep") && specs.contains("pages")));
        assert!(commands(&["share"]).is_err());
    }
}
