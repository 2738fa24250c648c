//! The types of WriteTxnMarkersResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(WriteTxnMarkersResponse, 1..=2, 1);

structure! {
    WriteTxnMarkersResponse {
        markers with_markers: Vec<WritableTxnMarkerResult> = unset(), ALL;
    }
}

structure! {
    WritableTxnMarkerResult {
        producer_id with_producer_id: ProducerId = unset(), ALL;
        topics with_topics: Vec<WritableTxnMarkerTopicResult> = unset(), ALL;
    }
}

structure! {
    WritableTxnMarkerTopicResult {
        name with_name: TopicName = unset(), ALL;
        partitions with_partitions: Vec<WritableTxnMarkerPartitionResult> = unset(), ALL;
    }
}

structure! {
    WritableTxnMarkerPartitionResult {
        partition_index with_partition_index: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
    }
}
