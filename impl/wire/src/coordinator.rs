//! The records that a group coordinator writes to `__consumer_offsets`: Kafka's own keys and values
//! (`group-coordinator/src/main/resources/common/message`), each as a [`GroupRecord`]. Likewise, a
//! [`TransactionRecord`] is what a transaction coordinator writes to `__transaction_state`, and `share` has those of
//! `__share_group_state`.
//!
//! A key begins with the record's type, a value with its version. Like Kafka, we skip unknown types
//! ([`GroupRecord::Other`]); the records of streams groups are among them.

mod codec;
mod consumer_protocol;
mod embedded;
pub mod latest_generation;
pub mod older_commits;
mod reader;
mod records;
mod share;
#[cfg(test)]
mod tests;
mod transaction;
mod writer;

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use uuid::Uuid;

pub use embedded::{ConsumerAssignment, Partitions, Subscription};
pub use share::{ShareKey, ShareRecord, ShareSnapshot, ShareUpdate, StateBatch};
pub use transaction::{TransactionRecord, TransactionTopic, TransactionValue};

pub(crate) use reader::Reader;
pub(crate) use writer::Writer;

pub(crate) type Result<T> = std::result::Result<T, GroupRecordError>;

/// Partitions by topic id.
pub type Assignment = BTreeMap<Uuid, BTreeSet<i32>>;

/// Why a coordinator's record cannot be read or written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
pub enum GroupRecordError {
    /// Truncated, or with a length that does not match the bytes.
    #[error("a coordinator's record is malformed: {0}")]
    Malformed(&'static str),
    /// A string is too long for a record.
    #[error("a string of {0} bytes does not fit into a coordinator's record")]
    TooLong(usize),
    /// The version of a value is newer than this code.
    #[error("a coordinator's record of type {0} has version {1}, which is unknown")]
    Version(i16, i16),
}

/// A committed offset (`OffsetCommitValue`).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OffsetValue {
    /// The offset to read next.
    pub offset: i64,
    /// The leader epoch of the last record that was read, -1 if unknown.
    pub leader_epoch: i32,
    /// Free text from the client.
    pub metadata: String,
    /// When it was committed, in ms since 1970.
    pub commit_timestamp: i64,
    /// When it expires, in ms since 1970; -1 if the broker's retention applies.
    pub expire_timestamp: i64,
    /// The topic's id, zero if the client did not send it.
    pub topic_id: Uuid,
}

/// A classic group at a generation (`GroupMetadataValue`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct GroupMetadataValue {
    /// `consumer`, `connect`, …; empty for none.
    pub protocol_type: String,
    /// The generation.
    pub generation: i32,
    /// The chosen protocol, `None` while the group is empty.
    pub protocol: Option<String>,
    /// The leader's member id.
    pub leader: Option<String>,
    /// When the group entered its state, in ms since 1970; -1 if unknown.
    pub current_state_timestamp: i64,
    /// The members.
    pub members: Vec<ClassicMemberValue>,
    /// The highest generation that has begun, if that is a later one than `generation`. Kafka lacks this field.
    pub latest_generation: Option<i32>,
}

/// A member of a classic group.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClassicMemberValue {
    /// Its id.
    pub member_id: String,
    /// Its group.instance.id, if it is static.
    pub group_instance_id: Option<String>,
    /// `client.id`.
    pub client_id: String,
    /// Where it connected from.
    pub client_host: String,
    /// In ms; -1 if unknown (version 0).
    pub rebalance_timeout: i32,
    /// In ms.
    pub session_timeout: i32,
    /// Its metadata for the chosen protocol.
    pub subscription: Bytes,
    /// What the leader assigned to it.
    pub assignment: Bytes,
}

/// What a member of a consumer group reported about itself (`ConsumerGroupMemberMetadataValue`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct MemberMetadataValue {
    /// Its group.instance.id, if it is static.
    pub instance_id: Option<String>,
    /// `client.rack`.
    pub rack_id: Option<String>,
    /// `client.id`.
    pub client_id: String,
    /// Where it connected from.
    pub client_host: String,
    /// Topics, ascending.
    pub subscribed_topic_names: Vec<String>,
    /// A pattern for topics.
    pub subscribed_topic_regex: Option<String>,
    /// In ms.
    pub rebalance_timeout_ms: i32,
    /// The assignor that it requests, `None` for the broker's default.
    pub server_assignor: Option<String>,
    /// What it sent in its JoinGroup, if it uses the classic protocol.
    pub classic: Option<ClassicMemberMetadata>,
}

