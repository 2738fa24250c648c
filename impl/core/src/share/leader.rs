//! One group on one broker: its share sessions, the partitions that the broker leads, and the writes in flight.
//!
//! For each partition, the leader keeps a state and a **delivery count** for every record from the group's **start
//! offset** up to the last record that it has delivered. The **window** limits how many records that may be.
//!
//! # The states of a record
//!
//! ```text
//!             fetch                 accept
//! Available ─────────▶ Acquired ─────────────────────────────────────▶ Acknowledged
//!     ▲                  │  │       reject
//!     │                  │  └────────────────────────────────────────▶ Archived
//!     │                  ▼                                                ▲
//!     └──── release, lock timeout or end of session ── at the delivery limit
//! ```
//!
//! Acknowledged and Archived are final, and the start offset moves past them. An acquisition is never stored, so the
//! next leader delivers acquired records again. Delivery is at least once, and in no particular order.
//!
//! # The normal path
//!
//! 1. A member opens a share session ([`ShareLeader::open`]). Its first fetch of a partition makes the leader read the
//!    stored state from the share coordinator.
//! 2. [`ShareLeader::prepare`] says where to read the log. The host reads, and [`ShareLeader::acquire`] locks the
//!    available records among those for the member.
//! 3. The member acknowledges the records ([`ShareLeader::acknowledge`]). The leader changes their states
//!    provisionally, and sends a write to the share coordinator.
//! 4. The write succeeds ([`ShareLeader::written`]). The changes become definite, the start offset moves, and the
//!    member gets its response.
//!
//! # What can go wrong
//!
//! - **Two members work on one record.** A fetch takes only available records (`share.acquire-available`), and not
//!   while their release can still be undone (`share.acquire-waits`). Only the holder of a lock can acknowledge
//!   (`share.holder-acknowledges`).
//! - **A member crashes, perhaps because of a record.** Its locks expire, and the records are delivered again, up to
//!   the delivery limit (`share.delivery-limit`, `share.close-keeps-count`).
//! - **An acknowledgement arrives twice.** It could end a later delivery of the same record, so the requests of a
//!   session are numbered (`share.session-epoch`).
//! - **A write fails.** The acknowledgement is undone (`share.undo-failed`), or the record is released if its lock has
//!   expired meanwhile (`share.undo-expired`). The start offset waits for the outcome (`share.start-waits`).
//! - **The leader changes.** The next one knows only what is stored. So an acknowledgement is confirmed only after its
//!   write (`share.answer-stored`, `share.passed-stored`), and the first start offset is stored before any delivery
//!   (`share.start-stored`). Offsets without a stored state are available (`share.gap-available`).
//! - **The group's start offset is reset.** No leader is told. Each new session makes the leader compare its state with
//!   the stored one (`share.session-reloads`).
//! - **The window fills up with records that no member gets.** With `read_committed`, aborted records are archived, and
//!   the start offset moves past them and past deleted ones (`share.archives-aborted`, `share.archive-advances`,
//!   `share.follows-log-start`).
//!
//! # What the host does
//!
//! The host reads the log, holds fetches that have to wait, and says which partitions the broker leads. It carries each
//! [`ShareEffect`] to the share coordinator, the log or the dead-letter topic, and reports the outcome of every call
//! once.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bellwether_trace::{Event, RecordState, Rule, ShareAction, ShareStep, StateRange, TopicPartition};
use bellwether_wire::ResponseError;

use super::dead_letters::{Postponed, dead_in};
use super::load::LedPartition;
use super::sessions::{FINAL, Session};
use super::{
    Acknowledgement, Acquired, CallId, DeadRecords, FetchLimit, LockId, LogRead, ShareEffect, SharePartition,
    ShareSettings, ShareWrite,
};
use crate::{Millis, Rules, Token};

