//! Clocks and timers. In a simulation, time stands still while any task can run, and then jumps to the next timer.

use std::future::Future;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

pub use tokio::time::{Instant, Interval, MissedTickBehavior, Sleep, Timeout, error::Elapsed};

use crate::hosted::with_process;
use crate::sim::World;

/// The monotonic clock.
pub fn now() -> Instant {
    Instant::now()
}

/// The wall-clock time since 1970. Unlike [`now`] it may jump, in both directions.
pub fn wall() -> Duration {
    World::with(World::wall).unwrap_or_else(|| stamp() + skipped())
}

/// The wall-clock time for trace events, by which the files of a run are merged. No fault makes it jump.
pub fn stamp() -> Duration {
    World::with(World::true_wall).unwrap_or_else(|| SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default())
}

/// How far a test has [jumped ahead](crate::hosted::Hosts::skip). [`wall`] includes it, and [`now`] does not.
pub fn skipped() -> Duration {
    with_process(|process| process.host.hosts().skipped()).unwrap_or_default()
}

/// Waits for this long.
pub fn sleep(duration: Duration) -> Sleep {
    tokio::time::sleep(duration)
}

/// Waits until this time.
pub fn sleep_until(deadline: Instant) -> Sleep {
    tokio::time::sleep_until(deadline)
}

/// Limits the time that a future may take.
pub fn timeout<F: Future>(duration: Duration, future: F) -> Timeout<F> {
    tokio::time::timeout(duration, future)
}

/// Limits a future by a deadline.
pub fn timeout_at<F: Future>(deadline: Instant, future: F) -> Timeout<F> {
    tokio::time::timeout_at(deadline, future)
}

/// Ticks immediately, and then once per period.
pub fn interval(period: Duration) -> Interval {
    tokio::time::interval(period)
}

/// Blocks this thread for this long. In a simulation it returns false immediately: all tasks share one thread, and no
/// time would pass.
pub fn block(duration: Duration) -> bool {
    let real = !World::is_here();
    if real {
        std::thread::sleep(duration);
    }
    real
}
