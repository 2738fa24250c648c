//! The events of transactions: steps of coordinators, of the partitions that a transaction writes to, and of the group
//! coordinators that store its offsets.
//!
//! A request that only has to be repeated later (CONCURRENT_TRANSACTIONS, a coordinator that is loading) has no event.

use serde::{Deserialize, Serialize};

use crate::{OffsetCommit, TopicPartition};

fn is_false(flag: &bool) -> bool {
    !flag
}

/// A producer id with an epoch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct Producer {
    /// The id.
    pub id: i64,
    /// The epoch.
    pub epoch: i16,
}

/// A partition of a transaction. Coordinators know topics by name only.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnPartition {
    /// The name of the topic.
    pub topic: String,
    /// The index.
    pub partition: i32,
}

/// The phase of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[allow(missing_docs, reason = "Kafka's own names")]
pub enum TxnPhase {
    #[default]
    Empty,
    Ongoing,
    PrepareCommit,
    PrepareAbort,
    CompleteCommit,
    CompleteAbort,
}

/// The refusals that are part of the transaction protocol.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
#[allow(missing_docs, reason = "Kafka's own names")]
pub enum TxnError {
    InvalidProducerIdMapping,
    ProducerFenced,
    InvalidProducerEpoch,
    InvalidTxnState,
    TransactionCoordinatorFenced,
}

/// What a coordinator stores about a transactional id.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnState {
    /// The producer that may use the id.
    pub producer: Producer,
    /// The phase of its transaction.
    pub phase: TxnPhase,
    /// The partitions of the transaction, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub partitions: Vec<TxnPartition>,
    /// The producer id that takes over when the transaction is complete, because the current id has no epochs left.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_id: Option<i64>,
    /// The producer id that the last change has replaced, if the record has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_id: Option<i64>,
    /// The epoch with which a producer may ask for the current one (KIP-360), if the record has it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_epoch: Option<i16>,
}

/// What a coordinator does with a request.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum TxnOutcome {
    /// The coordinator appends this state, and responds once it is committed.
    Stores(TxnState),
    /// The coordinator reports success, because the request repeats one that it has already carried out.
    Repeats,
    /// The coordinator rejects the request.
    Refuses(TxnError),
}

/// A transactional id that a coordinator has found in its log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct LoadedTxn {
    /// The transactional id.
    pub id: String,
    /// Its state.
    pub state: TxnState,
    /// Whether the coordinator writes the markers of the id's transaction again.
    #[serde(default, skip_serializing_if = "is_false")]
    pub resumes: bool,
}

/// A coordinator has read its log, all of which is committed, and starts serving requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnLoad {
    /// Its partition of `__transaction_state`.
    pub tp: TopicPartition,
    /// The leader epoch of `tp`, which is the coordinator epoch.
    pub leader_epoch: i32,
    /// The log end offset up to which it has read.
    pub log_end: i64,
    /// The transactional ids that it has found, sorted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub transactions: Vec<LoadedTxn>,
}

/// InitProducerId with a transactional id.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnInit {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// The transactional id.
    pub id: String,
    /// The id and epoch that the producer has had so far (KIP-360).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub producer: Option<Producer>,
    /// A new epoch, the abort of the open transaction, or a refusal.
    pub outcome: TxnOutcome,
}

/// A producer or a leader asks to add partitions to a transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnAdd {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// The transactional id.
    pub id: String,
    /// The producer in the request.
    pub producer: Producer,
    /// The partitions, ascending; none in a refusal.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub partitions: Vec<TxnPartition>,
    /// The outcome.
    pub outcome: TxnOutcome,
}

/// A coordinator confirms to a leader that partitions are in the open transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnVerify {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// The transactional id.
    pub id: String,
    /// The producer in the request.
    pub producer: Producer,
    /// The confirmed partitions, ascending.
    pub partitions: Vec<TxnPartition>,
}

