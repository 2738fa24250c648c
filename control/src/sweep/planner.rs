//! Decides which schedule runs next, and what the outcomes mean.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

use bellwether_wire::ApiKey;

use super::cause::Cause;
use super::fault::SweepFault;
use super::report::{Failure, Report, ScheduleResult, Tried, counted};
use super::run::{Contents, Observed, SeriesCount};
use super::schedule::{Point, Schedule, Series};
use crate::error::Error;
use crate::spelling::quote;

/// A schedule that has failed is repeated this often.
const REPEATS: usize = 2;

/// What a sweep tries.
#[derive(Clone, Default, Debug)]
#[non_exhaustive]
pub struct Options {
    /// Try pairs of faults too.
    pub pairs: bool,
    /// Try every fault at every request.
    pub all_points: bool,
    /// Also try unclean elections, which lose records that were acknowledged with acks=all.
    pub unclean: bool,
    /// Topics whose contents must be as in the run without faults.
    pub expect: Vec<(String, Expectation)>,
    /// Clients whose ids have one of these prefixes get no faults.
    pub spare: Vec<String>,
    /// Run only this schedule.
    pub only: Option<Schedule>,
    /// Run only part I of N of the schedules.
    pub shard: Option<(u32, u32)>,
}

/// How the committed records of a topic compare with those of the run without faults, in any order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Expectation {
    /// Each key and value occurs equally often.
    ExactlyOnce,
    /// Each occurs at least as often.
    AtLeastOnce,
}

impl FromStr for Expectation {
    type Err = Error;

    fn from_str(text: &str) -> Result<Expectation, Error> {
        match text.to_ascii_lowercase().replace('_', "-").as_str() {
            "exactly-once" => Ok(Expectation::ExactlyOnce),
            "at-least-once" => Ok(Expectation::AtLeastOnce),
            _ => Err(Error::Invalid(format!("a topic is exactly-once or at-least-once, not {}", quote(text)))),
        }
    }
}

impl Expectation {
    /// Describes the first difference between the two contents that this expectation does not allow.
    fn difference(self, topic: &str, clean: &Contents, found: &Contents) -> Option<String> {
        clean.keys().chain(found.keys()).find_map(|record| {
            let [expected, count] = [clean, found].map(|contents| contents.get(record).copied().unwrap_or(0));
            let shown = |text: &Option<String>| text.as_deref().map_or("null".to_owned(), quote);
            let is_wrong = count < expected || (count > expected && self == Expectation::ExactlyOnce);
            is_wrong.then(|| {
                let (key, value) = (shown(&record.0), shown(&record.1));
                format!(
                    "the record with key {key} and value {value} is in {topic} {}, and {} without faults",
                    counted(count, "time"),
                    counted(expected, "time")
                )
            })
        })
    }
}

/// One run of the test.
#[derive(Clone, Debug)]
pub struct Trial {
    pub(super) schedule: Schedule,
    pub(super) options: Arc<Options>,
    purpose: Purpose,
}

impl Trial {
    /// Its faults.
    pub fn schedule(&self) -> &Schedule {
        &self.schedule
    }
}

#[derive(Clone, Debug)]
enum Purpose {
    /// The run without faults, which shows the points.
    Baseline,
    /// A further run without faults. If it fails, the test is flaky.
    Control,
    /// The first run of a schedule.
    Try,
    /// The schedule has failed once, and had these outcomes since.
    Repeat(Vec<Option<Failure>>),
}

/// What to do now.
#[derive(Debug)]
#[non_exhaustive]
pub enum Next {
    /// Run the test, and [record](Planner::record) the outcome.
    Run(Trial),
    /// Ask again when a run has ended.
    Wait,
    /// The sweep is over.
    Done,
}

/// The state of a sweep.
pub struct Planner {
    options: Arc<Options>,
    queue: VecDeque<Trial>,
    running: usize,
    /// No other run may start until the current one has ended.
    is_alone: bool,
    baseline: BTreeMap<String, Contents>,
    /// Faults that have failed at some request of a series.
    failed: BTreeSet<(Series, SweepFault)>,
    report: Report,
}

impl Planner {
    /// A sweep that begins with the run without faults. With `only`, that run is skipped unless `expect` needs it.
    pub fn new(options: Options) -> Planner {
        let (queue, baseline, failed, report) = Default::default();
        let mut planner =
            Planner { options: Arc::new(options), queue, running: 0, is_alone: false, baseline, failed, report };
        match planner.options.only.clone().filter(|_| planner.options.expect.is_empty()) {
            Some(schedule) => planner.plan(schedule),
            None => planner.run_next(Schedule::default(), Purpose::Baseline),
        }
        planner
    }

