//! The proxy's port for one broker, and the node faults that clients meet there.

use std::future::poll_fn;
use std::io;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;

use bellwether_broker::HostPort;
use bellwether_env::ports::{self, Reserved, bind};
use bellwether_trace::NodeId;
use parking_lot::Mutex;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::watch;

use crate::error::Error;
use crate::target::{NodeFault, NodeState};
use crate::upstream::Upstream;

const BACKLOG: u32 = 1024;

pub(super) struct Broker {
    pub(super) id: NodeId,
    /// The proxy's address for this broker, which replaces the real one in responses.
    pub(super) advertised: HostPort,
    pub(super) upstream: Upstream,
    /// Whether the cluster last listed it as alive.
    pub(super) alive: AtomicBool,
    local: SocketAddr,
    port: Mutex<Port>,
    /// Keeps a port that the user has left to us.
    _reserved: Option<Reserved>,
    faults: watch::Sender<Vec<NodeFault>>,
    /// Notified when the port closes.
    closed: watch::Sender<()>,
}

enum Port {
    Open(TcpListener),
    /// A socket that does not listen refuses connections, and keeps the system from giving the port away.
    Closed(Option<TcpSocket>),
}

impl Broker {
    /// Listens at `local`, which clients know as `host`, for the broker behind `upstream`.
    pub(super) fn open(id: NodeId, upstream: Upstream, mut local: SocketAddr, host: &str) -> Result<Broker, Error> {
        let reserved = (local.port() == 0).then(ports::reserve).transpose().map_err(|e| cannot_listen(local, &e))?;
        reserved.iter().for_each(|reserved| local.set_port(reserved.port));
        let listener = bind(local).and_then(|socket| socket.listen(BACKLOG)).map_err(|e| cannot_listen(local, &e))?;
        Ok(Broker {
            id,
            advertised: HostPort { host: host.to_owned(), port: local.port() },
            upstream,
            alive: AtomicBool::new(true),
            local,
            port: Mutex::new(Port::Open(listener)),
            _reserved: reserved,
            faults: watch::Sender::default(),
            closed: watch::Sender::default(),
        })
    }

    pub(super) fn state(&self) -> NodeState {
        match &*self.faults.borrow() {
            faults if is_down(faults) || !self.alive.load(Ordering::Relaxed) => NodeState::Down,
            faults if faults.contains(&NodeFault::Pause) => NodeState::Paused,
            _ => NodeState::Running,
        }
    }

    /// Changes its faults, and opens or closes the port to match.
    pub(super) fn change_faults(&self, change: impl FnOnce(&mut Vec<NodeFault>)) -> Result<(), Error> {
        let mut port = self.port.lock();
        let mut faults = self.faults.borrow().clone();
        change(&mut faults);
        match &mut *port {
            Port::Open(_) if is_down(&faults) => {
                // The listener must go before its port can be bound again.
                *port = Port::Closed(None);
                *port = Port::Closed(ports::hold(self.local));
                self.closed.send_replace(());
            }
            Port::Closed(socket) if !is_down(&faults) => {
                let listener =
                    socket.take().map_or_else(|| bind(self.local), Ok).and_then(|socket| socket.listen(BACKLOG));
                *port = Port::Open(listener.map_err(|error| cannot_listen(self.local, &error))?);
            }
            _ => {}
        }
        self.faults.send_replace(faults);
        Ok(())
    }

    /// The next client, and a receiver that changes when its connection must close.
    pub(super) async fn accept(&self) -> io::Result<(TcpStream, watch::Receiver<()>)> {
        let mut faults = self.faults.subscribe();
        loop {
            let accept = poll_fn(|context| match &*self.port.lock() {
                Port::Open(listener) => bellwether_env::net::poll_accept(listener, context)
                    .map_ok(|(client, _)| (client, self.closed.subscribe())),
                Port::Closed(_) => Poll::Pending,
            });
            tokio::select! {
                biased;
                accepted = accept => return accepted,
                _ = faults.changed() => {}
            }
        }
    }

    /// Waits until traffic may pass: the broker is not paused or down, and does not have this cut.
    pub(super) async fn passable(&self, cut: NodeFault) {
        let is_free =
            |faults: &Vec<_>| !is_down(faults) && !faults.contains(&NodeFault::Pause) && !faults.contains(&cut);
        let _ = self.faults.subscribe().wait_for(is_free).await;
    }
}

pub(super) fn is_down(faults: &[NodeFault]) -> bool {
    faults.contains(&NodeFault::Stop) || faults.contains(&NodeFault::Kill)
}

fn cannot_listen(address: SocketAddr, error: &io::Error) -> Error {
    Error::Unavailable(format!("cannot listen on {address}: {error}"))
}