/// EndTxn.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnEnd {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// The transactional id.
    pub id: String,
    /// The producer in the request.
    pub producer: Producer,
    /// Commit or abort.
    pub commit: bool,
    /// Whether the request uses the protocol before KIP-890.
    #[serde(default, skip_serializing_if = "is_false")]
    pub older: bool,
    /// The outcome.
    pub outcome: TxnOutcome,
}

/// A coordinator appends a state on its own, without a request.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnChange {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// The transactional id.
    pub id: String,
    /// The new state.
    pub state: TxnState,
}

/// A transactional id at its coordinator.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnName {
    /// The coordinator's partition.
    pub tp: TopicPartition,
    /// The transactional id.
    pub id: String,
}

/// A leader is about to ask the coordinator whether a producer may open a transaction in its partition.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnAsk {
    /// The partition.
    pub tp: TopicPartition,
    /// The producer.
    pub producer: Producer,
    /// The number of this verification in the leader epoch, from 1, like Kafka's verification guard. All requests of
    /// one producer id share the number until the guard is used up.
    pub guard: u64,
    /// Whether the request uses the protocol before KIP-890.
    #[serde(default, skip_serializing_if = "is_false")]
    pub older: bool,
}

/// A leader accepts a batch of a transaction. A `produce` event follows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnAppend {
    /// The partition.
    pub tp: TopicPartition,
    /// The producer.
    pub producer: Producer,
    /// If the batch opens the transaction in this partition: the number of the verification that the coordinator has
    /// confirmed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guard: Option<u64>,
    /// Whether the batch opens the transaction without a verification, because
    /// transaction.partition.verification.enable is off.
    #[serde(default, skip_serializing_if = "is_false")]
    pub unverified: bool,
}

/// What a leader does with a marker.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum MarkerOutcome {
    /// The leader appends the marker. A `produce` event follows.
    Appends {
        /// The producer's epoch in this partition from here on.
        epoch: i16,
        /// The marker's timestamp in ms since 1970.
        timestamp: i64,
    },
    /// The leader rejects the marker.
    Refuses(TxnError),
}

/// A leader receives a marker.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnMarker {
    /// The partition.
    pub tp: TopicPartition,
    /// The producer id and the epoch of the marker.
    pub producer: Producer,
    /// The epoch of the coordinator that has sent it.
    pub coordinator_epoch: i32,
    /// Commit or abort.
    pub commit: bool,
    /// Whether the marker uses KIP-890's protocol, in which its epoch is above that of the transaction that it ends.
    #[serde(default, skip_serializing_if = "is_false")]
    pub raised: bool,
    /// Whether the marker comes from an administrator, not from a coordinator (KIP-664).
    #[serde(default, skip_serializing_if = "is_false")]
    pub forced: bool,
    /// The outcome.
    pub outcome: MarkerOutcome,
}

/// A replica forgets producers that have had a marker. A `forget-producers` event follows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnForget {
    /// The partition.
    pub tp: TopicPartition,
    /// The producers have written nothing since this time, in ms since 1970.
    pub since: i64,
}

/// An aborted transaction, as listed in a fetch response.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct AbortedTxn {
    /// The producer id.
    pub producer: i64,
    /// The offset of its first record in the partition.
    pub first_offset: i64,
}

/// The preceding `read` was for a consumer with `read_committed`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnRead {
    /// The partition.
    pub tp: TopicPartition,
    /// The last stable offset in the response.
    pub last_stable: i64,
    /// The aborted transactions in the response, in the order of their markers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub aborted: Vec<AbortedTxn>,
    /// Whether the log is compacted. Compaction may remove aborted transactions from the log, and so from the list.
    #[serde(default, skip_serializing_if = "is_false")]
    pub compacted: bool,
}

/// TxnOffsetCommit: offsets are to be stored as part of a transaction, or are refused.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub struct TxnOffsetCommit {
    /// The producer id.
    pub producer: i64,
    /// The commit.
    #[serde(flatten)]
    pub commit: OffsetCommit,
}
