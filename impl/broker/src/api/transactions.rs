//! Requests to transaction coordinators, from producers, leaders and administrators.

use std::collections::BTreeSet;

use bellwether_core::{TransactionFilter, TxnReply, TxnRequest};
use bellwether_trace::{Producer, TxnPartition};
use bellwether_wire::ResponseError;
use bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnTransaction;
use bellwether_wire::messages::add_partitions_to_txn_response::AddPartitionsToTxnResult;
use bellwether_wire::messages::describe_transactions_response::TransactionState;
use bellwether_wire::messages::{
    AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, AddPartitionsToTxnRequest, AddPartitionsToTxnResponse,
    DescribeTransactionsRequest, DescribeTransactionsResponse, EndTxnRequest, EndTxnResponse, ListTransactionsRequest,
    ListTransactionsResponse, TransactionalId,
};

use super::Api;
use crate::clock::wall_ms;
use crate::host::{CoordinatorTopic, Transactions, fenced_as};
use crate::net::RequestContext;

/// From this version on, EndTxn raises the epoch and returns it (KIP-890).
const END_RAISES: i16 = 5;

/// AddPartitionsToTxn.
pub(super) async fn add_partitions(
    api: &Api,
    context: &RequestContext,
    request: AddPartitionsToTxnRequest,
) -> AddPartitionsToTxnResponse {
    let (version, mut response) = (context.version, AddPartitionsToTxnResponse::default());
    if version < Transactions::ADD_FROM_LEADERS {
        let only = AddPartitionsToTxnTransaction::default()
            .with_transactional_id(request.v3_and_below_transactional_id)
            .with_producer_id(request.v3_and_below_producer_id)
            .with_producer_epoch(request.v3_and_below_producer_epoch)
            .with_topics(request.v3_and_below_topics);
        response.results_by_topic_v3_and_below = api.transactions.add_partitions(version, &only, &context.access).await;
    }
    for asked in request.transactions {
        let results = api.transactions.add_partitions(version, &asked, &context.access).await;
        let row = AddPartitionsToTxnResult::default().with_transactional_id(asked.transactional_id);
        response.results_by_transaction.push(row.with_topic_results(results));
    }
    response
}

/// AddOffsetsToTxn: adds the group's partition of `__consumer_offsets`.
pub(super) async fn add_offsets(api: &Api, version: i16, request: &AddOffsetsToTxnRequest) -> AddOffsetsToTxnResponse {
    let offsets = CoordinatorTopic::Offsets;
    let partition = TxnPartition {
        topic: offsets.name().to_owned(),
        partition: offsets.partition_for(&api.metadata, &request.group_id),
    };
    let add = TxnRequest::Add {
        id: request.transactional_id.to_string(),
        producer: Producer { id: request.producer_id.0, epoch: request.producer_epoch },
        partitions: [partition].into(),
        older: true,
    };
    let error = api.transactions.ask_when_idle(&add).await.err();
    AddOffsetsToTxnResponse::default().with_error_code(error.map_or(0, |error| fenced_as(version >= 2, error).code()))
}

/// EndTxn. Responds when the decision is committed, before the markers are written.
pub(super) async fn end(api: &Api, version: i16, request: &EndTxnRequest) -> EndTxnResponse {
    let (id, older) = (request.transactional_id.to_string(), version < END_RAISES);
    let producer = Producer { id: request.producer_id.0, epoch: request.producer_epoch };
    let response = EndTxnResponse::default();
    match api.transactions.ask(&TxnRequest::End { id, producer, commit: request.committed, older }).await {
        Ok(TxnReply::Done(next)) if !older => response.with_producer_id(next.id.into()).with_producer_epoch(next.epoch),
        Ok(_) => response,
        Err(error) => response.with_error_code(fenced_as(version >= 2, error).code()),
    }
}

/// ListTransactions (KIP-664).
pub(super) fn list(api: &Api, request: &ListTransactionsRequest) -> ListTransactionsResponse {
    let response = ListTransactionsResponse::default();
    let mut seen = BTreeSet::new();
    let unknown =
        request.state_filters.iter().filter(|state| !TransactionFilter::is_state(state) && seen.insert(*state));
    match TransactionFilter::new(request, wall_ms()).and_then(|filter| api.transactions.list(&filter)) {
        Ok(listed) => response.with_transaction_states(listed).with_unknown_state_filters(unknown.cloned().collect()),
        Err(error) => response.with_error_code(error.code()),
    }
}

/// DescribeTransactions (KIP-664).
pub(super) fn describe(api: &Api, request: &DescribeTransactionsRequest) -> DescribeTransactionsResponse {
    // Describe a transaction that has partitions only once, even if its id is repeated: a small request must not cause
    // a response of gigabytes.
    let mut listed = BTreeSet::new();
    let state = |id: &TransactionalId| {
        if listed.contains(id) {
            return None;
        }
        let found = if id.is_empty() { Err(ResponseError::InvalidRequest) } else { api.transactions.describe(id) };
        let state = found.unwrap_or_else(|error| {
            TransactionState::default().with_error_code(error.code()).with_transactional_id(id.clone())
        });
        listed.extend((!state.topics.is_empty()).then(|| id.clone()));
        Some(state)
    };
    DescribeTransactionsResponse::default()
        .with_transaction_states(request.transactional_ids.iter().filter_map(state).collect())
}
