//! The sockets that a node listens on, and the addresses that it advertises.

use std::io;
use std::sync::Arc;

use bellwether_core::{Endpoint, Endpoints};
use bellwether_env::net::{self, TcpListener};
use bellwether_trace::{IntoMap as _, NodeId};

use crate::config::{Config, HostPort, Listener, Listeners, Voter};
use crate::error::StartError;

/// An open listener.
pub(crate) struct OpenListener {
    pub(crate) name: Arc<str>,
    pub(crate) socket: TcpListener,
    /// The address to advertise, if any.
    pub(crate) address: Option<HostPort>,
}

/// All listeners of a node.
pub(crate) struct OpenListeners {
    /// For clients and other brokers.
    pub(crate) broker: Vec<OpenListener>,
    /// For nodes that connect to the controller.
    pub(crate) controller: Vec<OpenListener>,
    /// Name of the listener for traffic between brokers.
    pub(crate) inter_broker: Arc<str>,
}

impl OpenListeners {
    /// Opens the listeners of a node that runs alone in its process.
    pub(crate) async fn of_node(config: &Config) -> Result<OpenListeners, StartError> {
        let mut open = OpenListeners::open(&config.listeners()?).await?;
        if let Some(listener) = config.missing_voter_listener() {
            match OpenListener::open(&listener, Some(listener.address.clone())).await {
                Ok(of_voter) => open.controller.insert(0, of_voter),
                // Only warn, because a proxy or a port mapping may forward that address to this node.
                Err(error) => {
                    tracing::warn!("other nodes look for this controller at its address among the voters: {error}")
                }
            }
        }
        Ok(open)
    }

    /// Opens all configured listeners.
    pub(crate) async fn open(listeners: &Listeners) -> Result<OpenListeners, StartError> {
        let mut open = OpenListeners {
            broker: Vec::with_capacity(listeners.broker.len()),
            controller: Vec::with_capacity(listeners.controller.len()),
            inter_broker: listeners.inter_broker.as_str().into(),
        };
        for (listener, advertised) in &listeners.broker {
            open.broker.push(OpenListener::open(listener, advertised.as_ref().map(advertised_address)).await?);
        }
        for listener in &listeners.controller {
            // The address for the other nodes in this process.
            let published = match listener.address.is_wildcard() {
                true => HostPort { host: "localhost".to_owned(), port: listener.address.port },
                false => listener.address.clone(),
            };
            open.controller.push(OpenListener::open(listener, Some(published)).await?);
        }
        Ok(open)
    }

    /// The endpoints that this broker advertises to others.
    pub(crate) fn endpoints(&self, config: &Config) -> Endpoints {
        let mut endpoints = endpoints(&self.broker);
        for (name, endpoint) in &mut endpoints {
            endpoint.security_protocol = config.protocol_of(name).id();
        }
        endpoints
    }

    /// The endpoints at which other nodes reach the controller, if this node is one.
    pub(crate) fn controller_endpoints(&self, config: &Config) -> Endpoints {
        let mut endpoints = endpoints(&self.controller);
        let initial = config.initial_controllers().into_iter().map(|(voter, _)| voter).collect::<Vec<_>>();
        let listed =
            config.voters.iter().chain(&initial).find(|voter| voter.id == config.node_id).map(|voter| &voter.address);
        for (name, endpoint) in &mut endpoints {
            let named = |list: &[Listener]| list.iter().find(|l| l.name == *name).map(|l| l.address.clone());
            let is_first = config.controller_listener().is_none_or(|first| first == *name);
            // Only a dynamic quorum needs the machine's name, and looking that up takes time.
            let unnamed =
                named(&config.listeners).filter(|at| at.is_wildcard() && !config.bootstrap_servers.is_empty());
            let unnamed = unnamed.map(|at| HostPort { host: String::new(), ..at });
            if let Some(published) = named(&config.advertised).or(listed.filter(|_| is_first).cloned()).or(unnamed) {
                let port = if published.port == 0 { endpoint.port } else { published.port };
                *endpoint = Endpoint::new(advertised_address(&published).host, port);
            }
        }
        endpoints
    }

    /// This node's entry in controller.quorum.voters, if it is a controller.
    pub(crate) fn voter(&self, id: NodeId) -> Option<Voter> {
        let address = self.controller.first().and_then(|open| open.address.clone())?;
        Some(Voter { id, address })
    }
}

fn endpoints(listeners: &[OpenListener]) -> Endpoints {
    listeners.iter().filter_map(|open| Some((open.name.to_string(), open.address.clone()?.into()))).into_map()
}

impl OpenListener {
    async fn open(listener: &Listener, mut advertised: Option<HostPort>) -> Result<OpenListener, StartError> {
        let failed = |e| StartError::Listen(listener.address.clone(), e);
        let socket = listen(&listener.address).await.map_err(failed)?;
        let local = socket.local_addr().map_err(failed)?.port();
        if let Some(address) = advertised.as_mut().filter(|address| address.port == 0) {
            address.port = local;
        }
        Ok(OpenListener { name: listener.name.as_str().into(), socket, address: advertised })
    }
}

/// Opens a socket. A wildcard address accepts IPv4 and IPv6 where the system has both, as in Java.
pub(crate) async fn listen(address @ HostPort { host, port }: &HostPort) -> io::Result<TcpListener> {
    if address.is_wildcard() { TcpListener::bind_all(*port).await } else { TcpListener::bind((host, *port)).await }
}

/// The address advertised to clients. Kafka uses the machine's name if the listener has no host, and rejects `0.0.0.0`.
fn advertised_address(address: &HostPort) -> HostPort {
    let host = match address.host.as_str() {
        "" => net::canonical_host_name().unwrap_or_else(|error| {
            tracing::warn!(%error, "this machine's name has no address: clients are told to connect to localhost");
            "localhost".to_owned()
        }),
        _ if address.is_wildcard() => {
            tracing::warn!(
                "clients of the listener on {address} are told to connect to localhost: set advertised.listeners if they are on \
                 other machines"
            );
            "localhost".to_owned()
        }
        host => host.to_owned(),
    };
    HostPort { host, port: address.port }
}