    fn plan(&mut self, schedule: Schedule) {
        self.queue.push_back(Trial { schedule, options: self.options.clone(), purpose: Purpose::Try });
    }

    fn run_next(&mut self, schedule: Schedule, purpose: Purpose) {
        self.queue.push_front(Trial { schedule, options: self.options.clone(), purpose });
    }

    /// The number of runs that have ended, and of those that are known to follow.
    pub fn progress(&self) -> (u64, u64) {
        (self.report.runs, (self.running + self.queue.len()) as u64)
    }

    /// Hands out the next run. Runs without faults and repeats of failures run alone, so that no other run disturbs
    /// them.
    pub fn next_trial(&mut self) -> Next {
        while let Some(trial) = self.queue.pop_front().filter(|_| self.report.unusable.is_none()) {
            let is_first_try = matches!(trial.purpose, Purpose::Try);
            let has_failed =
                |(point, fault): &(Point, SweepFault)| self.failed.contains(&(point.series.clone(), *fault));
            if is_first_try && trial.schedule.0.iter().any(has_failed) {
                self.report.tried.push(Tried::new(trial.schedule, ScheduleResult::Skipped, Duration::ZERO));
            } else if self.running > 0 && (!is_first_try || self.is_alone) {
                self.queue.push_front(trial);
                return Next::Wait;
            } else {
                (self.running, self.is_alone) = (self.running + 1, !is_first_try);
                return Next::Run(trial);
            }
        }
        if self.running > 0 { Next::Wait } else { Next::Done }
    }

    /// Takes the outcome of a run: why the test failed, if it did, its output, and how long it took.
    pub fn record(
        &mut self,
        trial: Trial,
        failure: Option<String>,
        output: String,
        took: Duration,
        observed: Observed,
    ) {
        let Trial { schedule, purpose, .. } = trial;
        (self.running, self.report.runs) = (self.running.saturating_sub(1), self.report.runs + 1);
        let differs = |(topic, expectation): &(String, Expectation)| {
            expectation.difference(topic, self.baseline.get(topic)?, observed.contents.get(topic)?)
        };
        let why = failure.or(observed.violation.clone()).or_else(|| self.options.expect.iter().find_map(differs));
        let is_reached = observed.applied == schedule.0.len();
        let failure = why.map(|why| Failure {
            cause: Cause::of(&schedule, &observed.findings, observed.has_transactions),
            schedule: schedule.clone(),
            why,
            output,
            findings: observed.findings.clone(),
            timeline: observed.timeline.clone(),
            is_steady: true,
            also: Vec::new(),
        });
        if let Some(failure) = failure.as_ref().filter(|_| observed.applied == 0) {
            let is_first = matches!(purpose, Purpose::Baseline) || self.report.runs == 1;
            let what = if is_first {
                "the test fails without faults"
            } else {
                "the test is flaky: it passed without faults, and then failed without them"
            };
            self.report.unusable.get_or_insert((format!("{what} ({})", failure.why), failure.output.clone()));
            return;
        }
        let verdict = match (purpose, failure) {
            (Purpose::Baseline, _) => return self.begin(observed),
            (Purpose::Control, _) => return,
            (Purpose::Try, _) if !is_reached => ScheduleResult::NotReached,
            (Purpose::Try, None) => {
                self.plan_pairs(&schedule, &observed.series);
                self.report.note_findings(&schedule, observed.findings);
                ScheduleResult::Passed
            }
            (Purpose::Try, Some(failure)) if self.options.only.is_some() || self.is_known(failure.cause) => {
                self.fail(failure)
            }
            (Purpose::Try, Some(_)) => return self.run_next(schedule, Purpose::Repeat(Vec::new())),
            (Purpose::Repeat(mut outcomes), failure) => {
                outcomes.push(failure.filter(|_| is_reached));
                if outcomes.len() < REPEATS {
                    return self.run_next(schedule, Purpose::Repeat(outcomes));
                }
                let is_steady = outcomes.iter().all(Option::is_some);
                outcomes.into_iter().flatten().next().map_or(ScheduleResult::FailedOnce, |failure| {
                    self.run_next(Schedule::default(), Purpose::Control);
                    self.fail(Failure { is_steady, ..failure })
                })
            }
        };
        self.report.tried.push(Tried::new(schedule, verdict, took));
    }

