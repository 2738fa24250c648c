//! The steps of a leader that has loaded a group's state, other than [fetches](super::fetch).

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use bellwether_model::rules::Rules;
use bellwether_model::shares::guards;
use bellwether_model::shares::state::{Pending, Stage};
use bellwether_trace::{Acknowledgement, ShareAction, ShareStep, ShareView};
use rangemap::RangeMap;

use super::stored::{Entries, Stored, entries, offsets, pieces};
use super::{Checked, LogFacts, Reason, guard, need};

const ALL: Range<i64> = 0..i64::MAX;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Record {
    pub(super) stage: Stage,
    pub(super) count: u16,
    /// The number of the record's lock, and the member that holds it.
    pub(super) lock: Option<(u64, Arc<str>)>,
    /// The pending write whose failure would undo the record's state.
    write: Option<u64>,
}

impl Record {
    pub(super) fn unlocked(stage: Stage, count: u16) -> Record {
        Record { stage, count, lock: None, write: None }
    }

    pub(super) fn pending(&self) -> Pending {
        match (self.write, &self.lock) {
            (None, _) => Pending::No,
            (Some(_), Some(_)) => Pending::Timed,
            (Some(_), None) => Pending::Expired,
        }
    }

    fn is_locked_for(&self, member: &str) -> bool {
        self.lock.as_ref().is_some_and(|(_, holder)| **holder == *member)
    }
}

/// A write to the share coordinator that has no response yet.
#[derive(Clone, PartialEq, Debug)]
struct Sent {
    content: Arc<ShareView>,
    /// An expired lock has caused the write, so its failure undoes nothing.
    is_final: bool,
    is_committed: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Leader {
    pub(super) leader_epoch: i32,
    pub(super) state_epoch: i32,
    pub(super) start: i64,
    /// The first offset that was never acquired.
    pub(super) end: i64,
    pub(super) records: RangeMap<i64, Record>,
    writes: BTreeMap<u64, Sent>,
}

impl fmt::Display for Leader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "leader epoch {}, state epoch {}, start {}", self.leader_epoch, self.state_epoch, self.start)?;
        for (offsets, Record { stage, count, lock, write }) in self.records.iter() {
            write!(f, "\n  {offsets:?}: {stage:?}, delivered {count} times")?;
            lock.iter().try_for_each(|(lock, member)| write!(f, ", lock {lock} of {member}"))?;
            write.iter().try_for_each(|write| write!(f, ", in write {write}"))?;
        }
        Ok(())
    }
}

impl Leader {
    fn new(view: &ShareView, start: i64, known: &Entries) -> Leader {
        let end = known.last_range_value().map_or(start, |(last, _)| last.end.max(start));
        let records = known.iter().map(|(offsets, (stage, count))| (offsets.clone(), Record::unlocked(*stage, *count)));
        let (leader_epoch, state_epoch) = (view.leader_epoch, view.state_epoch);
        Leader { leader_epoch, state_epoch, start, end, records: records.collect(), writes: BTreeMap::new() }
    }

    /// The leader's state according to a `share-load` event.
    pub(super) fn shown(view: &ShareView) -> Result<Leader, Reason> {
        need(view.start >= 0, "the start offset is negative")?;
        Ok(Leader::new(view, view.start, &entries(&view.ranges)?))
    }

    /// The leader's state after it loads the result of a read, or `None` if it must not load it. The epochs come from
    /// `view`.
    pub(super) fn load(rules: Rules, read: &Stored, view: &ShareView) -> Option<Leader> {
        let start = read.start.or((!guards::stores_first_start(rules)).then_some(view.start))?;
        let mut leader = Leader::new(view, start, &read.records);
        for (gap, _) in pieces(&read.records, start..leader.end).into_iter().filter(|(_, known)| known.is_none()) {
            leader.records.insert(gap, Record::unlocked(guards::gap(rules), 0));
        }
        leader.advance(rules, start);
        (read.state_epoch == view.state_epoch).then_some(leader)
    }

    /// A share coordinator has committed this write.
    pub(super) fn committed(&mut self, write: &ShareView) {
        self.writes.values_mut().for_each(|sent| sent.is_committed |= *sent.content == *write);
    }

