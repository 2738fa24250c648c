//! The state: the nodes, late messages, and the history that the invariants need.

use bellwether_trace::{LogEnd, QuorumRole as Role};

use super::election_state::ElectionState;
use super::log::{Log, RECORDS, Voters};
use crate::nibbles::enumerated;
use crate::set::Set;

/// The maximum number of nodes.
pub const NODES: usize = 5;
/// The maximum number of delayed messages.
pub const LATE: usize = 2;
/// The last epoch that fits a packed state.
pub const LAST_EPOCH: i32 = 15;
/// Replaces a candidate's id in stored votes when that candidate loses its disk. With a new disk the node is a
/// different replica, so the votes for the old replica must not count for it.
pub const GONE: u8 = NODES as u8;

/// A controller node, voter or observer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// Its role and election state. Between steps, the election state is on disk.
    pub standing: ElectionState<u8, u8>,
    /// Its log.
    pub log: Log,
    /// The log is on disk below this offset.
    pub flushed: u8,
    /// It knows that the records below this offset are committed.
    pub high_watermark: u8,
    /// The records below this offset exist only as a snapshot.
    pub snapshot: u8,
    /// Follower only: whether its leader has responded to one of its fetches.
    pub fetched: bool,
    /// The voters whose votes a candidate has, or whose pre-votes a prospective voter has.
    pub votes: Set,
    /// Leader only: the offset of each replica's last fetch. An offset at or below the high watermark no longer
    /// matters, and is stored as 0.
    pub matched: [u8; NODES],
    /// The number of records of earlier epochs that the node has replayed. None unless it is an active controller.
    pub replayed: Option<u8>,
    /// It has lost its first disk.
    pub new_disk: bool,
    /// It has stopped for good.
    pub stopped: bool,
    /// The nodes that its messages never reach.
    pub cut: Set,
    /// For the invariants only: the epoch and the candidate of the last vote that the node sent. It survives a crash,
    /// and is cleared when the node leaves that epoch.
    pub ballot: Option<(u8, u8)>,
}

impl Node {
    /// Whether it has this role.
    pub fn is(&self, role: Role) -> bool {
        self.standing.role == role
    }

    /// Its epoch.
    pub fn epoch(&self) -> u8 {
        self.standing.epoch as u8
    }

    /// The offset of a leader's first record.
    pub fn epoch_start(&self) -> i64 {
        self.log.epoch_end(self.standing.epoch - 1).offset
    }

    /// Sets the election state. If the role or the epoch changes, the node forgets the state of its old role.
    pub(super) fn enter(&mut self, standing: ElectionState<u8, u8>) {
        if (standing.role, standing.epoch) != (self.standing.role, self.standing.epoch) {
            self.forget_role();
        }
        self.standing = standing;
        self.ballot = self.ballot.filter(|(epoch, _)| *epoch >= self.epoch());
    }

    pub(super) fn forget_role(&mut self) {
        (self.fetched, self.votes, self.matched, self.replayed) = Default::default();
    }
}

enumerated! {
    /// The kinds of messages: first the requests, then the responses.
    Body {
        /// Asks for a pre-vote.
        PreVote,
        /// Asks for a vote.
        Vote,
        /// BeginQuorumEpoch or EndQuorumEpoch.
        Announce,
        /// Asks for records.
        Fetch,
        /// Has only the sender's epoch and leader. This is a refusal, or the response to BeginQuorumEpoch or
        /// EndQuorumEpoch.
        Plain,
        /// Grants a pre-vote.
        PreVoted,
        /// Grants a vote.
        Voted,
        /// Has any number of records, and the high watermark.
        Records,
        /// Has the point of divergence.
        Diverging,
        /// Has a whole snapshot.
        Snapshot,
    }
}

impl Body {
    /// Whether it is a request.
    pub fn is_request(self) -> bool {
        self <= Body::Fetch
    }

