//! The brokers behind the proxy: finds them, gives each a port, and accepts its clients.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bellwether_broker::HostPort;
use bellwether_security::ClientSecurity;
use bellwether_trace::NodeId;
use parking_lot::Mutex;
use tokio::sync::{Semaphore, watch};
use tokio::task::JoinSet;
use tokio::time::sleep;

use super::broker::Broker;
use super::relay::relay;
use super::{CLIENT_ID, ProxySecurity};
use crate::error::Error;
use crate::requests::Requests;
use crate::upstream::Upstream;

const MAX_BROKERS: usize = 1000;
/// Connections of clients, to all ports together. Further ones are closed.
const MAX_CONNECTIONS: usize = 10_000;
const LONGEST_HOST: usize = 255;
/// Time between two requests for the list of brokers.
const REFRESH: Duration = Duration::from_secs(1);

pub(super) struct Cluster {
    pub(super) requests: Arc<Requests>,
    pub(super) security: ProxySecurity,
    /// The security of connections on behalf of clients.
    pub(super) relayed: ClientSecurity,
    bootstrap: Vec<Upstream>,
    listen: SocketAddr,
    advertise: String,
    brokers: Mutex<BTreeMap<NodeId, Arc<Broker>>>,
    connections: Arc<Semaphore>,
    stopped: watch::Sender<bool>,
}

impl Cluster {
    pub(super) async fn new(
        bootstrap: &[HostPort],
        listen: &HostPort,
        advertise: Option<&str>,
        requests: Arc<Requests>,
        security: ProxySecurity,
    ) -> Result<Arc<Cluster>, Error> {
        let host = if listen.host.is_empty() { "127.0.0.1" } else { &listen.host };
        let found = tokio::net::lookup_host((host, listen.port)).await.ok();
        let local = found.and_then(|found| found.min_by_key(SocketAddr::is_ipv6));
        let local = local.ok_or_else(|| Error::Invalid(format!("cannot listen on {listen}: the host is unknown")))?;
        if local.ip().is_unspecified() && advertise.is_none() {
            return Err(Error::Invalid(format!("clients cannot connect to {host}: add --advertise HOST")));
        }
        let advertise = advertise.unwrap_or(host).to_owned();
        let is_name = advertise.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        if !(1..=LONGEST_HOST).contains(&advertise.len()) || !(is_name || advertise.parse::<std::net::IpAddr>().is_ok())
        {
            return Err(Error::Invalid("--advertise takes a host name or an IP address, without a port".into()));
        }
        Ok(Arc::new(Cluster {
            requests,
            bootstrap: bootstrap
                .iter()
                .map(|server| Upstream::new(server.clone(), CLIENT_ID, security.to_brokers.clone()))
                .collect(),
            relayed: security.relayed(),
            security,
            listen: local,
            advertise,
            brokers: Mutex::default(),
            connections: Arc::new(Semaphore::new(MAX_CONNECTIONS)),
            stopped: watch::Sender::new(false),
        }))
    }

    /// Opens a port for each live broker, and keeps looking for more.
    pub(super) async fn start(self: &Arc<Self>) -> Result<(), Error> {
        let own = &self.security.to_brokers;
        let bootstrap = Vec::from_iter(self.bootstrap.iter().map(|server| server.address.lock().clone()));
        let live = first_response(&bootstrap, own).await?;
        // Check the advertised addresses before any port is open. Otherwise a cluster that advertises the proxy's own
        // address would make the proxy call itself.
        let advertised = Vec::from_iter(live.iter().take(MAX_BROKERS).map(|(_, real)| real.clone()));
        first_response(&advertised, own).await.map_err(|error| {
            Error::Unavailable(format!("the cluster responds, but not at its advertised.listeners: {error}"))
        })?;
        if own.has_certificate() && !self.security.lends_certificate {
            first_response(&advertised, &own.without_certificate()).await.map_err(|error| {
                Error::Refused(format!(
                    "the cluster requires a certificate, and those of clients cannot pass a proxy. With \
                     --lend-certificate, every program that reaches the proxy gets the proxy's own. Without it: {error}"
                ))
            })?;
        }
        for (id, real) in live {
            self.open(id, real, false)?;
        }
        self.spawn(self.clone().follow());
        Ok(())
    }

    pub(super) fn stop(&self) {
        self.stopped.send_replace(true);
    }

    pub(super) fn brokers(&self) -> Vec<Arc<Broker>> {
        self.brokers.lock().values().cloned().collect()
    }

