//! The state: the coordinator's memory and log, the clients, and the messages between them.
//!
//! Every number of a state within a bound fits into four bits, so packed states use half a byte for each.

use super::guards::{AWAY, Progress, Round};
use crate::coordinator_log::Deposed;
use crate::nibbles::enumerated;
pub use crate::set::Set;

/// Maximum number of members. A set of them must fit into four bits, like a set of partitions or of records.
pub const MEMBERS: usize = 4;
/// Maximum number of partitions, each in its own topic.
pub const PARTITIONS: usize = 4;
/// Maximum number of records in a partition.
pub const RECORDS: usize = 4;

/// A member, and the client with its id, counted from 0.
pub type MemberId = u8;

enumerated! {
    /// The phase of a classic group.
    Phase {
        /// No members.
        Empty,
        /// Members must rejoin.
        Preparing,
        /// All members have joined, but the leader's assignment is missing.
        Completing,
        /// The members have their assignments.
        Stable,
    }
}

enumerated! {
    /// The progress of a KIP-848 member towards its target assignment.
    Status {
        /// The member has all partitions that are assigned to it in its epoch.
        Stable,
        /// It must revoke partitions, and has not confirmed that yet.
        Unrevoked,
        /// It is waiting for partitions that other members have not released.
        Unreleased,
    }
}

impl From<bellwether_trace::Status> for Status {
    fn from(status: bellwether_trace::Status) -> Self {
        match status {
            bellwether_trace::Status::Stable => Status::Stable,
            bellwether_trace::Status::Unrevoked => Status::Unrevoked,
            bellwether_trace::Status::Unreleased => Status::Unreleased,
        }
    }
}

impl From<Status> for bellwether_trace::Status {
    fn from(status: Status) -> Self {
        match status {
            Status::Stable => Self::Stable,
            Status::Unrevoked => Self::Unrevoked,
            Status::Unreleased => Self::Unreleased,
        }
    }
}

/// A member's state in the coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Member {
    /// Whether it is in the group. If not, all other fields have their defaults.
    pub present: bool,
    /// KIP-848: its member epoch. 0 for a static member that has just replaced another one.
    pub epoch: u8,
    /// KIP-848: its previous member epoch.
    pub previous: u8,
    /// KIP-848: its progress.
    pub status: Status,
    /// The partitions assigned to it.
    pub assigned: Set,
    /// The partitions it must revoke first.
    pub revoking: Set,
    /// KIP-848: for each partition that the member holds, the member epoch in which it got the partition. 0 for other
    /// partitions, and in bounds without records.
    pub since: [u8; PARTITIONS],
    /// KIP-848: whether it is a static member that has left temporarily (epoch -2).
    pub away: bool,
    /// Classic: whether its JoinGroup is waiting for a response.
    pub joined: bool,
    /// Classic: whether its SyncGroup is waiting for a response.
    pub synced: bool,
    /// The partitions of the topics that it does not subscribe to.
    pub unsubscribed: Set,
    /// Classic: the partitions that its last JoinGroup listed as owned (KIP-429).
    pub claimed: Set,
}

impl Member {
    /// The partitions that no other member may have.
    pub fn holds(&self) -> Set {
        self.assigned.union(self.revoking)
    }

    /// KIP-848: the member epoch in which it got this partition, if it holds it.
    pub(super) fn since(&self, partition: u8) -> Option<i32> {
        self.holds().contains(partition).then(|| self.since[usize::from(partition)].into())
    }

    /// KIP-848: the member as the guards see it.
    pub fn progress(&self) -> Progress<Set> {
        let Member { previous, status, assigned, revoking, .. } = *self;
        let epoch = if self.away { AWAY } else { self.epoch.into() };
        Progress { epoch, previous: previous.into(), status, assigned, revoking }
    }

    /// KIP-848: the member with the state that a guard returned. [`AWAY`] is negative and cannot be stored as an epoch,
    /// so the flag `away` stands for it.
    pub(super) fn with(self, progress: Progress<Set>) -> Member {
        let Progress { epoch, previous, status, assigned, revoking } = progress;
        let stored = |epoch| u8::try_from(epoch).unwrap_or(self.epoch);
        let away = epoch == AWAY;
        Member { epoch: stored(epoch), previous: stored(previous), status, assigned, revoking, away, ..self }
    }
}

/// The committed offset of a partition. It also records which member committed it, and in which epoch or generation.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Committed {
    /// The next offset to read; 0 if none is committed.
    pub offset: u8,
    /// The member that committed it, plus 1; 0 for none.
    pub by: u8,
    /// Its epoch or generation at that time.
    pub epoch: u8,
}

