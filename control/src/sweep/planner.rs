//! Decides which schedule runs next.

mod outcomes;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use bellwether_wire::ApiKey;

use super::contents::Expectation;
use super::fault::SweepFault;
use super::progress::Pace;
use super::report::{Report, ScheduleResult, Tried};
use super::run::{Observed, SeriesCount};
use super::schedule::{Point, REGISTRY, Schedule, Series, Step};
use crate::spelling::quote;
use outcomes::Suspect;

/// So many of the first unnamed requests to a service all get faults, since they may all differ.
const UNNAMED: u64 = 32;

/// What a sweep tries.
#[derive(Clone, Default, Debug)]
pub struct Options {
    /// Try pairs of faults too.
    pub pairs: bool,
    /// Try every fault at every request.
    pub all_points: bool,
    /// Also try unclean elections, which lose records that were acknowledged with acks=all.
    pub unclean: bool,
    /// Topics whose contents must be as in the run without faults.
    pub expect: Vec<(String, Expectation)>,
    /// The fields of JSON keys and values that comparisons of records leave out. `@key` and `@value` stand for a whole
    /// key or value.
    pub ignore: Vec<String>,
    /// Clients whose ids have one of these prefixes get no faults.
    pub spare: Vec<String>,
    /// The topics to which the test writes its input. Writes to them get no faults.
    pub inputs: Vec<String>,
    /// Run only this schedule.
    pub only: Option<Schedule>,
    /// Run only part I of N of the schedules.
    pub shard: Option<(u32, u32)>,
    /// Begin with the run without faults even for `only`.
    pub always_runs_clean: bool,
    /// The time without progress that makes a stall, instead of one that is derived from the run without faults.
    pub stall: Option<Duration>,
}

/// One run of the test.
#[derive(Clone, Debug)]
pub struct Trial {
    pub(super) schedule: Schedule,
    pub(super) options: Arc<Options>,
    /// The pace of the run without faults, and the topics that it used.
    pub(super) pace: Option<Box<Pace>>,
    pub(super) topics: Vec<String>,
    purpose: Purpose,
    /// Whether it has failed before its fault, and runs again.
    is_retry: bool,
}

impl Trial {
    /// Its faults.
    pub fn schedule(&self) -> &Schedule {
        &self.schedule
    }

    /// Whether the run decides if a stall or a timeout is real, so that it should wait longer than others.
    pub(crate) fn waits_longer(&self) -> bool {
        self.is_retry || matches!(self.purpose, Purpose::Repeat { waits_longer: true })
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
    /// The schedule has failed before.
    Repeat { waits_longer: bool },
    /// A kill before the first commit, whose outcome the diagnosis of this other schedule needs.
    Redelivery(Schedule),
}

/// What to do now.
#[derive(Debug)]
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
    /// The run without faults.
    clean: Option<Observed>,
    /// Whether the test survives a kill before the first commit, once that has been tried.
    survives_redelivery: Option<bool>,
    /// The schedules that have failed, and wait for their repeats.
    suspects: BTreeMap<Schedule, Suspect>,
    /// Faults that have failed at some request of a series.
    failed: BTreeSet<(Series, SweepFault)>,
    /// The number of runs that have failed before any fault.
    flakes: usize,
    report: Report,
}

impl Planner {
    /// A sweep that begins with the run without faults. With `only`, that run is skipped unless `expect` needs it.
    pub fn new(options: Options) -> Planner {
        let (queue, clean, survives_redelivery, suspects, failed, report) = Default::default();
        let (options, running, is_alone, flakes) = (Arc::new(options), 0, false, 0);
        let mut planner =
            Planner { options, queue, running, is_alone, clean, survives_redelivery, suspects, failed, flakes, report };
        let Options { only, expect, always_runs_clean, .. } = &*planner.options;
        match only.clone().filter(|_| expect.is_empty() && !always_runs_clean) {
            Some(schedule) => planner.plan(schedule),
            None => planner.run_next(Schedule::default(), Purpose::Baseline),
        }
        planner
    }

    fn trial(&self, schedule: Schedule, purpose: Purpose) -> Trial {
        Trial { schedule, options: self.options.clone(), pace: None, topics: Vec::new(), purpose, is_retry: false }
    }

    fn plan(&mut self, schedule: Schedule) {
        self.queue.push_back(self.trial(schedule, Purpose::Try));
    }

