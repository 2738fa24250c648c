//! The requests and responses between the nodes of a quorum, independent of their versions on the wire.

use bellwether_trace::{LogEnd, NodeId, QuorumVote, ReplicaKey};
use bellwether_wire::ResponseError;
use bytes::Bytes;

use crate::{Endpoint, Endpoints};

/// A request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum QuorumRequest {
    /// Vote.
    Vote(QuorumVote),
    /// BeginQuorumEpoch, and the voter that it is addressed to.
    Begin(Leadership, ReplicaKey),
    /// EndQuorumEpoch, and the preferred successors, the best one first.
    End(Leadership, Vec<ReplicaKey>),
    /// Fetch.
    Fetch(LogFetch),
    /// FetchSnapshot.
    FetchSnapshot(SnapshotFetch),
    /// AddRaftVoter, RemoveRaftVoter or UpdateRaftVoter, and the sender's epoch.
    Change(VoterChange, i32),
}

/// What a node knows of the current epoch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leadership {
    /// The epoch.
    pub epoch: i32,
    /// Its leader.
    pub leader: Option<NodeId>,
    /// The leader's address.
    pub endpoint: Option<Endpoint>,
}

/// A fetch of the metadata log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogFetch {
    /// The sender.
    pub replica: ReplicaKey,
    /// Its epoch. A broker may send -1, which any leader accepts.
    pub epoch: i32,
    /// The end of its log.
    pub log: LogEnd,
    /// Its high watermark: if the leader's is higher, the leader responds at once (KIP-1166).
    pub high_watermark: i64,
}

impl LogFetch {
    /// Whether the sender is a broker. A broker has no directory id for the log, and gets committed records only.
    pub fn is_brokers(&self) -> bool {
        self.replica.directory == 0
    }
}

/// A fetch of part of a snapshot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SnapshotFetch {
    /// The sender.
    pub replica: ReplicaKey,
    /// Its epoch.
    pub epoch: i32,
    /// The snapshot.
    pub snapshot: LogEnd,
    /// The first byte.
    pub position: i64,
    /// The maximum number of bytes.
    pub max_bytes: i32,
}

/// A change of the voters (KIP-853).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum VoterChange {
    /// An observer that has caught up becomes a voter.
    Add(ReplicaKey, Endpoints),
    /// A voter becomes an observer.
    Remove(ReplicaKey),
    /// A voter has other listeners.
    Update(ReplicaKey, Endpoints),
}

/// A request on its way to another node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumCall {
    /// The destination.
    pub to: Endpoint,
    /// The request.
    pub request: QuorumRequest,
    pub(super) channel: Channel,
    /// The sender's round, by which it recognises a late response.
    pub(super) round: u64,
}

/// What a call is for. Each channel has at most one call of the current round in flight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Channel {
    Voter(NodeId),
    Fetch,
    Change,
}

/// A response.
#[derive(Clone, PartialEq, Debug)]
pub struct QuorumResponse {
    /// The epoch and the leader, as far as the responder knows.
    pub known: Leadership,
    /// The reply to the request, or the error.
    pub answer: Result<QuorumReply, ResponseError>,
}

/// The content of the response to a valid request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum QuorumReply {
    /// The request is accepted.
    Done,
    /// Whether the vote is granted.
    Vote(bool),
    /// The sender's log is a prefix of the leader's.
    Records {
        /// Whole batches that follow it, perhaps none.
        records: Bytes,
        /// The leader's high watermark, -1 before it has committed anything.
        high_watermark: i64,
    },
    /// The logs differ. This is the end of the largest epoch in the leader's log that is at most the sender's last
    /// epoch.
    Diverging(LogEnd),
    /// The sender must fetch this snapshot.
    Snapshot(LogEnd),
    /// The requested part of a snapshot.
    Chunk {
        /// The size of the whole snapshot.
        size: i64,
        /// The part.
        bytes: Bytes,
    },
}
