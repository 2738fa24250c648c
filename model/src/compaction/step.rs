//! The effect of each action. A step that is impossible, or that changes nothing, has no successor.

use super::action::Action;
use super::bounds::Bound;
use super::guards;
use super::state::{Record, Replica, Role, State};
use crate::rules::Rules;
use crate::set::Set;

/// What stays the same during an exploration.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    pub bound: Bound,
    pub rules: Rules,
}

/// The state after an action.
pub fn step(state: &State, action: Action, config: &Config) -> Option<State> {
    let (mut next, rules) = (*state, config.rules);
    match action {
        Action::Produce { record } => next.produce(record)?,
        Action::Fetch { broker } => next.fetch(broker),
        Action::Clean { broker, below } => {
            next.clean(rules, broker, below, below)?;
            next.at(broker).cleaned = below;
        }
        Action::Interrupt { broker, below, until } => {
            next.clean(rules, broker, below, until)?;
            // If the cleaner has removed nothing, it might as well not have begun.
            (next.replica(broker).records != state.replica(broker).records).then_some(())?;
            next.used.interrupts += 1;
        }
        Action::Expire { broker, offset } => next.expire(rules, broker, offset)?,
        Action::Shrink { broker } => {
            next.at(broker).role = Role::Behind;
            next.used.shrinks += 1;
        }
        Action::Elect { broker } => next.elect(broker),
        Action::Crash { broker, end } => next.crash(broker, end),
        Action::Wipe { broker } => {
            *next.at(broker) = Replica { role: Role::Behind, heard: state.replica(broker).heard, ..Replica::EMPTY };
            next.used.wipes += 1;
        }
        Action::Remove { broker } => {
            let kept = if config.bound.unaware { *state.replica(broker) } else { Replica::EMPTY };
            *next.at(broker) = Replica { role: Role::Unassigned, heard: 0, ..kept };
            next.used.reassigns += 1;
        }
        Action::Add { broker, keeps } => {
            let old = *state.replica(broker);
            guards::may_return(rules, keeps && old.end > 0).ok()?;
            *next.at(broker) = Replica { role: Role::Behind, ..if keeps { old } else { Replica::EMPTY } };
            next.used.reassigns += 1;
        }
        Action::Delete { broker, below } => {
            next.at(broker).advance_start(below);
            next.used.deletions += 1;
        }
    }
    next.settle(rules);
    (next != *state).then_some(next)
}

impl Replica {
    fn append(&mut self, offset: u8, record: Record) {
        (self.records, self.end) = (self.records.with(offset), offset + 1);
        match record {
            Record::Transactional { .. } => self.open = self.open.or(Some(offset)),
            Record::Marker { .. } => self.open = None,
            _ => {}
        }
    }

    fn advance_start(&mut self, to: u8) {
        self.start = self.start.max(to);
        self.records = self.records.minus(Set::all(self.start.into()));
    }
}

impl State {
    fn at(&mut self, broker: u8) -> &mut Replica {
        &mut self.replicas[usize::from(broker)]
    }

    fn produce(&mut self, record: Record) -> Option<()> {
        let leader = self.leader();
        let offset = self.replica(leader).end;
        *self.history.get_mut(usize::from(offset))? = record;
        self.at(leader).append(offset, record);
        match record {
            Record::Value { .. } => self.used.values += 1,
            Record::Tombstone { .. } => self.used.tombstones += 1,
            Record::Transactional { commits: true, .. } => self.used.commits += 1,
            Record::Transactional { commits: false, .. } => self.used.aborts += 1,
            Record::Marker { .. } | Record::None => {}
        }
        Some(())
    }

    fn fetch(&mut self, broker: u8) {
        let (leader, mut follower) = (*self.replica(self.leader()), *self.replica(broker));
        follower.heard = follower.report;
        follower.reach = Some(guards::reach_after_fetch(follower.reach, follower.end, self.committed));
        if follower.end < leader.start {
            // The leader has deleted the next record, so the follower's log starts again at the leader's log start.
            (follower.end, follower.open) = (leader.start, None);
        } else if let Some(offset) = leader.records.iter().find(|offset| *offset >= follower.end) {
            follower.append(offset, self.record(offset));
        } else {
            follower.end = leader.end;
        }
        follower.advance_start(leader.start);
        if follower.end == leader.end {
            follower.role = Role::InSync;
        }
        *self.at(broker) = follower;
    }

