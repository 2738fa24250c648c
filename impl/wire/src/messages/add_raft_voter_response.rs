//! The types of AddRaftVoterResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(AddRaftVoterResponse, 0..=1, 0);

structure! {
    AddRaftVoterResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        error_message with_error_message: Option<StrBytes> = Some(unset()), ALL;
    }
}
