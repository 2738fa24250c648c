//! The types of BrokerHeartbeatRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(BrokerHeartbeatRequest, 0..=2, 0);
request!(BrokerHeartbeat, BrokerHeartbeatRequest, BrokerHeartbeatResponse);

structure! {
    BrokerHeartbeatRequest {
        broker_id with_broker_id: BrokerId = unset(), ALL;
        broker_epoch with_broker_epoch: i64 = -1, ALL;
        current_metadata_offset with_current_metadata_offset: i64 = unset(), ALL;
        want_fence with_want_fence: bool = unset(), ALL;
        want_shut_down with_want_shut_down: bool = unset(), ALL;
        offline_log_dirs with_offline_log_dirs: Vec<Uuid> = unset(), since(1).tagged(0);
        cordoned_log_dirs with_cordoned_log_dirs: Option<Vec<Uuid>> = None, since(2).tagged(1);
    }
}
