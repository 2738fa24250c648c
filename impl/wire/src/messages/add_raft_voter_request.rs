//! The types of AddRaftVoterRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(AddRaftVoterRequest, 0..=1, 0);
request!(AddRaftVoter, AddRaftVoterRequest, AddRaftVoterResponse);

structure! {
    AddRaftVoterRequest {
        cluster_id with_cluster_id: Option<StrBytes> = Some(unset()), ALL;
        timeout_ms with_timeout_ms: i32 = unset(), ALL;
        voter_id with_voter_id: i32 = unset(), ALL;
        voter_directory_id with_voter_directory_id: Uuid = unset(), ALL;
        listeners with_listeners: Vec<Listener> = unset(), ALL;
        ack_when_committed with_ack_when_committed: bool = true, since(1);
    }
}

structure! {
    Listener {
        name with_name: StrBytes = unset(), ALL;
        host with_host: StrBytes = unset(), ALL;
        port with_port: u16 = unset(), ALL;
    }
}
