//! The group coordinator of one partition of `__consumer_offsets`: groups of every kind, and committed offsets.
//!
//! The members of a group divide the partitions of some topics among themselves, and commit how far they have read. A
//! group's name hashes to a partition of `__consumer_offsets` ([`partition_for`]), and the leader of that partition is
//! the group's **coordinator**. All durable state is in that partition's log, so the next leader reaches the same state
//! by reading it ([`GroupCoordinator::load`]).
//!
//! # Three kinds of groups
//!
//! | kind | who assigns | how a partition changes hands | overview |
//! |---|---|---|---|
//! | classic | one member, the leader | all members join again, in a new generation | `classic.rs` |
//! | consumer (KIP-848) | the coordinator | its owner gives it up, then the next member gets it | `consumer.rs` |
//! | share (KIP-932) | the coordinator | at once: several members may read one partition | `share.rs` |
//!
//! A name belongs to one group at a time. A classic group becomes a consumer group when the first member of the newer
//! protocol joins, and goes back when the last one leaves, as far as [`MigrationPolicy`] allows. In between, the group
//! has members of both protocols.
//!
//! # The normal path of a request
//!
//! 1. A new coordinator replays its partition, and starts a session for every member that it finds
//!    ([`GroupCoordinator::loaded`]).
//! 2. A handler checks the request, and returns records and a response ([`GroupCoordinator::request`]).
//! 3. The host appends the records, and they take effect ([`GroupCoordinator::appended`]). The next request sees them,
//!    although they are not committed yet.
//! 4. When the high watermark passes the records, the response is sent ([`GroupCoordinator::high_watermark`]).
//!
//! Classic groups differ in step 3. Their rebalances happen in memory, and only the outcome and the number of each
//! generation are written.
//!
//! Refusals, classic heartbeats and descriptions of groups get their response at once. A request that waits longer than
//! offsets.commit.timeout.ms gets a retriable error, and its record may still be committed (`CoordinatorRuntime`).
//!
//! # What can go wrong
//!
//! `specs/groups.md` and `specs/offsets.md` have all the rules, each with the failure that it prevents.
//! These apply to groups in general, and
//! to their offsets:
//!
//! - **The coordinator fails over.** Its successor is sure to have only the committed records, so no response may
//!   depend on uncommitted records (`coordinator.reply-committed`). OffsetFetch returns the offsets as of the high
//!   watermark (`offsets.fetch-committed`).
//! - **A deposed coordinator does not know it.** It lacks the offsets that its successor has stored, so OffsetFetch
//!   waits until the coordinator has confirmed that it has no successor (`offsets.fetch-current`).
//! - **A new coordinator has not read its whole log.** Members and offsets would seem to be missing, so it refuses
//!   requests until it has read everything (`coordinator.load-first`).
//! - **A zombie commits an offset.** A client that was removed may not know it, and keeps reading. Nothing can stop
//!   that, but a commit must name a current member (`offsets.commit-member`) and its generation or epoch
//!   (`offsets.commit-generation`, `offsets.commit-epoch`).
//! - **The offset of an idle partition expires.** Offsets do not expire while a member subscribes to their topic
//!   (`offsets.expire-empty`).
//! - **An offset is committed in a transaction that aborts.** Such an offset stays pending until the transaction's
//!   marker arrives (`txn.offsets-committed`).
//! - **An append fails.** Records that were to take effect after the append change nothing, and a timer whose records
//!   were refused tries again. Classic groups undo their change or rebalance.
//!
//! # What the host does
//!
//! - It passes in requests, the time and the high watermark, and calls [`GroupCoordinator::tick`] when that is due.
//!   Each step gets a view of the topics, and each request a random id for a new member.
//! - It carries out the effects in order, and sends every response among them. A step requests at most one append, and
//!   the host reports its outcome before it passes in anything else.
//! - It confirms its leadership for the responses in [`Machine::held`].
//! - It calls [`GroupCoordinator::resign`] when the partition gets a new leader epoch.
//!
//! # Files
//!
//! | file | holds |
//! |---|---|
//! | `writes.rs`, `replay.rs` | appends and what waits for them, and how each record changes the state |
//! | `classic.rs`, `join.rs`, `sync.rs`, `leave.rs` | classic groups and their requests |
//! | `consumer.rs`, `heartbeat.rs`, `reconcile.rs` | consumer groups, their heartbeat, and a member's next step |
//! | `subscription.rs` | classic members that join with other topics, or with other owned partitions |
//! | `generation.rs` | the number of a new generation, which is stored before the members learn it |
//! | `assignor.rs`, `patterns.rs` | target assignments, and subscriptions by regular expression |
//! | `migrate.rs`, `mixed.rs` | changes of protocol, and classic members of consumer groups |
//! | `orphans.rs` | members whose group a reset has removed |
//! | `share.rs`, `share/` | share groups |
//! | `offsets.rs`, `transactions.rs`, `uncommitted.rs` | offsets: stored, in a transaction, or not yet replicated |
//! | `admin.rs` | requests that list, describe and delete groups |
//! | `messages.rs`, `timers.rs`, `trace.rs`, `invariants.rs` | requests and settings, timers, events, and self-checks |

