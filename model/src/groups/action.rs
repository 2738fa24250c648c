//! The actions of the model, each an atomic step.
//!
//! A request that is neither lost nor late is sent, received and handled in one step: whatever its sender could do in
//! between, it could also do before sending. Receiving the response is a separate step.

use super::state::{MemberId, PARTITIONS, Set};
pub use crate::rules::Rules;

/// A target assignment: for each partition, the id of its new owner plus 1. 0 means no owner.
///
/// The entries of partitions 0 and 1 are in the lower four bits of the two bytes, and those of 2 and 3 in the upper four.
pub type Target = [u8; 2];

/// The entry of each partition in a target assignment.
pub fn owners(target: Target) -> [u8; PARTITIONS] {
    std::array::from_fn(|p| target[p % 2] >> (4 * (p / 2)) & 15)
}

/// Gives a member a partition that has no owner.
pub(super) fn with_owner(mut target: Target, partition: usize, member: MemberId) -> Target {
    target[partition % 2] |= (member + 1) << (4 * (partition / 2));
    target
}

/// A client's request to the coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Call {
    /// KIP-848: ConsumerGroupHeartbeat, which is also used to join.
    Heartbeat,
    /// Classic: SyncGroup.
    Sync,
    /// OffsetCommit for a partition.
    Commit(u8),
}

/// An action. If a step involves a free choice, that choice is a field of the action. In this model, the choice is the
/// assignment that an assignor computes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// A client outside the group decides to join.
    Enter {
        /// The client.
        member: MemberId,
    },
    /// Classic: a client sends JoinGroup, for the first time or again.
    Join {
        /// The client.
        member: MemberId,
    },
    /// Classic: the rebalance times out, and the group continues with the members that have joined.
    CompleteJoin,
    /// Classic: a client requests its assignment with SyncGroup. The leader's request carries the assignments of all
    /// members.
    Sync {
        /// The client.
        member: MemberId,
        /// The leader's assignment.
        target: Option<Target>,
    },
    /// A client sends a heartbeat. With KIP-848 it reports its partitions, and is told its assignment.
    Heartbeat {
        /// The client.
        member: MemberId,
        /// KIP-848: the assignor's choice, if a new target assignment is due.
        target: Option<Target>,
    },
    /// A client receives a response.
    Receive {
        /// The client.
        member: MemberId,
    },
    /// KIP-848: a client revokes partitions that are no longer assigned to it, and takes the newly assigned ones.
    /// Classic: a client revokes partitions, or notices its new subscription, and decides to join again.
    Reconcile {
        /// The client.
        member: MemberId,
    },
    /// A client leaves.
    Leave {
        /// The client.
        member: MemberId,
    },
    /// A client stops for good, without notice.
    Crash {
        /// The client.
        member: MemberId,
    },
    /// A member's session expires, and the coordinator removes it.
    Expire {
        /// The member.
        member: MemberId,
    },
    /// A client fetches the committed offset of a partition.
    Resume {
        /// The client.
        member: MemberId,
        /// The partition.
        partition: u8,
    },
    /// A client processes the next record of a partition.
    Process {
        /// The client.
        member: MemberId,
        /// The partition.
        partition: u8,
    },
    /// A client commits its position or, if it commits first, the offset after the next record.
    Commit {
        /// The client.
        member: MemberId,
        /// The partition.
        partition: u8,
    },
    /// A client sends a request that is delayed in the network, and stops waiting for it.
    Delay {
        /// The client.
        member: MemberId,
        /// The request.
        call: Call,
    },
    /// The delayed request arrives. Nobody receives the response.
    Arrive {
        /// The client.
        member: MemberId,
        /// The new assignment, if handling the request makes one: see [`Action::Heartbeat`] and [`Action::Sync`].
        target: Option<Target>,
    },
    /// A response is lost.
    Lose {
        /// The client.
        member: MemberId,
    },
    /// The high watermark passes the oldest uncommitted batch.
    Replicate,
    /// The coordinator's broker loses the leadership of the offsets partition.
    Failover {
        /// How many of the uncommitted batches the next leader has.
        keep: u8,
    },
    /// The new coordinator has loaded the log.
    Load,
    /// The committed offsets expire (offsets.retention.minutes), and are removed.
    Retain,
    /// A client changes its subscription.
    Subscribe {
        /// The client.
        member: MemberId,
        /// The partitions of the topics that it leaves out.
        unsubscribed: Set,
    },
    /// [`Action::Delay`] for a leader's SyncGroup, where the assignment depends on what the leader was told.
    DelaySync {
        /// The client.
        member: MemberId,
        /// The leader's assignment.
        target: Target,
    },
    /// An [`Action::Failover`] of which the old coordinator does not learn.
    Depose {
        /// How many of the uncommitted batches the next leader has.
        keep: u8,
    },
    /// [`Action::Resume`] at the deposed coordinator.
    ResumeDeposed {
        /// The client.
        member: MemberId,
        /// The partition.
        partition: u8,
    },
    /// The deposed coordinator handles another request, or a timeout.
    Deposed(DeposedStep),
}

