//! The types of ReadShareGroupStateSummaryRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ReadShareGroupStateSummaryRequest, 0..=1, 0);
request!(ReadShareGroupStateSummary, ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse);

structure! {
    ReadShareGroupStateSummaryRequest {
        group_id with_group_id: StrBytes = unset(), ALL;
        topics with_topics: Vec<ReadStateSummaryData> = unset(), ALL;
    }
}

structure! {
    ReadStateSummaryData {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<PartitionData> = unset(), ALL;
    }
}

structure! {
    PartitionData {
        partition with_partition: i32 = unset(), ALL;
        leader_epoch with_leader_epoch: i32 = unset(), ALL;
    }
}