    pub(super) fn broker(&self, id: NodeId) -> Result<Arc<Broker>, Error> {
        self.brokers.lock().get(&id).cloned().ok_or_else(|| Error::NotFound(format!("there is no node {id}")))
    }

    /// Notes where a broker is, and returns the proxy's address for it.
    pub(super) fn address_for(self: &Arc<Self>, id: NodeId, real: HostPort) -> Result<HostPort, Error> {
        self.open(id, real, true)
    }

    /// Opens a port for a broker, unless it has one. A new broker gets the next port; if that is taken and `or_any` is
    /// set, it gets any free port.
    fn open(self: &Arc<Self>, id: NodeId, real: HostPort, or_any: bool) -> Result<HostPort, Error> {
        let mut brokers = self.brokers.lock();
        if let Some(known) = brokers.get(&id) {
            *known.upstream.address.lock() = real;
            return Ok(known.advertised.clone());
        }
        if brokers.len() >= MAX_BROKERS {
            return Err(Error::Refused(format!("the proxy supports at most {MAX_BROKERS} brokers")));
        }
        let at = |port| {
            Broker::open(id, self.upstream(real.clone()), SocketAddr::new(self.listen.ip(), port), &self.advertise)
        };
        let next = if self.listen.port() == 0 { 0 } else { self.listen.port().saturating_add(brokers.len() as u16) };
        let broker = Arc::new(match at(next) {
            Err(error) if or_any => {
                tracing::warn!(node = id, %error, "using another port");
                at(0)?
            }
            opened => opened?,
        });
        brokers.insert(id, broker.clone());
        self.spawn(self.clone().serve(broker.clone()));
        Ok(broker.advertised.clone())
    }

    async fn serve(self: Arc<Self>, broker: Arc<Broker>) {
        loop {
            let (client, mut closed) = match broker.accept().await {
                Ok(accepted) => accepted,
                Err(error) => {
                    // Most likely out of file descriptors: wait for a connection to end.
                    tracing::warn!(%error, "cannot accept a connection");
                    sleep(Duration::from_millis(100)).await;
                    continue;
                }
            };
            let Ok(place) = self.connections.clone().try_acquire_owned() else {
                tracing::warn!("more than {MAX_CONNECTIONS} connections");
                continue;
            };
            let (cluster, broker) = (self.clone(), broker.clone());
            self.spawn(async move {
                let _place = place;
                tokio::select! {
                    biased;
                    _ = closed.changed() => {}
                    () = relay(&cluster, &broker, client) => {}
                }
            });
        }
    }

    /// Keeps the list of brokers current, even while no client asks for it.
    async fn follow(self: Arc<Self>) {
        let mut turn = 0;
        loop {
            sleep(REFRESH).await;
            let known = self.brokers();
            let servers: Vec<_> = self.bootstrap.iter().chain(known.iter().map(|broker| &broker.upstream)).collect();
            let mut live = Vec::new();
            // Start with the server that responded last time.
            for (at, server) in servers.iter().enumerate().cycle().skip(turn).take(servers.len()) {
                if let Ok(listed) = server.brokers().await {
                    (live, turn) = (listed, at);
                    break;
                }
            }
            for broker in &known {
                broker.alive.store(live.iter().any(|(id, _)| *id == broker.id), Ordering::Relaxed);
            }
            if let Err(error) = live.into_iter().try_for_each(|(id, real)| self.address_for(id, real).map(drop)) {
                tracing::warn!(%error, "a broker has no port");
            }
        }
    }

    /// Runs a task until the proxy stops.
    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let mut stopped = self.stopped.subscribe();
        tokio::spawn(async move {
            tokio::select! {
                biased;
                _ = stopped.wait_for(|stopped| *stopped) => {}
                () = task => {}
            }
        });
    }

    fn upstream(&self, address: HostPort) -> Upstream {
        Upstream::new(address, CLIENT_ID, self.security.to_brokers.clone())
    }
}

/// Asks all these servers at once for the live brokers, and returns the first successful response.
async fn first_response(servers: &[HostPort], security: &ClientSecurity) -> Result<Vec<(NodeId, HostPort)>, Error> {
    let mut asked: JoinSet<_> = servers
        .iter()
        .map(|server| Upstream::new(server.clone(), CLIENT_ID, security.clone()))
        .map(|server| async move { server.brokers().await })
        .collect();
    let mut outcome = Err(Error::Invalid("the proxy needs a bootstrap server".into()));
    while outcome.is_err()
        && let Some(Ok(response)) = asked.join_next().await
    {
        outcome = response;
    }
    outcome
}
