//! The types of ReadShareGroupStateSummaryResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ReadShareGroupStateSummaryResponse, 0..=1, 0);

structure! {
    ReadShareGroupStateSummaryResponse {
        results with_results: Vec<ReadStateSummaryResult> = unset(), ALL;
    }
}

structure! {
    ReadStateSummaryResult {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<PartitionResult> = unset(), ALL;
    }
}

structure! {
    PartitionResult {
        partition with_partition: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, ALL;
        state_epoch with_state_epoch: i32 = unset(), ALL;
        leader_epoch with_leader_epoch: i32 = unset(), ALL;
        start_offset with_start_offset: i64 = unset(), ALL;
        delivery_complete_count with_delivery_complete_count: i32 = -1, since(1).ignorable();
    }
}