    /// Removes the records below `until` that are aborted, or replaced by a record below `below`.
    fn clean(&mut self, rules: Rules, broker: u8, below: u8, until: u8) -> Option<()> {
        let replica = *self.replica(broker);
        guards::may_clean(rules, below, self.last_stable(&replica)).ok()?;
        let read = replica.records.both(Set::all(below.into()));
        let visible: Set = read.iter().filter(|offset| !self.is_aborted(&replica, *offset)).collect();
        let goes = |offset: &u8| {
            let key = self.record(*offset).key();
            let is_replaced = || visible.iter().any(|later| later > *offset && self.record(later).key() == key);
            *offset < until && key.is_some() && (!visible.contains(*offset) || is_replaced())
        };
        let records = replica.records.minus(read.iter().filter(goes).collect());
        *self.at(broker) = Replica { records, reach: replica.reach.map(|reach| reach.max(below)), ..replica };
        Some(())
    }

    fn expire(&mut self, rules: Rules, broker: u8, offset: u8) -> Option<()> {
        let replica = *self.replica(broker);
        let (end, bound) = (offset + 1, guards::known_bound(rules, self.bound, replica.role == Role::Leader));
        let allowed = match self.record(offset) {
            Record::Tombstone { .. } => guards::may_remove_tombstones(rules, end, bound),
            // As in Kafka, a marker stays while this log has a record of its transaction.
            Record::Marker { .. } if !self.is_spent(&replica, offset) => return None,
            Record::Marker { commit: false } => guards::may_remove_aborts(rules, end, bound),
            Record::Marker { commit: true } => {
                if self.is_first_marker(&replica, offset) {
                    guards::may_remove_first_commit(rules, replica.start, self.assigned().count() == 1).ok()?;
                }
                guards::may_remove_commits(rules, end, replica.reach, bound)
            }
            _ => return None,
        };
        allowed.ok()?;
        self.at(broker).records = replica.records.without(offset);
        Some(())
    }

    fn elect(&mut self, broker: u8) {
        let (former, end) = (self.leader(), self.replica(broker).end);
        self.at(former).role = Role::InSync;
        self.at(broker).role = Role::Leader;
        for other in 0..self.replicas.len() as u8 {
            self.truncate(other, end);
            // The new leader knows no report from before the election.
            let replica = self.at(other);
            replica.heard = if replica.role == Role::Unassigned { 0 } else { replica.report };
        }
        self.history[usize::from(end)..].fill(Record::None);
        self.used.elections += 1;
    }

    fn crash(&mut self, broker: u8, end: u8) {
        self.used.crashes += 1;
        self.used.lossy += u8::from(end < self.replica(broker).end);
        self.truncate(broker, end);
        let replica = self.at(broker);
        replica.report = 0;
        if replica.role == Role::Leader {
            // The last member of the ISR leads again. It has every committed record.
            (replica.reach, replica.heard) = (Some(end), 0);
        } else {
            (replica.reach, replica.role) = (None, Role::Behind);
        }
    }

    fn truncate(&mut self, broker: u8, end: u8) {
        let mut replica = *self.replica(broker);
        if replica.end <= end {
            return;
        }
        let records = replica.records.both(Set::all(end.into()));
        let is_open =
            |offset: &u8| self.record(*offset).is_transactional() && self.marker_after(records, *offset).is_none();
        replica.open = replica.open.filter(|first| *first < end).or(records.iter().find(is_open));
        (replica.records, replica.end) = (records, end);
        (replica.cleaned, replica.report) = (replica.cleaned.min(end), replica.report.min(end));
        replica.reach = replica.reach.map(|reach| reach.min(end.max(self.committed)));
        *self.at(broker) = replica;
    }

    /// Raises the high watermark, the reports and the removal bound as far as possible.
    fn settle(&mut self, rules: Rules) {
        let in_sync = self.replicas.iter().filter(|replica| replica.role >= Role::InSync);
        self.committed = self.committed.max(in_sync.map(|replica| replica.end).min().unwrap_or(0));
        let is_alone = self.assigned().count() == 1;
        for replica in self.replicas.iter_mut().filter(|replica| replica.role != Role::Unassigned) {
            if is_alone {
                // No other log can have what this one lacks.
                replica.reach = Some(replica.cleaned);
            }
            if replica.cleaned > replica.report && guards::may_report(rules, replica.cleaned, replica.reach).is_ok() {
                (replica.report, replica.heard) = (replica.cleaned, replica.cleaned);
            }
        }
        self.bound = self.bound.max(guards::removal_bound(self.assigned().map(|replica| replica.heard)));
    }
}
