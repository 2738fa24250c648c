//! The types of OffsetCommitRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(OffsetCommitRequest, 2..=10, 8);
request!(OffsetCommit, OffsetCommitRequest, OffsetCommitResponse);

structure! {
    OffsetCommitRequest {
        group_id with_group_id: GroupId = unset(), ALL;
        generation_id_or_member_epoch with_generation_id_or_member_epoch: i32 = -1, ALL;
        member_id with_member_id: StrBytes = unset(), ALL;
        group_instance_id with_group_instance_id: Option<StrBytes> = None, since(7);
        retention_time_ms with_retention_time_ms: i64 = -1, within(0, 4).ignorable();
        topics with_topics: Vec<OffsetCommitRequestTopic> = unset(), ALL;
    }
}

structure! {
    OffsetCommitRequestTopic {
        name with_name: TopicName = unset(), within(0, 9).ignorable();
        topic_id with_topic_id: Uuid = unset(), since(10).ignorable();
        partitions with_partitions: Vec<OffsetCommitRequestPartition> = unset(), ALL;
    }
}

structure! {
    OffsetCommitRequestPartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        committed_offset with_committed_offset: i64 = unset(), ALL;
        committed_leader_epoch with_committed_leader_epoch: i32 = -1, since(6).ignorable();
        committed_metadata with_committed_metadata: Option<StrBytes> = Some(unset()), ALL;
    }
}
