//! The types of DescribeShareGroupOffsetsRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(DescribeShareGroupOffsetsRequest, 0..=1, 0);
request!(DescribeShareGroupOffsets, DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse);

structure! {
    DescribeShareGroupOffsetsRequest {
        groups with_groups: Vec<DescribeShareGroupOffsetsRequestGroup> = unset(), ALL;
    }
}

structure! {
    DescribeShareGroupOffsetsRequestGroup {
        group_id with_group_id: GroupId = unset(), ALL;
        topics with_topics: Option<Vec<DescribeShareGroupOffsetsRequestTopic>> = Some(unset()), ALL;
    }
}

structure! {
    DescribeShareGroupOffsetsRequestTopic {
        topic_name with_topic_name: TopicName = unset(), ALL;
        partitions with_partitions: Vec<i32> = unset(), ALL;
    }
}
