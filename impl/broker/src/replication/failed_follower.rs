//! Receives a follower's report that its log has failed.

use bellwether_wire::messages::OffsetForLeaderEpochRequest;

use crate::metadata::Metadata;

/// The tagged field of OffsetForLeaderEpoch with which a follower says that its logs of the partitions have failed.
/// deviation[broker.offline-partition]
pub(super) const FAILED_TAG: i32 = 0x4c46;

/// Handles another node's request, if it is such a report.
pub(crate) fn drop_failed_follower(metadata: &Metadata, request: &OffsetForLeaderEpochRequest) {
    if !request.unknown_tagged_fields.contains_key(&FAILED_TAG) {
        return;
    }
    let now = metadata.runtime.clock.now();
    for topic in &request.topics {
        for partition in &topic.partitions {
            if let Ok(replica) = metadata.replica_by_name(&topic.topic, partition.partition) {
                replica.drop_failed_follower(now, partition.current_leader_epoch, request.replica_id.0);
            }
        }
    }
}