/// A group, either in the coordinator's memory or according to a log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Group {
    /// Classic protocol only.
    pub phase: Phase,
    /// Classic: whether the rebalance began with an empty group, so that it only ends by timeout.
    pub initial: bool,
    /// The group epoch, or the generation of a classic group.
    pub epoch: u8,
    /// KIP-848: the group epoch of the target assignment.
    pub target_epoch: u8,
    /// KIP-848: the target owner of each partition, plus 1; 0 for none.
    pub target: [u8; PARTITIONS],
    /// Classic: the leader, plus 1; 0 for none.
    pub leader: u8,
    /// The members, by id.
    pub members: [Member; MEMBERS],
    /// KIP-848: the epoch of each partition's owner, plus 1; 0 if the partition is free.
    pub partition_epoch: [u8; PARTITIONS],
    /// KIP-848: the static members whose place another client has taken in this group epoch.
    pub replaced: Set,
    /// The committed offsets, by partition.
    pub offsets: [Committed; PARTITIONS],
    /// Classic: the number of generations after `epoch` that have begun, but whose assignments were not stored. The
    /// next generation skips their numbers.
    pub skipped: u8,
}

impl Group {
    /// The current members.
    pub fn present(&self) -> Set {
        (0..MEMBERS as u8).filter(|m| self.members[usize::from(*m)].present).fold(Set::default(), Set::with)
    }

    /// The partitions that some member subscribes to, of the first `partitions`.
    pub fn subscribed(&self, partitions: u32) -> Set {
        let all = Set::all(partitions as usize);
        all.minus(self.members.iter().filter(|m| m.present).fold(all, |unread, m| unread.both(m.unsubscribed)))
    }

    /// A member's partitions in the target assignment.
    pub fn target_of(&self, member: MemberId) -> Set {
        (0..PARTITIONS as u8).filter(|p| self.target[usize::from(*p)] == member + 1).fold(Set::default(), Set::with)
    }

    /// Classic: the group as the guards see it.
    pub(super) fn round(&self) -> Round {
        Round { phase: self.phase, generation: self.epoch.into() }
    }

    /// One member.
    pub fn member(&self, member: MemberId) -> &Member {
        &self.members[usize::from(member)]
    }
}

enumerated! {
    /// The state of a client.
    Stage {
        /// It has not joined yet, or has left.
        Out,
        /// It wants to join, and may have sent a request.
        Joining,
        /// Classic: it knows its generation, and is waiting for its assignment.
        Syncing,
        /// It believes that it is a member.
        In,
        /// It has stopped for good.
        Gone,
    }
}

enumerated! {
    /// The kind of a response.
    ReplyKind {
        /// No response.
        Nothing,
        /// To a heartbeat: the member epoch and the assignment.
        Heartbeat,
        /// To a JoinGroup: the generation and, for the leader, the members.
        Joined,
        /// To a SyncGroup: the assignment.
        Synced,
        /// To an OffsetCommit: success.
        Committed,
        /// REBALANCE_IN_PROGRESS: the client must rejoin.
        Rejoin,
        /// FENCED_INSTANCE_ID: another client has the same instance id.
        Fenced,
    }
}

/// A response in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Reply {
    /// The kind of the response.
    pub said: ReplyKind,
    /// Number of batches that must be committed before the coordinator sends it.
    pub wait: u8,
    /// The member epoch, the generation, or the committed offset.
    pub epoch: u8,
    /// The assignment, the members (JoinGroup), or the partition (commit).
    pub set: Set,
}

enumerated! {
    /// The kind of a request.
    RequestKind {
        /// No request.
        Nothing,
        /// A KIP-848 heartbeat; epoch 0 joins.
        Heartbeat,
        /// A SyncGroup.
        Sync,
        /// An OffsetCommit.
        Commit,
    }
}

/// A request to the coordinator. A state stores a request only if it is delayed: see [`Client::late`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Request {
    /// Its kind.
    pub kind: RequestKind,
    /// Its member epoch or generation.
    pub epoch: u8,
    /// For a heartbeat, the client's partitions. For a SyncGroup, the members known to the leader. For a commit, the
    /// partition.
    pub set: Set,
    /// For a commit, the offset.
    pub offset: u8,
    /// For a heartbeat, the partitions of the topics that the client does not subscribe to.
    pub unsubscribed: Set,
    /// For a SyncGroup that [`DelaySync`](super::Action::DelaySync) has sent, the assignment.
    pub target: super::Target,
}

