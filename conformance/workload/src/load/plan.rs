//! Plans for clients and operators, as plain data: a failed run can be repeated with parts left out.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use bellwether_trace::NodeId;
use serde::{Deserialize, Serialize};

use bellwether_client::Protocol;

/// The plan of one client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum ClientPlan {
    /// Writes batches to the partitions of a topic in turn.
    Producer {
        /// The topic.
        topic: String,
        /// `acks`: 0, 1, or -1 for all.
        acks: i16,
        /// `enable.idempotence`; only with acks=all.
        idempotent: bool,
        /// Maximum number of records per batch.
        batch: usize,
        /// Average pause between two rounds through the partitions.
        every_ms: u64,
    },
    /// Reads a partition from its start.
    Reader {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
        /// `client.rack`: reads from a follower if the leader names one (KIP-392).
        rack: Option<String>,
    },
    /// Reads as a member of a group, and commits offsets.
    Member(MemberPlan),
}

/// The plan of a group member.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct MemberPlan {
    /// `group.id`.
    pub group: String,
    /// The topic it subscribes to.
    pub topic: String,
    /// `group.protocol`.
    pub protocol: Protocol,
    /// `group.instance.id`.
    pub static_id: Option<String>,
    /// When it joins, counted from the start of the load.
    pub joins_ms: u64,
    /// When it leaves; None for the end of the load.
    pub leaves_ms: Option<u64>,
    /// Whether it commits and leaves the group at the end, or just goes silent.
    pub says_goodbye: bool,
    /// Pause between two commits.
    pub commit_every_ms: u64,
}

/// An operator command.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Command {
    /// Creates a topic.
    CreateTopic {
        /// Its name.
        topic: String,
        /// Number of partitions.
        partitions: i32,
        /// Replication factor.
        replication: i16,
        /// Its configuration.
        configs: BTreeMap<String, String>,
    },
    /// Deletes a topic.
    DeleteTopic {
        /// Its name.
        topic: String,
    },
    /// Reassigns a partition to other replicas.
    Reassign {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
        /// The new replicas, the preferred leader first; None cancels the current reassignment.
        replicas: Option<Vec<NodeId>>,
    },
    /// Elects a leader.
    Elect {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
        /// Elect any replica if there is no leader, instead of the preferred one.
        unclean: bool,
    },
    /// Sets a topic configuration.
    AlterConfig {
        /// The topic.
        topic: String,
        /// The configuration.
        name: String,
        /// None resets it to the default.
        value: Option<String>,
    },
    /// Deletes the oldest records of a partition.
    DeleteRecords {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
        /// Number of newest records to keep.
        keep: u64,
    },
    /// Tries to delete records up to an offset beyond the high watermark. Those records are uncommitted or do not exist
    /// yet, so no cluster may delete them.
    DeleteTooMany {
        /// The topic.
        topic: String,
        /// The partition.
        partition: i32,
        /// Number of offsets beyond the high watermark.
        beyond: u64,
    },
}

impl ClientPlan {
    /// The topic that the client writes or reads.
    pub fn topic(&self) -> &str {
        match self {
            ClientPlan::Producer { topic, .. } | ClientPlan::Reader { topic, .. } => topic,
            ClientPlan::Member(member) => &member.topic,
        }
    }

    /// What reports call such a client.
    pub(super) fn role(&self) -> &'static str {
        match self {
            ClientPlan::Producer { .. } => "producer",
            ClientPlan::Reader { .. } => "reader",
            ClientPlan::Member(_) => "member",
        }
    }

    /// The group and topic of a member; None for other clients.
    pub(super) fn group(&self) -> Option<(&str, &str)> {
        match self {
            ClientPlan::Member(member) => Some((&member.group, &member.topic)),
            _ => None,
        }
    }
}

/// The hash of a plan. It seeds the client's random numbers, so a change to a plan's fields changes every simulation.
pub(super) fn hash(plan: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    plan.hash(&mut hasher);
    hasher.finish()
}

/// Groups with members of both protocols.
pub(super) fn groups_of_both_protocols(plans: &[ClientPlan]) -> Vec<&str> {
    let members = plans.iter().filter_map(|plan| match plan {
        ClientPlan::Member(member) => Some((&*member.group, member.protocol)),
        _ => None,
    });
    let mut protocols: BTreeMap<&str, Protocol> = BTreeMap::new();
    members
        .filter(|(group, protocol)| *protocols.entry(group).or_insert(*protocol) != *protocol)
        .map(|(group, _)| group)
        .collect()
}
