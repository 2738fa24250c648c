//! The types of DescribeShareGroupOffsetsResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(DescribeShareGroupOffsetsResponse, 0..=1, 0);

structure! {
    DescribeShareGroupOffsetsResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        groups with_groups: Vec<DescribeShareGroupOffsetsResponseGroup> = unset(), ALL;
    }
}

structure! {
    DescribeShareGroupOffsetsResponseGroup {
        group_id with_group_id: GroupId = unset(), ALL;
        topics with_topics: Vec<DescribeShareGroupOffsetsResponseTopic> = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, ALL;
    }
}

structure! {
    DescribeShareGroupOffsetsResponseTopic {
        topic_name with_topic_name: TopicName = unset(), ALL;
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<DescribeShareGroupOffsetsResponsePartition> = unset(), ALL;
    }
}

structure! {
    DescribeShareGroupOffsetsResponsePartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        start_offset with_start_offset: i64 = unset(), ALL;
        leader_epoch with_leader_epoch: i32 = unset(), ALL;
        lag with_lag: i64 = -1, since(1).ignorable();
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, ALL;
    }
}
