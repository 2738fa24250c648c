//! Share groups at their group coordinator: the members, their assignments, and the partitions that have a state.
//!
//! Several members of a share group (KIP-932) may read the same partition, because its leader locks each record for one
//! of them ([`crate::share`]). So no member has to give a partition up before another gets it. A change of members or
//! topics raises the group epoch and gives a new target assignment, and each member gets its whole target with its next
//! heartbeat. A group is `Empty` or `Stable`.
//!
//! # Share state
//!
//! Instead of committed offsets, the group has a **share state** for each partition, which a share coordinator stores.
//! The group coordinator tracks which states exist:
//!
//! ```text
//! no state ──heartbeat or reset──▶ initializing ──▶ initialized ──deletion──▶ deleting ──▶ no state
//! ```
//!
//! 1. A heartbeat finds a subscribed partition without a state. The coordinator records it as initializing, and returns
//!    a [`PendingOperation`].
//! 2. The host sends InitializeShareGroupState to the share coordinators, and reports which partitions succeeded.
//! 3. The coordinator records those as initialized. The next heartbeat assigns them.
//!
//! A reset of start offsets and a deletion take the same three steps. The group epoch serves as the **state epoch** of
//! an initialisation. Share coordinators refuse writes with an older state epoch.
//!
//! # What can go wrong
//!
//! - **A deletion and an initialisation overtake each other.** A group has one pending operation at a time. If the host
//!   does not report in time, another operation may start, and the late report is then refused.
//! - **Members go on from the old start offset after a reset.** No partition leader is told of a reset. So a reset
//!   needs an empty group (`share.reset-empty`), and starts a new state epoch (`share.reset-new-epoch`).
//! - **Producers write to a new partition before the group has found it.** A partition that is added to a topic which
//!   the group already reads starts at offset 0 (`share.added-from-start`).
//!
//! # Files
//!
//! In `share/`, `heartbeat.rs` and `assignor.rs` have membership and assignment, `offsets.rs` resets and deletions,
//! `records.rs` the log's records, and `describe.rs` what tools see.

mod assignor;
mod describe;
mod heartbeat;
mod offsets;
mod records;

use std::collections::{BTreeMap, BTreeSet};

use bellwether_trace::{Event, ShareGroupChange, TopicId};
use bellwether_wire::coordinator::{Assignment, GroupRecord, ShareAssignmentValue, ShareMemberValue};
use bellwether_wire::messages::{HeartbeatResponse, ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse};
use bellwether_wire::{ResponseError, Uuid};

use super::{Caller, GroupCoordinator, GroupEffect, GroupResponse, StepContext};
use crate::Token;

/// The epoch of a group before its first change.
const FIRST_EPOCH: i32 = 1;

#[derive(Clone, Debug)]
pub(super) struct ShareGroup {
    epoch: i32,
    /// A hash of the subscribed topics and of their partitions that may be assigned.
    hash: i64,
    assignment_epoch: i32,
    pub(super) members: BTreeMap<String, Member>,
    target: BTreeMap<String, Assignment>,
    states: States,
}

impl Default for ShareGroup {
    fn default() -> ShareGroup {
        let (members, target, states) = Default::default();
        let (epoch, assignment_epoch) = (FIRST_EPOCH, FIRST_EPOCH);
        ShareGroup { epoch, hash: 0, assignment_epoch, members, target, states }
    }
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Member {
    about: ShareMemberValue,
    current: ShareAssignmentValue,
}

/// The partitions for which the share coordinators have, or may have, a state.
#[derive(Clone, PartialEq, Debug, Default)]
struct States {
    initializing: Assignment,
    /// During a reset, a partition is both here and in `initializing`.
    initialized: Assignment,
    deleting: BTreeSet<Uuid>,
}

impl States {
    /// The partitions of a topic that members may get.
    fn assignable(&self, topic: Uuid) -> impl Iterator<Item = i32> {
        let is_waiting =
            move |partition: &i32| self.initializing.get(&topic).is_some_and(|all| all.contains(partition));
        self.initialized.get(&topic).into_iter().flatten().copied().filter(move |partition| !is_waiting(partition))
    }

    /// Whether a partition without a state was added to a topic that the group already reads (KAFKA-20742). If the
    /// topic's first initialisation has failed altogether, the retry still counts as the first initialisation.
    fn is_added(&self, topic: &Uuid, partition: i32) -> bool {
        let lacks = |partitions: &BTreeSet<i32>| !partitions.contains(&partition);
        self.initialized.get(topic).or(self.initializing.get(topic)).is_some_and(lacks)
    }

