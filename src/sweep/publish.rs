//! The result of a sweep: on the terminal, as JUnit XML, and as a page.

use std::process::ExitCode;
use std::time::Duration;

use bellwether_check::Format;
use bellwether_control::sweep::{Failure, Report, Schedule, ScheduleResult, Tried};
use maud::{Markup, html};

use super::Args;
use crate::report::junit::{Case, CaseResult, junit};
use crate::report::page::page;
use crate::report::{plain, print, save};

/// The options that the command for repeating one schedule leaves out. Each takes a value.
const NOT_REPEATED: [&str; 7] = ["--only", "--shard", "--depth", "--jobs", "--junit", "--html", "--format"];

fn quoted(word: &str) -> String {
    let is_plain = !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "_-./:=+,%@".contains(c));
    if is_plain { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

/// The command line of this process, changed to run only one schedule.
fn again(schedule: &Schedule) -> String {
    let mut given = std::env::args_os().map(|word| word.to_string_lossy().into_owned());
    let mut words: Vec<String> = given.by_ref().take(2).chain(["--only".to_owned(), schedule.to_string()]).collect();
    while let Some(word) = given.next() {
        match word.split_once('=') {
            Some((option, _)) if NOT_REPEATED.contains(&option) => {}
            _ if NOT_REPEATED.contains(&word.as_str()) => drop(given.next()),
            _ if word == "--" => words.extend(std::iter::once(word).chain(given.by_ref())),
            _ => words.push(word),
        }
    }
    words.iter().map(|word| quoted(word)).collect::<Vec<_>>().join(" ")
}

pub(super) fn publish(args: &Args, report: &Report, took: Duration) -> anyhow::Result<ExitCode> {
    match (args.format, &report.unusable) {
        (Format::Json, _) => print(&format!("{}\n", report.json(took, &again)))?,
        (Format::Human, None) => print(&report.text(took, &again))?,
        (Format::Human, Some(_)) => {}
    }
    if report.unusable.is_some() {
        eprint!("error: {}", report.text(took, &again));
    }
    args.junit.as_ref().map_or(Ok(()), |path| save(path, &xml(report, took)))?;
    args.html.as_ref().map_or(Ok(()), |path| save(path, &page("Sweep", body(report, took))))?;
    Ok(ExitCode::from(match report {
        _ if report.unusable.is_some() => 2,
        _ if !report.failures.is_empty() => 1,
        _ if !report.is_complete => 3,
        _ => 0,
    }))
}

fn xml(report: &Report, took: Duration) -> String {
    let case = |name: String, duration, result| Case { class: "sweep".into(), name, duration, result };
    let tried = |Tried { schedule, verdict, took, .. }: &Tried| {
        let failure = report.failures.iter().find(|failure| failure.schedule == *schedule);
        let result = match (verdict, failure) {
            (ScheduleResult::Passed, _) => CaseResult::Passed,
            (_, Some(failure)) => CaseResult::Failed(schedule.words(), failure.text(&again(schedule))),
            (ScheduleResult::Failed, None) => {
                let like = report.failures.iter().find(|failure| failure.also.contains(schedule));
                let like = like.map(|like| format!("It most likely has the same cause as {}.\n", like.schedule));
                CaseResult::Failed(
                    schedule.words(),
                    format!("{}to repeat: {}", like.unwrap_or_default(), again(schedule)),
                )
            }
            (verdict, None) => {
                let once = report.failed_once.iter().rfind(|failure| failure.schedule == *schedule);
                CaseResult::Skipped(once.map_or(verdict.words().into(), |once| once.text(&again(schedule))))
            }
        };
        case(schedule.to_string(), *took, result)
    };
    let why = report.unusable.as_ref().map_or(report.why_incomplete(), |(why, _)| why);
    let rest = (!report.is_complete).then(|| case("the sweep".into(), Duration::ZERO, CaseResult::Error(why.into())));
    junit("bellwether sweep", &Vec::from_iter(report.tried.iter().map(tried).chain(rest)), took)
}

fn lines<'a>(lines: impl Iterator<Item = &'a str>) -> Markup {
    html! { pre tabindex="0" { @for line in lines { (plain(line)) "\n" } } }
}

fn failure(failure: &Failure) -> Markup {
    html! {
        h2 { "The test fails when " (plain(&failure.schedule.words())) }
        p.wrong { (plain(&failure.why)) }
        p { b { (failure.kind.words()) ": " } (plain(&failure.evidence.join(" "))) }
        @if let Some(hint) = failure.input_hint() { p { (plain(&hint)) } }
        @if !failure.findings.is_empty() { ul { @for finding in &failure.findings { li { (plain(&finding.why)) } } } }
        @if !failure.cause.remedy.is_empty() {
            p { b { "Usual remedy: " } (failure.cause.remedy) " See " code { (failure.cause.recipe) } "." }
        }
        (lines(std::iter::once(again(&failure.schedule).as_str())))
        details open { summary { "Time line" } (lines(failure.timeline.iter().map(String::as_str))) }
        @if !failure.output.is_empty() { details open { summary { "Output" } (lines(failure.output.lines())) } }
    }
}

fn body(report: &Report, took: Duration) -> Markup {
    html! {
        h1 { "Sweep" }
        @if let Some((why, output)) = &report.unusable {
            p.wrong { (plain(why)) }
            (lines(output.lines()))
        } @else {
            p.verdict { (report.summary(took)) }
        }
        @for each in &report.failures { (failure(each)) }
        @for once in &report.failed_once {
            details { summary { "A failure that did not come again" } (lines(once.text(&again(&once.schedule)).lines())) }
        }
        @for line in report.limits() { p { (plain(&line)) } }
        @if !report.noticed.is_empty() {
            h2 { "What the wire showed in runs that passed" }
            ul { @for (schedule, finding) in &report.noticed { li { (plain(&finding.why)) " " code { (schedule) } } } }
        }
        h2 { "Schedules" }
        div.wide tabindex="0" {
            table.checks {
                thead { tr { th { "What happened" } th { "Result" } th { "Seconds" } } }
                tbody { @for tried in &report.tried {
                    tr {
                        td { (plain(&tried.schedule.words())) }
                        td { @if tried.verdict == ScheduleResult::Failed { mark { "failed" } } @else { (tried.verdict.words()) } }
                        td { (format!("{:.2}", tried.took.as_secs_f64())) }
                    }
                } }
            }
        }
    }
}
