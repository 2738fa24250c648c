//! `conform --mutant`: switches off rules of the broker one at a time, and reports which seed detects each.

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use bellwether_broker::Rules;
use bellwether_sim::conform::FailedSimulation;
use bellwether_sim::conform::mutants::{MutantResult, search};
use bellwether_trace::{Judge, Rule};
use maud::html;
use serde_json::{Value, json};

use super::{Args, pages, report, simulated};
use crate::report::junit::{Case, CaseResult, junit};
use crate::report::{announce, counted, progress_bar};

pub(super) fn run(args: &Args, mutant: &str, stop: &AtomicBool) -> anyhow::Result<ExitCode> {
    let rules: Vec<Rule> = match mutant {
        "all" => Rule::ALL.iter().copied().filter(|rule| rule.judge() == Judge::Model).collect(),
        name => vec![name.parse().map_err(anyhow::Error::msg)?],
    };
    let options = simulated::options(args)?;
    let (begun, bar) = (Instant::now(), progress_bar(args.format, rules.len()));
    announce(&bar, args.format, &format!("Looking for simulations that catch {}.", counted(rules.len(), "mutant")));
    let mut results = Vec::new();
    for rule in &rules {
        let result = search(&options, *rule, rules.len() == 1, stop).with_context(|| simulated::out_flag(args))?;
        if stop.load(Ordering::Relaxed) {
            break;
        }
        bar.inc(1);
        results.push(result);
    }
    bar.finish_and_clear();
    let (unexplained, complete, duration) =
        (results.iter().any(MutantResult::is_unexplained), results.len() == rules.len(), begun.elapsed());
    let summary = summary(&results, complete, duration);
    let smallest = || results.iter().filter_map(|result| Some((result.rule, &result.smallest.as_ref()?.0)));
    let human = || smallest().fold(summary.clone(), |text, (_, failure)| text + "\n" + &report::details(failure));
    let json = || {
        json!({
            "command": "conform", "ok": complete && !unexplained, "level": "sim", "seconds": duration.as_secs_f64(),
            "mutants": Vec::from_iter(results.iter().map(entry)),
        })
    };
    let xml = || {
        let result = CaseResult::Error("the run was stopped".into());
        let rest = Case { class: "mutants".into(), name: "the other rules".into(), duration: Duration::ZERO, result };
        let cases = results.iter().map(case).chain((!complete).then_some(rest));
        junit("bellwether conform", &Vec::from_iter(cases), duration)
    };
    let page = || {
        let failures = smallest().map(|(rule, failure)| pages::failed_simulation(failure, Rules::without(rule)));
        pages::titled(html! { pre { (summary) } @for failure in failures { (failure) } })
    };
    args.publish(human, json, xml, page)?;
    Ok(match (complete, unexplained) {
        (_, true) => ExitCode::from(1),
        (false, false) => ExitCode::from(3),
        (true, false) => ExitCode::SUCCESS,
    })
}

/// The result in one sentence, and then a line for each rule. Rules that were missed without a known reason come first.
fn summary(results: &[MutantResult], complete: bool, duration: Duration) -> String {
    let (unexplained, others): (Vec<_>, Vec<_>) = results.iter().partition(|result| result.is_unexplained());
    let start = match (complete, unexplained.len()) {
        (false, 0) => "INCOMPLETE: stopped before all rules were tried; ".to_owned(),
        (true, 0) => String::new(),
        (_, missed) => format!("FAILED: {missed} missed with no known reason; "),
    };
    let (caught, all) = (results.iter().filter(|result| result.caught.is_some()).count(), results.len());
    let lines: String = unexplained.into_iter().chain(others).map(|result| line(result) + "\n").collect();
    format!("{start}{caught} of {all} disabled rules were detected ({:.0} s).\n\n{lines}", duration.as_secs_f64())
}

fn line(result: &MutantResult) -> String {
    let (rule, runs) = (result.rule.id(), result.runs);
    match (&result.caught, result.reason()) {
        (Some((seed, what)), _) => format!("caught   {rule:<40} by seed {seed}: {what}"),
        (None, Some(why)) => format!("missed   {rule:<40} in {runs} simulations: {why}"),
        (None, None) => format!("MISSED   {rule:<40} in {runs} simulations, with no known reason"),
    }
}

fn entry(result: &MutantResult) -> Value {
    let smallest = result.smallest.as_ref().map(|(FailedSimulation { again, simulation, .. }, duration)| {
        let clients = simulation.client_parts().len();
        let faults = simulation.fault_parts().len();
        json!({"again": again, "clients": clients, "faults": faults, "seconds": duration.as_secs_f64()})
    });
    let by = result.caught.as_ref().map(|(seed, what)| format!("seed {seed}: {what}"));
    json!({
        "rule": result.rule.id(), "caught": result.caught.is_some(), "by": by, "runs": result.runs, "why_not": result.reason(),
        "smallest": smallest,
    })
}

fn case(result: &MutantResult) -> Case {
    let case_result = match result.reason() {
        Some(why) => CaseResult::Skipped(why.into()),
        None if result.caught.is_some() => CaseResult::Passed,
        None => CaseResult::Failed(line(result), String::new()),
    };
    Case { class: "mutants".into(), name: result.rule.id().into(), duration: Duration::ZERO, result: case_result }
}
