//! The types of WriteShareGroupStateRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(WriteShareGroupStateRequest, 0..=1, 0);
request!(WriteShareGroupState, WriteShareGroupStateRequest, WriteShareGroupStateResponse);

structure! {
    WriteShareGroupStateRequest {
        group_id with_group_id: StrBytes = unset(), ALL;
        topics with_topics: Vec<WriteStateData> = unset(), ALL;
    }
}

structure! {
    WriteStateData {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<PartitionData> = unset(), ALL;
    }
}

structure! {
    PartitionData {
        partition with_partition: i32 = unset(), ALL;
        state_epoch with_state_epoch: i32 = unset(), ALL;
        leader_epoch with_leader_epoch: i32 = unset(), ALL;
        start_offset with_start_offset: i64 = unset(), ALL;
        delivery_complete_count with_delivery_complete_count: i32 = -1, since(1).ignorable();
        state_batches with_state_batches: Vec<StateBatch> = unset(), ALL;
    }
}

structure! {
    StateBatch {
        first_offset with_first_offset: i64 = unset(), ALL;
        last_offset with_last_offset: i64 = unset(), ALL;
        delivery_state with_delivery_state: i8 = unset(), ALL;
        delivery_count with_delivery_count: i16 = unset(), ALL;
    }
}
