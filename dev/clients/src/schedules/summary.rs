//! The results of all schedules: whose fault each failure is, the report, and the exit code.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use super::judge::{Failure, Kind};
use super::schedule::{Schedule, Step, word};

/// The failures of a run, or why it could not be carried out.
type RunResult = Result<Vec<Failure>, String>;

/// A schedule and its results.
pub(super) struct Case {
    pub(super) name: String,
    pub(super) schedule: Schedule,
    /// The failures on our broker.
    pub(super) failures: Vec<Failure>,
    /// Why the run on our broker could not be carried out.
    error: Option<String>,
    pub(super) on_kafka: Vec<RunResult>,
    pub(super) shrunk: Option<Shrunk>,
}

pub(super) struct Shrunk {
    pub(super) schedule: Schedule,
    pub(super) failure: Failure,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Outcome {
    /// A failure that Kafka does not have.
    Ours,
    /// A failure, and Kafka was not asked.
    NotCompared,
    /// The run on our broker, or every run on Kafka, could not be carried out.
    Incomplete,
    /// Only failures that Kafka has too.
    Both,
    Passed,
}

impl Case {
    pub(super) fn new(name: String, schedule: Schedule, result: RunResult) -> Case {
        let error = result.clone().err();
        Case { name, schedule, failures: result.unwrap_or_default(), error, on_kafka: Vec::new(), shrunk: None }
    }

    /// The failures of a kind that no run on Kafka has shown so far.
    pub(super) fn not_on_kafka(&self) -> impl Iterator<Item = &Failure> {
        let kafka_has = |kind| self.on_kafka.iter().flatten().flatten().any(|failure| failure.kind == kind);
        self.failures.iter().filter(move |failure| !kafka_has(failure.kind))
    }

    /// The failures that are known to be ours.
    pub(super) fn ours(&self) -> Vec<&Failure> {
        let kafka_has_run = self.on_kafka.iter().any(Result::is_ok);
        self.not_on_kafka().filter(|failure| kafka_has_run || failure.kind == Kind::TraceRejected).collect()
    }

    fn outcome(&self) -> Outcome {
        if self.error.is_some() {
            Outcome::Incomplete
        } else if self.failures.is_empty() {
            Outcome::Passed
        } else if !self.ours().is_empty() {
            Outcome::Ours
        } else if self.on_kafka.is_empty() {
            Outcome::NotCompared
        } else if self.not_on_kafka().next().is_some() {
            Outcome::Incomplete
        } else {
            Outcome::Both
        }
    }

