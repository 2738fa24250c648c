//! The types of OffsetFetchRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(OffsetFetchRequest, 1..=10, 6);
request!(OffsetFetch, OffsetFetchRequest, OffsetFetchResponse);

structure! {
    OffsetFetchRequest {
        group_id with_group_id: GroupId = unset(), within(0, 7);
        topics with_topics: Option<Vec<OffsetFetchRequestTopic>> = Some(unset()), within(0, 7);
        groups with_groups: Vec<OffsetFetchRequestGroup> = unset(), since(8);
        require_stable with_require_stable: bool = false, since(7);
    }
}

structure! {
    OffsetFetchRequestGroup {
        group_id with_group_id: GroupId = unset(), since(8);
        member_id with_member_id: Option<StrBytes> = None, since(9).ignorable();
        member_epoch with_member_epoch: i32 = -1, since(9).ignorable();
        topics with_topics: Option<Vec<OffsetFetchRequestTopics>> = Some(unset()), since(8);
    }
}

structure! {
    OffsetFetchRequestTopics {
        name with_name: TopicName = unset(), within(8, 9).ignorable();
        topic_id with_topic_id: Uuid = unset(), since(10).ignorable();
        partition_indexes with_partition_indexes: Vec<i32> = unset(), since(8);
    }
}

structure! {
    OffsetFetchRequestTopic {
        name with_name: TopicName = unset(), within(0, 7);
        partition_indexes with_partition_indexes: Vec<i32> = unset(), within(0, 7);
    }
}
