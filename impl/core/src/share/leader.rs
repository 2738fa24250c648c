//! One group on one broker: its share sessions, the partitions that the broker leads, and the writes in flight.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bellwether_trace::{Rule, TopicPartition};
use bellwether_wire::ResponseError;

use super::load::Led;
use super::{
    Acknowledgement, Acquired, CallId, FetchLimit, LockId, LogRead, ShareEffect, SharePartition, ShareSettings,
    ShareWrite,
};
use crate::{Millis, Rules, Token};

/// Serves the members of one share group from the partitions that one broker leads.
///
/// A fetch takes two steps, because the host reads the log in between: [`Self::prepare`] and [`Self::acquire`].
#[derive(Debug)]
pub struct ShareLeader {
    pub(super) rules: Rules,
    settings: ShareSettings,
    sessions: BTreeMap<String, Session>,
    pub(super) partitions: BTreeMap<TopicPartition, Led>,
    /// These outlive the state that sent them: a member that waits for one still gets its answer.
    writes: BTreeMap<CallId, Unanswered>,
    /// The first deadline of each partition that has a lock.
    timers: BTreeSet<(Millis, TopicPartition)>,
    last_call: CallId,
}

#[derive(Debug)]
struct Session {
    /// The epoch that its next request must have.
    epoch: i32,
    /// The last call before it was opened.
    opened_after: CallId,
}

#[derive(Debug)]
struct Unanswered {
    /// Covers the records that have changed.
    offsets: Range<i64>,
    cause: Cause,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Cause {
    /// An acknowledgement, which waits for the answer.
    Request(Token),
    /// A change that a failure undoes, but that no request waits for.
    Unawaited,
    /// A lock has expired.
    Timer,
}

impl ShareLeader {
    /// A group without sessions, on a broker that leads nothing.
    pub fn new(settings: ShareSettings, rules: Rules) -> ShareLeader {
        ShareLeader {
            rules,
            settings,
            sessions: BTreeMap::new(),
            partitions: BTreeMap::new(),
            writes: BTreeMap::new(),
            timers: BTreeSet::new(),
            last_call: 0,
        }
    }

    /// The state of a partition, if it is loaded.
    pub fn partition(&self, tp: TopicPartition) -> Option<&SharePartition> {
        self.partitions.get(&tp)?.state.as_ref()
    }

    /// The broker leads a partition in this epoch. Another leader may have written since an earlier one.
    pub fn lead(&mut self, tp: TopicPartition, leader_epoch: i32) {
        if self.partitions.get(&tp).is_none_or(|led| led.leader_epoch != leader_epoch) {
            self.drop_state(tp);
            self.partitions.insert(tp, Led::new(leader_epoch));
        }
    }

    /// The broker does not lead a partition.
    pub fn resign(&mut self, tp: TopicPartition) {
        self.drop_state(tp);
        self.partitions.remove(&tp);
    }

    /// Frees the memory of all states, unless a member has a session.
    pub fn unload(&mut self) {
        if self.sessions.is_empty() {
            self.partitions.values_mut().for_each(Led::unload);
            self.timers.clear();
        }
    }

    /// Opens a share session, in place of the member's last one. The member keeps its locks.
    pub fn open(&mut self, member: &str) {
        self.sessions.insert(member.to_owned(), Session { epoch: 1, opened_after: self.last_call });
    }

    /// Admits a further request of a share session.
    pub fn admit(&mut self, member: &str, epoch: i32) -> Result<(), ResponseError> {
        let session = self.sessions.get_mut(member).ok_or(ResponseError::ShareSessionNotFound)?;
        if !self.rules.holds(Rule::ShareSessionEpoch, epoch == session.epoch) {
            return Err(ResponseError::InvalidShareSessionEpoch);
        }
        // 0 opens a session and -1 closes it, so the epoch wraps to 1.
        session.epoch = epoch.checked_add(1).unwrap_or(1);
        Ok(())
    }

