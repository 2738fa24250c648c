//! Scenes of a share group at its group coordinator. The scene plays the host, and runs the errands.

use bellwether_core::{Errand, ShareGroupAnswer, ShareGroupRequest};
use bellwether_trace::Rule;
use bellwether_wire::coordinator::Assignment;
use bellwether_wire::messages::ShareGroupHeartbeatRequest;
use bellwether_wire::{ResponseError, StrBytes, Uuid};

use super::World;

type Scene = fn(&mut World);

/// For each rule of the group coordinator, a scene in which a broker without it takes a forbidden step.
pub const SCENES: [(Rule, Scene); 3] = [
    (Rule::ShareResetEmpty, reset_in_use),
    (Rule::ShareResetNewEpoch, reset_twice),
    (Rule::ShareAddedFromStart, add_partition),
];

/// The first partition of the topic `t`.
pub fn first_partition() -> Assignment {
    [(Uuid::from_u128(1), [0].into())].into()
}

impl World {
    /// Sends a request about the share group.
    pub fn ask_share(&mut self, request: ShareGroupRequest) -> Result<ShareGroupAnswer, ResponseError> {
        let ((token, caller), group) = (self.next_caller(1), self.group.clone());
        let mut answer = Err(ResponseError::NotCoordinator);
        self.step(|c, at, fx| {
            answer = c.share_request(at, token, &caller, (&group, request), fx).map_err(|(error, _)| error)
        });
        answer
    }

    /// The heartbeat of a member that subscribes to the topic `t`.
    pub fn share_heartbeat(&mut self, member: &str, epoch: i32) -> Result<ShareGroupAnswer, ResponseError> {
        let mut request = ShareGroupHeartbeatRequest::default().with_member_epoch(epoch);
        (request.group_id, request.member_id) = (StrBytes::from(self.group.clone()).into(), member.to_owned().into());
        request.subscribed_topic_names = Some(vec![StrBytes::from_static_str("t").into()]);
        self.ask_share(ShareGroupRequest::Heartbeat(request))
    }

    /// Reports that the errand of this answer, if it has one, has initialised all its partitions.
    pub fn initialize(&mut self, answer: Result<ShareGroupAnswer, ResponseError>) {
        if let Ok(ShareGroupAnswer { errand: Some(Errand { token, partitions, .. }), .. }) = answer {
            self.ask_share(ShareGroupRequest::Initialized(token, partitions)).expect("the errand is awaited");
        }
    }

    fn reset(&mut self) {
        let answer = self.ask_share(ShareGroupRequest::Reset(first_partition()));
        self.initialize(answer);
    }
}

fn reset_in_use(w: &mut World) {
    let joined = w.share_heartbeat("a", 0);
    w.initialize(joined);
    w.reset();
}

fn reset_twice(w: &mut World) {
    w.reset();
    w.reset();
}

fn add_partition(w: &mut World) {
    let joined = w.share_heartbeat("a", 0);
    w.initialize(joined);
    w.topics.0.entry("t".to_owned()).and_modify(|(_, partitions)| *partitions += 1);
    let rejoined = w.share_heartbeat("a", 0);
    w.initialize(rejoined);
}

/// Members come and go across a failover and a refused append. Then the group is reset and deleted.
pub fn life(w: &mut World) {
    reset_in_use(w);
    add_partition(w);
    w.refuses = true;
    let _ = w.share_heartbeat("b", 0);
    w.refuses = false;
    w.fail_over(|_| {});
    for epoch in [0, -1] {
        w.share_heartbeat("b", epoch).expect("a member may join and leave");
    }
    w.pass(60_000);
    w.reset();
    let errand = w.ask_share(ShareGroupRequest::Forget(None)).ok().and_then(|answer| answer.errand);
    w.ask_share(ShareGroupRequest::Delete(errand.expect("the group is empty").token)).expect("it is deleted");
}
