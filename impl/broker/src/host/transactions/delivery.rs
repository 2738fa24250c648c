//! Delivers a coordinator's markers to the leaders of their partitions, and retries until each is committed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Markers, MetadataImage, TxnReply, TxnRequest};
use bellwether_env::task::JoinSet;
use bellwether_env::time;
use bellwether_trace::{NodeId, TxnPartition};
use bellwether_wire::messages::WriteTxnMarkersResponse;
use bellwether_wire::{ResponseError, ResponseKind};

use super::markers::request_for;
use super::{Coordinator, Transactions, ask};
use crate::warnings;

/// The version of WriteTxnMarkers.
const VERSION: i16 = 1;
/// Pause before markers are sent again.
const PAUSE: Duration = Duration::from_millis(50);

/// Where a partition's marker goes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Route {
    Leader(NodeId),
    Leaderless,
    /// The topic was deleted, and its records with it.
    Deleted,
}

fn route_of(image: &MetadataImage, partition: &TxnPartition) -> Route {
    let state = image.topic_named(&partition.topic).and_then(|topic| topic.partitions.get(&partition.partition));
    state.map_or(Route::Deleted, |state| state.leader.map_or(Route::Leaderless, Route::Leader))
}

/// Runs until the coordinator ends. Each leader gets its markers in a task of its own, so none waits for another.
pub(super) async fn deliver(transactions: Arc<Transactions>, coordinator: Coordinator) {
    let mut deliveries: JoinSet<Option<Markers>> = JoinSet::new();
    let mut next = std::pin::pin!(ask(&coordinator, None, TxnRequest::NextMarkers));
    loop {
        let due = tokio::select! {
            biased;
            Some(left) = deliveries.join_next(), if !deliveries.is_empty() => Vec::from_iter(left.ok().flatten()),
            response = &mut next => {
                let Ok(TxnReply::Markers(due)) = response else { return };
                next.set(ask(&coordinator, None, TxnRequest::NextMarkers));
                due
            }
        };
        for mut markers in due {
            let mut routes: BTreeMap<Route, BTreeSet<TxnPartition>> = BTreeMap::new();
            for partition in std::mem::take(&mut markers.partitions) {
                routes.entry(route_of(&transactions.metadata.image.read(), &partition)).or_default().insert(partition);
            }
            for (route, partitions) in routes {
                let markers = Markers { partitions, ..markers.clone() };
                deliveries.spawn(attempt(transactions.clone(), coordinator.clone(), route, markers));
            }
        }
    }
}

/// Tries once, and reports the partitions that are done. Returns the markers to send again.
async fn attempt(
    transactions: Arc<Transactions>,
    coordinator: Coordinator,
    route: Route,
    mut markers: Markers,
) -> Option<Markers> {
    let partitions = match route {
        Route::Leader(node) => {
            let response = send(&transactions, node, &markers).await;
            take_done(&mut markers, response.unwrap_or_default())
        }
        Route::Leaderless => {
            for TxnPartition { topic, partition } in &markers.partitions {
                let what = format_args!("a transaction cannot end until {topic}-{partition} has a leader");
                warnings::deviation("broker.txn-markers-wait", what);
            }
            Vec::new()
        }
        Route::Deleted => std::mem::take(&mut markers.partitions).into_iter().collect(),
    };
    if !partitions.is_empty() {
        let report = TxnRequest::Marked { id: markers.id.clone(), decision: markers.decision, partitions };
        ask(&coordinator, None, report).await.ok()?;
    }
    if markers.partitions.is_empty() {
        return None;
    }
    time::sleep(PAUSE).await;
    Some(markers)
}

async fn send(transactions: &Transactions, node: NodeId, markers: &Markers) -> Option<WriteTxnMarkersResponse> {
    let (metadata, request) = (&transactions.metadata, request_for(markers));
    if node == metadata.runtime.node() {
        return Some(transactions.write_markers(&request).await);
    }
    // An abandoned request may still arrive. So abandon it only if the broker leads none of the partitions any more,
    // which makes it harmless.
    let replaced = |image: &MetadataImage| markers.partitions.iter().all(|p| route_of(image, p) != Route::Leader(node));
    match transactions.to_leaders.call(metadata, node, VERSION, request.into(), replaced).await? {
        ResponseKind::WriteTxnMarkers(response) => Some(response),
        _ => None,
    }
}

/// Removes the partitions that have their marker, and returns them. Like Kafka, also gives up on partitions that have
/// seen a later producer epoch or coordinator epoch (`TransactionMarkerRequestCompletionHandler`).
fn take_done(markers: &mut Markers, response: WriteTxnMarkersResponse) -> Vec<TxnPartition> {
    let mut done = Vec::new();
    for topic in response.markers.into_iter().flat_map(|marker| marker.topics) {
        for result in topic.partitions {
            let partition = TxnPartition { topic: topic.name.to_string(), partition: result.partition_index };
            match ResponseError::try_from_code(result.error_code) {
                None => done.extend(markers.partitions.take(&partition)),
                Some(error @ (ResponseError::InvalidProducerEpoch | ResponseError::TransactionCoordinatorFenced)) => {
                    tracing::info!(id = ?markers.id, ?partition, ?error, "a marker was refused, and is not sent again");
                    markers.partitions.remove(&partition);
                }
                Some(_) => {}
            }
        }
    }
    done
}