    /// Whether the report already has a failure with this cause whose schedule failed in every run.
    fn is_known(&self, cause: Cause) -> bool {
        self.report.failures.iter().any(|known| known.cause == cause && known.is_steady)
    }

    fn fail(&mut self, mut failure: Failure) -> ScheduleResult {
        if let [(point, fault)] = &failure.schedule.0[..]
            && failure.is_steady
        {
            self.failed.insert((point.series.clone(), *fault));
        }
        match self.report.failures.iter_mut().find(|known| known.cause == failure.cause) {
            Some(known) if failure.is_steady && !known.is_steady => {
                failure.also = std::mem::take(&mut known.also);
                failure.also.push(known.schedule.clone());
                *known = failure;
            }
            Some(known) => known.also.push(failure.schedule),
            None => self.report.failures.push(failure),
        }
        ScheduleResult::Failed
    }

    /// Plans the single faults, from the run without any.
    fn begin(&mut self, observed: Observed) {
        let empty =
            self.options.expect.iter().find(|(topic, _)| observed.contents.get(topic).is_none_or(Contents::is_empty));
        let unusable = match empty {
            _ if !observed.has_clients => Some("the test never talks to the broker".to_owned()),
            _ if observed.series.is_empty() => {
                Some("no client writes, reads or commits anything, so no fault can be injected".to_owned())
            }
            Some((topic, _)) => {
                Some(format!("topic {} is empty without faults, so nothing can be expected of it", quote(topic)))
            }
            None => None,
        };
        (self.report.unusable, self.report.has_no_points) =
            (unusable.map(|why| (why, String::new())), observed.series.is_empty());
        self.baseline = observed.contents;
        if let Some(schedule) = self.options.only.clone() {
            return self.plan(schedule);
        }
        let mut all: Vec<_> = observed.series.iter().flat_map(|seen| self.faults_of(seen)).collect();
        // Try faults at fetches last. Their effect depends on the client's timing, so other schedules reproduce a
        // failure more reliably.
        all.sort_by_key(|(point, fault)| (point.series.api() == ApiKey::Fetch, point.count > 1, *fault));
        self.report.points = observed.series.iter().map(|seen| seen.count).sum();
        for schedule in all.into_iter().map(|scheduled| Schedule(vec![scheduled])) {
            let hash =
                schedule.to_string().bytes().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
            if self.options.shard.is_none_or(|(part, of)| hash % of.max(1) + 1 == part) {
                self.plan(schedule);
            }
        }
        // Check that the topics' contents repeat without faults. Otherwise a difference would be blamed on a fault.
        if !self.options.expect.is_empty() {
            self.run_next(Schedule::default(), Purpose::Control);
        }
    }

    /// The faults to try in a series. Its first request gets every fault. The second, the middle and the last request
    /// get only the faults that depend on progress.
    fn faults_of(&self, seen: &SeriesCount) -> Vec<(Point, SweepFault)> {
        let (last, all) = (seen.count, self.options.all_points);
        let counts: BTreeSet<u64> =
            if all { (1..=last).collect() } else { [1, last.min(2), last.div_ceil(2), last].into() };
        let at = |count| {
            let faults = seen.faults.iter().filter(move |fault| all || count == 1 || fault.depends_on_progress());
            faults.map(move |fault| (Point { series: seen.series.clone(), count }, *fault))
        };
        counts.into_iter().flat_map(at).collect()
    }

    /// Plans pairs: the second fault goes to the next request of each series after the first fault, which may be a
    /// retry.
    fn plan_pairs(&mut self, first: &Schedule, series: &[SeriesCount]) {
        let [scheduled] = &first.0[..] else { return };
        if !self.options.pairs || self.options.only.is_some() || (scheduled.0.count > 1 && !self.options.all_points) {
            return;
        }
        for seen in series.iter().filter(|seen| seen.count > seen.before_fault) {
            let point = Point { series: seen.series.clone(), count: seen.before_fault + 1 };
            seen.faults.iter().for_each(|fault| self.plan(Schedule(vec![scheduled.clone(), (point.clone(), *fault)])));
        }
    }

    /// The result so far.
    pub fn report(&self) -> Report {
        let is_reached = |tried: &Tried| tried.verdict != ScheduleResult::NotReached;
        let has_tried =
            self.report.tried.iter().any(is_reached) || (self.report.tried.is_empty() && self.options.shard.is_some());
        let is_complete = self.queue.is_empty() && self.running == 0 && self.report.unusable.is_none() && has_tried;
        Report { is_complete, ..self.report.clone() }
    }
}

#[cfg(test)]
mod tests;
