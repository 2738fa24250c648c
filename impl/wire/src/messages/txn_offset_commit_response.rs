//! The types of TxnOffsetCommitResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(TxnOffsetCommitResponse, 0..=6, 3);

structure! {
    TxnOffsetCommitResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        topics with_topics: Vec<TxnOffsetCommitResponseTopic> = unset(), ALL;
    }
}

structure! {
    TxnOffsetCommitResponseTopic {
        name with_name: TopicName = unset(), within(0, 5).ignorable();
        topic_id with_topic_id: Uuid = unset(), since(6).ignorable();
        partitions with_partitions: Vec<TxnOffsetCommitResponsePartition> = unset(), ALL;
    }
}

structure! {
    TxnOffsetCommitResponsePartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
    }
}