    /// Ends a share session, and releases the member's records.
    pub fn close(&mut self, member: &str, fx: &mut Vec<ShareEffect>) {
        self.sessions.remove(member);
        for tp in Vec::from_iter(self.partitions.keys().copied()) {
            let call = self.next_call();
            if let Some(write) = self.change(tp, |state, settings| state.release_all(settings, call, member)).flatten()
            {
                self.send(tp, call, write, Cause::Unawaited, fx);
            }
        }
    }

    /// The offset at which a member's fetch should read the log. With `None` it waits for [`ShareEffect::Wake`].
    pub fn prepare(
        &mut self,
        member: &str,
        tp: TopicPartition,
        fx: &mut Vec<ShareEffect>,
    ) -> Result<Option<i64>, ResponseError> {
        if self.is_ready(member, tp)? {
            return Ok(self.change(tp, SharePartition::next_offset).flatten());
        }
        self.start_reading(tp, fx);
        Ok(None)
    }

    /// Locks records for a member, from those that its fetch has read.
    pub fn acquire(
        &mut self,
        now: Millis,
        member: &str,
        tp: TopicPartition,
        read: &LogRead<'_>,
        limit: FetchLimit,
        fx: &mut Vec<ShareEffect>,
    ) -> Result<Vec<Acquired>, ResponseError> {
        if !self.is_ready(member, tp)? {
            return Ok(Vec::new());
        }
        let before = self.partition(tp).map(|state| state.start);
        let acquired = self.change(tp, |state, settings| state.acquire(settings, now, member, read, limit));
        if self.partition(tp).map(|state| state.start) != before {
            fx.push(ShareEffect::Wake { tp, error: None });
        }
        Ok(acquired.unwrap_or_default())
    }

    /// A fetch has found its offset below the start of the log.
    pub fn skip(&mut self, tp: TopicPartition, log_start: i64, fx: &mut Vec<ShareEffect>) {
        self.change(tp, |state, _| state.skip(log_start));
        fx.push(ShareEffect::Wake { tp, error: None });
    }

    /// Applies a request's acknowledgements for one partition, which must ascend without overlap. They are answered
    /// exactly once, by [`ShareEffect::Acknowledged`].
    pub fn acknowledge(
        &mut self,
        now: Millis,
        token: Token,
        member: &str,
        tp: TopicPartition,
        acknowledgements: &[(Range<i64>, Acknowledgement)],
        fx: &mut Vec<ShareEffect>,
    ) {
        let call = self.next_call();
        let applied =
            self.change(tp, |state, settings| state.acknowledge(settings, now, call, member, acknowledgements));
        let outcome = match applied.unwrap_or(Err(ResponseError::UnknownTopicOrPartition)) {
            Ok(Some(write)) if self.rules.on(Rule::ShareAnswerStored) => {
                return self.send(tp, call, write, Cause::Request(token), fx);
            }
            Ok(Some(write)) => {
                self.send(tp, call, write, Cause::Unawaited, fx);
                Ok(())
            }
            unwritten => unwritten.map(|_| ()),
        };
        fx.push(ShareEffect::Acknowledged { token, outcome });
    }

    /// The outcome of [`ShareEffect::Write`].
    pub fn written(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        outcome: Result<(), ResponseError>,
        fx: &mut Vec<ShareEffect>,
    ) {
        let Some(Unanswered { offsets, cause }) = self.writes.remove(&call) else {
            return self.start_written(tp, call, outcome, fx);
        };
        if let Cause::Request(token) = cause {
            fx.push(ShareEffect::Acknowledged { token, outcome: outcome.map_err(for_member) });
        }
        if self.partition(tp).is_none_or(|state| state.loaded_by > call) {
            return;
        }
        if cause != Cause::Timer && outcome.is_err_and(is_outdated) {
            self.drop_state(tp);
        }
        self.change(tp, |state, settings| match outcome {
            _ if cause == Cause::Timer => state.advance(offsets.start),
            Ok(()) => state.commit(call, offsets),
            Err(_) => state.undo(settings, call, offsets),
        });
        fx.push(ShareEffect::Wake { tp, error: None });
    }

    /// When [`Self::tick`] is due.
    pub fn next_timer(&self) -> Option<Millis> {
        self.timers.first().map(|(deadline, _)| *deadline)
    }

