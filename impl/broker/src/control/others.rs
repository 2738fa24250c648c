//! The brokers in other programs, as a node's metadata lists them.

use std::net::IpAddr;

use bellwether_core::MetadataImage;
use bellwether_trace::NodeId;

use crate::config::HostPort;

/// A registered broker that runs in another program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OtherBroker {
    /// Its node.id.
    pub id: NodeId,
    /// Whether the controller has fenced it.
    pub fenced: bool,
    /// Where clients connect to it.
    pub for_clients: HostPort,
    /// Where other nodes connect to the broker. In containers, this may be the only reachable address.
    pub for_nodes: HostPort,
}

/// The brokers in a metadata image. `clients` and `nodes` are the names of this node's listeners for clients and for
/// other nodes.
pub(crate) fn brokers_in(image: &MetadataImage, clients: &str, nodes: Option<&str>) -> Vec<OtherBroker> {
    let is_loopback = |host: &str| host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback());
    let brokers = image.brokers().iter().filter_map(|(id, broker)| {
        // A controller's configuration may not name the inter-broker listener. Then guess, preferring a listener that
        // is not on the loopback interface.
        let likely = || broker.listeners.values().min_by_key(|endpoint| is_loopback(&endpoint.host));
        let for_nodes = nodes.and_then(|name| broker.listeners.get(name)).or_else(likely)?;
        let for_clients = broker.listeners.get(clients).unwrap_or(for_nodes).clone().into();
        Some(OtherBroker { id: *id, fenced: broker.fenced, for_clients, for_nodes: for_nodes.clone().into() })
    });
    brokers.collect()
}
