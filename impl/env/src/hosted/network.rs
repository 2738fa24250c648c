//! Network cuts between hosts and their clients, and ports that stay the same when a host's process restarts.
//!
//! A cut holds back reads and writes of real sockets. Between two hosts, the host that opened the connection holds back
//! both directions, because only that host knows who is at the other end.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, Waker};

use parking_lot::Mutex;
use tokio::net::TcpStream;

use super::{Hosts, ProcessState, with_process};
use crate::ports::{self, Reserved};
use crate::sim::HostId;

/// One end of a cut.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum End {
    /// A host.
    Host(HostId),
    /// All clients that are not on one of the hosts.
    Outside,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Direction {
    In,
    Out,
}

/// The local and the remote address of a connection.
type Addresses = [(IpAddr, u16); 2];

fn addresses(stream: &TcpStream, peer: SocketAddr) -> io::Result<Addresses> {
    Ok([stream.local_addr()?, peer].map(|at| (at.ip().to_canonical(), at.port())))
}

#[derive(Default, Debug)]
pub(super) struct Network {
    /// Lets reads and writes skip the lock.
    has_cuts: AtomicBool,
    state: Mutex<State>,
}

#[derive(Default, Debug)]
struct State {
    /// The cut links, each as (from, to).
    cuts: BTreeSet<(End, End)>,
    listeners: BTreeMap<u16, HostId>,
    /// The connections that hosts have opened.
    opened: BTreeSet<Addresses>,
    held: BTreeMap<(Addresses, Direction), Waker>,
}

impl Network {
    /// Wakes all reads and writes that a cut holds back, so that they check again.
    pub(super) fn wake(&self) {
        let held = std::mem::take(&mut self.state.lock().held);
        held.into_values().for_each(Waker::wake);
    }
}

/// Cuts.
impl Hosts {
    /// Cuts or repairs the link from one end to the other. What was sent during a cut arrives after it.
    pub fn set_cut(&self, from: End, to: End, is_cut: bool) {
        self.change_cuts(|cuts| {
            cuts.remove(&(from, to));
            cuts.extend((is_cut && from != to).then_some((from, to)));
        });
    }

    /// Repairs all links.
    pub fn end_cuts(&self) {
        self.change_cuts(BTreeSet::clear);
    }

    fn change_cuts(&self, change: impl FnOnce(&mut BTreeSet<(End, End)>)) {
        let mut state = self.network.state.lock();
        change(&mut state.cuts);
        self.network.has_cuts.store(!state.cuts.is_empty(), Ordering::Release);
        drop(state);
        self.network.wake();
    }
}

/// A process's end of a connection.
#[derive(Debug)]
pub(crate) struct Link {
    process: Arc<ProcessState>,
    addresses: Addresses,
    is_accepted: bool,
}

impl Link {
    /// The link of a connection that this thread has accepted. `None` unless the thread belongs to a host.
    pub(crate) fn accepted(stream: &TcpStream, peer: SocketAddr) -> io::Result<Option<Arc<Link>>> {
        let Some(process) = with_process(Arc::clone) else { return Ok(None) };
        Ok(Some(Arc::new(Link { process, addresses: addresses(stream, peer)?, is_accepted: true })))
    }

    /// The link of a connection that this thread has opened. `None` unless the thread belongs to a host.
    pub(crate) fn opened(stream: &TcpStream) -> io::Result<Option<Arc<Link>>> {
        let Some(process) = with_process(Arc::clone) else { return Ok(None) };
        let addresses @ [local, remote] = addresses(stream, stream.peer_addr()?)?;
        let mut state = process.host.hosts.network.state.lock();
        state.opened.insert(addresses);
        // Until now, the accepting host may have mistaken this connection for a client's, and held back its reads.
        state.held.remove(&([remote, local], Direction::In)).into_iter().for_each(Waker::wake);
        drop(state);
        Ok(Some(Arc::new(Link { process, addresses, is_accepted: false })))
    }

    /// Ready when data may pass in this direction.
    pub(crate) fn poll_open(&self, direction: Direction, context: &Context<'_>) -> Poll<()> {
        let network = &self.process.host.hosts.network;
        if !network.has_cuts.load(Ordering::Acquire) && !self.process.is_silent() {
            return Poll::Ready(());
        }
        let mut state = network.state.lock();
        let ([local, remote], here) = (self.addresses, End::Host(self.process.host.id));
        let there = match self.is_accepted {
            true => (!state.opened.contains(&[remote, local])).then_some(End::Outside),
            false => state.listeners.get(&remote.1).copied().map(End::Host),
        };
        let way = there.map(|there| if direction == Direction::In { (there, here) } else { (here, there) });
        if !self.process.is_silent() && !way.is_some_and(|way| state.cuts.contains(&way)) {
            return Poll::Ready(());
        }
        state.held.insert((self.addresses, direction), context.waker().clone());
        Poll::Pending
    }
}

impl Drop for Link {
    fn drop(&mut self) {
        let mut state = self.process.host.hosts.network.state.lock();
        state.opened.remove(&self.addresses);
        state.held.remove(&(self.addresses, Direction::In));
        state.held.remove(&(self.addresses, Direction::Out));
    }
}

/// The free ports that a host was given, in the order in which its processes ask for them. They stay reserved while the
/// host is down.
#[derive(Default, Debug)]
pub(super) struct Ports(Mutex<Vec<Reserved>>);

/// The port to listen on. On a host, port 0 means the port that its previous process got.
pub(crate) fn port_for(wanted: u16) -> io::Result<u16> {
    let Some(process) = with_process(Arc::clone) else { return Ok(wanted) };
    let port =
        if wanted == 0 { process.host.ports.nth(process.ports.fetch_add(1, Ordering::Relaxed))? } else { wanted };
    process.host.hosts.network.state.lock().listeners.insert(port, process.host.id);
    Ok(port)
}

impl Ports {
    fn nth(&self, n: usize) -> io::Result<u16> {
        let mut ports = self.0.lock();
        if let Some(reserved) = ports.get(n) {
            return Ok(reserved.port);
        }
        let reserved = ports::reserve()?;
        let port = reserved.port;
        ports.push(reserved);
        Ok(port)
    }
}
