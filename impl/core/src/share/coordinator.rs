//! The share coordinator of one partition of `__share_group_state`.
//!
//! The coordinator is a store. For each group and partition it keeps a start offset, the states and delivery counts of
//! the records from there on, and two epochs. It knows nothing of members or locks.
//!
//! | state of a partition | how it gets there |
//! |---|---|
//! | none | the group has not read the topic yet, or the state was deleted; reads and writes are refused |
//! | without a start offset | the group coordinator has initialised it, and leaves the choice to the first leader |
//! | with a start offset | a leader has written one, or the initialisation named one |
//!
//! # The normal path
//!
//! 1. The group coordinator initialises the state, with a **state epoch**.
//! 2. The partition's leader reads it, and the coordinator stores that leader's **leader epoch**.
//! 3. The leader writes the ranges of records that have changed, with its start offset and both epochs. The coordinator
//!    appends each write as an update, and after enough updates a snapshot of the whole state.
//!
//! A request appends at most one record, which takes effect once it is in the log. The response waits until the log is
//! committed up to there, so that nothing is confirmed or read that the next coordinator could lack.
//!
//! # What can go wrong
//!
//! - **A former leader still writes.** The new leader has read the state once, and would miss that write. So a read
//!   stores its leader epoch, and older epochs are refused (`share.read-stores-epoch`, `share.leader-epoch`).
//! - **The coordinator is deposed, and does not know it.** It lacks what its successor has stored. So every read
//!   appends a record, which a deposed coordinator cannot commit (`share.read-current`). A response without a record
//!   waits in [`Machine::held`]. Otherwise it could show an old start offset, refuse a state that exists, or confirm
//!   the deletion of a state that only the successor has.
//! - **A write from before a reset arrives after it.** Its state epoch is too old (`share.state-epoch`).
//! - **Writes arrive out of order.** They are merged, not replaced: the start offset never goes back
//!   (`share.stored-start`), and a final state never becomes available again (`share.final-stays`).
//! - **An initialisation arrives twice.** The second copy changes nothing (`share.initialize-once`).
//!
//! # What the host does
//!
//! [`ShareCoordinator`] is a [`Machine`]: the host replays the log, appends the records and reports the high watermark.
//! To shorten the log, the host has every state written again ([`ShareCoordinator::snapshots`]), and may then delete
//! the records before those snapshots.

use std::collections::BTreeMap;
use std::ops::Bound;

use bellwether_trace::{Event, Rule, ShareCall, ShareStore, TopicId, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{ShareKey, ShareRecord, ShareUpdate};
use bytes::Bytes;

use super::stored::Stored;
use super::{ShareRequest, ShareResponse, ShareState, ShareWrite};
use crate::host::coordinator_error;
use crate::{Commits, HeldResponses, HostEffect, Machine, Millis, Rules, StepContext, Token};

type Effects = Vec<HostEffect<ShareResponse>>;

/// The record that a request appends, and the state for its response.
type Decision = Result<(Option<ShareRecord>, Option<ShareState>), ResponseError>;

/// An append of snapshots ends once it has this many bytes.
const SNAPSHOT_BYTES: usize = 256 << 10;

/// The settings of a share coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ShareCoordinatorConfig {
    /// `share.coordinator.snapshot.update.records.per.snapshot`.
    pub updates_per_snapshot: u32,
    /// `share.coordinator.write.timeout.ms`.
    pub write_timeout: Millis,
}

/// Stores the state of the share partitions that belong to one partition of `__share_group_state`.
#[derive(Debug)]
pub struct ShareCoordinator {
    config: ShareCoordinatorConfig,
    rules: Rules,
    tp: TopicPartition,
    is_loaded: bool,
    states: BTreeMap<ShareKey, Stored>,
    commits: Commits<ShareRecord, Reply>,
    held: HeldResponses<ShareResponse>,
}

/// A response that waits until the log is committed.
#[derive(Debug)]
struct Reply {
    token: Token,
    response: ShareResponse,
    /// Whether its request has appended a record, whose commit shows that the coordinator had no successor.
    has_record: bool,
}

impl ShareCoordinator {
    /// A coordinator that has not read its log, for a partition of `__share_group_state`.
    pub fn new(config: ShareCoordinatorConfig, rules: Rules, tp: TopicPartition) -> ShareCoordinator {
        let (states, commits) = Default::default();
        let held = HeldResponses::new(tp, rules, |_| Err(ResponseError::NotCoordinator));
        ShareCoordinator { config, rules, tp, is_loaded: false, states, commits, held }
    }

