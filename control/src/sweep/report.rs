//! The result of a sweep, as text and as JSON.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::time::Duration;

use bellwether_wire::ApiKey;
use serde_json::{Value, json};

use super::cause::{Cause, FailureKind};
use super::progress::Wait;
use super::run::{Observed, Service};
use super::schedule::{Schedule, Step};
use crate::application::Finding;
use crate::spelling::counted;
use crate::spelling::quote;

/// Lines that are shown of a test's output, and of a time line.
const LINES: usize = 30;
/// The number of waits that a report keeps, and the shortest that its text mentions.
const WAITS: usize = 5;
const LONG_WAIT: Duration = Duration::from_secs(3);

/// The result of a sweep.
#[derive(Clone, Default, Debug)]
pub struct Report {
    /// One failure for each cause, with its shortest schedule. The worst comes first.
    pub failures: Vec<Failure>,
    /// The failures that did not come again, including those that came before their faults.
    pub failed_once: Vec<Failure>,
    /// Each schedule with faults, in the order of their outcomes.
    pub tried: Vec<Tried>,
    /// What the wire showed in runs that passed: the first finding of each kind.
    pub noticed: Vec<(Schedule, Finding)>,
    /// All runs of the test, with repeats and those without faults.
    pub runs: u64,
    /// The number of requests in the run without faults at which a fault can be injected.
    pub points: u64,
    /// Whether every schedule has run, the faults of at least one were injected, and an application that the sweep runs
    /// was killed.
    pub is_complete: bool,
    /// Why the test cannot be swept, and its output.
    pub unusable: Option<(String, String)>,
    /// Why the sweep ended early, although its test can be swept.
    stopped: Option<String>,
    /// Whether several jobs ran side by side.
    pub(crate) has_jobs: bool,
    /// A group that commits offsets, if the sweep saw nothing that the application does with its records.
    unseen_effects: Option<String>,
    pub(super) has_no_points: bool,
    /// Whether the sweep runs the application, and has never killed it.
    pub(super) lacks_a_kill: bool,
    /// The names of the faults that were never injected, each with the reason.
    pub(super) not_tried: Vec<(&'static str, &'static str)>,
    /// The services that got no request without faults.
    unused_services: Vec<String>,
    /// The services at which a fault came without the reply being known to have ended.
    pub(super) unconfirmed: BTreeSet<String>,
    /// The longest times without progress, the longest first.
    waits: Vec<(Schedule, Wait)>,
}

/// A schedule with which the test fails.
#[derive(Clone, Default, Debug)]
pub struct Failure {
    /// The faults.
    pub schedule: Schedule,
    /// How the test failed.
    pub why: String,
    /// What went wrong, according to the wire.
    pub kind: FailureKind,
    /// Sentences on what the wire showed: first what went wrong, then why.
    pub evidence: Vec<String>,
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
    /// The topic or the statement that went wrong, if the evidence names one.
    pub(super) subject: String,
    /// The topic of its fault, if that may be the test's own input.
    pub(super) possible_input: Option<String>,
    pub(super) repeats: Repeats,
}

/// What became of the repeats of a failure.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(super) enum Repeats {
    /// All failed, or none were needed.
    #[default]
    Failed,
    Mixed,
    Passed,
    /// The sweep ended first.
    NotRun,
    /// The failure came before its fault.
    BeforeFault,
}

/// A schedule that has run or was skipped, with its result.
#[derive(Clone, Debug)]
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

/// The last lines of untrusted text, indented, and without control characters that a terminal would interpret.
fn indented<'a>(lines: impl DoubleEndedIterator<Item = &'a str>) -> String {
    let mut last: Vec<&str> = lines.rev().take(LINES).collect();
    last.reverse();
    let shown = |line: &str| line.chars().filter(|c| !c.is_control() || *c == '\t').take(400).collect::<String>();
    last.into_iter().map(|line| format!("    {}\n", shown(line))).collect()
}

