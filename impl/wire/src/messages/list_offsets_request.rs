//! The types of ListOffsetsRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ListOffsetsRequest, 1..=11, 6);
request!(ListOffsets, ListOffsetsRequest, ListOffsetsResponse);

structure! {
    ListOffsetsRequest {
        replica_id with_replica_id: BrokerId = unset(), ALL;
        isolation_level with_isolation_level: i8 = unset(), since(2);
        topics with_topics: Vec<ListOffsetsTopic> = unset(), ALL;
        timeout_ms with_timeout_ms: i32 = unset(), since(10).ignorable();
    }
}

structure! {
    ListOffsetsTopic {
        name with_name: TopicName = unset(), ALL;
        partitions with_partitions: Vec<ListOffsetsPartition> = unset(), ALL;
    }
}

structure! {
    ListOffsetsPartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        current_leader_epoch with_current_leader_epoch: i32 = -1, since(4).ignorable();
        timestamp with_timestamp: i64 = unset(), ALL;
    }
}
