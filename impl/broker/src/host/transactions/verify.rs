//! A leader's verification request to the coordinator before the first record of a transaction (KIP-890,
//! `AddPartitionsToTxnManager`).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::{MetadataImage, Permit, Verification, by_topic};
use bellwether_env::time;
use bellwether_trace::{Producer, TxnPartition};
use bellwether_wire::messages::add_partitions_to_txn_request::{
    AddPartitionsToTxnTopic, AddPartitionsToTxnTransaction,
};
use bellwether_wire::messages::add_partitions_to_txn_response::AddPartitionsToTxnTopicResult;
use bellwether_wire::messages::{AddPartitionsToTxnRequest, TransactionalId};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes};

use super::{Transactions, fenced_as};
use crate::access::Access;
use crate::host::CoordinatorTopic;
use crate::replica::Replica;

/// The version of AddPartitionsToTxn that leaders send.
const VERSION: i16 = 5;

/// How much of KIP-890 a producer supports, according to the version of its request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TxnProtocol {
    Older,
    /// The older protocol, with the error TRANSACTION_ABORTABLE.
    Abortable,
    /// The producer leaves it to leaders to add partitions.
    Kip890,
}

/// The coordinator's error code for each partition.
type Codes = BTreeMap<TxnPartition, i16>;

impl Transactions {
    /// Gets a permit to append to each of these replicas. Each replica comes with the first sequence number of its
    /// batch, if the batch has one.
    pub(crate) async fn permits(
        &self,
        id: &TransactionalId,
        producer: Producer,
        txn_protocol: TxnProtocol,
        batches: &[(Arc<Replica>, Option<i32>)],
    ) -> Vec<Result<Permit, ResponseError>> {
        let mut permits = self.verify(id, producer, txn_protocol, batches).await;
        // The coordinator adds a partition only after the markers of the previous transaction, so one more attempt is
        // enough.
        let (cancelled, again): (Vec<_>, Vec<_>) = permits
            .iter_mut()
            .zip(batches)
            .filter(|(permit, (replica, _))| permit.is_ok_and(|permit| replica.should_verify_again(&permit)))
            .map(|(permit, batch)| (permit, batch.clone()))
            .unzip();
        if !again.is_empty() {
            let renewed = self.verify(id, producer, txn_protocol, &again).await;
            cancelled.into_iter().zip(renewed).for_each(|(permit, renewed)| *permit = renewed);
        }
        permits
    }

    /// One attempt of [`Transactions::permits`], with a single request to the coordinator.
    async fn verify(
        &self,
        id: &TransactionalId,
        producer: Producer,
        txn_protocol: TxnProtocol,
        batches: &[(Arc<Replica>, Option<i32>)],
    ) -> Vec<Result<Permit, ResponseError>> {
        let verification = match txn_protocol {
            TxnProtocol::Kip890 => Verification::Add,
            _ if self.metadata.runtime.live().text("transaction.partition.verification.enable") == "true" => {
                Verification::Confirm
            }
            _ => Verification::Off,
        };
        let mut permits: Vec<_> =
            batches.iter().map(|(replica, sequence)| replica.permit(producer, *sequence, verification)).collect();
        let mut waiting = Vec::new();
        for (permit, (replica, _)) in permits.iter_mut().zip(batches) {
            if permit.is_ok_and(|permit| permit.needs_verification()) {
                waiting
                    .push((TxnPartition { topic: replica.topic.to_string(), partition: replica.tp.partition }, permit));
            }
        }
        if waiting.is_empty() {
            return permits;
        }
        let partitions: BTreeSet<_> = waiting.iter().map(|(partition, _)| partition).collect();
        let topic = |(name, indexes): (String, _)| {
            AddPartitionsToTxnTopic::default().with_name(StrBytes::from(name).into()).with_partitions(indexes)
        };
        let transaction = AddPartitionsToTxnTransaction::default()
            .with_transactional_id(id.clone())
            .with_producer_id(producer.id.into())
            .with_producer_epoch(producer.epoch)
            .with_verify_only(verification == Verification::Confirm)
            .with_topics(by_topic(partitions).into_iter().map(topic).collect());
        let codes = self.ask_coordinator(&transaction).await;
        for (partition, permit) in waiting {
            let error = match &codes {
                Ok(codes) => codes
                    .get(&partition)
                    .map_or(Some(ResponseError::NetworkException), |code| ResponseError::try_from_code(*code)),
                Err(error) => Some(*error),
            };
            match error {
                Some(ResponseError::TransactionAbortable) if txn_protocol == TxnProtocol::Older => {
                    *permit = Err(ResponseError::InvalidTxnState)
                }
                Some(error) => *permit = Err(fenced_as(false, error)),
                None => {}
            }
        }
        permits
    }

    /// Asks the coordinator. A request to add partitions is repeated for a while if the transactional id is busy.
    async fn ask_coordinator(&self, transaction: &AddPartitionsToTxnTransaction) -> Result<Codes, ResponseError> {
        let (backoff, most) = self.backoff();
        let deadline = time::now() + most.min(self.metadata.request_timeout());
        loop {
            let again = time::now() + backoff;
            let mut codes = Codes::new();
            for topic in self.send(transaction).await? {
                for result in topic.results_by_partition {
                    let partition = TxnPartition { topic: topic.name.to_string(), partition: result.partition_index };
                    codes.insert(partition, result.partition_error_code);
                }
            }
            let busy = codes.values().any(|code| *code == ResponseError::ConcurrentTransactions.code());
            if !busy || transaction.verify_only || time::now() >= deadline {
                return Ok(codes);
            }
            time::sleep_until(again).await;
        }
    }

    async fn send(
        &self,
        transaction: &AddPartitionsToTxnTransaction,
    ) -> Result<Vec<AddPartitionsToTxnTopicResult>, ResponseError> {
        let coordinator =
            |image: &MetadataImage| CoordinatorTopic::Transactions.leader_for(image, &transaction.transactional_id);
        let node = coordinator(&self.metadata.image.read()).ok_or(ResponseError::CoordinatorNotAvailable)?;
        if node == self.metadata.runtime.node() {
            return Ok(self.add_partitions(VERSION, transaction, &Access::default()).await);
        }
        let request = AddPartitionsToTxnRequest::default().with_transactions(vec![transaction.clone()]);
        let replaced = |image: &MetadataImage| coordinator(image) != Some(node);
        match self.to_coordinators.call(&self.metadata, node, VERSION, request.into(), replaced).await {
            Some(ResponseKind::AddPartitionsToTxn(response)) => {
                Ok(response.results_by_transaction.into_iter().flat_map(|result| result.topic_results).collect())
            }
            _ => Err(ResponseError::NetworkException),
        }
    }
}
