//! The types of ShareAcknowledgeResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ShareAcknowledgeResponse, 1..=2, 0);

structure! {
    ShareAcknowledgeResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, ALL;
        acquisition_lock_timeout_ms with_acquisition_lock_timeout_ms: i32 = unset(), since(2).ignorable();
        responses with_responses: Vec<ShareAcknowledgeTopicResponse> = unset(), ALL;
        node_endpoints with_node_endpoints: Vec<NodeEndpoint> = unset(), ALL;
    }
}

structure! {
    NodeEndpoint {
        node_id with_node_id: BrokerId = unset(), ALL;
        host with_host: StrBytes = unset(), ALL;
        port with_port: i32 = unset(), ALL;
        rack with_rack: Option<StrBytes> = None, ALL;
    }
}

structure! {
    ShareAcknowledgeTopicResponse {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<PartitionData> = unset(), ALL;
    }
}

structure! {
    PartitionData {
        partition_index with_partition_index: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, ALL;
        current_leader with_current_leader: LeaderIdAndEpoch = unset(), ALL;
    }
}

structure! {
    LeaderIdAndEpoch {
        leader_id with_leader_id: i32 = unset(), ALL;
        leader_epoch with_leader_epoch: i32 = unset(), ALL;
    }
}
