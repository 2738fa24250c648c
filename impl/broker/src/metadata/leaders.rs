//! The current leaders, sent with the error to a client that asked the wrong broker. This saves it a metadata request
//! (KIP-951).

use std::collections::BTreeSet;

use bellwether_core::Endpoint;
use bellwether_trace::{NodeId, TopicId};
use bellwether_wire::{NodeEndpoint, ResponseError, Uuid};

use super::{Metadata, live_endpoint};

/// The leaders that a response names.
#[derive(Default)]
pub(crate) struct Leaders(BTreeSet<NodeId>);

impl Leaders {
    /// The leader of a partition (-1 for none) and its epoch, if the error means that the client's are outdated. Finds
    /// the topic by id, or by name if there is no id (`KafkaApis.getCurrentLeader`).
    pub(crate) fn of(
        &mut self,
        metadata: &Metadata,
        wanted: bool,
        error: ResponseError,
        name: &str,
        id: Uuid,
        partition: i32,
    ) -> Option<(NodeId, i32)> {
        if !wanted || !matches!(error, ResponseError::NotLeaderOrFollower | ResponseError::FencedLeaderEpoch) {
            return None;
        }
        let image = metadata.image.read();
        let topic = if id.is_nil() { image.topic_named(name) } else { image.topic(TopicId(id.as_u128())) };
        let state = topic?.partitions.get(&partition)?;
        // Only reachable leaders have an endpoint.
        self.0.extend(state.leader.filter(|leader| image.unfenced(*leader)));
        Some((state.leader.unwrap_or(-1), state.leader_epoch))
    }

    /// The leaders' endpoints for clients of this listener.
    pub(crate) fn endpoints(&self, metadata: &Metadata, listener: &str) -> Vec<NodeEndpoint> {
        if self.0.is_empty() {
            return Vec::new();
        }
        let image = metadata.image.read();
        let endpoint = |id: &NodeId| {
            let Endpoint { host, port, .. } = live_endpoint(&image, *id, listener)?.into_owned();
            let rack = image.broker(*id).and_then(|b| b.rack.clone());
            Some(NodeEndpoint { node_id: *id, host, port: port.into(), rack })
        };
        self.0.iter().filter_map(endpoint).collect()
    }
}
