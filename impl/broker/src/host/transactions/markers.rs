//! WriteTxnMarkers: appends markers to the partitions that this broker leads, and waits until they are committed.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bellwether_core::{MarkerSource, Markers, TransactionMarker, by_topic};
use bellwether_env::{task, time};
use bellwether_trace::Producer;
use bellwether_wire::messages::write_txn_markers_request::{WritableTxnMarker, WritableTxnMarkerTopic};
use bellwether_wire::messages::write_txn_markers_response::{
    WritableTxnMarkerPartitionResult, WritableTxnMarkerResult, WritableTxnMarkerTopicResult,
};
use bellwether_wire::messages::{TopicName, WriteTxnMarkersRequest, WriteTxnMarkersResponse};
use bellwether_wire::{ResponseError, StrBytes};
use bytes::Bytes;

use super::Transactions;
use crate::replica::{OFFSETS_TOPIC, ProduceCall, WaitingProduce};

/// The tagged field in which our coordinators send the protocol of a marker's transaction: one byte, 0 or 2 as in
/// transaction.version. They use version 1 of the request, because our released brokers read it, and that version has
/// no field for the protocol. deviation[broker.txn-marker-version]
const PROTOCOL_TAG: i32 = 0x5456;

/// A coordinator's request for these markers.
pub(super) fn request_for(markers: &Markers) -> WriteTxnMarkersRequest {
    let TransactionMarker { producer, coordinator_epoch, commit, source } = markers.marker;
    let topic = |(name, indexes): (String, _)| {
        WritableTxnMarkerTopic::default().with_name(StrBytes::from(name).into()).with_partition_indexes(indexes)
    };
    let protocol = if source == MarkerSource::Coordinator { &[2] } else { &[0] };
    let marker = WritableTxnMarker::default()
        .with_producer_id(producer.id.into())
        .with_producer_epoch(producer.epoch)
        .with_coordinator_epoch(coordinator_epoch)
        .with_transaction_result(commit)
        .with_topics(by_topic(&markers.partitions).into_iter().map(topic).collect())
        .with_unknown_tagged_field(PROTOCOL_TAG, Bytes::from_static(protocol));
    WriteTxnMarkersRequest::default().with_markers(vec![marker])
}

fn marker_in(asked: &WritableTxnMarker) -> TransactionMarker {
    TransactionMarker {
        producer: Producer { id: asked.producer_id.0, epoch: asked.producer_epoch },
        coordinator_epoch: asked.coordinator_epoch,
        commit: asked.transaction_result,
        source: match asked.unknown_tagged_fields.get(&PROTOCOL_TAG).map(|protocol| &protocol[..]) {
            Some([2]) => MarkerSource::Coordinator,
            Some(_) => MarkerSource::OlderProtocol,
            None if asked.transaction_version >= 2 => MarkerSource::Coordinator,
            None => MarkerSource::Administrator,
        },
    }
}

impl Transactions {
    /// Writes the markers, one transaction after the other. The response has a row for each producer id.
    pub(crate) async fn write_markers(&self, request: &WriteTxnMarkersRequest) -> WriteTxnMarkersResponse {
        let deadline = time::now() + self.metadata.request_timeout();
        let mut codes: BTreeMap<i64, BTreeMap<&TopicName, BTreeMap<i32, i16>>> = BTreeMap::new();
        // Kafka cannot build a marker whose producer id or epoch is -1, and fails the whole request.
        let nobody = request.markers.iter().any(|asked| asked.producer_id.0 == -1 || asked.producer_epoch == -1);
        let valid = if nobody { Err(ResponseError::UnknownServerError) } else { Ok(()) };
        for asked in &request.markers {
            let marker = marker_in(asked);
            let mut topics: BTreeMap<&TopicName, BTreeSet<i32>> = BTreeMap::new();
            for topic in asked.topics.iter().filter(|topic| !topic.partition_indexes.is_empty()) {
                topics.entry(&topic.name).or_default().extend(&topic.partition_indexes);
            }
            let waiting = WaitingProduce(Arc::default());
            let call = &waiting.0;
            for (slot, (name, index)) in
                topics.iter().flat_map(|(name, all)| all.iter().map(move |index| (name, *index))).enumerate()
            {
                if let Err(error) = valid.and_then(|()| self.append_marker(name, index, &marker, call, slot)) {
                    call.set(slot, Err(error.into()));
                }
            }
            if time::timeout_at(deadline, call.complete()).await.is_err() {
                waiting.expire();
            }
            let mut outcomes = (0..).map(|slot| match call.take(slot) {
                Some(Ok(_)) => 0,
                Some(Err(refused)) => refused.why.error.code(),
                None => ResponseError::RequestTimedOut.code(),
            });
            for (name, all) in topics {
                codes
                    .entry(marker.producer.id)
                    .or_default()
                    .entry(name)
                    .or_default()
                    .extend(all.into_iter().zip(&mut outcomes));
            }
            if request.markers.len() > 1 {
                task::yield_now().await;
            }
        }
        let partition = |(index, code)| {
            WritableTxnMarkerPartitionResult::default().with_partition_index(index).with_error_code(code)
        };
        let topic = |(name, all): (&TopicName, BTreeMap<i32, i16>)| {
            WritableTxnMarkerTopicResult::default()
                .with_name(name.clone())
                .with_partitions(all.into_iter().map(partition).collect())
        };
        let rows = codes.into_iter().map(|(producer, topics)| {
            WritableTxnMarkerResult::default()
                .with_producer_id(producer.into())
                .with_topics(topics.into_iter().map(topic).collect())
        });
        WriteTxnMarkersResponse::default().with_markers(rows.collect())
    }

    /// Appends one marker. Its acknowledgement goes to `slot` of `call`.
    fn append_marker(
        &self,
        topic: &str,
        index: i32,
        marker: &TransactionMarker,
        call: &Arc<ProduceCall>,
        slot: usize,
    ) -> Result<(), ResponseError> {
        // Like Kafka, return the same error for a partition on other brokers as for one that does not exist.
        let replica =
            self.metadata.replica_by_name(topic, index).map_err(|_| ResponseError::UnknownTopicOrPartition)?;
        if topic != OFFSETS_TOPIC {
            return replica.mark(-1, marker, call, slot).map(drop);
        }
        // The group coordinator must see its own records and the markers in the order of the log.
        let shard = self.groups.host.shard(index).ok_or(ResponseError::NotLeaderOrFollower)?;
        let append = || shard.log.replica.mark(shard.epoch, marker, call, slot);
        let ended = shard.change(|machine| machine.end_transaction(marker.producer.id, marker.commit, append));
        ended.unwrap_or(Err(ResponseError::NotLeaderOrFollower))
    }
}
