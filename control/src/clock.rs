//! The time of day, for the request log, the report and new records.

use std::time::{Duration, SystemTime};

pub(crate) fn since_1970() -> Duration {
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default()
}

/// Milliseconds since 1970.
pub(crate) fn now_ms() -> u64 {
    since_1970().as_millis() as u64
}
