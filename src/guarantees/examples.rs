//! `guarantees --example`: prints the examples that the tables cite.

use std::process::ExitCode;

use anyhow::bail;
use bellwether_check::Format;
use bellwether_model::guarantees::{Limits, NoExample, Series, find_examples};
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
    let examples = match find_examples(names, limits) {
        Ok(examples) => examples,
        Err(NoExample::Unknown(name)) => bail!("there is no example {name}; see `bellwether spec guarantees.md`"),
        Err(NoExample::Stopped) => {
            eprintln!("a search was stopped before all examples were found: raise --max-seconds or --max-memory");
            return Ok(ExitCode::from(3));
        }
    };
    let text = match format {
        Format::Human => examples.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"),
        Format::Json => format!("{}\n", json!({"command": "guarantees", "ok": true, "examples": examples})),
    };
    print(&text)?;
    Ok(ExitCode::SUCCESS)
}
