//! Resends a member's earlier requests, as a slow network would deliver them. The coordinator must reject most of
//! them, and the others do no harm, so their responses are ignored.

use bellwether_wire::RequestKind;
use bellwether_wire::messages::{HeartbeatRequest, OffsetCommitRequest, SyncGroupRequest};

use super::classic::CONSUMER;
use super::consumer::Partitions;
use super::{Assignor, Member, text};
use crate::request::group_id;

/// Requests and state that the member sent earlier.
#[derive(Default)]
pub(super) struct Sent {
    pub(super) commit: Option<OffsetCommitRequest>,
    /// Whether the coordinator has stored all offsets of that commit.
    pub(super) is_stored: bool,
    /// The partitions that the member owned in its current member epoch, before it revoked some of them.
    pub(super) owned: Option<Partitions>,
}

impl Member {
    async fn again(&mut self, request: impl Into<RequestKind>) {
        let _ = self.call(request.into(), self.client.config().request_timeout).await;
    }

    /// Called when a member of a classic group has joined the next generation. Until the leader sends the assignment
    /// (`undecided`), no member may commit.
    pub(super) async fn repeat_generation(&mut self, before: i32, undecided: bool) {
        let Some(sent) = &mut self.sent else { return };
        let (Some(commit), is_stored) = (sent.commit.take(), sent.is_stored) else { return };
        if before <= 0 || before == self.epoch {
            return;
        }
        let instance = self.config.instance.as_deref().map(text);
        let heartbeat = HeartbeatRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_generation_id(before)
            .with_member_id(text(&self.id))
            .with_group_instance_id(instance.clone());
        let sync = SyncGroupRequest::default()
            .with_group_id(group_id(&self.config.group))
            .with_generation_id(before)
            .with_member_id(text(&self.id))
            .with_group_instance_id(instance)
            .with_protocol_type(Some(text(CONSUMER)))
            .with_protocol_name(Some(text(Assignor::Range.name())));
        self.again(heartbeat).await;
        self.again(sync).await;
        let early = commit.clone().with_generation_id_or_member_epoch(self.epoch);
        if commit.generation_id_or_member_epoch != before {
            return;
        }
        self.again(commit).await;
        // This commit is valid if the next rebalance has already begun, so it may only repeat the latest offsets.
        if undecided && is_stored && self.epoch == before + 1 {
            self.again(early).await;
        }
    }

    /// Called when a member of a KIP-848 group has a new epoch. Sends a heartbeat of the previous epoch, which still
    /// claims the partitions that the member has given up.
    pub(super) async fn repeat_epoch(&mut self, before: i32) {
        let Some(owned) = self.sent.as_mut().and_then(|sent| sent.owned.take()) else { return };
        if before > 0 && before < self.epoch {
            let mut heartbeat = self.consumer_request(before);
            heartbeat.topic_partitions = Some(super::consumer::rows(&owned));
            self.again(heartbeat).await;
            // If the member has given up nothing, that heartbeat is valid, and its response may have a new assignment.
            self.reported.forget();
        }
    }
}
