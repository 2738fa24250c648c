//! The types of BrokerHeartbeatResponse. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(BrokerHeartbeatResponse, 0..=2, 0);

structure! {
    BrokerHeartbeatResponse {
        throttle_time_ms with_throttle_time_ms: i32 = unset(), ALL;
        error_code with_error_code: i16 = unset(), ALL;
        is_caught_up with_is_caught_up: bool = false, ALL;
        is_fenced with_is_fenced: bool = true, ALL;
        should_shut_down with_should_shut_down: bool = unset(), ALL;
    }
}
