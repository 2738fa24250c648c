//! Scenarios of a share group at its group coordinator. The scenario plays the host, and completes the coordinator's
//! pending operations.

use bellwether_core::{PendingOperation, ShareGroupReply, ShareGroupRequest};
use bellwether_trace::Rule;
use bellwether_wire::coordinator::Assignment;
use bellwether_wire::messages::ShareGroupHeartbeatRequest;
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::groups::GroupCluster;

type Scenario = fn(&mut GroupCluster);

/// For each rule of the group coordinator, a scenario in which a broker without the rule takes a forbidden step.
pub const SCENARIOS: [(Rule, Scenario); 3] = [
    (Rule::ShareResetEmpty, reset_in_use),
    (Rule::ShareResetNewEpoch, reset_twice),
    (Rule::ShareAddedFromStart, add_partition),
];

/// The first partition of the topic `t`.
pub fn first_partition() -> Assignment {
    [(Uuid::from_u128(1), [0].into())].into()
}

impl GroupCluster {
    /// Sends a request about the share group.
    pub fn ask_share(&mut self, request: ShareGroupRequest) -> Result<ShareGroupReply, ResponseError> {
        let (caller, group) = (self.next_caller(1), self.group.clone());
        let (_, response) = self
            .coordinator()
            .request_with(|c, at, token, fx| c.share_request(at, token, &caller, (&group, request), fx));
        response.map_err(|(error, _)| error)
    }

    /// The heartbeat of a member that subscribes to the topic `t`.
    pub fn share_heartbeat(&mut self, member: &str, epoch: i32) -> Result<ShareGroupReply, ResponseError> {
        let mut request = ShareGroupHeartbeatRequest::default().with_member_epoch(epoch);
        (request.group_id, request.member_id) = (StrBytes::from(self.group.clone()).into(), member.to_owned().into());
        request.subscribed_topic_names = Some(vec![StrBytes::from_static_str("t").into()]);
        self.ask_share(ShareGroupRequest::Heartbeat(request))
    }

    /// If the response has a pending operation, reports that the operation has initialised all its partitions.
    pub fn initialize(&mut self, response: Result<ShareGroupReply, ResponseError>) {
        if let Ok(ShareGroupReply { operation: Some(PendingOperation { token, partitions, .. }), .. }) = response {
            self.ask_share(ShareGroupRequest::Initialized(token, partitions)).expect("the operation is pending");
        }
    }

    fn reset(&mut self) {
        let response = self.ask_share(ShareGroupRequest::Reset(first_partition()));
        self.initialize(response);
    }
}

fn reset_in_use(c: &mut GroupCluster) {
    let joined = c.share_heartbeat("a", 0);
    c.initialize(joined);
    c.reset();
}

fn reset_twice(c: &mut GroupCluster) {
    c.reset();
    c.reset();
}

fn add_partition(c: &mut GroupCluster) {
    let joined = c.share_heartbeat("a", 0);
    c.initialize(joined);
    c.topics.0.entry("t".to_owned()).and_modify(|(_, partitions)| *partitions += 1);
    let rejoined = c.share_heartbeat("a", 0);
    c.initialize(rejoined);
}

/// Members come and go across a failover and a refused append. Then the group is reset and deleted.
pub fn lifecycle(c: &mut GroupCluster) {
    reset_in_use(c);
    add_partition(c);
    c.refuses = true;
    let _ = c.share_heartbeat("b", 0);
    c.refuses = false;
    c.fail_over(|_| {});
    for epoch in [0, -1] {
        c.share_heartbeat("b", epoch).expect("a member may join and leave");
    }
    c.pass(60_000);
    c.reset();
    let operation = c.ask_share(ShareGroupRequest::Forget(None)).ok().and_then(|response| response.operation);
    c.ask_share(ShareGroupRequest::Delete(operation.expect("the group is empty").token)).expect("the group is deleted");
}
