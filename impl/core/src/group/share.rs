//! Share groups at their group coordinator: the members, their assignments, and the partitions that have a state.
//!
//! A partition is assigned only once a share coordinator has initialised its state. The host makes those calls: a
//! request's answer names the partitions, and the host reports back. One such *errand* runs at a time for a group, so
//! that a deletion and an initialisation do not overtake each other.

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
    /// Of the subscribed topics, and of their partitions that may be assigned.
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
    /// During a reset, a partition is in both.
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
    /// topic's first initialisation has failed altogether, the next one is still the first.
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
    /// ShareGroupHeartbeat. It may begin an errand: to initialise partitions that have no state.
    Heartbeat(ShareGroupHeartbeatRequest),
    /// Begins the errand to give these partitions new start offsets. It creates the group if there is none.
    Reset(Assignment),
    /// Begins the errand to delete the states of those of these topics that have any, or else of all topics.
    Forget(Option<BTreeSet<Uuid>>),
    /// Ends an errand, which has initialised these partitions.
    Initialized(Token, Assignment),
    /// Ends an errand, which has deleted the states of these topics.
    Forgotten(Token, BTreeSet<Uuid>),
    /// Ends an errand that has deleted all states, and deletes the group.
    Delete(Token),
}

/// The answer to such a request.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct ShareGroupReply {
    /// For a heartbeat.
    pub heartbeat: ShareGroupHeartbeatResponse,
    /// The errand that the request has begun.
    pub errand: Option<PendingOperation>,
}

/// Calls to the share coordinators. The host must report the end of each errand, whatever its outcome, and
/// even if the request fails.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PendingOperation {
    /// Names it in that report.
    pub token: Token,
    /// The state epoch for an initialisation.
    pub state_epoch: i32,
    /// The partitions.
    pub partitions: Assignment,
    /// Those of them that start at offset 0, whatever `share.auto.offset.reset` says.
    pub added: BTreeSet<(Uuid, i32)>,
}

/// An error, and its message.
pub type ShareRefusal = (ResponseError, String);

/// A decision: its records, what they change, and the answer.
struct Step {
    records: Vec<GroupRecord>,
    change: ShareGroupChange,
    epoch: i32,
    reply: ShareGroupReply,
}

impl GroupCoordinator {
    /// Handles a request about a share group. The answer counts only if the token is then answered without an error, as
    /// a heartbeat is, which happens once all that the answer shows is committed.
    #[doc(hidden)]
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
        if reply.errand.is_some() {
            self.operations.insert(id.to_owned(), (token, at.now + self.config.share_initialize_retry_ms));
        }
        if let Some(operation) = reply.errand.as_ref().filter(|_| is_heartbeat) {
            self.trace_initialize(id, operation, fx);
        }
        if !records.is_empty() {
            self.trace_share_group(id, change, epoch, fx);
        }
        self.reply(at, token, Ok((records, done)), fx);
        Ok(reply)
    }

    /// Whether the group of this name is a share group.
    #[doc(hidden)]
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