/// Serves the members of one share group from the partitions that one broker leads.
///
/// A fetch takes two steps, because the host reads the log in between: [`Self::prepare`] and [`Self::acquire`].
#[derive(Debug)]
pub struct ShareLeader {
    pub(super) group: String,
    pub(super) rules: Rules,
    settings: ShareSettings,
    pub(super) sessions: BTreeMap<String, Session>,
    pub(super) partitions: BTreeMap<TopicPartition, LedPartition>,
    /// The writes in flight. They outlive a partition's state, so a member that waits for one still gets its response.
    writes: BTreeMap<CallId, WriteInFlight>,
    /// What waits for dead letters, by the call that asked for them.
    pub(super) postponed: BTreeMap<CallId, Postponed>,
    /// The first deadline of each partition that has a lock.
    timers: BTreeSet<(Millis, TopicPartition)>,
    pub(super) last_call: CallId,
}

#[derive(Debug)]
struct WriteInFlight {
    /// A range that covers all records that the write changes.
    offsets: Range<i64>,
    cause: Cause,
    /// The records that get their dead letters before this write is sent.
    dead: Vec<DeadRecords>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Cause {
    /// An acknowledgement, which waits for the response.
    Request(Token),
    /// A change that a failure undoes, but that no request waits for.
    Unawaited,
    /// A lock has expired.
    Timer,
}

impl ShareLeader {
    /// A group without sessions, on a broker that leads nothing.
    pub fn new(group: &str, settings: ShareSettings, rules: Rules) -> ShareLeader {
        ShareLeader {
            group: group.to_owned(),
            rules,
            settings,
            sessions: BTreeMap::new(),
            partitions: BTreeMap::new(),
            writes: BTreeMap::new(),
            postponed: BTreeMap::new(),
            timers: BTreeSet::new(),
            last_call: 0,
        }
    }

    /// The state of a partition, if it is loaded.
    pub fn partition(&self, tp: TopicPartition) -> Option<&SharePartition> {
        self.partitions.get(&tp)?.state.as_ref()
    }

    /// The group's settings may have changed. Locks keep their deadlines.
    pub fn configure(&mut self, settings: ShareSettings) {
        self.settings = settings;
    }

    /// Notes that the broker leads a partition in this epoch. A state from an earlier epoch is dropped, because another
    /// leader may have written since.
    pub fn lead(&mut self, tp: TopicPartition, leader_epoch: i32, fx: &mut Vec<ShareEffect>) {
        if self.partitions.get(&tp).is_none_or(|led| led.leader_epoch != leader_epoch) {
            self.drop_state(tp, fx);
            self.partitions.insert(tp, LedPartition::new(leader_epoch));
        }
    }

    /// The broker does not lead a partition.
    pub fn resign(&mut self, tp: TopicPartition, fx: &mut Vec<ShareEffect>) {
        self.drop_state(tp, fx);
        self.partitions.remove(&tp);
    }

    /// Frees the memory of all states, unless a member has a session.
    pub fn unload(&mut self, fx: &mut Vec<ShareEffect>) {
        if self.sessions.is_empty() {
            Vec::from_iter(self.partitions.keys().copied()).into_iter().for_each(|tp| self.drop_state(tp, fx));
        }
    }

    /// Whether the host may [unload](Self::unload) and drop this leader: it has no session, and knows nothing that is
    /// not stored.
    pub fn is_idle(&self) -> bool {
        let is_waiting = !self.writes.is_empty() || !self.postponed.is_empty();
        self.sessions.is_empty() && !is_waiting && !self.partitions.values().any(LedPartition::is_choosing)
    }

