//! The types of ShareFetchRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ShareFetchRequest, 1..=2, 0);
request!(ShareFetch, ShareFetchRequest, ShareFetchResponse);

structure! {
    ShareFetchRequest {
        group_id with_group_id: Option<GroupId> = None, ALL;
        member_id with_member_id: Option<StrBytes> = Some(unset()), ALL;
        share_session_epoch with_share_session_epoch: i32 = unset(), ALL;
        max_wait_ms with_max_wait_ms: i32 = unset(), ALL;
        min_bytes with_min_bytes: i32 = unset(), ALL;
        max_bytes with_max_bytes: i32 = 0x7fffffff, ALL;
        max_records with_max_records: i32 = unset(), ALL;
        batch_size with_batch_size: i32 = unset(), ALL;
        share_acquire_mode with_share_acquire_mode: i8 = 0, since(2).ignorable();
        is_renew_ack with_is_renew_ack: bool = false, since(2);
        topics with_topics: Vec<FetchTopic> = unset(), ALL;
        forgotten_topics_data with_forgotten_topics_data: Vec<ForgottenTopic> = unset(), ALL;
    }
}

structure! {
    ForgottenTopic {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<i32> = unset(), ALL;
    }
}

structure! {
    FetchTopic {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<FetchPartition> = unset(), ALL;
    }
}

structure! {
    FetchPartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        partition_max_bytes with_partition_max_bytes: i32 = unset(), NEVER;
        acknowledgement_batches with_acknowledgement_batches: Vec<AcknowledgementBatch> = unset(), ALL;
    }
}

structure! {
    AcknowledgementBatch {
        first_offset with_first_offset: i64 = unset(), ALL;
        last_offset with_last_offset: i64 = unset(), ALL;
        acknowledge_types with_acknowledge_types: Vec<i8> = unset(), ALL;
    }
}