impl Failure {
    /// Whether both would be reported as one. Without a known cause, they must also have the same last fault. No two
    /// unnamed requests are alike.
    pub(super) fn is_like(&self, other: &Failure) -> bool {
        let fault = |failure: &Failure| failure.schedule.0.last().map(|(_, fault)| *fault);
        let unnamed = |failure: &Failure| {
            Vec::from_iter(
                failure.schedule.0.iter().map(|(point, _)| point.clone()).filter(|at| at.series.is_unnamed()),
            )
        };
        (self.kind, self.cause, &self.subject) == (other.kind, other.cause, &other.subject)
            && unnamed(self) == unnamed(other)
            && self.possible_input == other.possible_input
            && (self.cause != Cause::default() || fault(self) == fault(other))
    }

    /// What to do if the fault has hit the test's own input.
    pub fn input_hint(&self) -> Option<String> {
        let topic = self.possible_input.as_ref()?.escape_debug();
        Some(format!(
            "If the test itself writes to {topic}, this is a false alarm. Declare the topic with --input {topic}, or in \
             the inputs of a package's sweep."
        ))
    }

    /// The failure as text: what went wrong, why, and the remedy; then the details. `again` is the command that repeats
    /// it.
    pub fn text(&self, again: &str) -> String {
        let (words, why) = (self.schedule.words(), indented(self.why.lines()));
        let mut text = match self.repeats {
            Repeats::BeforeFault => format!("warning: the test failed once before any fault, and ran again:\n{why}"),
            Repeats::Passed => format!("warning: the test failed once, but not again, when {words}:\n{why}"),
            _ => format!("FAILED when {words}:\n{why}"),
        };
        if self.repeats != Repeats::BeforeFault {
            let _ = write!(text, "  {}:\n{}", self.kind.words(), indented(self.evidence.iter().map(String::as_str)));
            text.extend(self.input_hint().map(|hint| format!("  note: {hint}\n")));
            if !self.cause.remedy.is_empty() {
                let _ = writeln!(text, "  usual remedy: {}\n    {}", self.cause.remedy, self.cause.recipe);
            }
            let doubt = match self.repeats {
                Repeats::Mixed | Repeats::Passed => " (it does not fail each time)",
                Repeats::NotRun => " (the sweep ended before it could repeat it)",
                _ => "",
            };
            let _ = writeln!(text, "  to repeat{doubt}: {again}");
        }
        if !self.also.is_empty() {
            let how = if self.cause == Cause::default() {
                " with the same fault"
            } else {
                ", most likely for the same cause"
            };
            let _ = writeln!(text, "  {} failed{how}:", counted(self.also.len(), "more schedule"));
            text.extend(self.also.iter().map(|schedule| format!("    {schedule}\n")));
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

    /// Adds a failure, or its schedule to a failure that is like it. One that fails each time is the better example.
    pub(super) fn add(&mut self, mut failure: Failure) {
        match self.failures.iter_mut().find(|known| known.is_like(&failure)) {
            Some(known) if failure.is_steady && !known.is_steady => {
                failure.also = std::mem::take(&mut known.also);
                failure.also.push(known.schedule.clone());
                *known = failure;
            }
            Some(known) => known.also.push(failure.schedule),
            None => self.failures.push(failure),
        }
    }

    pub(crate) fn stop(&mut self, why: String) {
        (self.stopped, self.is_complete) = (Some(why), false);
    }

    /// Looks for effects in the run without faults: a point outside Kafka, or a write after the first read.
    pub(super) fn note_unseen_effects(&mut self, clean: &Observed) {
        let apis = || clean.series.iter().map(|seen| seen.series.api());
        let writes = apis().skip_while(|api| *api != Some(ApiKey::Fetch)).any(|api| api == Some(ApiKey::Produce));
        let has_effects = writes || clean.series.iter().any(|seen| seen.series.is_outside());
        self.unseen_effects =
            clean.history.committers.keys().next().filter(|_| !has_effects).map(|(group, _)| group.clone());
    }

    pub(super) fn note_unused_services(&mut self, clean: &Observed) {
        let is_used = |name: &&String| {
            clean.series.iter().any(|seen| seen.series.step == Step::Request && seen.series.client == **name)
        };
        self.unused_services = clean.services.iter().filter(|name| !is_used(name)).cloned().collect();
    }

    pub(super) fn note_wait(&mut self, schedule: &Schedule, wait: &Wait) {
        self.waits.push((schedule.clone(), wait.clone()));
        self.waits.sort_by_key(|(_, wait)| std::cmp::Reverse(wait.time));
        let mut seen = BTreeSet::new();
        self.waits.retain(|(schedule, _)| seen.len() < WAITS && seen.insert(schedule.clone()));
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

    /// The reason, if the sweep is usable but not complete.
    pub fn why_incomplete(&self) -> &str {
        if let Some(why) = &self.stopped {
            why
        } else if self.lacks_a_kill {
            "the application of --app was never killed"
        } else {
            "not every schedule has run and injected its faults"
        }
    }

    fn result(&self) -> String {
        let stopped = self.stopped.as_ref().filter(|_| !self.failures.is_empty());
        self.verdict() + &stopped.map(|why| format!(" There may be more: {why}.")).unwrap_or_default()
    }

    fn verdict(&self) -> String {
        if self.failures.is_empty() {
            return match self.count(ScheduleResult::FailedOnce) {
                _ if !self.is_complete => format!("INCOMPLETE: {}.", self.why_incomplete()),
                0 if self.tried.is_empty() => "This shard has no schedules, so no fault was injected.".to_owned(),
                0 => "The test survived each fault that was injected.".to_owned(),
                once => format!("No failure could be repeated, but {} failed once.", counted(once, "schedule")),
            };
        }
        let mut text = format!("The test fails for {}.", counted(self.failures.len(), "cause"));
        for (index, first) in self.failures.chunk_by(|a, b| a.kind == b.kind).filter_map(<[_]>::first).enumerate() {
            let what = match first.kind {
                FailureKind::Lost => "loses records or writes",
                FailureKind::Stalled => "stalls",
                FailureKind::Reordered => "reorders records",
                FailureKind::Repeated => "repeats work",
                FailureKind::Unknown => break,
            };
            let unless = |topic: &String| format!(", unless {} is the test's own input", topic.escape_debug());
            let doubt = first.possible_input.as_ref().map(unless).unwrap_or_default();
            let _ = write!(text, " {} {what}{doubt}.", if index == 0 { "The application" } else { "It also" });
        }
        text
    }

    /// What the sweep has not shown, and where it waited longest: a line for each.
    pub fn limits(&self) -> Vec<String> {
        let mut reasons: Vec<(&str, Vec<&str>)> = Vec::new();
        for (fault, why) in &self.not_tried {
            match reasons.iter_mut().find(|(known, _)| known == why) {
                Some((_, faults)) => faults.push(fault),
                None => reasons.push((why, vec![fault])),
            }
        }
        let not_tried = reasons.iter().map(|(why, faults)| format!("not tried: {} ({why})", faults.join(", ")));
        let wait = self.waits.first().filter(|(_, wait)| wait.time >= LONG_WAIT).map(|(schedule, wait)| {
            let with = if schedule.is_clean() { "without faults".to_owned() } else { format!("with {schedule}") };
            format!("longest wait: {:.1} s {with}, from {} to {}", wait.time.as_secs_f64(), wait.after, wait.until)
        });
        let unseen = self.unseen_effects.iter().map(|group| {
            format!(
                "not tried: a crash between the effects of a record (group {} commits offsets, but the sweep saw none of \
                 its effects; with --app, use --service for a database, or `bellwether fault point` between the steps)",
                quote(group)
            )
        });
        let unused = self.unused_services.iter().map(|name| {
            let variable = Service::variable(name);
            format!("not tried: any fault at the service {name} (it got no request; the application must connect to ${variable})")
        });
        let unconfirmed = self.unconfirmed.iter().map(|name| {
            format!(
                "not shown: that the requests to {name} had taken effect when they lost their responses (the sweep could \
                 not tell where those end, and waited for a silence; turn off TLS and compression)"
            )
        });
        let jobs = (self.has_jobs && !self.failed_once.is_empty()).then(|| {
            "note: a failure that came only once may depend on timing. Repeats run alone, so it may also mean that the \
             machine was too busy, or that the jobs share state"
                .to_owned()
        });
        not_tried.chain(unused).chain(unconfirmed).chain(unseen).chain(jobs).chain(wait).collect()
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
        let shown = |failure: &Failure| failure.text(&again(&failure.schedule)) + "\n";
        let failures: String = self.failures.iter().map(shown).collect();
        if let Some((why, output)) = &self.unusable {
            let seen = if failures.is_empty() { "" } else { "\nBefore that, the sweep saw these failures.\n\n" };
            let (why, output) = (indented(why.lines()), indented(output.trim_end().lines()));
            return format!("{}{output}{seen}{failures}", why.trim_start());
        }
        let mut text = format!("{}\n\n{failures}", self.result());
        text.extend(self.failed_once.iter().map(shown));
        for (schedule, finding) in &self.noticed {
            let _ = writeln!(text, "note: the test passed with {schedule}, but: {}", finding.why);
        }
        text.extend(self.limits().into_iter().map(|line| line + "\n"));
        text + &self.counts(took) + "\n"
    }

    /// The report for programs.
    pub fn json(&self, took: Duration, again: &dyn Fn(&Schedule) -> String) -> Value {
        let failure = |failure: &Failure| {
            let when = if failure.repeats == Repeats::BeforeFault {
                "before any fault".into()
            } else {
                failure.schedule.words()
            };
            json!({
                "schedule": failure.schedule.to_string(), "why": format!("{when}: {}", failure.why),
                "kind": failure.kind.words(), "evidence": failure.evidence,
                "cause": failure.cause.id, "remedy": failure.cause.remedy, "recipe": failure.cause.recipe,
                "again": again(&failure.schedule), "steady": failure.is_steady, "output": failure.output,
                "application": failure.findings, "timeline": failure.timeline, "possible_input": failure.possible_input,
                "also": Vec::from_iter(failure.also.iter().map(Schedule::to_string)),
            })
        };
        let tried = |tried: &Tried| {
            let result = tried.verdict.words().replace(' ', "-");
            json!({"schedule": tried.schedule.to_string(), "result": result, "seconds": tried.took.as_secs_f64()})
        };
        let wait = |(schedule, Wait { time, after, until }): &(Schedule, Wait)| json!({"seconds": time.as_secs_f64(), "schedule": schedule.to_string(), "after": after, "until": until});
        json!({
            "command": "sweep", "ok": self.is_ok(), "complete": self.is_complete, "runs": self.runs, "points": self.points,
            "not_reached": self.count(ScheduleResult::NotReached), "skipped": self.count(ScheduleResult::Skipped), "seconds": took.as_secs_f64(),
            "failures": Vec::from_iter(self.failures.iter().map(failure)),
            "failed_once": Vec::from_iter(self.failed_once.iter().map(failure)),
            "not_tried": Vec::from_iter(self.not_tried.iter().map(|(fault, why)| json!({"fault": fault, "why": why}))),
            "waits": Vec::from_iter(self.waits.iter().map(wait)), "never_killed": self.lacks_a_kill,
            "schedules": Vec::from_iter(self.tried.iter().map(tried)),
            "error": self.unusable.as_ref().map(|(why, _)| why), "no_points": self.has_no_points,
            "stopped": self.stopped, "unseen_effects": self.unseen_effects.is_some(),
            "unused_services": self.unused_services, "unconfirmed_services": self.unconfirmed,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_result_names_each_known_kind_once() {
        use FailureKind::*;
        let failures = [Stalled, Stalled, Repeated, Unknown].map(|kind| Failure { kind, ..Failure::default() });
        let report = Report { failures: failures.into(), ..Report::default() };
        assert_eq!(report.verdict(), "The test fails for 4 causes. The application stalls. It also repeats work.");
    }
}