    /// The end of the coordinator's log. Once [`Self::snapshots`] has written every state again from here on, no record
    /// below this offset is needed.
    pub fn log_end(&self) -> i64 {
        self.commits.end()
    }

    /// Appends snapshots of the next states after the key `after`, as many as fit in one append. A state whose topic is
    /// deleted gets a tombstone instead. Returns the keys of these states, or an empty list if none are left. `token`
    /// gets its response once the records are committed.
    pub fn snapshots(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        after: Option<&ShareKey>,
        fx: &mut Effects,
    ) -> Vec<ShareKey> {
        if !self.is_loaded {
            fail(token, ResponseError::CoordinatorLoadInProgress, fx);
            return Vec::new();
        }
        let (mut records, mut encoded, mut bytes, mut keys) = (Vec::new(), Vec::new(), 0, Vec::new());
        for (key, stored) in self.states.range((after.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded)) {
            let record =
                ShareRecord::Snapshot(key.clone(), at.topics.name(key.topic).map(|_| stored.snapshot(at.wall)));
            let Ok(pair) = record.encode() else {
                fail(token, ResponseError::UnknownServerError, fx);
                return Vec::new();
            };
            bytes += pair.0.len() + pair.1.as_ref().map_or(0, Bytes::len);
            records.push(record);
            encoded.push(pair);
            keys.push(key.clone());
            if bytes >= SNAPSHOT_BYTES {
                break;
            }
        }
        if records.is_empty() {
            self.respond_when_committed(at, Reply { token, response: Ok(None), has_record: false }, fx);
        } else {
            fx.push(HostEffect::Append { records: encoded });
            self.commits.append(records, Reply { token, response: Ok(None), has_record: true });
        }
        keys
    }

    /// The event of a request that appends this record.
    fn event(&self, key: &ShareKey, request: &ShareRequest, record: &ShareRecord) -> Event {
        let (request, named) = match request {
            ShareRequest::Initialize { state_epoch, start } => {
                (ShareCall::Initialize { state_epoch: *state_epoch, start: start.unwrap_or(-1) }, &[][..])
            }
            ShareRequest::Read { leader_epoch } => (ShareCall::Read { leader_epoch: *leader_epoch }, &[][..]),
            ShareRequest::Write(write) => (ShareCall::Write(write.traced()), &write.ranges[..]),
            ShareRequest::Delete | ShareRequest::Summary => (ShareCall::Delete, &[][..]),
        };
        let after = match record {
            ShareRecord::Snapshot(_, Some(all)) => {
                Stored::from_snapshot(self.rules, all).ok().map(|all| all.only(named))
            }
            ShareRecord::Update(_, update) => {
                let stored = self.states.get(key).map(|stored| stored.only(named));
                stored.and_then(|mut stored| stored.apply(self.rules, update).ok().map(|()| stored))
            }
            _ => None,
        };
        let of = TopicPartition { topic: TopicId(key.topic.as_u128()), partition: key.partition };
        let state = after.map(|after| after.state().traced());
        Event::ShareStore(ShareStore { tp: self.tp, group: key.group.clone(), of, request, state })
    }

    fn decide(&self, at: &StepContext<'_>, key: ShareKey, request: &ShareRequest) -> Decision {
        let lowest_epoch = match request {
            ShareRequest::Initialize { state_epoch: epoch, .. } | ShareRequest::Read { leader_epoch: epoch } => *epoch,
            ShareRequest::Write(write) => write.leader_epoch.min(write.state_epoch),
            ShareRequest::Delete | ShareRequest::Summary => 0,
        };
        require(key.partition >= 0 && lowest_epoch >= 0, ResponseError::InvalidRequest)?;
        let partitions = at.topics.name(key.topic).and_then(|name| at.topics.topic(&name));
        let exists = partitions.is_some_and(|(_, count)| key.partition < count);
        let stored = self.states.get(&key);
        let initialized = stored.ok_or(ResponseError::InvalidRequest);
        let decision = match *request {
            ShareRequest::Initialize { state_epoch, start } => (self.initialize(at, key, state_epoch, start)?, None),
            ShareRequest::Read { leader_epoch } => self.read(at, key, initialized?, leader_epoch)?,
            ShareRequest::Write(ref write) => (Some(self.write(at, key, initialized?, write)?), None),
            ShareRequest::Delete => (stored.map(|_| ShareRecord::Snapshot(key, None)), None),
            ShareRequest::Summary => (None, stored.map(Stored::state)),
        };
        // Kafka checks this last.
        require(exists, ResponseError::UnknownTopicOrPartition).map(|()| decision)
    }

