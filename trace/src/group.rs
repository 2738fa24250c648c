//! The events of group coordinators. Each is one step that changes something or responds to a request.
//!
//! `tp` is always the coordinator's partition of `__consumer_offsets`; topics that a group reads are identified by id.
//! A heartbeat that changes nothing has no event, so an idle group produces none.

use serde::{Deserialize, Serialize};

use crate::{ErrorCode, TopicId, TopicPartition};

fn is_false(flag: &bool) -> bool {
    !flag
}

fn is_none(error: &ErrorCode) -> bool {
    *error == ErrorCode::None
}

fn no_error() -> ErrorCode {
    ErrorCode::None
}

/// The progress of a KIP-848 member towards its target assignment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Status {
    /// The member owns all partitions that are assigned to it in its epoch.
    #[default]
    Stable,
    /// The member must revoke partitions, and has not confirmed that yet.
    Unrevoked,
    /// The member is waiting for partitions that other members have not released.
    Unreleased,
}

/// The state of a KIP-848 member in its coordinator.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupMember {
    /// Its member epoch; -2 for a static member that has left temporarily.
    pub epoch: i32,
    /// Its previous member epoch.
    pub previous: i32,
    /// Its progress.
    pub status: Status,
    /// The partitions assigned to it, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub assigned: Vec<TopicPartition>,
    /// The partitions it must revoke first, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub revoking: Vec<TopicPartition>,
    /// Whether it uses the classic protocol.
    #[serde(default, skip_serializing_if = "is_false")]
    pub classic: bool,
}

/// One member's part of a target assignment, or of the assignment of a classic group.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Target {
    /// The member.
    pub member: String,
    /// Its partitions, ascending.
    pub partitions: Vec<TopicPartition>,
}

/// A committed offset.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupOffset {
    /// The partition.
    pub partition: TopicPartition,
    /// The next offset to read; -1 if none is committed.
    pub offset: i64,
}

/// A member of a group loaded from the log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct LoadedMember {
    /// Its id.
    pub member: String,
    /// Its `group.instance.id`, if it is static.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instance: Option<String>,
    /// Its state, in a KIP-848 group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<GroupMember>,
}

/// A group loaded from the log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct LoadedGroup {
    /// Its name.
    pub group: String,
    /// Whether it uses the KIP-848 protocol.
    #[serde(default, skip_serializing_if = "is_false")]
    pub consumer: bool,
    /// The group epoch, or the generation of a classic group.
    pub epoch: i32,
    /// Its members, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub members: Vec<LoadedMember>,
    /// Its offsets, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offsets: Vec<GroupOffset>,
}

/// A leader of a partition of the offsets topic has loaded it, and serves requests from now on.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupLoad {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The leader epoch of this coordinator.
    pub leader_epoch: i32,
    /// The log end offset up to which it was loaded.
    pub log_end: i64,
    /// The groups it contains, by name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub groups: Vec<LoadedGroup>,
}

/// A heartbeat. In a KIP-848 group, members also use heartbeats to join and to leave temporarily, and a classic
/// JoinGroup is traced as a heartbeat. The fields `owned` and `state` apply only to such groups.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupHeartbeat {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The sender.
    pub member: String,
    /// Its `group.instance.id`, as sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instance: Option<String>,
    /// The member epoch or generation, as sent. For a JoinGroup, which has none, it is the member's current one, or 0
    /// for a new member.
    pub epoch: i32,
    /// The partitions that the member owns, as sent, ascending; null if not sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owned: Option<Vec<TopicPartition>>,
    /// NONE, or the reason for rejection.
    #[serde(default = "no_error", skip_serializing_if = "is_none")]
    pub error: ErrorCode,
    /// The member joins without a subscription, so the group epoch stays the same.
    #[serde(default, skip_serializing_if = "is_false")]
    pub unsubscribed: bool,
    /// Whether the heartbeat changes and stores only the member's own metadata, which the trace does not show.
    #[serde(default, skip_serializing_if = "is_false")]
    pub about: bool,
    /// The new group epoch, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_epoch: Option<i32>,
    /// The new target assignment, if any: members with partitions, by member id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target: Option<Vec<Target>>,
    /// The member's new state, unless the heartbeat is rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<GroupMember>,
}

/// A classic group is converted to KIP-848, because its first KIP-848 member is joining. The join is the next event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupUpgrade {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The generation, which becomes the group epoch and the epoch of all members.
    pub epoch: i32,
    /// Its members, ascending, with their last assignments from the leader.
    pub members: Vec<LoadedMember>,
}

/// How a client joins a classic group.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Joining {
    /// The client waits for the next generation.
    Waits,
    /// The client replaces a static member of a stable group, without a rebalance: only the new member id is stored.
    Stored,
    /// Storing the new member id failed or timed out, so the member gets its old id back.
    Back,
}

/// An accepted JoinGroup.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupJoin {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The new or current member id.
    pub member: String,
    /// Its `group.instance.id`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instance: Option<String>,
    /// The member id that it replaces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// What happens next.
    pub joining: Joining,
}

/// What a consumer has told its coordinator. Topics that the coordinator does not know are left out.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Subscribed {
    /// The topics that it subscribes to, ascending.
    pub topics: Vec<TopicId>,
    /// Classic: the partitions that it keeps during the rebalance (KIP-429), ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub owned: Vec<TopicPartition>,
}

