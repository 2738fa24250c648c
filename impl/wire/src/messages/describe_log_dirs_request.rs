//! The types of DescribeLogDirsRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(DescribeLogDirsRequest, 1..=5, 2);
request!(DescribeLogDirs, DescribeLogDirsRequest, DescribeLogDirsResponse);

structure! {
    DescribeLogDirsRequest {
        topics with_topics: Option<Vec<DescribableLogDirTopic>> = Some(unset()), ALL;
    }
}

structure! {
    DescribableLogDirTopic {
        topic with_topic: TopicName = unset(), ALL;
        partitions with_partitions: Vec<i32> = unset(), ALL;
    }
}