    fn initialize(
        &self,
        at: &StepContext<'_>,
        key: ShareKey,
        state_epoch: i32,
        start: Option<i64>,
    ) -> Result<Option<ShareRecord>, ResponseError> {
        let none = Stored::default();
        let stored = self.states.get(&key).unwrap_or(&none);
        require(state_epoch >= stored.state_epoch, ResponseError::FencedStateEpoch)?;
        // The group coordinator repeats an initialisation that gets no response. A late copy must not remove what
        // leaders have stored since.
        let is_new = self.rules.holds(Rule::ShareInitializeOnce, state_epoch > stored.state_epoch);
        Ok(is_new.then(|| ShareRecord::Snapshot(key, Some(stored.initialized(state_epoch, start).snapshot(at.wall)))))
    }

    /// Stores the reader's leader epoch, which fences earlier leaders (KAFKA-17796).
    fn read(&self, at: &StepContext<'_>, key: ShareKey, stored: &Stored, leader_epoch: i32) -> Decision {
        self.check_leader(stored, leader_epoch)?;
        let leader_epoch = if self.rules.on(Rule::ShareReadStoresEpoch) { leader_epoch } else { stored.leader_epoch };
        let record = self.record(at, key, stored, ShareUpdate { leader_epoch, ..stored.unchanged() })?;
        Ok((Some(record), Some(ShareState { leader_epoch, ..stored.state() })))
    }

    /// Whether the request is a read in the stored leader epoch, so that its record changes nothing.
    fn repeats_read(&self, key: &ShareKey, request: &ShareRequest) -> bool {
        self.states.get(key).is_some_and(|stored| *request == ShareRequest::Read { leader_epoch: stored.leader_epoch })
    }

    fn write(
        &self,
        at: &StepContext<'_>,
        key: ShareKey,
        stored: &Stored,
        write: &ShareWrite,
    ) -> Result<ShareRecord, ResponseError> {
        self.check_leader(stored, write.leader_epoch)?;
        let is_current = self.rules.holds(Rule::ShareStateEpoch, write.state_epoch >= stored.state_epoch);
        require(is_current, ResponseError::FencedStateEpoch)?;
        self.record(at, key, stored, stored.update_for(self.rules, write).ok_or(ResponseError::InvalidRequest)?)
    }

    fn check_leader(&self, stored: &Stored, leader_epoch: i32) -> Result<(), ResponseError> {
        let is_current = self.rules.holds(Rule::ShareLeaderEpoch, leader_epoch >= stored.leader_epoch);
        require(is_current, ResponseError::FencedLeaderEpoch)
    }

    /// The update itself or, after enough of them, a snapshot that includes it.
    fn record(
        &self,
        at: &StepContext<'_>,
        key: ShareKey,
        stored: &Stored,
        update: ShareUpdate,
    ) -> Result<ShareRecord, ResponseError> {
        if stored.updates < self.config.updates_per_snapshot {
            return Ok(ShareRecord::Update(key, update));
        }
        let mut next = stored.clone();
        next.apply(self.rules, &update).map_err(|_| ResponseError::InvalidRequest)?;
        Ok(ShareRecord::Snapshot(key, Some(next.snapshot(at.wall))))
    }

    fn apply(&mut self, record: ShareRecord) -> Result<(), String> {
        match record {
            ShareRecord::Snapshot(key, Some(snapshot)) => {
                self.states.insert(key, Stored::from_snapshot(self.rules, &snapshot)?);
            }
            ShareRecord::Snapshot(key, None) => {
                self.states.remove(&key);
            }
            // If the start of the log was deleted, an update can lack its snapshot. A later snapshot replaces it.
            ShareRecord::Update(key, update) => self.states.entry(key).or_default().apply(self.rules, &update)?,
            ShareRecord::Other(_) => {}
        }
        Ok(())
    }

    fn respond_when_committed(&mut self, at: &StepContext<'_>, reply: Reply, fx: &mut Effects) {
        self.commits.wait(at.now + self.config.write_timeout, reply);
        self.respond_to_committed(fx);
    }

