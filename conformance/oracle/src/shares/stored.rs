//! The steps of a share coordinator, on the stored state of one group in one partition.

use std::fmt;
use std::ops::Range;

use bellwether_model::rules::Rules;
use bellwether_model::shares::guards;
use bellwether_model::shares::state::Stage;
use bellwether_trace::{RecordState, ShareCall, ShareStore, ShareView, StateRange};
use rangemap::RangeMap;

use super::{Reason, guard, need};

/// The state and the delivery count of a record.
pub(super) type Entry = (Stage, u16);
pub(super) type Entries = RangeMap<i64, Entry>;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Stored {
    leader_epoch: i32,
    pub(super) state_epoch: i32,
    pub(super) start: Option<i64>,
    pub(super) records: Entries,
}

impl fmt::Display for Stored {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Stored { leader_epoch, state_epoch, start, records } = self;
        write!(f, "leader epoch {leader_epoch}, state epoch {state_epoch}, start {}, {records:?}", start.unwrap_or(-1))
    }
}

/// Checks a range of offsets in an event.
pub(super) fn offsets(range: &Range<i64>) -> Result<Range<i64>, Reason> {
    need(0 <= range.start && range.start < range.end, "a range of offsets is empty or negative").map(|()| range.clone())
}

pub(super) fn entry(range: &StateRange) -> Result<(Range<i64>, Entry), Reason> {
    let stage = match range.state {
        RecordState::Available => Stage::Available,
        RecordState::Acquired => Stage::Acquired,
        RecordState::Acknowledged => Stage::Acknowledged,
        RecordState::Archived => Stage::Archived,
    };
    let count = u16::try_from(range.deliveries).map_err(|_| Reason::new("a delivery count is negative"))?;
    Ok((offsets(&range.offsets)?, (stage, count)))
}

/// The state ranges of an event as a map, which does not depend on how the event splits them.
pub(super) fn entries(ranges: &[StateRange]) -> Result<Entries, Reason> {
    need(ranges.is_sorted_by(|a, b| a.offsets.end <= b.offsets.start), "the ranges must ascend")?;
    ranges.iter().map(entry).collect()
}

/// The parts of a range in ascending order, each with its value if it has one.
pub(super) fn pieces<T: Clone + Eq>(map: &RangeMap<i64, T>, range: Range<i64>) -> Vec<(Range<i64>, Option<T>)> {
    if range.is_empty() {
        return Vec::new();
    }
    let cut =
        |(run, value): (&Range<i64>, &T)| (run.start.max(range.start)..run.end.min(range.end), Some(value.clone()));
    let mut pieces = Vec::from_iter(map.overlapping(&range).map(cut).chain(map.gaps(&range).map(|gap| (gap, None))));
    pieces.sort_unstable_by_key(|(offsets, _)| offsets.start);
    pieces
}

/// The state after the step, or `None` if the step deletes it.
pub(super) fn next(rules: Rules, before: Option<&Stored>, e: &ShareStore) -> Result<Option<Stored>, Reason> {
    let none = Stored { leader_epoch: -1, state_epoch: -1, start: None, records: Entries::new() };
    let (mut stored, mut named) = (before.cloned().unwrap_or(none), Entries::new());
    need(before.is_some() || matches!(e.request, ShareCall::Initialize { .. }), "the state is not initialised")?;
    match &e.request {
        ShareCall::Initialize { state_epoch, start } => {
            need(*state_epoch >= stored.state_epoch, "the state epoch is older than the stored one")?;
            guard(guards::initialize(rules, *state_epoch > stored.state_epoch), "this state epoch is initialised")?;
            stored.state_epoch = *state_epoch;
            // Kafka replaces the state even if the request has no start offset.
            let erases = guards::initialize(rules, false).is_ok() && e.state.as_ref().is_some_and(|s| s.start == -1);
            if *start >= 0 || erases {
                (stored.start, stored.records) = ((*start >= 0).then_some(*start), Entries::new());
            }
        }
        ShareCall::Read { leader_epoch } => {
            guard(guards::leader_epoch(rules, stored.leader_epoch, *leader_epoch), OLDER_LEADER)?;
            stored.leader_epoch = guards::epoch_after_read(rules, stored.leader_epoch, *leader_epoch);
        }
        ShareCall::Write(write) => named = stored.write(rules, write)?,
        ShareCall::Delete => return need(e.state.is_none(), "the state must be gone").map(|()| None),
    }
    let shown = e.state.as_ref().ok_or_else(|| Reason::new("the state must remain"))?;
    let start = Some(shown.start).filter(|start| *start != -1);
    let shown = Stored {
        leader_epoch: shown.leader_epoch,
        state_epoch: shown.state_epoch,
        start,
        records: entries(&shown.ranges)?,
    };
    let due = Stored { records: named, ..stored };
    if shown == due { Ok(Some(stored)) } else { Err(Reason::new(format!("the model stores {due}"))) }
}

const OLDER_LEADER: &str = "a later leader has read the state";

impl Stored {
    /// Applies a write. Returns the new state of the records that it names.
    fn write(&mut self, rules: Rules, write: &ShareView) -> Result<Entries, Reason> {
        guard(guards::leader_epoch(rules, self.leader_epoch, write.leader_epoch), OLDER_LEADER)?;
        guard(guards::state_epoch(rules, self.state_epoch, write.state_epoch), "the group has been reset since")?;
        if write.start >= 0 {
            self.start = Some(guards::stored_start(rules, self.start, write.start));
        }
        let (start, mut named) = (self.start.unwrap_or(0), Entries::new());
        for range in &write.ranges {
            let (offsets, sent) = entry(range)?;
            need(sent.0 != Stage::Acquired, "an acquisition is never stored")?;
            for (offsets, stored) in pieces(&self.records, offsets.start.max(start)..offsets.end) {
                let rank = |(stage, count): &Entry| guards::rank(rules, *stage, *count);
                let merged = stored.map_or(sent, |stored| std::cmp::max_by_key(stored, sent, rank));
                self.records.insert(offsets.clone(), merged);
                named.insert(offsets, merged);
            }
        }
        if start > 0 {
            self.records.remove(0..start);
        }
        Ok(named)
    }
}