    /// Whether it is a leader's response to a fetch.
    pub fn is_fetched(self) -> bool {
        self >= Body::Records
    }
}

/// A request or a response. Fields that its kind does not use have their default values.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Message {
    /// Its kind.
    pub body: Body,
    /// The sender.
    pub from: u8,
    /// The receiver.
    pub to: u8,
    /// The sender's epoch.
    pub epoch: i32,
    /// In responses and announcements: the leader of that epoch, if the sender knows it.
    pub leader: Option<u8>,
    /// In a request, the end of the sender's log. In a response with records, the same value from the fetch. In a
    /// diverging response, the point of divergence.
    pub end: LogEnd,
    /// In a request for a vote: whether it is addressed to the receiver's new disk, if the receiver has one.
    pub new_disk: bool,
    /// The leader's log, up to the last record or the snapshot that it sends.
    pub log: Log,
    /// The leader's high watermark.
    pub high_watermark: u8,
}

/// An event that an invariant needs to know about, but that would leave no other mark in later states.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Incident {
    /// A second node won an epoch.
    SecondLeader,
    /// A replica voted for a second candidate in an epoch.
    SecondVote,
    /// A node wrote another record with the epoch and offset of one that it had lost.
    Rewritten,
    /// A decision was committed although a later controller had become active.
    StaleWrite,
    /// A node became a candidate while a majority still followed a leader.
    Disturbed,
    /// A follower installed a snapshot.
    Installed,
}

/// What has happened so far. Only the invariants read it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct History {
    /// The record that was first committed at each offset.
    pub committed: Log,
    /// For each committed record, the epoch of the leader that committed it.
    pub committed_in: [u8; RECORDS],
    /// The voters according to the leader that committed the last record.
    pub committed_by: Voters,
    /// The epochs that have had a leader, as bits.
    pub led: u16,
    /// The latest epoch that has had an active controller.
    pub writer: u8,
    /// The incidents, by number.
    pub incidents: Set,
}

impl History {
    /// Whether this has happened.
    pub fn has(&self, incident: Incident) -> bool {
        self.incidents.contains(incident as u8)
    }

    pub(super) fn note(&mut self, incident: Incident, happens: bool) {
        if happens {
            self.incidents = self.incidents.with(incident as u8);
        }
    }
}

/// How much of each budget is used.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs, reason = "the fields of the bound")]
pub struct Used {
    pub elections: u8,
    pub records: u8,
    pub changes: u8,
    pub snapshots: u8,
    pub resigns: u8,
    pub crashes: u8,
    pub lost: u8,
    pub late: u8,
}

/// A state of the quorum. At first, all nodes are unattached in epoch 0 and have empty logs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    /// The first voters, then the observers. The rest is unused.
    pub nodes: [Node; NODES],
    /// Messages on their way.
    pub late: [Option<Message>; LATE],
    /// What has happened so far.
    pub history: History,
    /// How much of each budget is used.
    pub used: Used,
    /// Whether faults have stopped. From then on there are only steps of recovery, which use no budgets and keep no
    /// history.
    pub calm: bool,
}

impl State {
    /// A node.
    pub fn node(&self, node: u8) -> &Node {
        &self.nodes[usize::from(node)]
    }

    pub(super) fn node_mut(&mut self, node: u8) -> &mut Node {
        &mut self.nodes[usize::from(node)]
    }

    /// Whether messages get from one node to another.
    pub fn reaches(&self, from: u8, to: u8) -> bool {
        !self.node(from).stopped && !self.node(to).stopped && !self.node(from).cut.contains(to)
    }

    /// Whether messages get through in both directions.
    pub fn talk(&self, a: u8, b: u8) -> bool {
        self.reaches(a, b) && self.reaches(b, a)
    }

    /// Whether a node has lost its disk.
    pub fn is_wiped(&self) -> bool {
        self.nodes.iter().any(|node| node.new_disk)
    }
}
