//! The requests, responses and configuration of a transaction coordinator.

use std::collections::BTreeSet;

use bellwether_trace::{Producer, TxnError, TxnPartition};
use bellwether_wire::ResponseError;

use crate::{HostEffect, Millis};

/// A coordinator's configuration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TransactionConfig {
    /// transaction.max.timeout.ms
    pub max_timeout_ms: i64,
    /// transaction.abort.timed.out.transaction.cleanup.interval.ms
    pub timeout_check_ms: Millis,
    /// transactional.id.expiration.ms
    pub id_expiration_ms: i64,
    /// transaction.remove.expired.transaction.cleanup.interval.ms
    pub expiration_check_ms: Millis,
}

impl Default for TransactionConfig {
    /// Kafka's defaults (`TransactionStateManagerConfig`).
    fn default() -> TransactionConfig {
        TransactionConfig {
            max_timeout_ms: 900_000,
            timeout_check_ms: 10_000,
            id_expiration_ms: 7 * 24 * 3_600_000,
            expiration_check_ms: 3_600_000,
        }
    }
}

/// A request to a coordinator. `id` is the transactional id, and `older` stands for the protocol before KIP-890.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the fields are those of Kafka's requests")]
pub enum TxnRequest {
    /// InitProducerId, with the producer's id and epoch if it has any (KIP-360).
    Init { id: String, timeout_ms: i32, producer: Option<Producer> },
    /// AddPartitionsToTxn or AddOffsetsToTxn.
    Add { id: String, producer: Producer, partitions: BTreeSet<TxnPartition>, older: bool },
    /// A leader asks whether partitions are in the open transaction. The response is [`TxnReply::Missing`].
    Verify { id: String, producer: Producer, partitions: BTreeSet<TxnPartition> },
    /// EndTxn.
    End { id: String, producer: Producer, commit: bool, older: bool },
    /// The host waits for markers to deliver. The response is [`TxnReply::Markers`].
    NextMarkers,
    /// These partitions have committed the marker of [`Markers::decision`], or do not exist.
    Marked { id: String, decision: u64, partitions: Vec<TxnPartition> },
}

impl TxnRequest {
    /// The transactional id, unless the request is for the coordinator as a whole.
    pub fn id(&self) -> Option<&str> {
        match self {
            TxnRequest::Init { id, .. }
            | TxnRequest::Add { id, .. }
            | TxnRequest::Verify { id, .. }
            | TxnRequest::End { id, .. }
            | TxnRequest::Marked { id, .. } => Some(id),
            TxnRequest::NextMarkers => None,
        }
    }

    /// Finds the errors that any broker reports, coordinator or not: INVALID_REQUEST for an empty id, and
    /// INVALID_TRANSACTION_TIMEOUT.
    pub fn check(&self, config: &TransactionConfig) -> Result<(), ResponseError> {
        match self {
            _ if self.id() == Some("") => Err(ResponseError::InvalidRequest),
            TxnRequest::Init { timeout_ms, .. } if !(1..=config.max_timeout_ms).contains(&i64::from(*timeout_ms)) => {
                Err(ResponseError::InvalidTransactionTimeout)
            }
            _ => Ok(()),
        }
    }
}

/// The response to a request that is not refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TxnReply {
    /// The producer continues with this id and epoch.
    Done(Producer),
    /// The host must repeat the request with an unused producer id.
    NeedsProducerId,
    /// The requested partitions that are not in the transaction.
    Missing(BTreeSet<TxnPartition>),
    /// Markers to deliver.
    Markers(Vec<Markers>),
    /// The host's report has been noted.
    Noted,
}

/// The response to a [`TxnRequest`].
pub type TxnResponse = Result<TxnReply, ResponseError>;

/// The effects of a step.
pub type TxnEffect = HostEffect<TxnResponse>;

/// The markers of one decided transaction.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Markers {
    /// The transactional id.
    pub id: String,
    /// The number of the decision, which distinguishes this transaction from later ones of the same id.
    pub decision: u64,
    /// What each partition gets.
    pub marker: TransactionMarker,
    /// The partitions.
    pub partitions: BTreeSet<TxnPartition>,
}

/// The end of a transaction, as its partitions are told.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TransactionMarker {
    /// The producer id, and the epoch of the decision.
    pub producer: Producer,
    /// The epoch of the coordinator.
    pub coordinator_epoch: i32,
    /// Commit or abort.
    pub commit: bool,
    /// The sender of the marker.
    pub source: MarkerSource,
}

/// The sender of a marker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MarkerSource {
    /// A coordinator, in KIP-890's protocol: the marker's epoch is above that of the transaction.
    Coordinator,
    /// A coordinator, in the protocol before KIP-890.
    OlderProtocol,
    /// An administrator who ends a hanging transaction (KIP-664).
    Administrator,
}

/// Groups consecutive partitions of the same topic, as Kafka's messages and records list them.
pub fn by_topic<'a>(partitions: impl IntoIterator<Item = &'a TxnPartition>) -> Vec<(String, Vec<i32>)> {
    let mut topics: Vec<(String, Vec<i32>)> = Vec::new();
    for TxnPartition { topic, partition } in partitions {
        match topics.last_mut() {
            Some((last, indexes)) if last == topic => indexes.push(*partition),
            _ => topics.push((topic.clone(), vec![*partition])),
        }
    }
    topics
}

/// The error code that clients get for a refusal.
pub(crate) fn response_error(error: TxnError) -> ResponseError {
    match error {
        TxnError::InvalidProducerIdMapping => ResponseError::InvalidProducerIdMapping,
        TxnError::ProducerFenced => ResponseError::ProducerFenced,
        TxnError::InvalidProducerEpoch => ResponseError::InvalidProducerEpoch,
        TxnError::TransactionCoordinatorFenced => ResponseError::TransactionCoordinatorFenced,
        _ => ResponseError::InvalidTxnState,
    }
}
