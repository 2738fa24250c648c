//! The result of a sweep, as text and as JSON.

use std::fmt::Write as _;
use std::time::Duration;

use serde_json::{Value, json};

use super::cause::Cause;
use super::schedule::Schedule;
use crate::application::Finding;

/// Lines that are shown of a test's output, and of a time line.
const LINES: usize = 30;

/// The result of a sweep.
#[derive(Clone, Default, Debug)]
#[non_exhaustive]
pub struct Report {
    /// One failure for each cause, with its shortest schedule.
    pub failures: Vec<Failure>,
    /// Each schedule with faults, in the order of their outcomes.
    pub tried: Vec<Tried>,
    /// What the wire showed in runs that passed: the first finding of each kind.
    pub noticed: Vec<(Schedule, Finding)>,
    /// All runs of the test, with repeats and those without faults.
    pub runs: u64,
    /// The number of requests in the run without faults at which a fault can be injected.
    pub points: u64,
    /// Whether every schedule has run, and the faults of at least one were injected.
    pub is_complete: bool,
    /// Why the test cannot be swept, and its output.
    pub unusable: Option<(String, String)>,
    pub(super) has_no_points: bool,
}

/// A schedule with which the test fails.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Failure {
    /// The faults.
    pub schedule: Schedule,
    /// How the test failed.
    pub why: String,
    /// Its likely cause.
    pub cause: Cause,
    /// The output of the test and the application.
    pub output: String,
    /// What the wire showed.
    pub findings: Vec<Finding>,
    /// What happened, in order.
    pub timeline: Vec<String>,
    /// Whether it failed each time that it ran.
    pub is_steady: bool,
    /// Further schedules that failed, most likely for the same cause.
    pub also: Vec<Schedule>,
}

/// A schedule that has run or was skipped, with its result.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Tried {
    /// The faults.
    pub schedule: Schedule,
    /// The outcome.
    pub verdict: ScheduleResult,
    /// How long the test took.
    pub took: Duration,
}

/// The outcome of a schedule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ScheduleResult {
    /// Its faults were injected, and the test passed.
    Passed,
    /// The test failed.
    Failed,
    /// The test failed, but not when it was repeated.
    FailedOnce,
    /// One of its points never came, or its fault was not possible there.
    NotReached,
    /// The same fault had failed at an earlier request.
    Skipped,
}

impl ScheduleResult {
    /// Its name in a report.
    pub fn words(self) -> &'static str {
        match self {
            ScheduleResult::Passed => "passed",
            ScheduleResult::Failed => "failed",
            ScheduleResult::FailedOnce => "failed only once",
            ScheduleResult::NotReached => "not reached",
            ScheduleResult::Skipped => "skipped",
        }
    }
}

impl Tried {
    pub(super) fn new(schedule: Schedule, verdict: ScheduleResult, took: Duration) -> Tried {
        Tried { schedule, verdict, took }
    }
}

pub(super) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// The last lines of untrusted text, indented, and without control characters that a terminal would interpret.
fn indented<'a>(lines: impl DoubleEndedIterator<Item = &'a str>) -> String {
    let mut last: Vec<&str> = lines.rev().take(LINES).collect();
    last.reverse();
    let shown = |line: &str| line.chars().filter(|c| !c.is_control() || *c == '\t').take(400).collect::<String>();
    last.into_iter().map(|line| format!("    {}\n", shown(line))).collect()
}

impl Failure {
    /// The failure as text: what happened and the usual remedy, then the details. `again` is the command that repeats
    /// it.
    pub fn text(&self, again: &str) -> String {
        let mut text = format!("FAILED when {}:\n{}", self.schedule.words(), indented(self.why.lines()));
        let _ = writeln!(text, "  usual remedy: {}\n    {}", self.cause.remedy, self.cause.recipe);
        let _ =
            writeln!(text, "  to repeat{}: {again}", if self.is_steady { "" } else { " (it does not fail each time)" });
        if !self.also.is_empty() {
            let _ = writeln!(
                text,
                "  {} failed, most likely for the same cause",
                counted(self.also.len(), "more schedule")
            );
        }
        let sections = [
            ("output", indented(self.output.trim_end().lines())),
            ("on the wire", indented(self.findings.iter().map(|finding| finding.why.as_str()))),
            ("time line", indented(self.timeline.iter().map(String::as_str))),
        ];
        for (title, lines) in sections.iter().filter(|(_, lines)| !lines.is_empty()) {
            let _ = write!(text, "  {title}:\n{lines}");
        }
        text
    }
}