/// What a deposed coordinator can do without committing anything.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DeposedStep {
    /// It responds to a client's heartbeat.
    Heartbeat(MemberId),
    /// Classic: it handles a member's JoinGroup.
    Join(MemberId),
    /// Classic: it responds to a client's SyncGroup.
    Sync(MemberId),
    /// It removes a member whose session has expired.
    Expire(MemberId),
    /// Classic: its rebalance times out.
    CompleteJoin,
}

impl DeposedStep {
    /// The same step of a coordinator that leads.
    pub fn action(self) -> Action {
        match self {
            DeposedStep::Heartbeat(member) => Action::Heartbeat { member, target: None },
            DeposedStep::Join(member) => Action::Join { member },
            DeposedStep::Sync(member) => Action::Sync { member, target: None },
            DeposedStep::Expire(member) => Action::Expire { member },
            DeposedStep::CompleteJoin => Action::CompleteJoin,
        }
    }

    /// The client that sends the request. None for a timeout.
    pub fn sender(self) -> Option<MemberId> {
        match self {
            DeposedStep::Heartbeat(member) | DeposedStep::Join(member) | DeposedStep::Sync(member) => Some(member),
            DeposedStep::Expire(_) | DeposedStep::CompleteJoin => None,
        }
    }
}

impl Action {
    /// The names of all kinds of actions, in the order of [`Action::kind`].
    pub const NAMES: &[&str] = &[
        "enter",
        "join",
        "complete-join",
        "sync",
        "heartbeat",
        "receive",
        "reconcile",
        "leave",
        "crash",
        "expire",
        "resume",
        "process",
        "commit",
        "delay",
        "arrive",
        "lose",
        "replicate",
        "failover",
        "load",
        "retain",
        "subscribe",
        "delay-sync",
        "deposed",
    ];

    /// The same action, except that a coordinator stops instead of being deposed. The rules decide how much of its memory
    /// a state keeps, so comparisons between sets of rules use this.
    pub(crate) fn without_memory(self) -> Action {
        if let Action::Depose { keep } = self { Action::Failover { keep } } else { self }
    }

    /// The index of its kind in [`Action::NAMES`].
    pub fn kind(&self) -> usize {
        match self {
            Action::Enter { .. } => 0,
            Action::Join { .. } => 1,
            Action::CompleteJoin => 2,
            Action::Sync { .. } => 3,
            Action::Heartbeat { .. } => 4,
            Action::Receive { .. } => 5,
            Action::Reconcile { .. } => 6,
            Action::Leave { .. } => 7,
            Action::Crash { .. } => 8,
            Action::Expire { .. } => 9,
            Action::Resume { .. } | Action::ResumeDeposed { .. } => 10,
            Action::Process { .. } => 11,
            Action::Commit { .. } => 12,
            Action::Delay { .. } => 13,
            Action::Arrive { .. } => 14,
            Action::Lose { .. } => 15,
            Action::Replicate => 16,
            Action::Failover { .. } | Action::Depose { .. } => 17,
            Action::Load => 18,
            Action::Retain => 19,
            Action::Subscribe { .. } => 20,
            Action::DelaySync { .. } => 21,
            Action::Deposed(_) => 22,
        }
    }
}

/// Parameters of the steps.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// KIP-848 instead of the classic protocol.
    pub consumer: bool,
    /// Number of clients.
    pub members: u32,
    /// Number of clients, starting with client 0, that share one instance id.
    pub instances: u32,
    /// Number of partitions.
    pub partitions: u32,
    /// Number of records in each partition.
    pub records: u32,
    /// Clients commit before processing.
    pub commit_first: bool,
    /// Clients finish started work on a partition before they revoke it.
    pub orderly: bool,
    /// Maximum number of appended but uncommitted batches.
    pub uncommitted: u32,
    /// The enabled rules.
    pub rules: Rules,
}
