//! Names failures after the state of Kafka's leader, so that a known defect does not hide another one.

use std::fmt;

use bellwether_oracle::RejectedAt;
use bellwether_trace::RecordState;

use super::kafka::{Loaded, Reply};
use super::steps::Settings;
use super::topic::{Kind, Topic};

/// A state of a leader in which a finding applies.
#[derive(Clone, Copy, PartialEq)]
pub enum Cause {
    Gap,
    Overtaken,
    InAbortedBatch,
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Cause::Gap => "after a load with a gap",
            Cause::Overtaken => "after the log start has passed records in flight",
            Cause::InAbortedBatch => "after a start within an aborted batch",
        })
    }
}

impl Cause {
    /// The cause for a leader's step, given that for its last step. A load ends every cause.
    pub fn of(last: Option<Cause>, before: Option<&Loaded>, reply: &Reply, topic: &Topic) -> Option<Cause> {
        let before = before?;
        let read = reply.read_from.and_then(|from| topic.batch(from));
        if reply.error.is_some() && read.is_some_and(|b| b.kind == Kind::Aborted && b.offsets.start < before.start) {
            Some(Cause::InAbortedBatch)
        } else if reply.read_from.is_some_and(|from| from < topic.start)
            && !before.records.is_empty()
            && last != Some(Cause::InAbortedBatch)
        {
            Some(Cause::Overtaken)
        } else {
            last.filter(|last| *last != Cause::Gap).or(before.gaps_from.map(|_| Cause::Gap))
        }
    }
}

/// The kind of a step that the oracle has rejected.
pub fn rejection(at: &RejectedAt, cause: Cause) -> String {
    let why = at.why.split(|c: char| c == '{' || c.is_ascii_digit()).next().unwrap_or_default();
    let what = match why {
        "The model's start offset is " => "the start offset",
        "The model changes " => "the changed records",
        _ => why.trim_end_matches('.'),
    };
    format!("{}, {cause}", at.id.as_deref().unwrap_or(what))
}

/// Why a leader never finishes the record at this offset.
pub fn stop(loaded: &Loaded, at: i64, cause: Option<Cause>, topic: &Topic, settings: Settings) -> &'static str {
    let is_full = at - loaded.start >= settings.window.into() && loaded.records.range(at..).next().is_none();
    let first = loaded.records.get(&loaded.start).map(|record| record.state);
    let has_archived = loaded.records.range(loaded.start..).any(|(_, record)| record.state == RecordState::Archived);
    match cause {
        _ if loaded.gaps_from.is_some_and(|gap| gap < topic.start) => ", at a deleted gap",
        _ if loaded.records.range(..topic.start).any(|(_, record)| record.state == RecordState::Available) => {
            ", at a deleted record"
        }
        _ if !is_full => "",
        Some(Cause::Gap) => ", with a full window after a gap",
        Some(Cause::Overtaken) => ", with a full window after a deletion",
        _ if first >= Some(RecordState::Acknowledged) && has_archived => {
            ", with a full window that has archived records"
        }
        _ => "",
    }
}