/// A request has another subscription than the one that the coordinator has for its member. Unless it is refused, the
/// request's [`GroupJoin`] or [`GroupHeartbeat`] follows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupSubscribe {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The sender.
    pub member: String,
    /// The subscription that the coordinator has.
    pub before: Subscribed,
    /// The subscription in the request.
    pub after: Subscribed,
    /// Classic: the last generation that the sender knows, if it names one and the group was not just downgraded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub generation: Option<i32>,
    /// Classic: whether the sender replaces a static member that owned partitions beyond its assignment.
    #[serde(default, skip_serializing_if = "is_false")]
    pub interrupts: bool,
    /// Whether a new group epoch begins, or the member waits for the next generation.
    #[serde(default, skip_serializing_if = "is_false")]
    pub rebalances: bool,
    /// NONE, or the reason for rejection.
    #[serde(default = "no_error", skip_serializing_if = "is_none")]
    pub error: ErrorCode,
}

impl GroupSubscribe {
    /// The event before it has any consequences. None if nothing has changed.
    pub fn of(tp: TopicPartition, group: &str, member: &str, before: Subscribed, after: Subscribed) -> Option<Self> {
        (before != after).then(|| GroupSubscribe {
            tp,
            group: group.to_owned(),
            member: member.to_owned(),
            before,
            after,
            generation: None,
            interrupts: false,
            rebalances: false,
            error: ErrorCode::None,
        })
    }
}

/// A generation begins, or a KIP-848 group is converted to a classic one.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupGeneration {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The generation.
    pub generation: i32,
    /// Its members, ascending. All other members are removed.
    pub members: Vec<String>,
    /// The topics they subscribe to, ascending, as far as the coordinator can decode the subscriptions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<TopicId>,
}

/// The members of a new generation get their JoinGroup responses.
///
/// The releases without this event respond as soon as the generation begins, and do not store its number.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupJoined {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The generation.
    pub generation: i32,
    /// The offset after the record with the generation's number.
    pub end: i64,
}

/// The leader's SyncGroup with the assignment, or a rejected SyncGroup.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupSync {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The sender.
    pub member: String,
    /// Its `group.instance.id`, as sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instance: Option<String>,
    /// The generation, as sent.
    pub generation: i32,
    /// NONE, or the reason for rejection.
    #[serde(default = "no_error", skip_serializing_if = "is_none")]
    pub error: ErrorCode,
}

/// Who has which partitions in one generation of a classic group of consumers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupAssignment {
    /// The group.
    pub group: String,
    /// The generation.
    pub generation: i32,
    /// The clients with partitions, by member id. Topics that the coordinator does not know are left out.
    pub members: Vec<Target>,
}

/// The assignment in the leader's accepted SyncGroup. It follows the [`GroupSync`], and precedes the append.
///
/// There is no such event if the members are not consumers, or if the assignment cannot be decoded.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupAssign {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The assignment.
    pub assignment: GroupAssignment,
}

/// The assignments of classic groups that a coordinator has found in its log. It follows every [`GroupLoad`].
///
/// The releases without this event also lack the rules `assignment.next-epoch`, `group.one-assignment` and
/// `member.static-return`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupOwners {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// By group name, the assignments that give out any partition.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub assignments: Vec<GroupAssignment>,
}

/// The leader's assignment is committed, and sent to the members.
///
/// The event also occurs for a single member, if its SyncGroup reached a new coordinator before the loaded log was
/// committed. `end` is then the end of that log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupStable {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The generation of the assignment.
    pub generation: i32,
    /// The offset after the record with the assignment.
    pub end: i64,
}

/// Members leave, or their sessions expire.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupRemove {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// Their member ids, ascending.
    pub members: Vec<String>,
    /// The new group epoch, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_epoch: Option<i32>,
}

/// An OffsetCommit.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct OffsetCommit {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The member id, as sent; empty for non-members.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub member: String,
    /// Its `group.instance.id`, as sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instance: Option<String>,
    /// The member epoch or generation, as sent; negative for non-members.
    pub epoch: i32,
    /// NONE, or the reason for rejection.
    #[serde(default = "no_error", skip_serializing_if = "is_none")]
    pub error: ErrorCode,
    /// The offsets to store, ascending; empty if rejected.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub offsets: Vec<GroupOffset>,
}

/// A coordinator responds to an OffsetFetch.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct OffsetFetch {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The log end offset at the time of the lookup; all records below it are committed by now.
    pub end: i64,
    /// The offsets returned, ascending.
    pub offsets: Vec<GroupOffset>,
}

/// A coordinator looks up offsets for an OffsetFetch with `require_stable` (KIP-447). The response is an [`OffsetFetch`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct StableFetch {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The offsets to return, ascending.
    pub offsets: Vec<GroupOffset>,
    /// The partitions that get UNSTABLE_OFFSET_COMMIT, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unstable: Vec<TopicPartition>,
}

/// The records stored for a request are committed, and the coordinator sends the response.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupReply {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The offset after the last of these records.
    pub end: i64,
}

/// Offsets are deleted, because they have expired or an administrator requests it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct OffsetDelete {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// The partitions, ascending.
    pub partitions: Vec<TopicPartition>,
}

/// A group is deleted, with its offsets.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupDelete {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
    /// Number of records written for it.
    pub records: i64,
}

/// A step that needs no data except the group's name.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct GroupName {
    /// The partition of the offsets topic.
    pub tp: TopicPartition,
    /// The group.
    pub group: String,
}
