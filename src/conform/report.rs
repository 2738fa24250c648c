//! What `conform --level sim` prints: the result, what failed and how to reproduce it, and then what was run.

use std::time::Duration;

use bellwether_sim::conform::{Done, FailedSimulation, Part, Report, SHRUNK};
use bellwether_sim::{Simulation, diagram};
use bellwether_workload::history::{QueueCounts, TransactionCounts};
use serde_json::{Value, json};

use super::counted;
use crate::report::junit::{Case, CaseResult, junit};
use crate::report::listed;

/// Maximum number of steps in a diagram.
const STEPS: usize = 24;

pub(super) fn human(report: &Report) -> String {
    let mut out = format!("{}\n\n", headline(report));
    out.extend(report.failures.iter().take(SHRUNK).map(details));
    let others = report.failures.iter().skip(SHRUNK).map(first_line);
    let problems: Vec<String> = others.chain(other_problems(report)).collect();
    if !problems.is_empty() {
        out += &(problems.join("\n") + "\n\n");
    }
    out + &statistics(report).join("\n") + "\n"
}

/// The result in one sentence.
pub(super) fn headline(report: &Report) -> String {
    // Each count reads "N runs" or "M of N runs", and is left out if no run of its kind was requested.
    let counts = |simulations: Option<usize>, tasks: Option<usize>| {
        let other = if report.wanted_simulations > 0 { "other run" } else { "run" };
        let kinds = [(simulations, report.wanted_simulations, "simulation"), (tasks, report.wanted_tasks, other)];
        let count = |(some, all, noun): (Option<usize>, usize, &str)| {
            let some = some.map(|some| format!("{some} of ")).unwrap_or_default();
            format!("{some}{all} {noun}{}", if all == 1 { "" } else { "s" })
        };
        Vec::from_iter(kinds.into_iter().filter(|(_, all, _)| *all > 0).map(count)).join(" and ")
    };
    let failed_tasks = report.tasks.iter().filter(|done| done.outcome.is_err()).count();
    let sentence = if report.has_failed() {
        let rest = if report.is_complete() { "" } else { ", and not all of them ran" };
        format!("FAILED: {} found a problem{rest}", counts(Some(report.failures.len()), Some(failed_tasks)))
    } else if !report.is_complete() {
        let ran = counts(Some(report.seeds.len()), Some(report.tasks.len()));
        format!("INCOMPLETE, so nothing is claimed: stopped after {ran}")
    } else if let Some(situation) = report.missing().first() {
        format!("FAILED: in {} simulations there was never {situation}", report.seeds.len())
    } else if !report.empty_parts.is_empty() {
        let names = Vec::from_iter(report.empty_parts.iter().map(|part| part.name().to_owned()));
        format!("INCOMPLETE, so nothing is claimed: this shard has none of the seeds of {}", listed(&names))
    } else if report.wanted_simulations + report.wanted_tasks == 0 {
        "Nothing was run: this shard has none of the seeds".to_owned()
    } else {
        format!("No failure in {}", counts(None, None))
    };
    format!("{sentence} ({:.1} s).", report.duration.as_secs_f64())
}

/// All that is wrong besides the failed simulations.
pub(super) fn other_problems(report: &Report) -> Vec<String> {
    let failed = |Done { task, outcome }: &Done| {
        Some(format!("{} FAILED: {}\n  to reproduce: {}", task.name(), outcome.as_ref().err()?, task.again()))
    };
    let mut lines: Vec<String> = report.tasks.iter().filter_map(failed).collect();
    let runs = report.seeds.len();
    let missing = |situation| format!("MISSING SITUATION: in {runs} simulations there was never {situation}");
    lines.extend(report.missing().into_iter().map(missing));
    if report.tasks.len() < report.wanted_tasks {
        lines.push("INCOMPLETE: stopped before all parts had run".into());
    }
    if runs < report.wanted_simulations {
        lines.push(format!("INCOMPLETE: stopped with {} simulations left to run", report.wanted_simulations - runs));
    }
    lines
}

