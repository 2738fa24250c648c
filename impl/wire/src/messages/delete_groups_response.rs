//! The types of DeleteGroupsResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(DeleteGroupsResponse, 0..=3, 2);

structure! {
    DeleteGroupsResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        results with_results: Vec<DeletableGroupResult> = unset(), ALL;
    }
}

structure! {
    DeletableGroupResult {
        group_id with_group_id: GroupId = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = None, since(3).ignorable();
    }
}