    /// The leader's state after a step. If `knows_stored` is true, a write may succeed only after the oracle has seen a
    /// share coordinator commit it.
    pub(super) fn next(
        &self,
        rules: Rules,
        log: &LogFacts,
        knows_stored: bool,
        e: &ShareStep,
    ) -> Result<Leader, Reason> {
        let (mut next, mut changes) = (self.clone(), Entries::new());
        let mut step =
            Step { leader: &mut next, changes: &mut changes, rules, limit: e.limit.max(0) as u32, write: e.write };
        let writes = match &e.step {
            ShareAction::Fetch { .. } => {
                changes = entries(&e.changes)?;
                next.fetch(rules, log, &e.step, &changes)?;
                false
            }
            ShareAction::Acknowledge { member, records, lock, confirmed, .. } => {
                let writes = step.acknowledge(member, records, *lock)?;
                let waits = writes && guards::responds_after_write(rules);
                need(*confirmed != waits, "a member gets its response at once exactly if nothing must be stored")?;
                writes
            }
            ShareAction::Close { member } => step.close(member),
            ShareAction::Expire { lock, offsets: range } => step.expire(*lock, offsets(range)?),
            ShareAction::Answer { of, stored } => step.finish_write(*of, *stored, knows_stored).map(|()| false)?,
            ShareAction::Skip { log_start } => {
                need(log.start.is_none_or(|start| *log_start <= start), "the log starts earlier")?;
                next.start = guards::after_deletion(rules, next.start, *log_start);
                next.end = next.end.max(next.start);
                next.advance_unwritten(rules);
                false
            }
        };
        need(e.write.is_some() == writes, if writes { "this must be written" } else { "there is nothing to write" })?;
        if entries(&e.changes)? != changes {
            return Err(Reason::new(format!("the model changes {changes:?}")));
        }
        if e.start != next.start {
            return Err(Reason::new(format!("the model's start offset is {}", next.start)));
        }
        if let Some(write) = e.write {
            let (leader_epoch, state_epoch) = (next.leader_epoch, next.state_epoch);
            let content = Arc::new(ShareView { leader_epoch, state_epoch, start: e.start, ranges: e.changes.clone() });
            let sent = Sent { content, is_final: matches!(e.step, ShareAction::Expire { .. }), is_committed: false };
            need(next.writes.insert(write, sent).is_none(), "a write with this number is unanswered")?;
        }
        next.forget_passed();
        Ok(next)
    }

    /// Moves the start offset past the finished records, after a change at this offset.
    fn advance(&mut self, rules: Rules, changed: i64) {
        let from = guards::advance_from(rules, self.start, changed);
        let passes = |record: &Record| guards::passes(rules, record.stage, record.pending());
        let passed =
            pieces(&self.records, from..self.end).into_iter().take_while(|(_, r)| r.as_ref().is_some_and(passes));
        self.start = passed.last().map_or(self.start, |(offsets, _)| offsets.end);
        self.forget_passed();
    }

    pub(super) fn advance_unwritten(&mut self, rules: Rules) {
        if guards::advances_unwritten(rules) {
            self.advance(rules, self.start);
        }
    }

    fn forget_passed(&mut self) {
        let over = self.known(0..self.start).filter(|(_, r)| r.stage != Stage::Acquired && r.write.is_none());
        over.for_each(|(offsets, _)| self.records.remove(offsets));
    }

    /// The known records in a range, as runs with the same state. No run crosses the start offset.
    fn known(&self, range: Range<i64>) -> impl Iterator<Item = (Range<i64>, Record)> + use<> {
        let sides = [range.start..range.end.min(self.start), range.start.max(self.start)..range.end];
        let pieces = sides.map(|side| pieces(&self.records, side)).into_iter().flatten();
        pieces.filter_map(|(offsets, record)| Some((offsets, record?)))
    }
}

/// A step in progress.
struct Step<'a> {
    leader: &'a mut Leader,
    changes: &'a mut Entries,
    rules: Rules,
    limit: u32,
    write: Option<u64>,
}

