//! What the outcome of a run means: a pass, a failure to repeat, a failure to report, or a flaky test.

use std::time::Duration;

use bellwether_wire::ApiKey;

use super::{Planner, Purpose, Trial};
use crate::sweep::cause::FailureKind;
use crate::sweep::diagnosis::Case;
use crate::sweep::fault::SweepFault;
use crate::sweep::report::{Failure, Repeats, ScheduleResult, Tried};
use crate::sweep::run::Observed;
use crate::sweep::schedule::{Point, Schedule};

/// A schedule that has failed is repeated this often.
const REPEATS: usize = 2;
/// A test is flaky if it fails this often before a fault, or twice in a row.
const FLAKES: usize = 3;

/// A run in which the test failed.
struct Failed {
    why: String,
    output: String,
    took: Duration,
    observed: Observed,
}

/// A schedule that has failed.
pub(super) struct Suspect {
    first: Failed,
    /// Whether each repeat has failed.
    repeats: Vec<bool>,
}

impl Suspect {
    pub fn took(&self) -> Duration {
        self.first.took
    }
}

impl Planner {
    /// Takes the outcome of a run: why the test failed, if it did, its output, and how long it took.
    pub fn record(
        &mut self,
        trial: Trial,
        failure: Option<String>,
        output: String,
        took: Duration,
        observed: Observed,
    ) {
        (self.running, self.report.runs) = (self.running.saturating_sub(1), self.report.runs + 1);
        self.report.note_wait(&trial.schedule, &observed.pace.longest);
        self.report.lacks_a_kill &= observed.kills == 0;
        self.report.unconfirmed.extend(observed.unconfirmed.iter().cloned());
        let is_reached = observed.applied == trial.schedule.0.len();
        let why = failure.or(observed.violation.clone()).or_else(|| self.difference(&observed));
        if observed.applied > 0 && self.redelivery_test().as_ref() == Some(&trial.schedule) {
            self.survives_redelivery.get_or_insert(why.is_none());
        }
        let Some(why) = why else { return self.passed(trial, is_reached, took, observed) };
        let failed = Failed { why, output, took, observed };
        if failed.observed.applied == 0 {
            return self.failed_without_fault(trial, failed);
        }
        match trial.purpose {
            Purpose::Baseline | Purpose::Control => {}
            Purpose::Redelivery(other) => self.examine(other),
            Purpose::Repeat { .. } => self.repeated(trial.schedule, is_reached),
            Purpose::Try if is_reached => {
                self.suspects.insert(trial.schedule.clone(), Suspect { first: failed, repeats: Vec::new() });
                self.examine(trial.schedule);
            }
            // Only the first fault of a pair was injected, and that one has passed before.
            Purpose::Try => {
                self.report.failed_once.push(self.failure(&trial.schedule, &failed, Repeats::Passed));
                self.report.tried.push(Tried::new(trial.schedule, ScheduleResult::FailedOnce, took));
            }
        }
    }

    /// The first difference from the run without faults that `expect` does not allow.
    fn difference(&self, observed: &Observed) -> Option<String> {
        let clean = self.clean.as_ref()?;
        let mut expected = self.options.expect.iter();
        expected.find_map(|(topic, how)| how.difference(topic, clean.logs.get(topic)?, observed.logs.get(topic)?))
    }

    fn passed(&mut self, trial: Trial, is_reached: bool, took: Duration, observed: Observed) {
        let Trial { schedule, purpose, .. } = trial;
        let verdict = match purpose {
            Purpose::Baseline => return self.begin(observed),
            Purpose::Control => return,
            Purpose::Redelivery(other) => {
                self.survives_redelivery.get_or_insert(false);
                return self.examine(other);
            }
            Purpose::Repeat { .. } if !(is_reached && self.was_only_slow(&schedule, &observed)) => {
                return self.repeated(schedule, false);
            }
            Purpose::Try if !is_reached => ScheduleResult::NotReached,
            Purpose::Try | Purpose::Repeat { .. } => {
                self.suspects.remove(&schedule);
                self.plan_pairs(&schedule, &observed.series);
                self.report.note_findings(&schedule, observed.findings);
                ScheduleResult::Passed
            }
        };
        self.report.tried.push(Tried::new(schedule, verdict, took));
    }

    /// Whether a repeat that passed was silent for as long as the first run, which was taken for a stall. If so, later
    /// runs get more time.
    fn was_only_slow(&mut self, schedule: &Schedule, repeat: &Observed) -> bool {
        let first = self.suspects.get(schedule).map(|suspect| &suspect.first.observed);
        let is_slow = first.is_some_and(|first| first.is_cut_short && repeat.pace.longest.time >= first.pace.last.time);
        if let Some(clean) = self.clean.as_mut().filter(|_| is_slow) {
            clean.pace.working = clean.pace.working.max(repeat.pace.longest.time / 2);
        }
        is_slow
    }

