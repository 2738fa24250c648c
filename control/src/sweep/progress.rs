//! When something new last happened in a run. A run without progress is a stall, and need not wait for its time limit.
//!
//! Only what has not happened before is progress: a new record, a higher offset, a request with new bytes. So a client
//! that retries or polls forever makes none.

use std::collections::HashSet;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::time::{Duration, Instant};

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
    /// Whether no client has made progress since the application was last started.
    pub is_starting: bool,
    /// The number of faults that are being injected. The time that they take is not the application's.
    pub faults_under_way: usize,
}

impl Default for Progress {
    fn default() -> Progress {
        let (since, after) = (Instant::now(), "the start".to_owned());
        Progress { seen: HashSet::new(), since, after, pace: Pace::default(), is_starting: true, faults_under_way: 0 }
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
