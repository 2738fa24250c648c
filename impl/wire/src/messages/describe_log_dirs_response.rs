//! The types of DescribeLogDirsResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(DescribeLogDirsResponse, 1..=5, 2);

structure! {
    DescribeLogDirsResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), since(3).ignorable();
        results with_results: Vec<DescribeLogDirsResult> = unset(), ALL;
    }
}

structure! {
    DescribeLogDirsResult {
        error_code with_error_code: i16 = unset(), ALL;
        log_dir with_log_dir: StrBytes = unset(), ALL;
        topics with_topics: Vec<DescribeLogDirsTopic> = unset(), ALL;
        total_bytes with_total_bytes: i64 = -1, since(4).ignorable();
        usable_bytes with_usable_bytes: i64 = -1, since(4).ignorable();
        is_cordoned with_is_cordoned: bool = false, since(5).ignorable();
    }
}

structure! {
    DescribeLogDirsTopic {
        name with_name: TopicName = unset(), ALL;
        partitions with_partitions: Vec<DescribeLogDirsPartition> = unset(), ALL;
    }
}

structure! {
    DescribeLogDirsPartition {
        partition_index with_partition_index: i32 = unset(), ALL;
        partition_size with_partition_size: i64 = unset(), ALL;
        offset_lag with_offset_lag: i64 = unset(), ALL;
        is_future_key with_is_future_key: bool = unset(), ALL;
    }
}