mod admin;
mod assignor;
mod classic;
mod consumer;
mod generation;
mod heartbeat;
mod invariants;
mod join;
mod leave;
mod messages;
mod migrate;
mod mixed;
mod offsets;
mod orphans;
mod patterns;
mod reconcile;
mod replay;
mod share;
mod subscription;
mod sync;
mod timers;
mod trace;
mod transactions;
mod uncommitted;
mod writes;

pub use messages::{
    Caller, GroupConfig, GroupEffect, GroupRequest, GroupResponse, MigrationPolicy, StepContext, Topics,
};
pub use share::{PendingOperation, ShareGroupReply, ShareGroupRequest, ShareRefusal};
pub use timers::Timer;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_trace::{Event, Rule, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::{GroupMetadataValue, GroupRecord};
use bytes::Bytes;

use crate::host::TRY_AGAIN;
use crate::{Commits, HeldResponses, Machine, Millis, Rules, Token};
use classic::ClassicGroup;
use consumer::ConsumerGroup;
use heartbeat::HeartbeatError;
use offsets::Offsets;
use orphans::Orphans;
use share::ShareGroup;
use timers::Timers;
use transactions::PendingOffsets;
use uncommitted::Uncommitted;
use writes::Continuation;

/// Kafka's partition for a group or a transactional id: the absolute value of Java's `String.hashCode` (`Utils.abs`),
/// modulo `partitions`.
pub fn partition_for(group: &str, partitions: i32) -> i32 {
    let hash = group.encode_utf16().fold(0i32, |h, c| h.wrapping_mul(31).wrapping_add(i32::from(c)));
    let positive = if hash == i32::MIN { 0 } else { hash.abs() };
    positive % partitions.max(1)
}

/// A group, of one protocol or the other.
#[derive(Clone, Debug)]
enum Group {
    Classic(ClassicGroup),
    Consumer(ConsumerGroup),
}

/// The coordinator of the groups of one partition.
#[derive(Debug)]
pub struct GroupCoordinator {
    config: Arc<GroupConfig>,
    rules: Rules,
    tp: TopicPartition,
    /// The leader epoch of `tp` in which this is the coordinator.
    leader_epoch: i32,
    /// All of the log has been read.
    loaded: bool,
    groups: BTreeMap<String, Group>,
    /// The share groups. No name is both here and in `groups`.
    shares: BTreeMap<String, ShareGroup>,
    /// By share group: the token of its pending operation, and when to stop waiting for the operation.
    operations: BTreeMap<String, (Token, Millis)>,
    offsets: Offsets,
    pending: PendingOffsets,
    uncommitted: Uncommitted,
    timers: Timers,
    /// By consumer group: the metadata offset at which its topics were last found unchanged.
    checked: BTreeMap<String, i64>,
    /// By consumer group, the member ids that have left it in its current epoch. Any other removal starts an epoch, so
    /// these belong to static members that were replaced. They are derived from the tombstones in the log.
    replaced: BTreeMap<String, BTreeSet<String>>,
    orphans: Orphans,
    /// Appended records, each with the producer id of its transaction, and what waits for them.
    commits: Commits<(Option<i64>, GroupRecord), Continuation>,
    /// The record of a classic group in the append whose outcome the host has yet to report.
    appending: Option<(String, GroupMetadataValue)>,
    held: HeldResponses<GroupResponse>,
}

impl GroupCoordinator {
    /// A coordinator without state, for a partition of the offsets topic in a leader epoch.
    pub fn new(config: Arc<GroupConfig>, rules: Rules, tp: TopicPartition, leader_epoch: i32) -> GroupCoordinator {
        GroupCoordinator {
            config,
            rules,
            tp,
            leader_epoch,
            loaded: false,
            groups: BTreeMap::new(),
            shares: BTreeMap::new(),
            operations: BTreeMap::new(),
            offsets: Offsets::default(),
            pending: PendingOffsets::default(),
            uncommitted: Uncommitted::default(),
            timers: Timers::default(),
            checked: BTreeMap::new(),
            replaced: BTreeMap::new(),
            orphans: Orphans::default(),
            commits: Commits::default(),
            appending: None,
            held: HeldResponses::new(tp, rules, |response| response.failed(ResponseError::NotCoordinator)),
        }
    }

    /// All records up to `log_end` have been read ([`GroupCoordinator::load`]): the members' sessions start again.
    pub fn loaded(&mut self, at: &StepContext<'_>, log_end: i64, high_watermark: i64, fx: &mut Vec<GroupEffect>) {
        self.commits.loaded(log_end, high_watermark);
        (self.loaded, self.uncommitted.since) = (true, log_end);
        self.offsets.name_topics(at);
        self.trace(self.load_event(), fx);
        self.trace(self.owners_event(at), fx);
        self.timers.set(Timer::Expiration, at.now + self.config.offsets_retention_check_ms);
        self.start_share_sessions(at);
        let mut rebalances = Vec::new();
        for (id, group) in &self.groups {
            match group {
                Group::Classic(group) => {
                    for member in group.members.values() {
                        let session = Timer::session(id, &member.id);
                        self.timers.set(session, at.now + millis(member.session_timeout));
                    }
                    // A loaded group needs a rebalance in two cases. Either it has more members than group.max.size,
                    // and the rebalance admits only as many as allowed (GroupMetadataManager.onLoaded). Or it was
                    // downgraded from a consumer group, and its coordinator failed before the rebalance.
                    let unsettled = group.since.is_none() && !group.members.is_empty();
                    if group.members.len() > self.config.max_size || unsettled {
                        rebalances.push(id.clone());
                    }
                }
                Group::Consumer(group) => {
                    for (member_id, member) in &group.members {
                        let session = Timer::session(id, member_id);
                        self.timers.set(session, at.now + self.session_timeout(at, id, member));
                        if member.state == consumer::MemberState::UnrevokedPartitions {
                            let rebalance = Timer::rebalance(id, member_id);
                            let after = millis(member.about.rebalance_timeout_ms);
                            self.timers.set_for(rebalance, at.now + after, member.epoch);
                        }
                    }
                }
            }
        }
        rebalances.iter().for_each(|id| self.prepare_rebalance(at, id, fx));
    }

    /// Handles a request. Every request gets exactly one response, in this step or in a later one: with
    /// COORDINATOR_LOAD_IN_PROGRESS until [`GroupCoordinator::loaded`].
    pub fn request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        request: GroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        if let Err(error) = self.check_loaded() {
            return fx.push(GroupEffect::Reply { token, response: request.refuse(error) });
        }
        // `Ok` has the records to write and the response that waits for their commit. `Err` is a response to send at
        // once, which need not be an error.
        let outcome = match request {
            GroupRequest::Join(request) => return self.join(at, token, caller, &request, fx),
            GroupRequest::Sync(request) => return self.sync(at, token, caller, request, fx),
            // A heartbeat shows no stored state, so it waits for nothing.
            GroupRequest::Heartbeat(request) => Err(self.heartbeat(at, &request, fx)),
            GroupRequest::Leave(request) => {
                let (records, response) = self.leave(at, caller, request, fx);
                Ok((records, response))
            }
            GroupRequest::Commit(request) => {
                let committed = self.commit(at, caller, &request, None, fx);
                committed.map_err(|error| GroupRequest::Commit(request).refuse(error))
            }
            GroupRequest::Fetch(group) => {
                if let Some((offsets, end)) = self.committed_offsets(&group.group_id) {
                    let then = self.fetch(at, caller, token, group, &offsets, false);
                    return self.committed(at, then, end, fx);
                }
                // A new coordinator does not know the offsets at the high watermark yet. It reads the latest ones
                // instead, and waits for their commit.
                let then = self.fetch(at, caller, token, group, &self.offsets, false);
                return self.write(at, Vec::new(), false, then, fx);
            }
            GroupRequest::DeleteOffsets(request) => {
                let deleted = self.delete_offsets(at, &request, fx);
                deleted.map_err(|error| GroupRequest::DeleteOffsets(request).refuse(error))
            }
            // Descriptions wait for nothing either: tools must work while the partition cannot commit.
            GroupRequest::List { states, types } => Err(self.list(&states, &types)),
            GroupRequest::Describe(groups) => Err(self.describe(caller, &groups)),
            GroupRequest::ConsumerDescribe(groups) => Err(self.consumer_describe(at, &groups)),
            GroupRequest::DeleteGroups(groups) => Ok(self.delete_groups(&groups, fx)),
            GroupRequest::ConsumerHeartbeat(request) => {
                self.consumer_heartbeat(at, caller, &request, fx).map_err(HeartbeatError::response)
            }
        };
        self.reply(at, token, outcome, fx);
    }

    fn check_loaded(&self) -> Result<(), ResponseError> {
        match self.rules.holds(Rule::CoordinatorLoadFirst, self.loaded) {
            true => Ok(()),
            false => Err(ResponseError::CoordinatorLoadInProgress),
        }
    }

    /// The time of the next call of [`GroupCoordinator::tick`].
    pub fn next_timer(&self) -> Option<Millis> {
        [self.commits.deadline(), self.timers.next()].into_iter().flatten().min()
    }

    /// Makes a timer due, if it is set. Model-based tests need this, because the model lets timeouts fire in any order.
    pub fn make_due(&mut self, timer: Timer) {
        self.timers.make_due(timer);
    }

    /// Does one piece of work that is due, if there is any. The shell calls it until [`GroupCoordinator::next_timer`]
    /// is in the future.
    pub fn tick(&mut self, at: &StepContext<'_>, fx: &mut Vec<GroupEffect>) {
        if let Some(then) = self.commits.next_late(at.now) {
            return match then {
                Continuation::NewGroup { group, joining, .. } => self.not_created_in_time(&group, &joining, fx),
                then => self.failed(at, then, ResponseError::RequestTimedOut, fx),
            };
        }
        let Some((timer, detail)) = self.timers.due(at.now) else { return };
        match timer {
            Timer::Join { group } => self.join_time_is_over(at, &group, detail, fx),
            Timer::Sync { group } => self.sync_time_is_over(at, &group, detail, fx),
            Timer::Session { group, member } => self.session_is_over(at, &group, &member, fx),
            Timer::Rebalance { group, member } => self.on_rebalance_timeout(at, &group, &member, detail, fx),
            Timer::Turn { group, member } if self.consumer(&group).is_some() => {
                self.session_is_over(at, &group, &member, fx);
            }
            Timer::Turn { .. } => {}
            Timer::Expiration => {
                self.timers.set(Timer::Expiration, at.now + self.config.offsets_retention_check_ms);
                let (records, more) = self.expired(at, fx);
                if !records.is_empty() {
                    self.write(
                        at,
                        records,
                        true,
                        if more { Continuation::ExpireMore } else { Continuation::Nothing },
                        fx,
                    );
                }
            }
        }
    }

    fn session_is_over(&mut self, at: &StepContext<'_>, group: &str, member: &str, fx: &mut Vec<GroupEffect>) {
        match self.groups.get(group) {
            Some(Group::Classic(_)) => self.classic_session_is_over(at, group, member, fx),
            Some(Group::Consumer(_)) => {
                let records = self.fence_consumer_members(at, group, &[member.to_string()], fx);
                if !records.is_empty() {
                    // If the append fails, this timer removes the member later. Otherwise it finds no member.
                    self.timers.set(Timer::session(group, member), at.now + TRY_AGAIN);
                    self.write(at, records, true, Continuation::Nothing, fx);
                }
            }
            None => self.share_session_is_over(at, group, member, fx),
        }
    }

    /// The partition has another leader: responds to all waiting requests with NOT_COORDINATOR.
    pub fn resign(mut self, fx: &mut Vec<GroupEffect>) {
        let error = ResponseError::NotCoordinator;
        if self.loaded {
            self.trace(Event::GroupUnload { tp: self.tp }, fx);
        }
        self.held.refuse(fx);
        for then in std::mem::take(&mut self.commits).give_up() {
            match then {
                Continuation::Reply(token, response)
                | Continuation::Stored(token, response)
                | Continuation::Fetched { token, response, .. }
                | Continuation::Loaded { token, response, .. } => {
                    fx.push(GroupEffect::Reply { token, response: response.failed(error) });
                }
                Continuation::Generation(generation) => generation.refuse(error, fx),
                _ => {}
            }
        }
        for group in self.groups.values_mut() {
            if let Group::Classic(group) = group {
                group.refuse_all(error, fx);
            }
        }
    }

    fn classic(&self, id: &str) -> Option<&ClassicGroup> {
        match self.groups.get(id) {
            Some(Group::Classic(group)) => Some(group),
            _ => None,
        }
    }

    fn consumer(&self, id: &str) -> Option<&ConsumerGroup> {
        match self.groups.get(id) {
            Some(Group::Consumer(group)) => Some(group),
            _ => None,
        }
    }
}