/// A client.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// Its state.
    pub stage: Stage,
    /// The member epoch or generation that it knows; 0 for none.
    pub epoch: u8,
    /// The partitions that it reads.
    pub owned: Set,
    /// KIP-848: the partitions last assigned to it.
    pub given: Set,
    /// Classic: the members to which it must assign partitions, if it is the leader.
    pub list: Set,
    /// The partitions whose committed offsets it has fetched.
    pub resumed: Set,
    /// The partitions whose next record it has committed and may now process, if it commits first.
    pub cleared: Set,
    /// The next offset of each partition.
    pub positions: [u8; PARTITIONS],
    /// The response in flight to it.
    pub reply: Reply,
    /// A delayed request. The client has stopped waiting for it, but it may still arrive.
    pub late: Request,
    /// The partitions of the topics that it does not subscribe to.
    pub unsubscribed: Set,
    /// Whether it has yet to send its subscription. A KIP-848 client that always sends it does not use this.
    pub resubscribes: bool,
    /// Classic: the partitions that it still reads, although its assignment lacks them (KIP-429).
    pub revoking: Set,
}

/// Appended records that may still be lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Batch {
    /// The group's state after these records.
    pub group: Group,
    /// Classic: whether they contain the leader's assignment, which makes the group stable once committed.
    pub assigns: bool,
    /// Classic: the id of the static member whose new member id these records store, plus 1; 0 for none. The member
    /// gets its JoinGroup response when the records are committed.
    pub returns: u8,
    /// Classic: whether an earlier coordinator appended them.
    pub loaded: bool,
}

/// What a deposed coordinator knows about the members.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct DeposedGroup {
    /// The group in its memory, without the offsets.
    pub group: Group,
    /// Whether it has a batch that it will never commit, and that a generation or an assignment must wait for.
    pub is_blocked: bool,
    /// Classic: the clients that have got a new member id from a successor.
    pub renamed: Set,
}

/// What a deposed coordinator reads for OffsetFetch. That is the committed part of its log, so it never changes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct DeposedOffsets {
    /// The offset of each partition.
    pub offsets: [u8; PARTITIONS],
    /// KIP-848: the epoch with which each member may fetch; 0 for none.
    pub epochs: [u8; MEMBERS],
    /// The partitions whose offsets a client with `require_stable` does not get. Only exactly once has such clients.
    pub unstable: Set,
}

/// How much of the bound's budget for faults and client decisions is used.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs, reason = "named as the keys of the bound are")]
pub struct Used {
    pub joins: u8,
    pub leaves: u8,
    pub crashes: u8,
    pub expiries: u8,
    pub timeouts: u8,
    pub failovers: u8,
    pub lost: u8,
    pub late: u8,
    pub retention: u8,
    pub subscriptions: u8,
    pub deposed: u8,
}

/// The state of the model.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// Whether the coordinator has loaded its log, and serves requests.
    pub loaded: bool,
    /// The group in the coordinator's memory.
    pub group: Group,
    /// The group according to the committed part of the log.
    pub committed: Group,
    /// The batches that are appended but not committed, oldest first.
    pub pending: [Batch; 2],
    /// Number of batches in `pending`.
    pub appended: u8,
    /// The clients, by member id.
    pub clients: [Client; MEMBERS],
    /// For each partition, the largest offset that was acknowledged or returned, unless its owner moved it back.
    pub acked: [u8; PARTITIONS],
    /// For each partition, the records that were processed by any client.
    pub processed: [Set; PARTITIONS],
    /// Whether a record was processed twice.
    pub twice: bool,
    /// Whether a commit has moved an offset backwards, although the previous offset came from another member, or from
    /// the same member in another epoch.
    pub went_back: bool,
    /// Whether a commit was accepted for a partition that the coordinator had not assigned to the sender.
    pub stolen: bool,
    /// Whether a member was given a smaller epoch or generation than it had before.
    pub regressed: bool,
    /// The used part of the budget.
    pub used: Used,
    /// A parameter: whether classic clients keep their partitions during a rebalance (KIP-429).
    pub cooperative: bool,
    /// A parameter: whether the members' subscriptions can differ, in topics or in owned partitions.
    pub has_subscriptions: bool,
    /// A deposed coordinator's group, while the bound allows that coordinator another step.
    pub deposed: Deposed<DeposedGroup>,
    /// A deposed coordinator's offsets, if the rules let it return them.
    pub deposed_offsets: Deposed<DeposedOffsets>,
    /// Whether OffsetFetch has returned an older offset than one that was acknowledged or returned before.
    pub stale_read: bool,
    /// A parameter: the number of steps that deposed coordinators may take, apart from OffsetFetch.
    pub deposed_steps: u8,
    /// A parameter: whether the batches that a KIP-848 coordinator loads stay uncommitted.
    pub loads_uncommitted: bool,
}

impl State {
    /// The group according to the whole log.
    pub fn last(&self) -> &Group {
        match self.appended {
            0 => &self.committed,
            n => &self.pending[usize::from(n) - 1].group,
        }
    }

    /// The client with this id.
    pub fn client(&self, member: MemberId) -> &Client {
        &self.clients[usize::from(member)]
    }
}
