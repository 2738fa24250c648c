//! The events of the controller quorum: elections, replication of the metadata log, snapshots and changes of voters.
//!
//! An event is written before its step changes the disk, so a crash may undo it. The exceptions are `quorum-store` and
//! `quorum-flush`, which report what the disk has. A step that changes nothing, such as an idle fetch, has no event.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

use crate::{NodeId, TopicId};

/// A node with one of its disks (KIP-853). Written as `2`, or with a directory id as `2:uYXPdA6USiaTlv1rSy06tQ`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct ReplicaKey {
    /// The node.
    pub id: NodeId,
    /// The id of its data directory. Voters from `controller.quorum.voters` have 0, which stands for any directory.
    pub directory: u128,
}

impl fmt::Display for ReplicaKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.directory {
            0 => write!(f, "{}", self.id),
            directory => write!(f, "{}:{}", self.id, TopicId(directory)),
        }
    }
}

impl Serialize for ReplicaKey {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for ReplicaKey {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let text = String::deserialize(d)?;
        let (id, TopicId(directory)) = match text.split_once(':') {
            Some((id, directory)) => (id, directory.parse().map_err(D::Error::custom)?),
            None => (text.as_str(), TopicId(0)),
        };
        Ok(ReplicaKey { id: id.parse().map_err(D::Error::custom)?, directory })
    }
}

/// The end of a log or of a snapshot. Elections compare logs by epoch, and then by offset.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct LogEnd {
    /// The epoch of the last record, 0 if there is none.
    pub epoch: i32,
    /// The offset after the last record.
    pub offset: i64,
}

/// What a node keeps on disk about elections: Kafka's `quorum-state`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Election {
    /// The latest epoch that the node knows.
    pub epoch: i32,
    /// The leader of that epoch, if known.
    pub leader: Option<NodeId>,
    /// The candidate that has the node's vote in that epoch.
    pub voted: Option<ReplicaKey>,
}

/// A node's role in its epoch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum QuorumRole {
    /// The node knows no leader.
    Unattached,
    /// The node asks for pre-votes (KIP-996).
    Prospective,
    /// The node asks for votes.
    Candidate,
    /// The node appends to the log, and serves fetches.
    Leader,
    /// The node fetches from the leader, as a voter or as an observer.
    Follower,
    /// The node led this epoch, and has stopped leading.
    Resigned,
}

/// A controller has recovered its part of the quorum. Everything that it found is flushed.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumStart {
    /// The node and its directory. A node that has not joined a cluster yet draws a new directory id at each start.
    pub replica: ReplicaKey,
    /// The election state that it starts with.
    pub election: Election,
    /// Resigned if the node was the leader, follower if it knows another leader, and unattached otherwise.
    pub role: QuorumRole,
    /// The end of its log.
    pub log: LogEnd,
    /// The end of its latest snapshot, or 0.
    pub high_watermark: i64,
    /// The voters according to that snapshot or, failing that, the voters that the node was formatted or configured
    /// with. May be empty.
    pub voters: Vec<ReplicaKey>,
    /// The batches after that snapshot that name the voters, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<QuorumVoters>,
}

/// A batch that names the voters.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumVoters {
    /// The offset after the batch.
    pub end: i64,
    /// The voters from that batch on.
    pub voters: Vec<ReplicaKey>,
}

/// A step that is fully described by its epoch.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumEpoch {
    /// The node's epoch after the step.
    pub epoch: i32,
}

/// A message tells a node of a later epoch, or of the leader of its current epoch.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumLearn {
    /// The epoch.
    pub epoch: i32,
    /// The leader, whose follower the node becomes. Without one it is unattached.
    pub leader: Option<NodeId>,
}

/// A node grants a vote or a pre-vote. Refusals have no event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumVote {
    /// The sender of the request.
    pub candidate: ReplicaKey,
    /// The voter that the request is addressed to.
    pub voter: ReplicaKey,
    /// The epoch of the candidate and the voter. A pre-vote does not raise it.
    pub epoch: i32,
    /// The end of the candidate's log.
    pub log: LogEnd,
    /// Whether it is a pre-vote, which binds nobody.
    pub pre_vote: bool,
}

/// A node has the votes or pre-votes of a majority.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumWin {
    /// Its epoch after the step.
    pub epoch: i32,
    /// The voters that it counted, ascending.
    pub votes: Vec<NodeId>,
}

/// A leader appends a batch. It holds the decisions that the node has recorded since its previous batch.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumAppend {
    /// The end of its log afterwards.
    pub log: LogEnd,
    /// The voters from this batch on, if it names them. It may add or remove one voter, repeat the same voters, or add
    /// directory ids to the configured ones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voters: Option<Vec<ReplicaKey>>,
}

/// A step that concerns a log up to some point.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumPrefix {
    /// The end of that part of the log.
    pub log: LogEnd,
}

/// A leader accepts another controller's fetch, and records how much of the log the sender has. Only the sender's first
/// fetch, and each fetch from a higher offset, has an event.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumFetch {
    /// The sender, a voter or an observer.
    pub replica: ReplicaKey,
    /// The epoch in the request.
    pub epoch: i32,
    /// The end of the sender's log.
    pub log: LogEnd,
}

/// A follower acts on its leader's response.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct QuorumFetched {
    /// The epoch of the leader that sent the response.
    pub epoch: i32,
    /// The end of the follower's log afterwards.
    pub log: LogEnd,
    /// Its high watermark afterwards.
    pub high_watermark: i64,
}