    /// What each broker did. With a failure that may be ours, also the schedule.
    fn details(&self) -> String {
        let Schedule { client, cluster, producer, .. } = self.schedule;
        let mut text = format!("### {}: {}, {}, {}\n\n", self.name, word(client), word(cluster), word(producer));
        let on_ours = self.error.clone().map_or(Ok(self.failures.clone()), Err);
        let on_kafka = (1..).zip(&self.on_kafka).map(|(run, result)| (format!("Kafka, run {run}"), result));
        for (broker, result) in [("Our broker".to_owned(), &on_ours)].into_iter().chain(on_kafka) {
            let lines = match result {
                Ok(failures) if failures.is_empty() => vec!["no failure".to_owned()],
                Ok(failures) => failures.iter().map(Failure::to_string).collect(),
                Err(error) => vec![format!("not carried out: {error}")],
            };
            lines.iter().for_each(|line| _ = writeln!(text, "- {broker}: {line}"));
        }
        if let Some(Shrunk { schedule, failure }) = &self.shrunk {
            let steps = self.schedule.steps.len();
            let _ =
                writeln!(text, "\nShrunk from {steps} steps. Only on our broker, {failure}\n\n```text\n{schedule}```");
        } else if self.outcome() != Outcome::Both {
            let _ = writeln!(text, "\n```text\n{}```", self.schedule);
        }
        text
    }
}

fn count(cases: &[Case], outcome: Outcome) -> usize {
    cases.iter().filter(|case| case.outcome() == outcome).count()
}

pub(super) fn exit_code(cases: &[Case]) -> u8 {
    if count(cases, Outcome::Ours) + count(cases, Outcome::NotCompared) > 0 {
        1
    } else if count(cases, Outcome::Incomplete) > 0 {
        3
    } else {
        0
    }
}

pub(super) fn report(cases: &[Case]) -> String {
    let sections = [
        (Outcome::Ours, "failed only on our broker"),
        (Outcome::NotCompared, "failed, and did not run on Apache Kafka (--kafka)"),
        (Outcome::Incomplete, "could not be carried out"),
        (Outcome::Both, "failed on both brokers"),
    ];
    let sections: Vec<_> = sections.into_iter().filter(|(outcome, _)| count(cases, *outcome) > 0).collect();
    let mut counts: Vec<_> =
        sections.iter().map(|(outcome, what)| format!("{} {what}", count(cases, *outcome))).collect();
    counts.push(format!("{} passed", count(cases, Outcome::Passed)));
    let result = match exit_code(cases) {
        0 => "No schedule shows a failure that Apache Kafka does not have",
        1 => "FAILED",
        _ => "INCOMPLETE",
    };
    let mut text = format!("{result}: of {} schedules, {}.\n", cases.len(), counts.join(", "));
    for (outcome, what) in sections {
        let _ = writeln!(text, "\n## Schedules that {what}");
        for case in cases.iter().filter(|case| case.outcome() == outcome) {
            let _ = write!(text, "\n{}", case.details());
        }
    }
    text + &coverage(cases)
}

/// The number of schedules with each setting and each kind of step, among those that were carried out.
fn coverage(cases: &[Case]) -> String {
    let schedules: Vec<&Schedule> =
        cases.iter().filter(|case| case.error.is_none()).map(|case| &case.schedule).collect();
    let mut settings: BTreeMap<&str, BTreeMap<String, usize>> = BTreeMap::new();
    for (name, value) in schedules.iter().flat_map(|schedule| schedule.settings()) {
        *settings.entry(name).or_default().entry(value).or_default() += 1;
    }
    let mut text = String::from("\n## Covered\n\n| setting | schedules |\n|---|---|\n");
    for (name, values) in settings {
        let values: Vec<String> = values.iter().map(|(value, count)| format!("{value} {count}")).collect();
        let _ = writeln!(text, "| {name} | {} |", values.join(", "));
    }
    text += "\n| step | schedules |\n|---|--:|\n";
    for kind in Step::of_each_kind(1, &[1]).iter().map(Step::kind).collect::<BTreeSet<_>>() {
        let with_it = schedules.iter().filter(|schedule| schedule.steps.iter().any(|step| step.kind() == kind));
        let _ = writeln!(text, "| {kind} | {} |", with_it.count());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::super::schedule::tests::with_steps;
    use super::*;

    fn failing(kind: Kind) -> RunResult {
        Ok(vec![Failure { kind, detail: "details".into() }])
    }

    fn case(on_ours: RunResult, on_kafka: &[RunResult]) -> Case {
        Case { on_kafka: on_kafka.to_vec(), ..Case::new("seed 1".into(), with_steps(&["write"]), on_ours) }
    }

    #[test]
    fn a_failure_is_ours_if_kafka_shows_only_another_kind() {
        let cases = [case(failing(Kind::Lost), &[Ok(vec![]), failing(Kind::Expelled)])];
        assert_eq!(exit_code(&cases), 1);
        assert!(report(&cases).starts_with("FAILED: of 1 schedules, 1 failed only on our broker, 0 passed.\n"));
    }

    #[test]
    fn a_failure_that_one_run_on_kafka_shows_is_listed_and_passes() {
        let cases = [case(failing(Kind::Lost), &[Ok(vec![]), failing(Kind::Lost)])];
        assert_eq!(exit_code(&cases), 0);
        assert!(report(&cases).contains("- Kafka, run 2: a record is lost: details\n"));
    }

    #[test]
    fn a_failure_that_was_not_compared_does_not_pass() {
        assert_eq!(exit_code(&[case(failing(Kind::Lost), &[])]), 1);
    }

    #[test]
    fn a_run_that_was_not_carried_out_is_incomplete() {
        assert_eq!(exit_code(&[case(Err("no ports".into()), &[])]), 3);
        assert_eq!(exit_code(&[case(failing(Kind::Lost), &[Err("no ports".into())])]), 3);
    }

    #[test]
    fn a_failure_outranks_a_run_that_was_not_carried_out() {
        assert_eq!(exit_code(&[case(Err("no ports".into()), &[]), case(failing(Kind::Lost), &[Ok(vec![])])]), 1);
    }
}
