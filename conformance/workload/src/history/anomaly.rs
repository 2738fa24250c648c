//! The anomalies that clients must never see.

use std::fmt;

/// An anomaly seen by clients.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Anomaly {
    /// An acknowledged record of a durable producer is missing from its partition.
    Lost {
        /// The partition it was sent to.
        partition: i32,
        /// The acknowledged offset, if known.
        offset: Option<i64>,
        /// The record.
        value: String,
    },
    /// An acknowledged record of a durable producer is in the log, but not at its acknowledged offset.
    Misplaced {
        /// The partition it was sent to.
        partition: i32,
        /// The acknowledged offset.
        acknowledged: i64,
        /// Its offsets in the log.
        found: Vec<i64>,
        /// The record.
        value: String,
    },
    /// A record of an idempotent producer is in the log more than once.
    Duplicated {
        /// The partition.
        partition: i32,
        /// All its offsets.
        offsets: Vec<i64>,
        /// The record.
        value: String,
    },
    /// Two acknowledged records of one producer are in the log in the wrong order.
    Reordered {
        /// The partition.
        partition: i32,
        /// The record sent first, and its offset.
        earlier: (String, i64),
        /// The record sent later, and its lower offset.
        later: (String, i64),
    },
    /// Two different records were seen at one offset.
    OffsetReused {
        /// The partition.
        partition: i32,
        /// The offset.
        offset: i64,
        /// The record seen first.
        first: String,
        /// The record seen later.
        later: String,
    },
    /// A consumer read a record at an offset where the log has none at the end.
    Vanished {
        /// The partition.
        partition: i32,
        /// The offset.
        offset: i64,
        /// The record.
        value: String,
    },
    /// A consumer did not get the next offset.
    Skipped {
        /// The partition.
        partition: i32,
        /// The expected offset.
        expected: i64,
        /// The offset it got.
        found: i64,
    },
    /// A record that was never sent to this partition.
    Invented {
        /// The partition.
        partition: i32,
        /// Its offset.
        offset: i64,
        /// The record.
        value: String,
    },
}

impl Anomaly {
    /// The key under which reports count it.
    pub fn kind(&self) -> &'static str {
        match self {
            Anomaly::Lost { .. } => "lost",
            Anomaly::Misplaced { .. } => "misplaced",
            Anomaly::Duplicated { .. } => "duplicated",
            Anomaly::Reordered { .. } => "reordered",
            Anomaly::OffsetReused { .. } => "offset-reused",
            Anomaly::Vanished { .. } => "vanished",
            Anomaly::Skipped { .. } => "skipped",
            Anomaly::Invented { .. } => "invented",
        }
    }
}

impl fmt::Display for Anomaly {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Anomaly::Lost { partition, offset: Some(offset), value } => {
                write!(f, "lost: {value}, acknowledged at {partition}@{offset}, is not in the log")
            }
            Anomaly::Lost { partition, offset: None, value } => {
                write!(f, "lost: {value}, acknowledged in partition {partition}, is not in the log")
            }
            Anomaly::Misplaced { partition, acknowledged, found, value } => {
                write!(f, "misplaced: {value}, acknowledged at {partition}@{acknowledged}, is at {found:?}")
            }
            Anomaly::Duplicated { partition, offsets, value } => {
                write!(f, "duplicated: {value} of an idempotent producer is at {partition}@{offsets:?}")
            }
            Anomaly::Reordered { partition, earlier, later } => write!(
                f,
                "reordered: {} was sent before {}, but is at {partition}@{}, after {}",
                earlier.0, later.0, earlier.1, later.1
            ),
            Anomaly::OffsetReused { partition, offset, first, later } => {
                write!(f, "offset reused: {partition}@{offset} held {first} and holds {later}")
            }
            Anomaly::Vanished { partition, offset, value } => {
                write!(f, "vanished: {value} was read at {partition}@{offset}, where the log has nothing now")
            }
            Anomaly::Skipped { partition, expected, found } => {
                write!(f, "skipped: a consumer of partition {partition} expected offset {expected} and got {found}")
            }
            Anomaly::Invented { partition, offset, value } => {
                write!(f, "invented: {value} at {partition}@{offset} was never sent")
            }
        }
    }
}
