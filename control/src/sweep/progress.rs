//! When something new last happened in a run. A run without progress is a stall, and need not wait for its time limit.
//!
//! Only what has not happened before is progress: a new record, a higher offset, a request with new bytes. So a client
//! that retries or polls forever makes none.

use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::time::{Duration, Instant};

use super::fault::SweepFault;

/// A run is a stall after `TIMES_AS_SILENT` times the longest silence without faults, but not before `LEAST_SILENCE`.
/// Several clients wait five seconds before they retry.
const LEAST_SILENCE: Duration = Duration::from_secs(10);
const TIMES_AS_SILENT: u32 = 3;
/// The most events that are remembered. Beyond that, every event counts as new.
const REMEMBERED: usize = 1_000_000;

/// A time without progress.
#[derive(Clone, Default, Debug)]
pub(super) struct Wait {
    pub time: Duration,
    /// The events at its start and at its end.
    pub after: String,
    pub until: String,
}

/// How fast a run went.
#[derive(Clone, Default, Debug)]
pub(super) struct Pace {
    /// The longest silence before a client's first progress, which is mostly the start of a process.
    pub start: Duration,
    /// The longest of the other silences.
    pub working: Duration,
    pub longest: Wait,
    /// The wait that its end cut off.
    pub last: Wait,
}

pub(super) struct Progress {
    seen: HashSet<u64>,
    since: Instant,
    after: String,
    pace: Pace,
    /// The pace until the first fault, once that has begun.
    before_fault: Option<Pace>,
    /// Whether no client has made progress since the application was last started.
    pub is_starting: bool,
    /// The number of faults that are being injected. The time that they take is not the application's.
    faults_under_way: usize,
}

impl Default for Progress {
    fn default() -> Progress {
        let (since, after) = (Instant::now(), "the start".to_owned());
        let (seen, pace) = Default::default();
        Progress { seen, since, after, pace, before_fault: None, is_starting: true, faults_under_way: 0 }
    }
}

impl Progress {
    /// Whether this is the first such event.
    pub fn is_new(&mut self, event: impl Hash) -> bool {
        let mut hasher = DefaultHasher::new();
        event.hash(&mut hasher);
        self.seen.len() >= REMEMBERED || self.seen.insert(hasher.finish())
    }

    /// A client has done something new.
    pub fn advance(&mut self, event: String) {
        self.interrupt(event);
        self.is_starting = false;
    }

    /// Something else has happened, such as a fault, to which the application needs time to react.
    pub fn interrupt(&mut self, event: String) {
        self.pace = self.pace_until(event.clone());
        (self.since, self.after) = (Instant::now(), event);
    }

    pub fn begin_fault(&mut self, fault: SweepFault) {
        self.interrupt(format!("the fault {}", fault.name()));
        self.before_fault.get_or_insert_with(|| self.pace.clone());
        self.faults_under_way += 1;
    }

    pub fn end_fault(&mut self, fault: SweepFault) {
        self.interrupt(format!("the fault {}", fault.name()));
        self.faults_under_way -= 1;
    }

    /// The silence after which the run is a stall. `clean` is the pace of the run without faults. This run's own pace
    /// before its fault counts too, because the machine may have become busier since.
    pub fn stall_limit(&self, clean: &Pace, may_be_starting: bool) -> Duration {
        let silence = |pace: &Pace| if may_be_starting { pace.start.max(pace.working) } else { pace.working };
        let longest = self.before_fault.iter().map(silence).fold(silence(clean), Duration::max);
        (TIMES_AS_SILENT * longest).max(LEAST_SILENCE)
    }

    /// When the last progress was.
    pub fn since(&self) -> Instant {
        self.since
    }

    pub fn silence(&self) -> Duration {
        if self.faults_under_way > 0 { Duration::ZERO } else { self.since.elapsed() }
    }

    /// The pace of the run, if it ends at this moment.
    pub fn pace(&self) -> Pace {
        self.pace_until("the end of the run".into())
    }

    fn pace_until(&self, until: String) -> Pace {
        let last = Wait { time: self.silence(), after: self.after.clone(), until };
        let longest = if last.time > self.pace.longest.time { &last } else { &self.pace.longest }.clone();
        let (start, working) = if self.is_starting { (last.time, Duration::ZERO) } else { (Duration::ZERO, last.time) };
        Pace { start: start.max(self.pace.start), working: working.max(self.pace.working), longest, last }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_start_before_the_fault_gives_a_restart_more_time_but_a_silence_after_it_does_not() {
        let seconds = Duration::from_secs;
        let (clean, mut progress) = (Pace { start: seconds(4), ..Pace::default() }, Progress::default());
        assert_eq!(progress.stall_limit(&clean, true), seconds(12));

        progress.pace.start = seconds(1000);
        progress.begin_fault(SweepFault::KillBefore);
        progress.end_fault(SweepFault::KillBefore);
        assert_eq!(progress.stall_limit(&clean, true), seconds(3000));

        (progress.pace.start, progress.pace.working) = (seconds(2000), seconds(2000));
        progress.begin_fault(SweepFault::Refused);
        assert_eq!([true, false].map(|starts| progress.stall_limit(&clean, starts)), [seconds(3000), LEAST_SILENCE]);
    }
}