/// What was run.
pub(super) fn statistics(report: &Report) -> Vec<String> {
    let of_part = |part: Part| {
        let tasks = || report.tasks.iter().filter(move |done| done.task.part() == part);
        let (name, passed, all) = (part.name(), tasks().filter(|done| done.outcome.is_ok()).count(), tasks().count());
        (all > 0).then(|| match tasks().flat_map(|done| &done.outcome).sum::<usize>() {
            0 => format!("{name}: {passed} of {all} runs passed"),
            responses => format!("{name}: {passed} of {all} scripts passed, with {responses} responses"),
        })
    };
    let mut lines: Vec<String> = Part::ALL.into_iter().filter_map(of_part).collect();
    if report.wanted_simulations == 0 {
        return lines;
    }
    let Report { simulated_seconds, events, accepted, .. } = report;
    let (runs, passed) = (report.seeds.len(), report.seeds.len() - report.failures.len());
    lines.push(format!("simulations: {passed} of {runs} runs passed, in {simulated_seconds:.0} simulated seconds"));
    lines.push(format!("  {events} events, {accepted} of {runs} traces accepted"));
    lines.push(format!("  faults: {}", counted(&report.faults)));
    lines.extend((report.transactions != TransactionCounts::default()).then(|| format!("  {}", report.transactions)));
    lines.extend((report.queue != QueueCounts::default()).then(|| format!("  {}", report.queue)));
    let seen = report.coverage.actions.len();
    lines.push(format!("  {seen} of the model's {} actions occurred", seen + report.coverage.missing_actions().len()));
    lines
}

pub(super) fn json(report: &Report) -> Value {
    let rejected = report.failures.iter().filter_map(|failure| {
        let at = failure.result.verdict.rejected_at.as_ref()?;
        Some(json!({
            "seed": failure.seed, "trace": at.file, "line": at.line, "id": at.id, "why": at.why,
        }))
    });
    let failures = report.failures.iter().map(|failure| {
        json!({
            "seed": failure.seed, "why": failure.result.complaint(),
            "again": failure.again, "findings": failure.result.findings,
        })
    });
    let check = |Done { task, outcome }: &Done| {
        let result = if outcome.is_ok() { "passed" } else { "failed" };
        json!({
            "id": task.id(), "name": task.name(), "result": result, "why": outcome.as_ref().err(), "again": task.again(),
        })
    };
    json!({
        "command": "conform",
        "ok": report.exit_code() == 0,
        "level": "sim",
        "runs": report.seeds.len(),
        "events": report.events,
        "accepted": report.accepted,
        "seconds": report.duration.as_secs_f64(),
        "simulated_seconds": report.simulated_seconds,
        "rejected": rejected.collect::<Vec<_>>(),
        "failures": failures.collect::<Vec<_>>(),
        "anomalies": report.anomalies,
        "faults": report.faults,
        "transactions": report.transactions,
        "shares": report.queue,
        "coverage": {"actions": report.coverage.actions, "missing": report.missing()},
        "checks": Vec::from_iter(report.tasks.iter().map(check)),
        "mutants": [],
    })
}

pub(super) fn xml(report: &Report) -> String {
    let case = |name: String, result| Case { class: "sim".into(), name, duration: Duration::ZERO, result };
    let simulation = |seed: &u64| {
        let failure = report.failures.iter().find(|failure| failure.seed == *seed);
        let failed = |failure: &FailedSimulation| {
            CaseResult::Failed(failure.result.complaint().unwrap_or_default(), details(failure))
        };
        case(format!("seed {seed}"), failure.map_or(CaseResult::Passed, failed))
    };
    let task = |Done { task, outcome }: &Done| {
        let failed = |why: &String| CaseResult::Failed(why.clone(), task.again());
        case(task.id(), outcome.as_ref().map_or_else(failed, |_| CaseResult::Passed))
    };
    let mut cases: Vec<Case> = report.tasks.iter().map(task).chain(report.seeds.iter().map(simulation)).collect();
    let missing = report.missing().into_iter().map(|situation| format!("there was never {situation}"));
    cases.extend(missing.map(|why| case(why.clone(), CaseResult::Failed(why, String::new()))));
    if !report.is_complete() {
        cases.push(case("the other seeds".into(), CaseResult::Error("the run was stopped".into())));
    }
    let empty = |part: &Part| case(part.name().into(), CaseResult::Error("this shard has none of its seeds".into()));
    cases.extend(report.empty_parts.iter().map(empty));
    junit("bellwether conform", &cases, report.duration)
}

