//! The types of ListOffsetsResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ListOffsetsResponse, 1..=11, 6);

structure! {
    ListOffsetsResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), since(2).ignorable();
        topics with_topics: Vec<ListOffsetsTopicResponse> = unset(), ALL;
    }
}

structure! {
    ListOffsetsTopicResponse {
        name with_name: TopicName = unset(), ALL;
        partitions with_partitions: Vec<ListOffsetsPartitionResponse> = unset(), ALL;
    }
}

structure! {
    ListOffsetsPartitionResponse {
        partition_index with_partition_index: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        timestamp with_timestamp: i64 = -1, ALL;
        offset with_offset: i64 = -1, ALL;
        leader_epoch with_leader_epoch: i32 = -1, since(4);
    }
}