impl Machine for GroupCoordinator {
    type Caller = Caller;
    type Request = GroupRequest;
    type Response = GroupResponse;

    fn acks(partition: &crate::Partition) -> i16 {
        partition.acks_of_coordinator()
    }

    fn refuse(request: &GroupRequest, error: ResponseError) -> GroupResponse {
        request.refuse(error)
    }

    fn replay(&mut self, key: &Bytes, value: Option<&Bytes>) -> Result<(), String> {
        self.load(GroupRecord::decode(key, value).map_err(|error| error.to_string())?);
        Ok(())
    }

    fn replay_in_transaction(&mut self, producer_id: i64, key: &Bytes, value: Option<&Bytes>) -> Result<(), String> {
        self.load_from(Some(producer_id), GroupRecord::decode(key, value).map_err(|error| error.to_string())?);
        Ok(())
    }

    fn replay_marker(&mut self, producer_id: i64, commit: bool) {
        self.load_marker(producer_id, commit);
    }

    fn loaded(&mut self, at: &StepContext<'_>, log_end: i64, high_watermark: i64, fx: &mut Vec<GroupEffect>) {
        self.loaded(at, log_end, high_watermark, fx);
    }

    fn request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        request: GroupRequest,
        fx: &mut Vec<GroupEffect>,
    ) {
        self.request(at, token, caller, request, fx);
    }

    fn appended(&mut self, at: &StepContext<'_>, outcome: Result<i64, ResponseError>, fx: &mut Vec<GroupEffect>) {
        self.appended(at, outcome, fx);
    }

    fn high_watermark(&mut self, at: &StepContext<'_>, high_watermark: i64, fx: &mut Vec<GroupEffect>) {
        self.high_watermark(at, high_watermark, fx);
    }

    fn held(&mut self) -> Option<&mut HeldResponses<GroupResponse>> {
        Some(&mut self.held)
    }

    fn broken_invariant(&self, unanswered: usize) -> Option<&'static str> {
        invariants::first(self, unanswered).filter(|_| self.loaded)
    }

    fn next_timer(&self) -> Option<Millis> {
        self.next_timer()
    }

    fn tick(&mut self, at: &StepContext<'_>, fx: &mut Vec<GroupEffect>) {
        self.tick(at, fx);
    }

    fn resign(self, fx: &mut Vec<GroupEffect>) {
        self.resign(fx);
    }
}

/// A timeout from the protocol, in ms; negative values count as 0.
fn millis(timeout: i32) -> Millis {
    Millis::try_from(timeout).unwrap_or(0)
}

#[cfg(test)]
mod tests;
