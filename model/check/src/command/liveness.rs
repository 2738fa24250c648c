//! `bellwether check --liveness`: its result and its report.

use std::fmt::Write as _;
use std::process::ExitCode;
use std::time::Duration;

use bellwether_model::bound;
use bellwether_model::check::Request;
use bellwether_model::check::liveness::{Liveness, Search};
use serde_json::json;

use super::summary::with_time;
use crate::Format;
use crate::options::protocol_in_words;
use crate::report::{counted, print, thousands};

/// The default of `--max-memory`. Without symmetry and the reduction, many bounds fit in no machine.
pub(super) const MAX_MEMORY: u64 = 2 << 30;

const ASSUMES: &str =
    "faults stop, clients have finite work, and a listed step that stays possible is eventually taken";

pub(super) fn report(
    models: &[Liveness],
    Request { protocol, changes, .. }: &Request,
    elapsed: Duration,
    format: Format,
    verbose: bool,
) -> anyhow::Result<ExitCode> {
    let (result, code) = result(&Vec::from_iter(models.iter().flat_map(|model| &model.searches)));
    let summary = with_time(&result, elapsed);
    let mut out = String::new();
    if format == Format::Json {
        let liveness = json!({"assumes": ASSUMES, "models": models});
        let mut all =
            json!({"command": "check", "ok": code == 0, "as": protocol, "summary": summary, "liveness": liveness});
        for (key, rules) in [("with", &changes.with), ("without", &changes.without)] {
            if !rules.is_empty() {
                all[key] = json!(rules);
            }
        }
        writeln!(out, "{all}")?;
    } else {
        writeln!(out, "{summary}")?;
        write_counterexamples(&mut out, models, verbose)?;
        models.iter().try_for_each(|model| write_model(&mut out, model, verbose))?;
        writeln!(out, "\nEvery result assumes that {ASSUMES}.")?;
        let whose = protocol_in_words(*protocol, changes);
        writeln!(out, "The models are those of {whose}. Nothing is claimed beyond their bounds.")?;
    }
    print(&out)?;
    Ok(ExitCode::from(code))
}

/// The result in one sentence, and the exit code.
fn result(searches: &[&Search]) -> (String, u8) {
    let count = |test: fn(&Search) -> bool| searches.iter().filter(|search| test(search)).count();
    let (failed, unknown) = (count(Search::has_failed), count(|search| search.cut.is_some()));
    let are_mutants = count(|search| search.mutant.is_some()) > 0;
    let all = counted(searches.len(), if are_mutants { "mutant" } else { "configuration" });
    if failed > 0 && are_mutants {
        (format!("NOT CAUGHT: {failed} of {all} recovered without a rule that recovery should need"), 1)
    } else if failed > 0 {
        (format!("VIOLATED: a fair execution does not recover in {failed} of {all}"), 1)
    } else if unknown > 0 {
        (format!("INCOMPLETE: liveness is unknown in {unknown} of {all}"), 3)
    } else if are_mutants {
        (
            format!(
                "A loop or a stuck state was found in {} of {all}",
                count(|search| search.counterexample.is_some())
            ),
            0,
        )
    } else {
        let states = thousands(searches.iter().map(|search| search.distinct).sum::<u64>());
        (format!("{states} states in {all}: once faults stop, every fair execution recovers"), 0)
    }
}

/// The first counterexample or, with `verbose`, all of them.
fn write_counterexamples(out: &mut String, models: &[Liveness], verbose: bool) -> std::fmt::Result {
    for model in models {
        for search in &model.searches {
            let Some(lasso) = &search.counterexample else { continue };
            writeln!(out, "\nA counterexample in {}, {}:", model.model, subject(search))?;
            for (nth, step) in lasso.path.iter().chain(&lasso.cycle).enumerate() {
                if nth == lasso.path.len() {
                    writeln!(out, "Then these steps repeat forever:")?;
                }
                writeln!(out, "{:>4}. {step}", nth + 1)?;
            }
            if lasso.cycle.is_empty() {
                writeln!(out, "Then the system is stuck: no step of recovery is possible.")?;
            }
            if !verbose {
                return Ok(());
            }
        }
    }
    Ok(())
}

fn write_model(out: &mut String, model: &Liveness, verbose: bool) -> std::fmt::Result {
    let states = thousands(model.searches.iter().map(|search| search.distinct).sum::<u64>());
    writeln!(out, "\n{}: {states} states in {}", model.model, counted(model.searches.len(), "configuration"))?;
    for search in &model.searches {
        let result = match (&search.counterexample, search.cut) {
            (Some(lasso), _) => {
                let how = if lasso.cycle.is_empty() { "Stuck" } else { "Loops" };
                format!("{how} after {}", counted(lasso.path.len(), "step"))
            }
            (None, Some(limit)) => format!("UNKNOWN, stopped by the limit on {limit}"),
            _ if verbose || search.mutant.is_some() || model.searches.len() == 1 => "Recovers".to_owned(),
            _ => continue,
        };
        writeln!(out, "  {result}: {}", subject(search))?;
    }
    writeln!(out, "  Goal: {}.", model.goal)?;
    model.assumes.iter().try_for_each(|assumption| writeln!(out, "  Assumes: {assumption}."))?;
    if !model.unexplored.is_empty() {
        writeln!(out, "  Not explored: {}.", model.unexplored.join(", "))?;
    }
    Ok(())
}

fn subject(search: &Search) -> String {
    let without = search.mutant.map(|rule| format!("without {rule}, ")).unwrap_or_default();
    format!("{without}bound {}", bound::line(&search.bound))
}