    /// Ends a share session, and releases the member's records.
    pub fn close(&mut self, member: &str, fx: &mut Vec<ShareEffect>) {
        if self.sessions.remove(member).is_none() {
            return;
        }
        fx.push(ShareEffect::Trace(Event::ShareClose(self.session_event(member))));
        for tp in Vec::from_iter(self.partitions.keys().copied()) {
            let call = self.next_call();
            if let Some(write) = self.change(tp, |state, settings| state.release_all(settings, call, member)).flatten()
            {
                self.trace(tp, ShareAction::Close { member: member.to_owned() }, write.ranges.clone(), Some(call), fx);
                self.send(tp, call, write, (Cause::Unawaited, &[]), fx);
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

    /// The offset up to which that fetch should read, and the limit to pass to [`Self::acquire`].
    pub fn plan(&self, tp: TopicPartition, from: i64, limit: FetchLimit) -> (i64, FetchLimit) {
        self.partition(tp).map_or((from, limit), |state| state.plan(&self.settings, from, limit))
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
        let is_ready = self.is_ready(member, tp)?;
        let before = self.partition(tp).filter(|_| is_ready).map(|state| (state.start, state.records.next_lock()));
        let Some((start, lock)) = before else { return Ok(Vec::new()) };
        let changed = self.change(tp, |state, settings| {
            let changes = state.acquire(settings, now, member, read, limit);
            (state.report(&changes, read.batches, limit), changes, state.start)
        });
        let Some((acquired, changes, start_after)) = changed.filter(|(_, changes, _)| !changes.is_empty()) else {
            return Ok(Vec::new());
        };
        let end = acquired.last().map_or(0, |last| last.offsets.end);
        let bases = read.batches.iter().map(|batch| batch.offsets.start);
        let hidden = read.batches.iter().filter(|batch| batch.aborted && self.settings.read_committed);
        let step = ShareAction::Fetch {
            member: member.to_owned(),
            lock,
            last_batch: bases.take_while(|base| *base < end).last().unwrap_or(0),
            window: self.settings.window,
            stable: self.settings.read_committed.then_some(read.stable),
            aborted: hidden.map(|batch| batch.offsets.clone()).collect(),
        };
        self.trace(tp, step, changes, None, fx);
        if start_after != start {
            fx.push(ShareEffect::Wake { tp, error: None });
        }
        Ok(acquired)
    }

    /// A fetch has found its offset below the start of the log.
    pub fn skip(&mut self, tp: TopicPartition, log_start: i64, fx: &mut Vec<ShareEffect>) {
        self.change(tp, |state, _| state.skip(log_start));
        self.trace(tp, ShareAction::Skip { log_start }, Vec::new(), None, fx);
        // Waiting fetches try again only if the start offset has reached the log start. Otherwise they would fail and
        // wake each other for ever.
        if self.partition(tp).into_iter().any(|state| state.in_flight().start >= log_start) {
            fx.push(ShareEffect::Wake { tp, error: None });
        }
    }

    /// Applies a request's acknowledgements for one partition, which must ascend without overlap. They get exactly one
    /// response, as [`ShareEffect::Acknowledged`].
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
        let applied = self.change(tp, |state, settings| {
            let lock = state.records.next_lock();
            Ok((lock, state.acknowledge(settings, now, call, member, acknowledgements)?))
        });
        let (lock, write) = match applied.unwrap_or(Err(ResponseError::UnknownTopicOrPartition)) {
            Ok(applied) => applied,
            Err(error) => return fx.push(ShareEffect::Acknowledged { token, outcome: Err(error) }),
        };
        let confirmed = write.is_none() || !self.rules.on(Rule::ShareAnswerStored);
        let (epoch, records) = (self.sessions.get(member).map_or(FINAL, |s| s.epoch), acknowledgements.to_vec());
        let step = ShareAction::Acknowledge { member: member.to_owned(), epoch, records, lock, confirmed };
        self.trace_write(tp, step, call, write.as_ref(), fx);
        if let Some(write) = write {
            let cause = if confirmed { Cause::Unawaited } else { Cause::Request(token) };
            self.send(tp, call, write, (cause, acknowledgements), fx);
        }
        if confirmed {
            fx.push(ShareEffect::Acknowledged { token, outcome: Ok(()) });
        }
    }

    /// The outcome of [`ShareEffect::Write`].
    pub fn written(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        outcome: Result<(), ResponseError>,
        fx: &mut Vec<ShareEffect>,
    ) {
        let Some(WriteInFlight { offsets, cause, dead }) = self.writes.remove(&call) else {
            return self.start_written(tp, call, outcome, fx);
        };
        // A write from before the state was loaded says nothing about the current state.
        if self.partition(tp).is_some_and(|state| state.loaded_by < call) {
            // There is a new leader, or the group was reset or deleted. The next fetch loads the state again.
            if cause != Cause::Timer && outcome.is_err_and(is_outdated) {
                self.drop_state(tp, fx);
            }
            let changes = self.change(tp, |state, settings| match outcome {
                _ if cause == Cause::Timer => {
                    state.advance(offsets.start);
                    Vec::new()
                }
                Ok(()) => state.commit(call, offsets),
                Err(_) => state.undo(settings, call, offsets),
            });
            let changes = changes.unwrap_or_default();
            if outcome.is_err() && self.settings.has_dead_letters {
                self.report_undone(tp, &changes, &dead, fx);
            }
            self.trace(tp, ShareAction::Answer { of: call, stored: outcome.is_ok() }, changes, None, fx);
            fx.push(ShareEffect::Wake { tp, error: None });
        }
        if let Cause::Request(token) = cause {
            fx.push(ShareEffect::Acknowledged { token, outcome: outcome.map_err(for_member) });
        }
    }

    /// If a lock expired during a write that failed, and that was the last delivery, `undo` has archived the records.
    /// Those that the member had accepted have no dead letter yet.
    fn report_undone(
        &mut self,
        tp: TopicPartition,
        changes: &[StateRange],
        reported: &[DeadRecords],
        fx: &mut Vec<ShareEffect>,
    ) {
        let mut dead = Vec::new();
        for StateRange { offsets, deliveries, .. } in changes.iter().filter(|c| c.state == RecordState::Archived) {
            let is_reported =
                |done: &DeadRecords| done.offsets.start <= offsets.start && offsets.end <= done.offsets.end;
            if !reported.iter().any(is_reported) {
                dead.push(DeadRecords { offsets: offsets.clone(), deliveries: *deliveries, is_rejected: false });
            }
        }
        if !dead.is_empty() {
            fx.push(ShareEffect::Report { tp, call: self.next_call(), dead });
        }
    }

    /// Ends a member's wait for the dead letters of this call. Its acknowledgements still take effect once the dead
    /// letters are written.
    pub fn report_is_late(&mut self, call: CallId, fx: &mut Vec<ShareEffect>) {
        let postponed = self.writes.get_mut(&call).filter(|_| self.postponed.contains_key(&call));
        if let Some(write) = postponed
            && let Cause::Request(token) = write.cause
        {
            write.cause = Cause::Unawaited;
            fx.push(ShareEffect::Acknowledged { token, outcome: Err(ResponseError::RequestTimedOut) });
        }
    }

    /// When [`Self::tick`] is due.
    pub fn next_timer(&self) -> Option<Millis> {
        self.timers.first().map(|(deadline, _)| *deadline)
    }

    /// Ends the locks that have expired.
    pub fn tick(&mut self, now: Millis, fx: &mut Vec<ShareEffect>) {
        while let Some((_, tp)) = self.timers.first().copied().filter(|(deadline, _)| *deadline <= now) {
            let Some(state) = self.partition(tp) else { return };
            let Some((_, lock, offsets)) = state.records.first_timer() else { return };
            let dead = state.dead_at_expiry(&self.settings, lock);
            if dead.is_empty() {
                self.expire(tp, lock, offsets, fx);
            } else {
                let expiry = Postponed::Expiry { loaded_by: state.loaded_by, lock };
                self.change(tp, |state, _| state.records.stop_timer(lock));
                let call = self.next_call();
                self.report(tp, call, dead, expiry, fx);
            }
        }
    }

    /// Ends a lock on these offsets, whatever its deadline. The records that this archives get no dead letters here.
    pub fn expire(&mut self, tp: TopicPartition, lock: LockId, offsets: Range<i64>, fx: &mut Vec<ShareEffect>) {
        let call = self.next_call();
        let write = self.change(tp, |state, settings| state.expire(settings, lock, offsets.clone())).flatten();
        self.trace_write(tp, ShareAction::Expire { lock, offsets }, call, write.as_ref(), fx);
        if let Some(write) = write {
            self.send(tp, call, write, (Cause::Timer, &[]), fx);
            fx.push(ShareEffect::Wake { tp, error: None });
        }
    }

    /// Whether the partition's state is loaded and current for this member. No leader is told of a reset, but a reset
    /// needs an empty group. So the state is current if it was compared with the stored one after the member's session
    /// began.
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

    pub(super) fn drop_state(&mut self, tp: TopicPartition, fx: &mut Vec<ShareEffect>) {
        if self.partition(tp).is_some() {
            fx.push(ShareEffect::Trace(Event::ShareUnload { tp, group: self.group.clone() }));
        }
        if let Some((deadline, ..)) = self.partition(tp).and_then(|state| state.records.first_timer()) {
            self.timers.remove(&(deadline, tp));
        }
        if let Some(led) = self.partitions.get_mut(&tp) {
            led.unload();
        }
    }

    /// Emits the event of a step, if the partition is loaded.
    fn trace(
        &self,
        tp: TopicPartition,
        step: ShareAction,
        changes: Vec<StateRange>,
        write: Option<CallId>,
        fx: &mut Vec<ShareEffect>,
    ) {
        let Some(&SharePartition { start, .. }) = self.partition(tp) else { return };
        let (group, limit) = (self.group.clone(), self.settings.delivery_limit);
        fx.push(ShareEffect::Trace(Event::ShareStep(ShareStep { tp, group, step, limit, changes, write, start })));
    }

    /// Emits the event of a step whose changes are those of its write.
    fn trace_write(
        &self,
        tp: TopicPartition,
        step: ShareAction,
        call: CallId,
        write: Option<&ShareWrite>,
        fx: &mut Vec<ShareEffect>,
    ) {
        self.trace(tp, step, write.map(|write| write.ranges.clone()).unwrap_or_default(), write.map(|_| call), fx);
    }

    fn send(
        &mut self,
        tp: TopicPartition,
        call: CallId,
        write: ShareWrite,
        (cause, sent): (Cause, &[(Range<i64>, Acknowledgement)]),
        fx: &mut Vec<ShareEffect>,
    ) {
        let ends = write.ranges.first().zip(write.ranges.last());
        let offsets = ends.map_or(write.start..write.start, |(first, last)| first.offsets.start..last.offsets.end);
        let reports = self.settings.has_dead_letters && cause != Cause::Timer;
        let dead = if reports { dead_in(&write, sent) } else { Vec::new() };
        self.writes.insert(call, WriteInFlight { offsets, cause, dead: dead.clone() });
        if dead.is_empty() {
            fx.push(ShareEffect::Write { tp, call, write });
        } else {
            self.report(tp, call, dead, Postponed::Write(write), fx);
        }
    }

    pub(super) fn next_call(&mut self) -> CallId {
        self.last_call += 1;
        self.last_call
    }
}

/// Whether this error from the share coordinator means that the leader's loaded state is outdated. INVALID_REQUEST is
/// the error for a state that was deleted.
pub(super) fn is_outdated(error: ResponseError) -> bool {
    use ResponseError::*;
    matches!(error, FencedLeaderEpoch | FencedStateEpoch | UnknownTopicOrPartition | InvalidRequest)
}

/// The error that a member gets for an error of the share coordinator (`SharePartition.fetchPersisterError`).
pub(super) fn for_member(error: ResponseError) -> ResponseError {
    use ResponseError::*;
    match error {
        NotCoordinator | CoordinatorNotAvailable | CoordinatorLoadInProgress => CoordinatorNotAvailable,
        FencedLeaderEpoch | FencedStateEpoch => NotLeaderOrFollower,
        GroupIdNotFound | UnknownTopicOrPartition => error,
        _ => UnknownServerError,
    }
}