impl Step<'_> {
    fn change(&mut self, offsets: Range<i64>, record: Record) {
        self.changes.insert(offsets.clone(), (record.stage, record.count));
        self.leader.records.insert(offsets, record);
    }

    /// The new state of records that their member gives up. Records below the start offset are archived, because the
    /// log has deleted them.
    fn abandoned(&self, offsets: &Range<i64>, count: u16) -> Stage {
        if offsets.start < self.leader.start {
            Stage::Archived
        } else {
            guards::released(self.rules, count, self.limit)
        }
    }

    /// Applies a member's acknowledgements. Returns whether the leader must send a write to the share coordinator, as
    /// `close` and `expire` do.
    fn acknowledge(
        &mut self,
        member: &str,
        records: &[(Range<i64>, Acknowledgement)],
        lock: u64,
    ) -> Result<bool, Reason> {
        let (start, mut confirms_passed) = (self.leader.start, false);
        for (range, kind) in records {
            need(offsets(range)?.end <= self.leader.end, "these records were never delivered")?;
            confirms_passed |=
                range.start < start && !matches!(kind, Acknowledgement::Release | Acknowledgement::Renew);
            for (offsets, record) in self.leader.known(range.start.max(start)..range.end) {
                need(record.stage == Stage::Acquired, "only an Acquired record can be acknowledged")?;
                guard(guards::acknowledge(self.rules, record.is_locked_for(member)), "another member holds the lock")?;
                let stage = match kind {
                    Acknowledgement::Accept => Stage::Acknowledged,
                    Acknowledgement::Gap | Acknowledgement::Reject => Stage::Archived,
                    Acknowledgement::Release => guards::released(self.rules, record.count, self.limit),
                    Acknowledgement::Renew => {
                        self.leader.records.insert(offsets, Record { lock: Some((lock, member.into())), ..record });
                        continue;
                    }
                };
                self.change(offsets, Record { stage, write: self.write, ..record });
            }
        }
        Ok(!self.changes.is_empty() || confirms_passed && guards::stores_passed(self.rules))
    }

    fn close(&mut self, member: &str) -> bool {
        for (offsets, record) in
            self.leader.known(ALL).filter(|(_, r)| r.stage == Stage::Acquired && r.is_locked_for(member))
        {
            let count = guards::count_after_close(self.rules, record.count);
            let stage = self.abandoned(&offsets, count);
            self.change(offsets, Record { stage, count, write: self.write, ..record });
        }
        !self.changes.is_empty()
    }

    fn expire(&mut self, lock: u64, range: Range<i64>) -> bool {
        for (offsets, record) in self.leader.known(range) {
            if guards::timer(self.rules, record.lock.as_ref().is_none_or(|(own, _)| *own != lock)).is_err() {
                continue;
            }
            match record.stage {
                Stage::Acquired => {
                    self.change(offsets.clone(), Record::unlocked(self.abandoned(&offsets, record.count), record.count))
                }
                _ => self.leader.records.insert(offsets, Record { lock: None, ..record }),
            }
        }
        !self.changes.is_empty()
    }

    fn finish_write(&mut self, write: u64, stored: bool, knows_stored: bool) -> Checked {
        let (rules, sent) = (self.rules, self.leader.writes.remove(&write));
        let sent = sent.ok_or_else(|| Reason::new("no write with this number is unanswered"))?;
        let is_early = stored && knows_stored && !sent.is_committed && guards::responds_after_write(rules);
        need(!is_early, "no share coordinator has committed this write")?;
        let stands = stored || sent.is_final || !guards::undoes(rules);
        for (offsets, record) in self.leader.known(ALL).filter(|(_, record)| record.write == Some(write)) {
            let undone = guards::undone(rules, record.count, self.limit, record.pending() == Pending::Expired);
            let after = if stands {
                Record::unlocked(record.stage, record.count)
            } else {
                Record { stage: undone, write: None, ..record }
            };
            self.change(offsets, after);
        }
        match stands {
            true => {
                self.leader.advance(rules, sent.content.ranges.first().map_or(sent.content.start, |r| r.offsets.start))
            }
            false => self.leader.advance_unwritten(rules),
        }
        Ok(())
    }
}
