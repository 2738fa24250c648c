//! The types of WriteTxnMarkersRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(WriteTxnMarkersRequest, 1..=2, 1);
request!(WriteTxnMarkers, WriteTxnMarkersRequest, WriteTxnMarkersResponse);

structure! {
    WriteTxnMarkersRequest {
        markers with_markers: Vec<WritableTxnMarker> = unset(), ALL;
    }
}

structure! {
    WritableTxnMarker {
        producer_id with_producer_id: ProducerId = unset(), ALL;
        producer_epoch with_producer_epoch: i16 = unset(), ALL;
        transaction_result with_transaction_result: bool = unset(), ALL;
        topics with_topics: Vec<WritableTxnMarkerTopic> = unset(), ALL;
        coordinator_epoch with_coordinator_epoch: i32 = unset(), ALL;
        transaction_version with_transaction_version: i8 = 0, since(2).ignorable();
    }
}

structure! {
    WritableTxnMarkerTopic {
        name with_name: TopicName = unset(), ALL;
        partition_indexes with_partition_indexes: Vec<i32> = unset(), ALL;
    }
}
