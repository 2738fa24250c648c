//! The requests with which a partition's leader finds out whether it has a successor.
//!
//! Nodes respond to these requests from memory. So all partitions share one connection to each node, which carries
//! nothing that could delay them, such as a fetch. deviation[broker.coordinator-confirms]

use std::sync::Arc;

use bellwether_core::ControllerLogEnd;
use bellwether_env::random::HashMap;
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use bellwether_wire::messages::{DescribeClusterRequest, OffsetForLeaderEpochRequest};
use bellwether_wire::{RequestKind, ResponseKind, StrBytes};
use parking_lot::Mutex;
use tokio::sync::Semaphore;

use super::{EndpointType, Metadata};
use crate::config::HostPort;
use crate::net::Peer;
use crate::replica::Replica;
use crate::security::Callee;

/// The tagged field of DescribeCluster in which a controller tells a broker its [`ControllerLogEnd`].
pub(crate) const LOG_END_TAG: i32 = 0x4c45;
/// The most requests that wait for one node. Further ones fail, so that they do not pile up while the node is paused.
const IN_FLIGHT: usize = 256;

/// The connections, by address.
#[derive(Default)]
pub(super) struct ProbeLinks(Mutex<HashMap<HostPort, Arc<Link>>>);

struct Link {
    in_flight: Semaphore,
    peer: tokio::sync::Mutex<Option<Arc<Peer>>>,
}

impl Metadata {
    /// Sends OffsetForLeaderEpoch with this current leader epoch to another replica of a partition. Returns the error
    /// code of the response.
    pub(crate) async fn probe_replica(&self, node: NodeId, own: &Replica, epoch: i32) -> Option<i16> {
        let partition = OffsetForLeaderPartition::default()
            .with_partition(own.tp.partition)
            .with_current_leader_epoch(epoch)
            .with_leader_epoch(epoch);
        let topic = OffsetForLeaderTopic::default()
            .with_topic(StrBytes::from(own.topic.to_string()).into())
            .with_partitions(vec![partition]);
        let request =
            OffsetForLeaderEpochRequest::default().with_replica_id(self.runtime.node().into()).with_topics(vec![topic]);
        self.ask_broker(node, request).await
    }

    /// Sends a request for one partition to another broker. Returns the error code of the response.
    pub(crate) async fn ask_broker(&self, node: NodeId, request: OffsetForLeaderEpochRequest) -> Option<i16> {
        let response = self.probe(Callee::Broker, &self.address_of(node)?, 4, request.into()).await?;
        let ResponseKind::OffsetForLeaderEpoch(response) = response else { return None };
        Some(response.topics.first()?.partitions.first()?.error_code)
    }

    /// Asks a controller, which need not be active, for the end of its metadata log.
    pub(crate) async fn probe_controller(&self, address: &HostPort) -> Option<ControllerLogEnd> {
        let request = DescribeClusterRequest::default().with_endpoint_type(EndpointType::Controller as i8);
        let response = self.probe(Callee::Controller, address, 1, request.into()).await?;
        let ResponseKind::DescribeCluster(response) = response else { return None };
        let is_of_this_cluster = response.cluster_id.as_str() == self.image.read().cluster_id();
        ControllerLogEnd::decode(response.unknown_tagged_fields.get(&LOG_END_TAG)?).filter(|_| is_of_this_cluster)
    }

    /// How long a leader waits for its confirmation: as long as a coordinator waits for a commit.
    pub(crate) fn probe_timeout(&self) -> std::time::Duration {
        self.runtime.config.duration("offsets.commit.timeout.ms")
    }

    async fn probe(&self, callee: Callee, address: &HostPort, version: i16, body: RequestKind) -> Option<ResponseKind> {
        let new = || Arc::new(Link { in_flight: Semaphore::new(IN_FLIGHT), peer: Default::default() });
        let link = self.probes.0.lock().entry(address.clone()).or_insert_with(new).clone();
        let _permit = link.in_flight.try_acquire().ok()?;
        let peer = time::timeout(self.probe_timeout(), link.peer(self, callee, address)).await.ok()??;
        let response = time::timeout(self.probe_timeout(), peer.call(version, &body)).await;
        response.inspect_err(|_| peer.give_up()).ok()?.ok()
    }
}

impl Link {
    /// The connection, which is opened again if it has broken.
    async fn peer(&self, metadata: &Metadata, callee: Callee, address: &HostPort) -> Option<Arc<Peer>> {
        let mut kept = self.peer.lock().await;
        if kept.as_ref().is_none_or(|peer| peer.is_broken()) {
            let client_id = format!("broker-{}", metadata.runtime.node());
            // Boxed, so that requests on an open connection need no memory for a login.
            let opened = match callee {
                Callee::Controller => Box::pin(metadata.controller.connect(address)).await,
                Callee::Broker => Box::pin(Peer::dial(&metadata.runtime, callee, address, &client_id)).await,
            };
            *kept = opened.ok().map(Arc::new);
        }
        kept.clone()
    }
}
