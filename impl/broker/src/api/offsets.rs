//! ListOffsets and OffsetForLeaderEpoch: finds offsets by time and by leader epoch.

use std::collections::BTreeMap;

use bellwether_core::Partition;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::list_offsets_request::ListOffsetsPartition;
use bellwether_wire::messages::{
    self, ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse, TopicName,
};

use crate::metadata::Metadata;

/// Special timestamps of ListOffsets.
const LATEST: i64 = -1;
const EARLIEST: i64 = -2;
const MAX_TIMESTAMP: i64 = -3;
const EARLIEST_LOCAL: i64 = -4;
const LATEST_TIERED: i64 = -5;
const EARLIEST_PENDING_UPLOAD: i64 = -6;

/// Replica ids of clients that are not replicas: consumers, and debugging tools, which may ask any replica.
const CONSUMER: i32 = -1;
const DEBUGGING: i32 = -2;

/// The isolation level of consumers that see nothing beyond the last stable offset.
const READ_COMMITTED: i8 = 1;

/// Whether a ListOffsets request searches records by time. Other ListOffsets requests are served from memory.
pub(crate) fn searches_by_time(request: &ListOffsetsRequest) -> bool {
    let mut asked = request.topics.iter().flat_map(|t| &t.partitions);
    asked.any(|partition| partition.timestamp >= 0 || partition.timestamp == MAX_TIMESTAMP)
}

/// ListOffsets: the latest offset, the earliest, the first at or after a time, or the offset of the largest timestamp.
/// Requests for the start of the local log or the end of the remote log get the response of a broker without tiered
/// storage. UNSUPPORTED_VERSION for a special timestamp that the version lacks, INVALID_REQUEST for a repeated
/// partition.
pub(crate) fn list_offsets(metadata: &Metadata, version: i16, request: &ListOffsetsRequest) -> ListOffsetsResponse {
    use messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
    // One result for each partition, and whether it was repeated.
    let mut asked: BTreeMap<&TopicName, BTreeMap<i32, (&ListOffsetsPartition, bool)>> = BTreeMap::new();
    for (topic, partition) in request.topics.iter().flat_map(|t| t.partitions.iter().map(move |p| (t, p))) {
        let partitions = asked.entry(&topic.name).or_default();
        partitions
            .entry(partition.partition_index)
            .and_modify(|(_, twice)| *twice = true)
            .or_insert((partition, false));
    }
    let reply = |topic: &TopicName, partition: &ListOffsetsPartition, twice| {
        let mut reply = ListOffsetsPartitionResponse {
            partition_index: partition.partition_index,
            offset: -1,
            timestamp: -1,
            leader_epoch: -1,
            ..Default::default()
        };
        let unsupported = match partition.timestamp {
            EARLIEST..0 => false,
            MAX_TIMESTAMP => version < 7,
            EARLIEST_LOCAL => version < 8,
            LATEST_TIERED => version < 9,
            EARLIEST_PENDING_UPLOAD => version < 11,
            timestamp => timestamp < 0,
        };
        let found = match (twice, unsupported) {
            _ if !(0..=1).contains(&request.isolation_level) => Err(ResponseError::UnknownServerError),
            (true, _) => Err(ResponseError::InvalidRequest),
            (_, true) => Err(ResponseError::UnsupportedVersion),
            _ => find_offset(metadata, request, topic, partition),
        };
        match found {
            Ok(Some(found)) => (reply.offset, reply.timestamp, reply.leader_epoch) = found,
            Ok(None) => {}
            // Clients before version 5 do not know this error (KIP-207).
            Err(ResponseError::OffsetNotAvailable) if version < 5 => {
                reply.error_code = ResponseError::LeaderNotAvailable.code();
            }
            Err(error) => reply.error_code = error.code(),
        }
        if version < 4 {
            // Older versions lack this field, and encoding fails unless it has its default.
            reply.leader_epoch = -1;
        }
        reply
    };
    let mut response = ListOffsetsResponse::default();
    for (name, partitions) in asked {
        let partitions = partitions.into_values().map(|(partition, twice)| reply(name, partition, twice)).collect();
        response.topics.push(ListOffsetsTopicResponse::default().with_name(name.clone()).with_partitions(partitions));
    }
    response
}

/// Offset, timestamp and leader epoch.
type Found = Option<(i64, i64, i32)>;

fn find_offset(
    metadata: &Metadata,
    request: &ListOffsetsRequest,
    topic: &str,
    partition: &ListOffsetsPartition,
) -> Result<Found, ResponseError> {
    let replica = metadata.replica_by_name(topic, partition.partition_index)?;
    // A consumer sees committed records, a replica the whole log.
    let consumer = request.replica_id.0 == CONSUMER;
    replica.ask(partition.current_leader_epoch, request.replica_id.0 != DEBUGGING, |p, log| {
        let epoch_at = |offset| p.epochs().epoch_at(offset).unwrap_or(-1);
        let stable = if request.isolation_level == READ_COMMITTED { p.last_stable_offset() } else { i64::MAX };
        let lookup = match partition.timestamp {
            LATEST => {
                let latest = if consumer { p.latest_offset()?.min(stable) } else { p.log_end() };
                return Ok(Some((latest, -1, p.leader_epoch())));
            }
            EARLIEST | EARLIEST_LOCAL => return Ok(Some((p.log_start(), -1, epoch_at(p.log_start())))),
            LATEST_TIERED | EARLIEST_PENDING_UPLOAD => return Ok(None),
            MAX_TIMESTAMP => log.max_timestamp(),
            timestamp => log.offset_for_timestamp(timestamp),
        };
        let found = lookup.map_err(|_| ResponseError::KafkaStorageError)?;
        let visible = !consumer || p.is_visible(found.map(|f| f.offset).filter(|offset| *offset < stable))?;
        Ok(found.filter(|_| visible).map(|f| (f.offset, f.timestamp, f.leader_epoch)))
    })
}

/// OffsetForLeaderEpoch: the end of an epoch in the leader's log (KIP-320).
pub(crate) fn offset_for_leader_epoch(
    metadata: &Metadata,
    request: &OffsetForLeaderEpochRequest,
) -> OffsetForLeaderEpochResponse {
    use messages::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
    let mut response = OffsetForLeaderEpochResponse::default();
    for asked in &request.topics {
        let mut topic = OffsetForLeaderTopicResult::default();
        topic.topic = asked.topic.clone();
        for partition in &asked.partitions {
            let mut reply = EpochEndOffset::default();
            reply.partition = partition.partition;
            (reply.leader_epoch, reply.end_offset) = (-1, -1);
            let epoch = partition.leader_epoch;
            let end = |p: &Partition| match epoch {
                // Like Kafka, treat epochs below -1 as earlier than the first epoch. Only -1 means none.
                ..-1 => p.epochs().entries().first().map(|(_, start)| (epoch, *start)),
                _ => p.end_of_epoch(epoch),
            };
            let found = metadata
                .replica_by_name(&asked.topic, partition.partition)
                .and_then(|r| r.ask(partition.current_leader_epoch, true, |p, _| Ok(end(p))));
            match found {
                Ok(Some(found)) => (reply.leader_epoch, reply.end_offset) = found,
                // Unknown epoch: UNDEFINED_EPOCH and UNDEFINED_EPOCH_OFFSET.
                Ok(None) => {}
                Err(error) => reply.error_code = error.code(),
            }
            topic.partitions.push(reply);
        }
        response.topics.push(topic);
    }
    response
}
