//! The group coordinator of one partition of `__consumer_offsets`: groups of every kind, and committed offsets.
//!
//! [`GroupCoordinator`] is a value, like [`crate::Partition`]. Its durable state is in the records that it has appended
//! to its partition; a new coordinator reads them ([`GroupCoordinator::load`]) and reaches the same state. The shell
//!
//! - passes in requests, the time and the high watermark ([`GroupCoordinator::request`], [`GroupCoordinator::tick`],
//!   [`GroupCoordinator::high_watermark`]),
//! - carries out the effects in order. A step requests at most one append; the shell reports its outcome
//!   ([`GroupCoordinator::appended`]) before it passes in anything else,
//! - sends every answer among the effects.
//!
//! **Committed.** A write is acknowledged when the high watermark has passed it, since only then will every later
//! coordinator find it. OffsetFetch shows the offsets at the high watermark, so that no client sees one that may still
//! be lost. SyncGroup also waits until the log that a new coordinator has loaded is committed. Refusals, heartbeats and
//! descriptions of groups are answered immediately. A request that waits longer than
//! offsets.commit.timeout.ms gets COORDINATOR_NOT_AVAILABLE; its record may still be committed (`CoordinatorRuntime`).

mod admin;
mod assignor;
mod classic;
mod consumer;
mod heartbeat;
mod invariants;
mod join;
mod leave;
mod messages;
mod migrate;
mod mixed;
mod offsets;
mod patterns;
mod reconcile;
mod replay;
mod share;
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

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_trace::{Event, Rule, TopicPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::GroupRecord;
use bytes::Bytes;

use crate::host::TRY_AGAIN;
use crate::{Commits, Machine, Millis, Rules, Token};
use classic::ClassicGroup;
use consumer::ConsumerGroup;
use heartbeat::HeartbeatError;
use offsets::Offsets;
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
    /// No name is in both maps.
    shares: BTreeMap<String, ShareGroup>,
    /// By share group: the errand that is under way, and when to stop waiting for it.
    operations: BTreeMap<String, (Token, Millis)>,
    offsets: Offsets,
    pending: PendingOffsets,
    uncommitted: Uncommitted,
    timers: Timers,
    /// By consumer group: the metadata offset at which its topics were last found unchanged.
    checked: BTreeMap<String, i64>,
    /// Appended records, each with the producer id of its transaction, and what waits for them.
    commits: Commits<(Option<i64>, GroupRecord), Continuation>,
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
            commits: Commits::default(),
        }
    }

    /// All records up to `log_end` have been read ([`GroupCoordinator::load`]): the members' sessions start again.
    pub fn loaded(&mut self, at: &StepContext<'_>, log_end: i64, high_watermark: i64, fx: &mut Vec<GroupEffect>) {
        self.commits.loaded(log_end, high_watermark);
        (self.loaded, self.uncommitted.since) = (true, log_end);
        self.offsets.name_topics(at);
        self.trace(self.load_event(), fx);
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
                    // Over group.max.size: a rebalance admits only as many members as allowed
                    // (GroupMetadataManager.onLoaded). Or the group was downgraded and its coordinator failed before
                    // the rebalance.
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

    /// Handles a request. Every request is answered exactly once, in this step or in a later one: with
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

    /// Makes a timer due, if it is set. In the model any timeout may come first, and tests replay its paths.
    #[doc(hidden)]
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
                    self.timers.set(Timer::session(group, member), at.now + TRY_AGAIN);
                    self.write(at, records, true, Continuation::Nothing, fx);
                }
            }
            None => self.share_session_is_over(at, group, member, fx),
        }
    }

    /// The partition has another leader: answers all waiting requests with NOT_COORDINATOR.
    pub fn resign(mut self, fx: &mut Vec<GroupEffect>) {
        let error = ResponseError::NotCoordinator;
        if self.loaded {
            self.trace(Event::GroupUnload { tp: self.tp }, fx);
        }
        for then in std::mem::take(&mut self.commits).give_up() {
            if let Continuation::Reply(token, response)
            | Continuation::Stored(token, response)
            | Continuation::Fetched { token, response, .. }
            | Continuation::Loaded { token, response, .. } = then
            {
                fx.push(GroupEffect::Reply { token, response: response.failed(error) });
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
