//! The pages of `conform --html`: the result, the diagram of each failure, and timelines.

use bellwether_broker::Rules;
use bellwether_model::counterexample::Step;
use bellwether_oracle::reader::Run;
use bellwether_sim::conform::{FailedSimulation, Report, SHRUNK};
use bellwether_sim::{RunResult, Simulation};
use bellwether_suite::problems::Problem;
use bellwether_suite::{Check, CheckStatus, Example};
use bellwether_workload::journal::{Kind, Operation};
use maud::{Markup, html};

use super::results::{Results, summary};
use super::summary::title;
use super::{counted, report};
use crate::report::page::{page, steps};
use crate::report::timeline::timeline;
use crate::report::{capitalised, plain};
use crate::validate;

pub(super) fn titled(body: Markup) -> String {
    page("bellwether conform", html! { h1 { "bellwether conform" } (body) })
}

pub(super) fn of_checks(results: &Results) -> String {
    let checks = &results.evaluation.report.checks;
    let (problems, ranked) = (results.evaluation.problems(), results.evaluation.worst_first());
    let body = html! {
        p.verdict { (results.headline()) }
        @if !problems.is_empty() { ol { @for problem in &problems { (listed(results, problem)) } } }
        @for line in &results.evaluation.now_passing { p { code { (line) } " now passes. Remove it from the file of expected failures." } }
        @for check in ranked.iter().filter(|check| check.outcome == CheckStatus::Failed) { (failure(results, check)) }
        @for history in &results.evaluation.report.timelines {
            h2 { "The timeline of " (history.id) }
            p { (summary(history)) "." }
            (timeline(&history.operations, &|text| results.shown(text)))
        }
        h2 { "All checks" }
        div.wide tabindex="0" { table.checks {
            thead { tr { th { "check" } th { "result" } th { "expects" } th { "seen" } } }
            tbody { @for check in checks {
                tr {
                    th scope="row" { code { (check.name()) } }
                    td.(check.outcome.name()) {
                        @if check.outcome == CheckStatus::Failed { a href={ "#" (check.name()) } { "failed" } } @else { (check.outcome.name()) }
                    }
                    td { (expectation(check)) }
                    td { (results.why(check)) }
                }
            } }
        } }
    };
    titled(body)
}

/// A problem, with links to the checks that show it.
fn listed(results: &Results, problem: &Problem<'_>) -> Markup {
    html! { li {
        strong { (capitalised(&title(problem.severity))) ": " } (results.summary(problem))
        div { @for (check, _) in &problem.failed { a href={ "#" (check.name()) } { code { (check.name()) } } " " } }
        @if !problem.blocked.is_empty() {
            div { "Could not run because of this:" @for check in &problem.blocked { " " code { (check.name()) } } }
        }
    } }
}

fn expectation(check: &Check) -> Markup {
    html! { (check.about) @for source in &check.sources { " " code { (source) } } }
}

fn failure(results: &Results, check: &Check) -> Markup {
    let diagram = |example: &Example| {
        let step =
            |(operation, text): (&Operation, String)| Step { text, parties: parties(operation), nodes: Vec::new() };
        let all: Vec<Step> = example.operations.iter().zip(results.history(example)).map(step).collect();
        let what = results.shown_for(check, &example.what);
        html! {
            @if all.is_empty() { p.wrong { (what) } } @else { (steps(&[], &all, &what, false)) }
            @if let Some(response) = example.response() {
                details { summary { "The whole response" } p { code { (results.shown_whole(response)) } } }
            }
        }
    };
    html! {
        h2 id=(check.name()) { (check.name()) " failed" @if results.evaluation.is_expected(check) { ", as expected" } }
        p { "Expected: " (expectation(check)) }
        @for example in &check.examples { (diagram(example)) }
        @if let Some(rejection) = results.rejection.as_ref().filter(|_| check.id == "cluster.traces") { (rejection) }
    }
}

/// The sender and the receiver of the message that a diagram shows for an operation.
fn parties(operation: &Operation) -> Vec<String> {
    // The diagram's columns are narrow.
    let client = operation.client.replace("transactional producer", "txn producer");
    let cluster = "cluster".to_owned();
    match operation.kind {
        Kind::Fault | Kind::Leader => vec![cluster],
        Kind::Other => vec![client],
        Kind::Poll | Kind::ReadBack | Kind::Reset | Kind::Assign | Kind::FetchOffset => vec![cluster, client],
        _ => vec![client, cluster],
    }
}

/// Without failures, the page shows the timeline of the `first` simulation.
pub(super) fn of_simulations(report: &Report, first: Option<Simulation>) -> String {
    let body = html! {
        p.verdict { (report::headline(report)) }
        @for failure in report.failures.iter().take(SHRUNK) { (failed_simulation(failure, Rules::all())) }
        @for failure in report.failures.iter().skip(SHRUNK) {
            p { "Seed " (failure.seed) " failed too: " (failure.result.complaint().unwrap_or_default()) }
        }
        @for problem in report::other_problems(report) { @for line in problem.lines() { p { (line) } } }
        @for line in report::statistics(report) { p { (line) } }
        @if let Some(first) = first.filter(|_| report.failures.is_empty()) {
            @let activity = replay(&first, Rules::all()).activity;
            h2 { "The first simulation: seed " (first.seed) }
            p { "It had " (counted(&activity.faults)) "." }
            (timeline(&activity.operations, &plain))
        }
    };
    titled(body)
}

/// Runs a simulation again, to record the operations for its timeline.
fn replay(simulation: &Simulation, rules: Rules) -> RunResult {
    bellwether_sim::run(&Simulation { records_operations: true, ..simulation.clone() }, rules)
}

/// `rules` are those under which the simulation has failed.
pub(super) fn failed_simulation(failure: &FailedSimulation, rules: Rules) -> Markup {
    let outcome = replay(&failure.simulation, rules);
    html! {
        h2 { "Seed " (failure.seed) " failed" }
        p { "To reproduce it: " code { (failure.again) } }
        pre { (report::parts(&failure.simulation).join("\n")) }
        (timeline(&outcome.activity.operations, &plain))
        (diagram_of_simulation(outcome))
    }
}

/// A diagram of the events before a rejection, or else of the operations on the records that an anomaly names.
fn diagram_of_simulation(outcome: RunResult) -> Markup {
    let complaint = outcome.complaint().unwrap_or_default();
    if outcome.verdict.rejected_at.is_some() {
        let order = (0..outcome.trace.lines.len()).map(|line| (0, line)).collect();
        let run = Run { id: outcome.trace.header.run.clone(), files: vec![outcome.trace], order };
        return validate::page::rejection(&outcome.verdict, Some(&run));
    }
    let step = |operation: &Operation| {
        let text = format!("{:.3} s  {operation}", operation.began.as_secs_f64());
        Step { text, parties: parties(operation), nodes: Vec::new() }
    };
    steps(
        &[],
        &Vec::from_iter(
            bellwether_suite::operations_named_in(&complaint, &outcome.activity.operations).iter().map(step),
        ),
        &complaint,
        false,
    )
}
