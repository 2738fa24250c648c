//! The report of `check` for a terminal.

use std::fmt::{Result, Write as _};

use bellwether_model::bound;
use bellwether_model::check::{ModelReport, PropertyResult, Report};
use bellwether_model::counterexample::Counterexample;
use bellwether_model::keys::Key;

use super::summary::{List, Summary, example_in, title};
use crate::report::{counted, counterexample};

const LINES_OF_A_SCREEN: usize = 60;

/// The result, the worst violation, and what the result covers. With `verbose`, the figures of each search follow.
pub(super) fn report(found: &Report, summary: &Summary<'_>, verbose: bool) -> String {
    let mut out = String::new();
    // Writing into a string cannot fail.
    let _ = write_report(&mut out, found, summary, verbose);
    out
}

fn write_report(out: &mut String, found: &Report, summary: &Summary<'_>, verbose: bool) -> Result {
    writeln!(out, "{}", summary.result)?;
    if let Some(example) = summary.opening {
        write_counterexample(out, "", example)?;
    }
    for List { title, lines } in &summary.lists {
        match title {
            Some(title) => writeln!(out, "\n{title}\n  {}", lines.join("\n  "))?,
            None => writeln!(out, "\n{}", lines.join("\n"))?,
        }
    }
    if !summary.notes.is_empty() {
        writeln!(out, "\n{}", summary.notes.join("\n"))?;
    }
    // Whoever asks about a single configuration wants to see what its settings allow.
    let allowed = summary.allowed.first().filter(|example| summary.opening != Some(example));
    if let Some(example) = allowed.filter(|_| verbose || found.models.len() == 1) {
        write_counterexample(out, "", example)?;
    }
    for model in &found.models {
        if verbose && model.distinct.is_some() {
            write_model(out, model, found, summary.opening)?;
        }
        write_mutants(out, model)?;
    }
    // In a long report, the first line has scrolled out of sight.
    if out.lines().count() > LINES_OF_A_SCREEN {
        writeln!(out, "\n{}", summary.result)?;
    }
    Ok(())
}

fn write_counterexample(out: &mut String, indent: &str, example: &Counterexample) -> Result {
    let origin = format!("{}. The bound of {} is {}:", title(example), example.model, bound::line(&example.bound));
    writeln!(out)?;
    counterexample::write(out, indent, example, &origin)
}

/// `shown` is the counterexample that the report has printed already.
fn write_model(out: &mut String, model: &ModelReport, found: &Report, shown: Option<&Counterexample>) -> Result {
    let example = |invariant, guaranteed| example_in(found, model, invariant, guaranteed);
    let write_violation = |out: &mut String, invariant| match example(invariant, true) {
        Some(violation) if Some(violation) == shown => writeln!(out, "    The counterexample is at the top."),
        Some(violation) => write_counterexample(out, "    ", violation).and_then(|()| writeln!(out)),
        None => Ok(()),
    };
    writeln!(out, "\n{}: {}", model.model, bound::line(&model.bound))?;
    let (distinct, generated) = (model.distinct.unwrap_or(0), model.generated.unwrap_or(0));
    let memory = model.peak_bytes.map(|bytes| format!(" {:.0} MiB,", bytes as f64 / f64::from(1 << 20)));
    let memory = memory.unwrap_or_default();
    let complete = match model.cut {
        None => "complete".to_owned(),
        Some("found") => "stopped at a violation".to_owned(),
        Some(cut) => format!("INCOMPLETE, stopped by the {cut} limit"),
    };
    writeln!(
        out,
        "  {distinct} distinct states, {generated} generated, depth {}, {:.2} s,{memory} chance of a collision {:.0e}, {complete}",
        model.depth.unwrap_or(0),
        model.seconds,
        model.collision_probability.unwrap_or(0.0)
    )?;
    for p in &model.properties {
        let steps = counted(p.depth, "step");
        let result = match (p.result, example(Some(p.id), false)) {
            (PropertyResult::Holds, None) => "holds".to_owned(),
            (PropertyResult::Holds, Some(allowed)) => {
                format!(
                    "not guaranteed with these settings: a counterexample has {}",
                    counted(allowed.steps.len(), "step")
                )
            }
            (PropertyResult::Violated, _) => format!("VIOLATED after {steps}"),
            (PropertyResult::Witnessed, _) => format!("reached after {steps}"),
            (PropertyResult::Unknown, _) if model.complete => "not reached in this bound".to_owned(),
            (PropertyResult::Unknown, _) => "unknown".to_owned(),
        };
        writeln!(out, "  {:<41} {:<12} {result}", p.id, p.kind)?;
        write_violation(out, Some(p.id))?;
    }
    if example(None, true).is_some() {
        writeln!(out, "  DEADLOCK")?;
    }
    write_violation(out, None)
}

fn write_mutants(out: &mut String, model: &ModelReport) -> Result {
    if model.mutants.is_empty() {
        return Ok(());
    }
    writeln!(out, "\n{:<34} {:<36} {:>5} {:>9} {:>7}  bound", "without", "violates", "depth", "states", "seconds")?;
    for m in &model.mutants {
        let violates = match (m.caught_by, &m.explained) {
            (Some(id), _) => id,
            (None, Some(_)) => "nothing (explained)",
            (None, None) if m.complete => "NOTHING",
            (None, None) => "unknown",
        };
        let bound = bound::line(&m.bound);
        writeln!(out, "{:<34} {violates:<36} {:>5} {:>9} {:>7.2}  {bound}", m.rule, m.depth, m.distinct, m.seconds)?;
        if let Some(why) = m.explained.as_ref() {
            writeln!(out, "    {why}")?;
        }
    }
    Ok(())
}

/// The table of `check --bounds`.
pub(super) fn keys(model: &str, keys: &[Key]) -> String {
    let mut out = format!("{model}\n  {:<16}{:<9}meaning\n", "key", "default");
    for Key { key, default, meaning, setting, .. } in keys {
        let setting = setting.map(|name| format!(" [or {name}]")).unwrap_or_default();
        out += &format!("  {key:<16}{:<9}{meaning}{setting}\n", default);
    }
    out
}