    fn begin(&mut self, partitions: &Assignment) {
        for (topic, partitions) in partitions {
            self.deleting.remove(topic);
            self.initializing.entry(*topic).or_default().extend(partitions);
        }
    }
}

/// A request about one share group.
#[derive(Clone, PartialEq, Debug)]
pub enum ShareGroupRequest {
    /// ShareGroupHeartbeat. It may start an operation that initialises partitions that have no state.
    Heartbeat(ShareGroupHeartbeatRequest),
    /// Starts an operation that gives these partitions new start offsets. It creates the group if there is none.
    Reset(Assignment),
    /// Starts an operation that deletes the share states of these topics, or of all topics for `None`.
    Forget(Option<BTreeSet<Uuid>>),
    /// Reports the end of an operation, which has initialised these partitions.
    Initialized(Token, Assignment),
    /// Reports the end of an operation, which has deleted the states of these topics.
    Forgotten(Token, BTreeSet<Uuid>),
    /// Reports the end of an operation that has deleted all states, and deletes the group.
    Delete(Token),
}

/// The reply to a [`ShareGroupRequest`].
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ShareGroupReply {
    /// The response, if the request was a heartbeat.
    pub heartbeat: ShareGroupHeartbeatResponse,
    /// The operation that the request has started, if any.
    pub operation: Option<PendingOperation>,
}

/// Calls that the host must make to the share coordinators. It must report the end of each operation, whatever the
/// outcome, and even if the request that started it fails.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PendingOperation {
    /// Identifies the operation when the host reports that it is complete.
    pub token: Token,
    /// The state epoch for an initialisation.
    pub state_epoch: i32,
    /// The partitions.
    pub partitions: Assignment,
    /// The partitions that start at offset 0, whatever `share.auto.offset.reset` says.
    pub added: BTreeSet<(Uuid, i32)>,
}

/// An error, and its message.
pub type ShareRefusal = (ResponseError, String);

/// A decision: its records, what they change, and the response.
struct Step {
    records: Vec<GroupRecord>,
    change: ShareGroupChange,
    epoch: i32,
    reply: ShareGroupReply,
}

impl GroupCoordinator {
    /// Handles a request about a share group. The returned reply is provisional. The host may use it only after the
    /// coordinator has responded to `token` with a heartbeat response without an error. That response is sent once all
    /// state that the reply shows is committed.
    pub fn share_request(
        &mut self,
        at: &StepContext<'_>,
        token: Token,
        caller: &Caller,
        (id, request): (&str, ShareGroupRequest),
        fx: &mut Vec<GroupEffect>,
    ) -> Result<ShareGroupReply, ShareRefusal> {
        let is_heartbeat = matches!(request, ShareGroupRequest::Heartbeat(_));
        let step = self.check_loaded().map_err(|error| (error, String::new())).and_then(|()| match request {
            ShareGroupRequest::Heartbeat(request) => self.share_heartbeat(at, token, caller, &request),
            ShareGroupRequest::Reset(partitions) => self.reset_states(at, token, id, partitions),
            ShareGroupRequest::Forget(topics) => self.forget_states(at, token, id, topics),
            ShareGroupRequest::Initialized(operation, partitions) => self.initialized(at, id, operation, &partitions),
            ShareGroupRequest::Forgotten(operation, topics) => self.forgotten(at, id, operation, &topics),
            ShareGroupRequest::Delete(operation) => self.delete_share_group(id, operation),
        });
        let done = GroupResponse::Heartbeat(HeartbeatResponse::default());
        let Step { records, change, epoch, reply } =
            step.inspect_err(|_| fx.push(GroupEffect::Reply { token, response: done.clone() }))?;
        if reply.operation.is_some() {
            self.operations.insert(id.to_owned(), (token, at.now + self.config.share_initialize_retry_ms));
        }
        if let Some(operation) = reply.operation.as_ref().filter(|_| is_heartbeat) {
            self.trace_initialize(id, operation, fx);
        }
        if !records.is_empty() {
            self.trace_share_group(id, change, epoch, fx);
        }
        self.reply(at, token, Ok((records, done)), fx);
        Ok(reply)
    }

    /// Whether the group of this name is a share group.
    pub fn is_share_group(&self, id: &str) -> bool {
        self.shares.contains_key(id)
    }

    fn has_operation(&self, at: &StepContext<'_>, id: &str) -> bool {
        self.operations.get(id).is_some_and(|(_, until)| at.now < *until)
    }

    fn trace_share_group(&self, id: &str, change: ShareGroupChange, epoch: i32, fx: &mut Vec<GroupEffect>) {
        let event = bellwether_trace::ShareGroup { tp: self.tp, group: id.to_owned(), change, epoch };
        self.trace(Event::ShareGroup(event), fx);
    }

    fn trace_initialize(&self, id: &str, operation: &PendingOperation, fx: &mut Vec<GroupEffect>) {
        for (topic, partitions) in &operation.partitions {
            let initialized = self.shares.get(id).and_then(|group| group.states.initialized.get(topic));
            let start = |partition| if operation.added.contains(&(*topic, partition)) { 0 } else { -1 };
            let event = Event::ShareInitialize {
                group: id.to_owned(),
                topic: TopicId(topic.as_u128()),
                initialized: initialized.into_iter().flatten().copied().collect(),
                starts: partitions.iter().map(|partition| (*partition, start(*partition))).collect(),
            };
            self.trace(event, fx);
        }
    }

    fn share_group(&self, id: &str) -> Result<&ShareGroup, ShareRefusal> {
        self.shares.get(id).ok_or_else(|| (ResponseError::GroupIdNotFound, format!("There is no share group {id}.")))
    }

    /// The group, or `new` if no group of any kind has its name.
    fn share_group_or<'a>(&'a self, id: &str, new: &'a ShareGroup) -> Result<&'a ShareGroup, ShareRefusal> {
        self.share_group(id).or_else(|refusal| if self.groups.contains_key(id) { Err(refusal) } else { Ok(new) })
    }
}

impl ShareGroup {
    pub(super) fn state(&self) -> &'static str {
        if self.members.is_empty() { "Empty" } else { "Stable" }
    }
}