/// A member of a consumer group that uses the classic protocol.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ClassicMemberMetadata {
    /// In ms.
    pub session_timeout_ms: i32,
    /// Protocol names and its metadata for them, the preferred one first.
    pub protocols: Vec<(String, Bytes)>,
}

/// The state of a member of a consumer group (`ConsumerGroupCurrentMemberAssignmentValue`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CurrentAssignmentValue {
    /// The member epoch.
    pub member_epoch: i32,
    /// The previous member epoch.
    pub previous_member_epoch: i32,
    /// 0 stable, 1 has partitions to revoke, 2 waits for partitions that other members still have, 127 unknown.
    pub state: i8,
    /// Its partitions.
    pub assigned: Assignment,
    /// The partitions that it must revoke first.
    pub pending_revocation: Assignment,
}

/// What a member of a share group reported about itself (`ShareGroupMemberMetadataValue`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ShareMemberValue {
    /// `client.rack`.
    pub rack_id: Option<String>,
    /// `client.id`.
    pub client_id: String,
    /// Where it connected from.
    pub client_host: String,
    /// Topics, ascending.
    pub subscribed_topic_names: Vec<String>,
}

/// The state of a member of a share group (`ShareGroupCurrentMemberAssignmentValue`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ShareAssignmentValue {
    /// The member epoch.
    pub member_epoch: i32,
    /// The previous member epoch.
    pub previous_member_epoch: i32,
    /// Always 0, for stable: a member of a share group has nothing to revoke.
    pub state: i8,
    /// Its partitions.
    pub assigned: Assignment,
}

/// The partitions for which a share group has a state at the share coordinators
/// (`ShareGroupStatePartitionMetadataValue`). Each topic has its id and its name.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SharePartitionsValue {
    /// The partitions whose state is being initialised.
    pub initializing_topics: Vec<(Uuid, String, BTreeSet<i32>)>,
    /// The partitions that may be assigned.
    pub initialized_topics: Vec<(Uuid, String, BTreeSet<i32>)>,
    /// The topics whose states are being deleted.
    pub deleting_topics: Vec<(Uuid, String)>,
}

/// One record. A value of `None` is a tombstone: it deletes what the key names.
///
/// The list of records grows with the protocol, so a `match` needs a wildcard.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the fields are the key's, as Kafka names them")]
pub enum GroupRecord {
    /// Types 0 and 1: a committed offset.
    OffsetCommit { group: String, topic: String, partition: i32, value: Option<OffsetValue> },
    /// Type 2: a classic group.
    GroupMetadata { group: String, value: Option<GroupMetadataValue> },
    /// Type 3: a consumer group's epoch, and a hash of the metadata of its topics.
    ConsumerGroupMetadata { group: String, value: Option<(i32, i64)> },
    /// Type 5: a member.
    MemberMetadata { group: String, member: String, value: Option<MemberMetadataValue> },
    /// Type 6: the epoch of the target assignment.
    TargetAssignmentEpoch { group: String, value: Option<i32> },
    /// Type 7: a member's target assignment.
    TargetAssignment { group: String, member: String, value: Option<Assignment> },
    /// Type 8: a member's current assignment.
    CurrentAssignment { group: String, member: String, value: Option<CurrentAssignmentValue> },
    /// Type 10: a member of a share group.
    ShareMember { group: String, member: String, value: Option<ShareMemberValue> },
    /// Type 11: a share group's epoch, and a hash of the metadata of its topics.
    ShareGroupMetadata { group: String, value: Option<(i32, i64)> },
    /// Type 12: the epoch of a share group's target assignment.
    ShareTargetEpoch { group: String, value: Option<i32> },
    /// Type 13: the target assignment of a share group's member.
    ShareTarget { group: String, member: String, value: Option<Assignment> },
    /// Type 14: its current assignment.
    ShareAssignment { group: String, member: String, value: Option<ShareAssignmentValue> },
    /// Type 15: the partitions for which a share group has a state.
    SharePartitions { group: String, value: Option<SharePartitionsValue> },
    /// Type 16: the topics that match a pattern, with the metadata offset and the time (ms since 1970) of the match.
    RegularExpression { group: String, regex: String, value: Option<(BTreeSet<String>, i64, i64)> },
    /// Another type, by its number: skipped.
    Other(i16),
}