    fn run_next(&mut self, schedule: Schedule, purpose: Purpose) {
        self.queue.push_front(self.trial(schedule, purpose));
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
            let runs_alone = !is_first_try || trial.is_retry;
            let has_failed =
                |(point, fault): &(Point, SweepFault)| self.failed.contains(&(point.series.clone(), *fault));
            if is_first_try && trial.schedule.0.iter().any(has_failed) {
                self.report.tried.push(Tried::new(trial.schedule, ScheduleResult::Skipped, Duration::ZERO));
            } else if self.running > 0 && (runs_alone || self.is_alone) {
                self.queue.push_front(trial);
                return Next::Wait;
            } else {
                (self.running, self.is_alone) = (self.running + 1, runs_alone);
                let pace = self.clean.as_ref().map(|clean| Box::new(clean.pace.clone()));
                let topics = self.clean.iter().flat_map(|clean| clean.logs.keys().cloned()).collect();
                return Next::Run(Trial { pace, topics, ..trial });
            }
        }
        if self.running > 0 { Next::Wait } else { Next::Done }
    }

    fn without_faults(&self, series: &Series) -> Option<&SeriesCount> {
        self.clean.as_ref()?.series.iter().find(|seen| seen.series == *series)
    }

    /// Ends the sweep, because no further run is possible. The failures so far stay in the report.
    pub(crate) fn abandon(&mut self, why: String) {
        self.report.unusable.get_or_insert((why, String::new()));
    }

    /// Plans the single faults, from the run without any.
    fn begin(&mut self, observed: Observed) {
        let empty = self.options.expect.iter().find(|(topic, _)| observed.logs.get(topic).is_none_or(Vec::is_empty));
        let unusable = match empty {
            // The one schedule will not be reached, and the report says so.
            _ if self.options.only.is_some() && self.options.expect.is_empty() => None,
            _ if !observed.has_clients && observed.series.is_empty() => {
                Some("the test never talks to the broker".to_owned())
            }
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
        let mut all: Vec<_> = observed.series.iter().flat_map(|seen| self.faults_of(seen)).collect();
        self.report.points = observed.series.iter().map(|seen| seen.count).sum();
        let circumstances = observed.circumstances;
        self.report.note_unseen_effects(&observed);
        self.report.note_unused_services(&observed);
        self.clean = Some(observed);
        if let Some(schedule) = self.options.only.clone() {
            return self.plan(schedule);
        }
        // Try faults at fetches last. Their effect depends on the client's timing, so other schedules reproduce a
        // failure more reliably.
        all.sort_by_key(|(point, fault)| (point.series.api() == Some(ApiKey::Fetch), point.count > 1, *fault));
        let planned: BTreeSet<_> = all.iter().map(|(_, fault)| *fault).collect();
        for (fault, _) in SweepFault::ALL.into_iter().filter(|(fault, _)| !planned.contains(fault)) {
            let why = fault.obstacle(circumstances).unwrap_or("the run without faults has no point for it");
            self.report.not_tried.push((fault.name(), why));
        }
        for schedule in all.into_iter().map(|scheduled| Schedule(vec![scheduled])) {
            let hash =
                schedule.to_string().bytes().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
            if self.options.shard.is_none_or(|(part, of)| hash % of.max(1) + 1 == part) {
                self.plan(schedule);
            }
        }
        // A shard need not kill the application if all kills fall to other shards.
        let has_kills = self.queue.iter().flat_map(|trial| &trial.schedule.0).any(|(_, fault)| fault.kills());
        self.report.lacks_a_kill = circumstances.can_kill && (has_kills || !planned.iter().any(|fault| fault.kills()));
        // Check that the topics' contents repeat without faults. Otherwise a difference would be blamed on a fault.
        if !self.options.expect.is_empty() {
            self.run_next(Schedule::default(), Purpose::Control);
        }
    }

    /// The faults to try in a series. Its first request gets every fault. The second, the middle and the last request
    /// get only the faults that depend on progress, and so does the first of each statement that shares the name.
    fn faults_of(&self, seen: &SeriesCount) -> Vec<(Point, SweepFault)> {
        let (last, all) = (seen.count, self.options.all_points);
        let first = if all { last } else { last.min(if seen.series.is_unnamed() { UNNAMED } else { 2 }) };
        let statements = seen.shapes.iter().map(|(_, count)| *count);
        let counts: BTreeSet<u64> = (1..=first).chain(statements).chain([last.div_ceil(2), last]).collect();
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

    /// Why faults at the Schema Registry were not tried, if any were not.
    fn untried_at_registry(&self) -> Option<&'static str> {
        let clean =
            self.clean.as_ref().filter(|clean| clean.circumstances.has_registry && self.options.only.is_none())?;
        if clean.series.iter().all(|seen| seen.series.step != Step::Registry) {
            return Some("the run without faults has no point there; a client may have cached its schemas earlier");
        }
        let mut missed = self.report.tried.iter().filter(|tried| tried.verdict == ScheduleResult::NotReached);
        missed
            .any(|tried| matches!(&tried.schedule.0[..], [(point, _)] if point.series.step == Step::Registry))
            .then_some("some requests did not come again; clients cache schemas, so create them anew in each run")
    }

    /// The result so far. It includes the failures that still wait for their repeats.
    pub fn report(&self) -> Report {
        let mut report = self.report.clone();
        for (schedule, suspect) in &self.suspects {
            report.tried.push(Tried::new(schedule.clone(), ScheduleResult::Failed, suspect.took()));
            report.add(self.awaiting_repeats(schedule, suspect));
        }
        report.failures.sort_by_key(|failure| (failure.kind, !failure.is_steady, failure.possible_input.is_some()));
        let has_ended = self.queue.is_empty() && self.running == 0 && report.unusable.is_none();
        let is_reached = |tried: &&Tried| tried.verdict != ScheduleResult::NotReached;
        for (fault, name) in SweepFault::ALL.into_iter().filter(|_| has_ended && self.options.only.is_none()) {
            let mut with_it = report.tried.iter().filter(|tried| tried.schedule.has(fault)).peekable();
            if with_it.peek().is_some() && !with_it.any(|tried| is_reached(&tried)) {
                report.not_tried.push((name, "none of its points was reached"));
            }
        }
        report.not_tried.extend(self.untried_at_registry().filter(|_| has_ended).map(|why| (REGISTRY, why)));
        let has_tried = report.tried.iter().any(|tried| is_reached(&tried))
            || (report.tried.is_empty() && self.options.shard.is_some());
        report.lacks_a_kill &= has_ended;
        report.is_complete = has_ended && has_tried && !report.lacks_a_kill;
        report
    }
}
