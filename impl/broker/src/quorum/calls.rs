//! Sends the quorum's requests to other controllers.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bellwether_core::{QuorumCall, QuorumRequest, QuorumResponse};
use bellwether_env::time::timeout;
use bellwether_wire::messages::ApiVersionsRequest;
use bellwether_wire::{ResponseKind, StrBytes};
use parking_lot::Mutex;

use super::wire::{self, Sender};
use super::{Outage, QuorumNode};
use crate::config::HostPort;
use crate::net::{Peer, PeerError};
use crate::security::Callee;

/// Connections without a request in flight. Each carries one at a time, so that no vote waits behind a fetch.
#[derive(Default)]
pub(super) struct Connections {
    idle: Mutex<Vec<(HostPort, Peer)>>,
    /// Whether an unusable response has been logged. The warning would otherwise repeat many times a second.
    warned: AtomicBool,
    outage: Mutex<Outage>,
}

impl Connections {
    fn take(&self, address: &HostPort) -> Option<Peer> {
        let mut idle = self.idle.lock();
        idle.retain(|(_, peer)| !peer.is_broken());
        let place = idle.iter().position(|(to, _)| to == address)?;
        Some(idle.swap_remove(place).1)
    }
}

/// Sends a request, and waits for its response.
pub(crate) async fn ask(peer: &Peer, sender: &Sender, request: &QuorumRequest) -> Result<QuorumResponse, PeerError> {
    let (version, body) = wire::encode_request(sender, request);
    wire::decode_response(peer.call(version, &body).await?).map_err(PeerError::Malformed)
}

impl QuorumNode {
    /// Makes a call, and reports its outcome to the machine.
    pub(super) async fn send(self: Arc<Self>, call: QuorumCall) {
        let (node, to) = (self.runtime.node(), HostPort::from(call.to.clone()));
        let sender = Sender::new(&self.runtime.config, self.store.cluster());
        let response = timeout(sender.timeout, self.exchange(&to, &sender, &call.request)).await;
        let response = response.unwrap_or(Err(PeerError::Lost)).inspect_err(|error| match error {
            PeerError::Malformed(why) if !self.connections.warned.swap(true, Ordering::Relaxed) => {
                tracing::warn!(node, %to, why, "a controller has refused a request of the quorum");
            }
            _ => tracing::debug!(node, %to, %error, "no response from a controller"),
        });
        let knows_leader = self.look(|machine| machine.known().leader.is_some());
        match &response {
            // A follower still names its leader for a moment after it has lost contact. So the outage ends only if a
            // request has also succeeded.
            Ok(_) if knows_leader == Some(true) => self.connections.outage.lock().end(),
            // On a node with both roles, the broker logs the outage itself.
            Err(error) if knows_leader == Some(false) && !self.runtime.config.broker => {
                self.connections.outage.lock().missed(node, &to, Some(error));
            }
            _ => {}
        }
        if response.is_err() {
            // The other idle connections to this controller are probably dead too.
            self.connections.idle.lock().retain(|(other, _)| *other != to);
        }
        self.step(|machine, now, fx| machine.on_response(now, &call, response.ok().as_ref(), fx));
    }

    /// Asks a controller which levels of `kraft.version` it supports.
    pub(crate) async fn probe(&self, to: &HostPort) -> Result<RangeInclusive<i16>, PeerError> {
        let request = ApiVersionsRequest::default()
            .with_client_software_name(StrBytes::from_static_str("bellwether"))
            .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")));
        // Earlier versions omit features whose lowest level is 0.
        let asked = async { self.connect(to).await?.call(4, &request.into()).await };
        let limit = self.runtime.config.duration("controller.quorum.request.timeout.ms");
        match timeout(limit, asked).await.unwrap_or(Err(PeerError::Lost))? {
            ResponseKind::ApiVersions(response) if response.error_code == 0 => {
                let kraft = response.supported_features.iter().find(|feature| &*feature.name == "kraft.version");
                Ok(kraft.map_or(0..=0, |kraft| kraft.min_version..=kraft.max_version))
            }
            _ => Err(PeerError::Malformed("it has refused ApiVersions".to_owned())),
        }
    }

    async fn connect(&self, to: &HostPort) -> Result<Peer, PeerError> {
        let client_id = format!("raft-client-{}", self.runtime.node());
        Peer::dial(&self.runtime, Callee::Controller, to, &client_id).await
    }

    async fn exchange(
        &self,
        to: &HostPort,
        sender: &Sender,
        request: &QuorumRequest,
    ) -> Result<QuorumResponse, PeerError> {
        // Send no change of voters before this node has a cluster id. A voter's directory id must be on disk first, and
        // it is written together with the cluster id.
        if matches!(request, QuorumRequest::Change(..)) && sender.cluster.is_none() {
            return Err(PeerError::Lost);
        }
        let peer = match self.connections.take(to) {
            Some(peer) => peer,
            None => self.connect(to).await?,
        };
        let response = ask(&peer, sender, request).await?;
        self.connections.idle.lock().push((to.clone(), peer));
        Ok(response)
    }
}
