//! The types of ShareAcknowledgeRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ShareAcknowledgeRequest, 1..=2, 0);
request!(ShareAcknowledge, ShareAcknowledgeRequest, ShareAcknowledgeResponse);

structure! {
    ShareAcknowledgeRequest {
        group_id with_group_id: Option<GroupId> = None, ALL;
        member_id with_member_id: Option<StrBytes> = Some(unset()), ALL;
        share_session_epoch with_share_session_epoch: i32 = unset(), ALL;
        is_renew_ack with_is_renew_ack: bool = false, since(2);
        topics with_topics: Vec<AcknowledgeTopic> = unset(), ALL;
    }
}

structure! {
    AcknowledgeTopic {
        topic_id with_topic_id: Uuid = unset(), ALL;
        partitions with_partitions: Vec<AcknowledgePartition> = unset(), ALL;
    }
}

structure! {
    AcknowledgePartition {
        partition_index with_partition_index: i32 = unset(), ALL;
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
