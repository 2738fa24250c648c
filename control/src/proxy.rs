//! A proxy in front of any Kafka, with a port for each broker. It rewrites the addresses in responses, so that clients
//! stay behind it.

mod broker;
mod cluster;
mod relay;
mod rewrite;

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bellwether_broker::HostPort;
use bellwether_security::ClientSecurity;
use bellwether_security::tls::ServerTls;
use bellwether_trace::NodeId;
use bellwether_wire::{RequestKind, ResponseKind};

use crate::error::Error;
use crate::requests::Requests;
use crate::target::{NodeFault, NodeView, Party, Pending, Target};
use broker::is_down;
use cluster::Cluster;

/// The client id of the proxy's own requests.
const CLIENT_ID: &str = "bellwether-proxy";

/// The security of both sides of a proxy. SASL passes through it.
#[derive(Default)]
pub struct ProxySecurity {
    /// The security of the proxy's own requests. Connections on behalf of clients use only the TLS settings, without
    /// the certificate.
    pub to_brokers: ClientSecurity,
    /// Whether connections on behalf of clients present the certificate of `to_brokers` all the same.
    pub lends_certificate: bool,
    /// The TLS that the proxy serves to clients.
    pub for_clients: Option<ServerTls>,
}

impl ProxySecurity {
    /// Whether the cluster knows the proxy by a login or by a certificate.
    pub fn has_credentials(&self) -> bool {
        self.to_brokers.protocol().sasl || self.to_brokers.has_certificate()
    }

    /// The security of connections on behalf of clients. They never log in, because a client's own SASL passes through.
    fn relayed(&self) -> ClientSecurity {
        let tls = self.to_brokers.without_login();
        if self.lends_certificate { tls } else { tls.without_certificate() }
    }
}

/// A running proxy. Dropping it closes its ports and connections.
pub struct Proxy(Arc<Cluster>);

impl Proxy {
    /// Gets the list of brokers from the first `bootstrap` server that responds, and opens a port for each broker,
    /// starting at `listen`. Clients are told to connect to the host `advertise`, or else to the host of `listen`.
    pub async fn start(
        bootstrap: &[HostPort],
        listen: &HostPort,
        advertise: Option<&str>,
        requests: Arc<Requests>,
        security: ProxySecurity,
    ) -> Result<Arc<Proxy>, Error> {
        requests.permissions.hide();
        let proxy = Proxy(Cluster::new(bootstrap, listen, advertise, requests, security).await?);
        proxy.0.start().await?;
        Ok(Arc::new(proxy))
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        self.0.stop();
    }
}

impl Target for Proxy {
    fn nodes(&self) -> Vec<NodeView> {
        let brokers = self.0.brokers().into_iter();
        brokers
            .map(|one| NodeView { id: one.id, address: one.advertised.to_string(), rack: None, state: one.state() })
            .collect()
    }

    fn ask(&self, node: NodeId, versions: RangeInclusive<i16>, request: RequestKind) -> Pending<'_, ResponseKind> {
        Box::pin(async move { self.0.broker(node)?.upstream.ask(versions, &request).await })
    }

    fn apply(&self, node: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            check(fault)?;
            self.0.broker(node)?.change_faults(|faults| {
                if !faults.contains(&fault) {
                    faults.push(fault);
                }
            })
        })
    }

    fn heal(&self, node: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(async move {
            check(fault)?;
            // Healing a stop also ends a kill, and the other way round.
            let ends = |other: NodeFault| other == fault || (is_down(&[other]) && is_down(&[fault]));
            self.0.broker(node)?.change_faults(|faults| faults.retain(|other| !ends(*other)))
        })
    }

    fn jump(&self, _: Duration) -> Pending<'_, ()> {
        Box::pin(async { Err(refused("move the clocks of brokers")) })
    }

    fn reset(&self) -> Pending<'_, ()> {
        Box::pin(async { self.0.brokers().iter().try_for_each(|broker| broker.change_faults(Vec::clear)) })
    }
}

/// Refuses the faults that would have to happen inside the cluster, where the proxy cannot reach.
fn check(fault: NodeFault) -> Result<(), Error> {
    use NodeFault::*;
    match fault {
        Stop | Kill | Pause | CutFrom(Party::Clients) | CutTo(Party::Clients) => Ok(()),
        CutFrom(Party::Node(_)) | CutTo(Party::Node(_)) => Err(refused("cut the connections between brokers")),
        PowerCut | LostDisk | DiskFull | DiskSlow(_) => Err(refused("reach a broker's process or disk")),
    }
}

fn refused(what: &str) -> Error {
    Error::Refused(format!("the proxy cannot {what}: use `bellwether broker` for this"))
}