    /// Ends the locks that have expired.
    pub fn tick(&mut self, now: Millis, fx: &mut Vec<ShareEffect>) {
        while let Some((_, tp)) = self.timers.first().copied().filter(|(deadline, _)| *deadline <= now) {
            let Some((_, lock, offsets)) = self.partition(tp).and_then(|state| state.records.first_timer()) else {
                return;
            };
            self.expire(tp, lock, offsets, fx);
        }
    }

    /// Ends a lock for these of its offsets, whatever its deadline.
    pub fn expire(&mut self, tp: TopicPartition, lock: LockId, offsets: Range<i64>, fx: &mut Vec<ShareEffect>) {
        if let Some(write) = self.change(tp, |state, settings| state.expire(settings, lock, offsets)).flatten() {
            let call = self.next_call();
            self.send(tp, call, write, Cause::Timer, fx);
            fx.push(ShareEffect::Wake { tp, error: None });
        }
    }

    /// No leader is told of a reset, but a reset needs an empty group. So a state is current for a member if it was
    /// compared with the stored one after the member's session began.
    fn is_ready(&self, member: &str, tp: TopicPartition) -> Result<bool, ResponseError> {
        let session = self.sessions.get(member).ok_or(ResponseError::ShareSessionNotFound)?;
        let led = self.partitions.get(&tp).ok_or(ResponseError::NotLeaderOrFollower)?;
        Ok(led.state.is_some() && self.rules.holds(Rule::ShareSessionReloads, led.last_read > session.opened_after))
    }

    /// Changes a partition's state if it is loaded, and keeps its timer up to date.
    fn change<T>(&mut self, tp: TopicPartition, f: impl FnOnce(&mut SharePartition, &ShareSettings) -> T) -> Option<T> {
        let state = self.partitions.get_mut(&tp)?.state.as_mut()?;
        let timer = |state: &SharePartition| state.records.first_timer().map(|(deadline, ..)| (deadline, tp));
        let before = timer(state);
        let result = f(state, &self.settings);
        let after = timer(state);
        if before != after {
            if let Some(before) = before {
                self.timers.remove(&before);
            }
            self.timers.extend(after);
        }
        Some(result)
    }

    pub(super) fn drop_state(&mut self, tp: TopicPartition) {
        if let Some((deadline, ..)) = self.partition(tp).and_then(|state| state.records.first_timer()) {
            self.timers.remove(&(deadline, tp));
        }
        if let Some(led) = self.partitions.get_mut(&tp) {
            led.unload();
        }
    }

    fn send(&mut self, tp: TopicPartition, call: CallId, write: ShareWrite, cause: Cause, fx: &mut Vec<ShareEffect>) {
        let ends = write.ranges.first().zip(write.ranges.last());
        let offsets = ends.map_or(write.start..write.start, |(first, last)| first.offsets.start..last.offsets.end);
        self.writes.insert(call, Unanswered { offsets, cause });
        fx.push(ShareEffect::Write { tp, call, write });
    }

    pub(super) fn next_call(&mut self) -> CallId {
        self.last_call += 1;
        self.last_call
    }
}

/// Whether the share coordinator's error says that the stored state is another one than the leader has loaded.
/// INVALID_REQUEST is its answer for a state that was deleted.
pub(super) fn is_outdated(error: ResponseError) -> bool {
    use ResponseError::*;
    matches!(error, FencedLeaderEpoch | FencedStateEpoch | UnknownTopicOrPartition | InvalidRequest)
}

/// What a member is told of the share coordinator's error (`SharePartition.fetchPersisterError`).
pub(super) fn for_member(error: ResponseError) -> ResponseError {
    use ResponseError::*;
    match error {
        NotCoordinator | CoordinatorNotAvailable | CoordinatorLoadInProgress => CoordinatorNotAvailable,
        FencedLeaderEpoch | FencedStateEpoch => NotLeaderOrFollower,
        GroupIdNotFound | UnknownTopicOrPartition => error,
        _ => UnknownServerError,
    }
}
