//! The types of WriteShareGroupStateResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(WriteShareGroupStateResponse, 0..=1, 0);

structure! {
    WriteShareGroupStateResponse {
        results with_results: Vec<WriteStateResult> = unset(), ALL;
    }
}

structure! {
    WriteStateResult {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<PartitionResult> = unset(), ALL;
    }
}

structure! {
    PartitionResult {
        partition with_partition: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, ALL;
    }
}