    fn respond_to_committed(&mut self, fx: &mut Effects) {
        while let Some((Reply { token, response, has_record }, _)) = self.commits.next_committed() {
            if has_record {
                fx.push(HostEffect::Reply { token, response });
            } else {
                self.held.respond(Rule::ShareReadCurrent, None, token, response, fx);
            }
        }
    }
}

impl Machine for ShareCoordinator {
    type Caller = ();
    type Request = (ShareKey, ShareRequest);
    type Response = ShareResponse;

    fn acks(partition: &crate::Partition) -> i16 {
        partition.acks_of_coordinator()
    }

    fn refuse(_: &Self::Request, error: ResponseError) -> ShareResponse {
        Err(error)
    }

    fn replay(&mut self, key: &Bytes, value: Option<&Bytes>) -> Result<(), String> {
        self.apply(ShareRecord::decode(key, value).map_err(|e| e.to_string())?)
    }

    fn loaded(&mut self, _: &StepContext<'_>, log_end: i64, high_watermark: i64, fx: &mut Effects) {
        fx.push(HostEffect::Trace(Event::ShareCoordinate { tp: self.tp }));
        self.commits.loaded(log_end, high_watermark);
        self.is_loaded = true;
    }

    fn request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        (): &(),
        (key, request): Self::Request,
        fx: &mut Effects,
    ) {
        if !self.is_loaded {
            return fail(token, ResponseError::CoordinatorLoadInProgress, fx);
        }
        match self.decide(at, key.clone(), &request) {
            Ok((Some(record), state)) => {
                let Ok(encoded) = record.encode() else { return fail(token, ResponseError::InvalidRequest, fx) };
                fx.push(HostEffect::Trace(self.event(&key, &request, &record)));
                let has_record = self.rules.on(Rule::ShareReadCurrent) || !self.repeats_read(&key, &request);
                let reply = Reply { token, response: Ok(state), has_record };
                if !has_record {
                    fx.push(HostEffect::Trace(Event::ShareRefused { tp: self.tp }));
                    return self.respond_when_committed(at, reply, fx);
                }
                fx.push(HostEffect::Append { records: vec![encoded] });
                self.commits.append(vec![record], reply);
            }
            unchanged => {
                let response = unchanged.map(|(_, state)| state);
                self.respond_when_committed(at, Reply { token, response, has_record: false }, fx);
            }
        }
    }

    fn appended(&mut self, at: &StepContext<'_>, outcome: Result<i64, ResponseError>, fx: &mut Effects) {
        let Some((records, replies)) = self.commits.appended(outcome.ok()) else { return };
        if outcome.is_err() {
            fx.push(HostEffect::Trace(Event::ShareRefused { tp: self.tp }));
        }
        let applied = outcome.map_err(coordinator_error).and_then(|_| {
            records.into_iter().try_for_each(|record| self.apply(record)).map_err(|_| ResponseError::UnknownServerError)
        });
        for reply in replies {
            match applied {
                Ok(()) => self.respond_when_committed(at, reply, fx),
                Err(error) => fail(reply.token, error, fx),
            }
        }
    }

    fn high_watermark(&mut self, _: &StepContext<'_>, high_watermark: i64, fx: &mut Effects) {
        self.commits.commit(high_watermark);
        self.respond_to_committed(fx);
    }

    fn held(&mut self) -> Option<&mut HeldResponses<ShareResponse>> {
        Some(&mut self.held)
    }

    fn broken_invariant(&self, unanswered: usize) -> Option<&'static str> {
        (self.commits.waiting().len() + self.held.waiting() != unanswered)
            .then_some("each request that waits will get a response")
    }

    fn next_timer(&self) -> Option<Millis> {
        self.commits.deadline()
    }

    fn tick(&mut self, at: &StepContext<'_>, fx: &mut Effects) {
        if let Some(Reply { token, .. }) = self.commits.next_late(at.now) {
            fail(token, coordinator_error(ResponseError::RequestTimedOut), fx);
        }
    }

    fn resign(mut self, fx: &mut Effects) {
        self.held.refuse(fx);
        self.commits.give_up().for_each(|reply| fail(reply.token, ResponseError::NotCoordinator, fx));
    }
}

fn require(condition: bool, error: ResponseError) -> Result<(), ResponseError> {
    if condition { Ok(()) } else { Err(error) }
}

fn fail(token: Token, error: ResponseError, fx: &mut Effects) {
    fx.push(HostEffect::Reply { token, response: Err(error) });
}
