//! The types of TxnOffsetCommitRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(TxnOffsetCommitRequest, 0..=6, 3);
request!(TxnOffsetCommit, TxnOffsetCommitRequest, TxnOffsetCommitResponse);

structure! {
    TxnOffsetCommitRequest {
        transactional_id with_transactional_id: TransactionalId = unset(), ALL;
        group_id with_group_id: GroupId = unset(), ALL;
        producer_id with_producer_id: ProducerId = unset(), ALL;
        producer_epoch with_producer_epoch: i16 = unset(), ALL;
        generation_id with_generation_id: i32 = -1, since(3);
        member_id with_member_id: StrBytes = unset(), since(3);
        group_instance_id with_group_instance_id: Option<StrBytes> = None, since(3);
        topics with_topics: Vec<TxnOffsetCommitRequestTopic> = unset(), ALL;
    }
}

structure! {
    TxnOffsetCommitRequestTopic {
        name with_name: TopicName = unset(), within(0, 5).ignorable();
        topic_id with_topic_id: Uuid = unset(), since(6).ignorable();
        partitions with_partitions: Vec<TxnOffsetCommitRequestPartition> = unset(), ALL;
    }
}

structure! {
    TxnOffsetCommitRequestPartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        committed_offset with_committed_offset: i64 = unset(), ALL;
        committed_leader_epoch with_committed_leader_epoch: i32 = -1, since(2).ignorable();
        committed_metadata with_committed_metadata: Option<StrBytes> = Some(unset()), ALL;
    }
}
