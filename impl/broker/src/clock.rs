//! The node's clocks: wall-clock time, and milliseconds since the start.

use std::time::Duration;

use bellwether_core::Millis;
use bellwether_env::time::{self, Instant};

/// Wall-clock time in ms since 1970. Used for record timestamps, never for timeouts.
pub(crate) fn wall_ms() -> i64 {
    i64::try_from(time::wall().as_millis()).unwrap_or(i64::MAX)
}

/// [`wall_ms`] without a test's jumps in time, which is the time that clients see. Periodic checks of clients'
/// timestamps use it, because otherwise records written after a jump would expire at once.
pub(crate) fn clients_ms() -> i64 {
    wall_ms() - time::skipped().as_millis() as i64
}

/// Milliseconds since the node started.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clock(Instant);

impl Clock {
    pub(crate) fn start() -> Clock {
        Clock(time::now())
    }

    pub(crate) fn now(&self) -> Millis {
        self.at(time::now())
    }

    /// What this clock showed at an instant: 0 before its start.
    pub(crate) fn at(&self, instant: Instant) -> Millis {
        instant.saturating_duration_since(self.0).as_millis() as u64
    }

    /// The time at which this clock reaches `at`.
    pub(crate) fn instant(&self, at: Millis) -> Instant {
        self.0 + Duration::from_millis(at)
    }
}