impl Report {
    /// Whether the sweep is complete, and found no failure.
    pub fn is_ok(&self) -> bool {
        self.is_complete && self.failures.is_empty()
    }

    /// The number of schedules with this outcome.
    pub fn count(&self, verdict: ScheduleResult) -> usize {
        self.tried.iter().filter(|tried| tried.verdict == verdict).count()
    }

    pub(super) fn note_findings(&mut self, schedule: &Schedule, findings: Vec<Finding>) {
        for finding in findings {
            if self.noticed.iter().all(|(_, known)| known.kind != finding.kind) {
                self.noticed.push((schedule.clone(), finding));
            }
        }
    }

    /// The result and the counts, in two sentences.
    pub fn summary(&self, took: Duration) -> String {
        format!("{} {}", self.result(), self.counts(took))
    }

    fn result(&self) -> String {
        match self.failures.len() {
            0 if self.is_complete => "The test survived each fault that was injected.".to_owned(),
            0 => "INCOMPLETE: not every schedule has run and injected its faults.".to_owned(),
            causes => format!("The test fails for {}.", counted(causes, "cause")),
        }
    }

    fn counts(&self, took: Duration) -> String {
        let rare = [ScheduleResult::FailedOnce, ScheduleResult::NotReached, ScheduleResult::Skipped]
            .into_iter()
            .filter(|v| self.count(*v) > 0);
        let counts = [ScheduleResult::Passed, ScheduleResult::Failed].into_iter().chain(rare);
        let counts: Vec<_> = counts.map(|verdict| format!("{} {}", self.count(verdict), verdict.words())).collect();
        let (schedules, runs, seconds) =
            (counted(self.tried.len(), "schedule"), counted(self.runs as usize, "run"), took.as_secs_f64());
        format!("{schedules} in {runs}, {seconds:.1} s: {}.", counts.join(", "))
    }

    /// The report for people: the result, the failures, warnings, and last the counts. `again` gives the command that
    /// repeats a schedule.
    pub fn text(&self, took: Duration, again: &dyn Fn(&Schedule) -> String) -> String {
        if let Some((why, output)) = &self.unusable {
            return format!("{}{}", indented(why.lines()).trim_start(), indented(output.trim_end().lines()));
        }
        // Failures that occur in every run are more certain, so they come first.
        let mut failures = Vec::from_iter(&self.failures);
        failures.sort_by_key(|failure| !failure.is_steady);
        let mut text = self.result() + "\n\n";
        text.extend(failures.iter().map(|failure| failure.text(&again(&failure.schedule)) + "\n"));
        for tried in self.tried.iter().filter(|tried| tried.verdict == ScheduleResult::FailedOnce) {
            let _ = writeln!(text, "warning: the test failed once, but not again, with {}", tried.schedule);
        }
        for (schedule, finding) in &self.noticed {
            let _ = writeln!(text, "note: the test passed with {schedule}, but: {}", finding.why);
        }
        text + &self.counts(took) + "\n"
    }

    /// The report for programs.
    pub fn json(&self, took: Duration, again: &dyn Fn(&Schedule) -> String) -> Value {
        let failure = |failure: &Failure| {
            json!({
                "schedule": failure.schedule.to_string(), "why": format!("{}: {}", failure.schedule.words(), failure.why),
                "cause": failure.cause.id, "remedy": failure.cause.remedy, "recipe": failure.cause.recipe,
                "again": again(&failure.schedule), "steady": failure.is_steady, "output": failure.output,
                "application": failure.findings, "timeline": failure.timeline,
                "also": Vec::from_iter(failure.also.iter().map(Schedule::to_string)),
            })
        };
        let tried = |tried: &Tried| {
            let result = tried.verdict.words().replace(' ', "-");
            json!({"schedule": tried.schedule.to_string(), "result": result, "seconds": tried.took.as_secs_f64()})
        };
        json!({
            "command": "sweep", "ok": self.is_ok(), "complete": self.is_complete, "runs": self.runs, "points": self.points,
            "not_reached": self.count(ScheduleResult::NotReached), "skipped": self.count(ScheduleResult::Skipped), "seconds": took.as_secs_f64(),
            "failures": Vec::from_iter(self.failures.iter().map(failure)),
            "schedules": Vec::from_iter(self.tried.iter().map(tried)),
            "error": self.unusable.as_ref().map(|(why, _)| why), "no_points": self.has_no_points,
        })
    }
}