/// The clients and faults of a simulation, each with its number.
pub(super) fn parts(simulation: &Simulation) -> Vec<String> {
    let version = simulation.transaction_version;
    let clients = simulation.clients.iter().map(|(n, client)| format!("{n:>3}  {client:?}"));
    let transactional =
        simulation.transactional.iter().map(|(n, client)| format!("{n:>3}  {client:?}, transaction.version {version}"));
    let faults = simulation.faults.iter().map(|(n, fault)| format!("{n:>3}  {fault}"));
    let of_quorum = simulation.quorum.faults.iter().map(|(n, fault)| format!("{n:>3}  {fault}"));
    clients
        .chain(transactional)
        .chain(simulation.queue.iter().map(|(n, client)| format!("{n:>3}  {client:?}")))
        .chain(faults)
        .chain(simulation.isolations.iter().map(|(n, isolation)| format!("{n:>3}  {isolation}")))
        .chain([String::new(), simulation.quorum.to_string()])
        .chain(of_quorum)
        .collect()
}

fn first_line(failure: &FailedSimulation) -> String {
    format!("seed {} FAILED: {}", failure.seed, failure.result.complaint().unwrap_or_default())
}

/// A failed simulation in full: its findings, its command, its parts, and the exchange before a rejected event.
pub(super) fn details(failure: &FailedSimulation) -> String {
    let FailedSimulation { again, simulation, result, .. } = failure;
    let mut lines = vec![first_line(failure)];
    lines.extend(result.findings.iter().take(5).map(|finding| format!("  {finding}")));
    lines.push(format!("\n  to reproduce:\n    {again}\n\n  clients and faults:"));
    lines.extend(parts(simulation).iter().map(|line| format!("  {line}").trim_end().to_owned()));
    if let Some(at) = &result.verdict.rejected_at {
        lines.push(format!("\n  the first event that the model does not explain, line {}:\n    {}", at.line, at.shown));
        lines.push("\n  the last good state:".into());
        lines.extend(at.last_state.lines().map(|line| format!("    {line}")));
        // Lines count from 1, and the first line is the header.
        let index = usize::try_from(at.line).unwrap_or(2).saturating_sub(2);
        lines.push("\n  the exchange:".into());
        lines
            .extend(diagram(&result.trace.lines, index, at.partition, STEPS).lines().map(|line| format!("    {line}")));
    }
    lines.join("\n") + "\n\n"
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::AtomicBool;

    use bellwether_sim::conform::{self, Task};
    use clap::{Args as _, FromArgMatches as _};

    use super::*;
    use crate::conform::{Args, simulated};

    #[test]
    fn the_result_comes_first_and_a_failure_before_the_statistics() {
        let matches =
            Args::augment_args(clap::Command::new("conform")).get_matches_from(["", "--only", "differential"]);
        let options = simulated::options(&Args::from_arg_matches(&matches).unwrap()).unwrap();
        let mut report = conform::run(&options, &AtomicBool::new(true), || {}).unwrap();
        assert!(human(&report).starts_with("INCOMPLETE, so nothing is claimed: stopped after 0 of 24 runs ("));

        report.tasks.push(Done { task: Task::Differential(3), outcome: Err("why".into()) });
        let text = human(&report);
        let lines: Vec<&str> = text.lines().collect();
        assert!(lines[0].starts_with("FAILED: 1 of 24 runs found a problem, and not all of them ran ("), "{text}");
        assert_eq!(lines[2], "differential, seed 3 FAILED: why");
        assert_eq!(lines.last(), Some(&"differential: 0 of 1 runs passed"));
    }
}
