//! `guarantees --example`: prints the examples that the tables cite.

use std::collections::BTreeSet;
use std::process::ExitCode;

use anyhow::bail;
use bellwether_check::Format;
use bellwether_model::guarantees::{Limits, Series, find_examples};
use serde_json::json;

use crate::report::print;

/// Parses the name of an example, in either letter case.
pub(super) fn name(text: &str) -> Result<String, &'static str> {
    let name = text.to_ascii_uppercase();
    match Series::of(&name) {
        Some(_) => Ok(name),
        None => Err("expected R, G or T and a number, such as R13"),
    }
}

pub(super) fn run(names: &[String], limits: &Limits, format: Format) -> anyhow::Result<ExitCode> {
    // An example gets its number from those before it, so its whole series must be found again.
    let needed: BTreeSet<Series> = names.iter().filter_map(|name| Series::of(name)).collect();
    let mut all = Vec::new();
    for series in needed {
        let Some(found) = find_examples(series, limits) else {
            eprintln!("a search was stopped before all examples were found: raise --max-seconds or --max-memory");
            return Ok(ExitCode::from(3));
        };
        all.extend(found);
    }
    let mut examples = Vec::new();
    for name in names {
        let Some(example) = all.iter().find(|example| example.name == *name) else {
            bail!("there is no example {name}; see `bellwether spec guarantees.md`");
        };
        examples.push(example);
    }
    let text = match format {
        Format::Human => examples.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"),
        Format::Json => format!("{}\n", json!({"command": "guarantees", "ok": true, "examples": examples})),
    };
    print(&text)?;
    Ok(ExitCode::SUCCESS)
}