    /// One such failure may be a timeout on a busy machine, so the run gets another try.
    fn failed_without_fault(&mut self, trial: Trial, failed: Failed) {
        self.flakes += 1;
        let what = if matches!(trial.purpose, Purpose::Baseline) || self.report.runs == 1 {
            "the test fails without faults"
        } else if self.flakes < FLAKES && !trial.is_retry {
            self.report.failed_once.push(self.failure(&trial.schedule, &failed, Repeats::BeforeFault));
            return self.queue.push_front(Trial { is_retry: true, ..trial });
        } else {
            "the test is flaky: it passed without faults, and then failed without them"
        };
        let differs = self.difference(&failed.observed).is_some_and(|difference| difference == failed.why);
        let hint = if differs { ". If a field differs from run to run, ignore it" } else { "" };
        self.report.unusable.get_or_insert((format!("{what} ({}){hint}", failed.why), failed.output));
    }

    /// The schedule that kills the application before its first commit, so that all its input comes again.
    fn redelivery_test(&self) -> Option<Schedule> {
        use ApiKey::*;
        let commits = self.clean.as_ref()?.series.iter().find(|seen| {
            matches!(seen.series.api(), Some(OffsetCommit | TxnOffsetCommit | ShareAcknowledge | ShareFetch))
                && seen.faults.contains(&SweepFault::KillBefore)
        })?;
        Some(Schedule(vec![(Point { series: commits.series.clone(), count: 1 }, SweepFault::KillBefore)]))
    }

    fn case<'a>(&'a self, schedule: &'a Schedule, run: &'a Observed) -> Case<'a> {
        let (options, clean) = (&*self.options, self.clean.as_ref());
        Case { schedule, options, run, clean, survives_redelivery: self.survives_redelivery }
    }

    fn failure(&self, schedule: &Schedule, failed: &Failed, repeats: Repeats) -> Failure {
        let diagnosis = self.case(schedule, &failed.observed).diagnose();
        Failure {
            schedule: schedule.clone(),
            why: failed.why.clone(),
            kind: diagnosis.kind,
            evidence: diagnosis.evidence,
            cause: diagnosis.cause,
            subject: diagnosis.subject,
            output: failed.output.clone(),
            findings: failed.observed.findings.clone(),
            timeline: failed.observed.timeline.clone(),
            is_steady: repeats == Repeats::Failed,
            also: Vec::new(),
            possible_input: self.clean.as_ref().and_then(|clean| self.options.possible_input(schedule, clean)),
            repeats,
        }
    }

    pub(super) fn awaiting_repeats(&self, schedule: &Schedule, suspect: &Suspect) -> Failure {
        self.failure(schedule, &suspect.first, Repeats::NotRun)
    }

    /// Decides whether a schedule that has failed once must run again before it is reported.
    fn examine(&mut self, schedule: Schedule) {
        let Some(suspect) = self.suspects.get(&schedule) else { return };
        let needs_test = self.case(&schedule, &suspect.first.observed).needs_redelivery_test();
        if let Some(test) = self.redelivery_test().filter(|_| needs_test) {
            return self.run_next(test, Purpose::Redelivery(schedule));
        }
        let failure = self.failure(&schedule, &suspect.first, Repeats::Failed);
        let is_known = self.report.failures.iter().any(|known| known.is_like(&failure) && known.is_steady);
        // More time cannot undo a loss whose input the group has committed, unless a database still has it.
        let Observed { is_cut_short, app_end, history, series, .. } = &suspect.first.observed;
        let has_only_kafka = series.iter().all(|seen| !seen.series.is_outside());
        let is_final = failure.kind == FailureKind::Lost && !history.commits.is_empty() && has_only_kafka;
        let waits_longer = *is_cut_short && !is_final && app_end.is_none() && self.options.stall.is_none();
        if is_known || (self.options.only.is_some() && !waits_longer) {
            self.conclude(schedule, Repeats::Failed);
        } else {
            self.run_next(schedule, Purpose::Repeat { waits_longer });
        }
    }

    fn repeated(&mut self, schedule: Schedule, has_failed: bool) {
        let Some(Suspect { repeats, .. }) = self.suspects.get_mut(&schedule) else { return };
        repeats.push(has_failed);
        match (repeats.len(), repeats.iter().filter(|has_failed| **has_failed).count()) {
            _ if self.options.only.is_some() => {
                self.conclude(schedule, if has_failed { Repeats::Failed } else { Repeats::Mixed })
            }
            (..REPEATS, _) => self.run_next(schedule, Purpose::Repeat { waits_longer: false }),
            (_, 0) => self.conclude(schedule, Repeats::Passed),
            (_, failed) => {
                self.run_next(Schedule::default(), Purpose::Control);
                self.conclude(schedule, if failed == REPEATS { Repeats::Failed } else { Repeats::Mixed });
            }
        }
    }

    fn conclude(&mut self, schedule: Schedule, repeats: Repeats) {
        let Some(suspect) = self.suspects.remove(&schedule) else { return };
        let failure = self.failure(&schedule, &suspect.first, repeats);
        if let [(point, fault)] = &schedule.0[..]
            && failure.is_steady
            && !point.series.is_unnamed()
            && self.without_faults(&point.series).is_none_or(|seen| seen.shapes.len() <= 1)
        {
            self.failed.insert((point.series.clone(), *fault));
        }
        let verdict = if repeats == Repeats::Passed {
            self.report.failed_once.push(failure);
            ScheduleResult::FailedOnce
        } else {
            self.report.add(failure);
            ScheduleResult::Failed
        };
        self.report.tried.push(Tried::new(schedule, verdict, suspect.took()));
    }
}
