//! Requests that a broker forwards to the controller.

use bellwether_wire::{RequestKind, ResponseKind};

use super::{Metadata, not_controller};

/// Whether a broker forwards this client request to the controller unchanged. Returns the version to use: the client's
/// own if the response depends on it.
pub(crate) fn for_controller(version: i16, body: &RequestKind) -> Option<i16> {
    match body {
        // Our released controllers have only version 0.
        RequestKind::AddRaftVoter(request) if request.ack_when_committed => Some(0),
        RequestKind::AddRaftVoter(_)
        | RequestKind::RemoveRaftVoter(_)
        | RequestKind::DescribeQuorum(_)
        | RequestKind::UpdateFeatures(_)
        | RequestKind::UnregisterBroker(_) => Some(version),
        RequestKind::AlterClientQuotas(_) => Some(1),
        RequestKind::ElectLeaders(_) | RequestKind::AlterConfigs(_) => Some(2),
        RequestKind::AlterPartitionReassignments(_) | RequestKind::IncrementalAlterConfigs(_) => Some(1),
        RequestKind::ListPartitionReassignments(_) => Some(0),
        _ => None,
    }
}

impl Metadata {
    /// Forwards a request to the controller. Responds with NOT_CONTROLLER if there is none, so that the client retries.
    pub(crate) async fn forward(&self, version: i16, body: RequestKind) -> Option<ResponseKind> {
        match self.controller.call(version, body.clone()).await {
            Ok(response) if response.api_key() == body.api_key() => Some(response),
            _ => not_controller(&body),
        }
    }
}
