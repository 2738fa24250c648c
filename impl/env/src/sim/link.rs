//! The network: connections with latency, and links that are slow or cut.

use std::collections::{BTreeMap, VecDeque};
use std::future::Future;
use std::io::{self, IoSlice};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::sync::{Arc, Weak};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use bytes::{Buf, Bytes};
use parking_lot::Mutex;
use tokio::io::ReadBuf;
use tokio::time::{Instant, Sleep};

use super::{HostId, Process, World, process};

/// How many bytes may be in transit in one direction of a connection.
const WINDOW: usize = 256 << 10;
/// The first port that the system chooses.
const FIRST_FREE_PORT: u16 = 32_768;

/// How long bytes are in transit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Latency {
    /// In this many of a thousand cases, bytes arrive immediately.
    pub at_once: u64,
    /// Otherwise bytes take up to this many ms, and mostly much less.
    pub most_ms: u64,
}

#[derive(Debug)]
pub(super) struct Network {
    latency: Latency,
    /// From one host to another.
    links: BTreeMap<(HostId, HostId), Link>,
    listeners: BTreeMap<(HostId, u16), Arc<Mutex<Backlog>>>,
    pipes: Vec<Weak<Mutex<Pipe>>>,
    last_port: u16,
    messages: u64,
}

#[derive(Clone, Copy, Debug)]
struct Link {
    /// Nothing gets through until this time.
    cut: Instant,
    /// Everything takes this much longer until this time.
    slow: (Duration, Instant),
}

#[derive(Debug)]
struct Backlog {
    at: (HostId, u16),
    owner: Process,
    waiting: VecDeque<(Reader, Writer, SocketAddr)>,
    acceptor: Option<Waker>,
}

impl Network {
    pub(super) fn new(latency: Latency) -> Network {
        let (links, listeners) = (BTreeMap::new(), BTreeMap::new());
        Network { latency, links, listeners, pipes: Vec::new(), last_port: FIRST_FREE_PORT, messages: 0 }
    }

    pub(super) fn messages(&self) -> u64 {
        self.messages
    }

    fn free_port(&mut self) -> u16 {
        self.last_port = self.last_port.checked_add(1).unwrap_or(FIRST_FREE_PORT);
        self.last_port
    }

    fn link(&mut self, from: HostId, to: HostId) -> &mut Link {
        let now = Instant::now();
        self.links.entry((from, to)).or_insert(Link { cut: now, slow: (Duration::ZERO, now) })
    }

    /// When bytes that are sent now arrive.
    fn arrival(&self, from: HostId, to: HostId, rng: &mut super::Rng) -> Instant {
        let now = Instant::now();
        let usual = if rng.below(1000) < self.latency.at_once {
            0
        } else {
            let most = 1 + rng.below(self.latency.most_ms);
            1 + rng.below(most)
        };
        let (leaves, extra) = match self.links.get(&(from, to)) {
            Some(link) => (link.cut.max(now), if link.slow.1 > now { link.slow.0 } else { Duration::ZERO }),
            None => (now, Duration::ZERO),
        };
        leaves + extra + Duration::from_millis(usual)
    }
}

/// The address of a simulated host.
pub(crate) fn address(host: HostId) -> IpAddr {
    let [.., high, low] = host.0.to_be_bytes();
    Ipv4Addr::new(10, 0, high, low).into()
}

impl HostId {
    /// The name by which other hosts reach it.
    pub fn name(self) -> String {
        format!("host-{}", self.0)
    }

    fn named(name: &str) -> io::Result<HostId> {
        if ["localhost", "127.0.0.1", ""].contains(&name) {
            return Ok(process().host);
        }
        let number = name.strip_prefix("host-").and_then(|number| number.parse().ok());
        number.map(HostId).ok_or_else(|| io::Error::new(io::ErrorKind::NotFound, format!("no host is called {name}")))
    }
}

/// The address of a host by its name.
pub(crate) fn look_up(name: &str) -> io::Result<IpAddr> {
    HostId::named(name).map(address)
}

/// Links.
impl World {
    /// Cuts the link from one host to another for this long. Then everything that was sent gets through.
    pub fn cut(&self, from: HostId, to: HostId, lasts: Duration) {
        let mut network = self.network.lock();
        let link = network.link(from, to);
        link.cut = link.cut.max(Instant::now() + lasts);
    }

    /// Adds latency from one host to another for a while.
    pub fn slow_down(&self, from: HostId, to: HostId, extra: Duration, lasts: Duration) {
        self.network.lock().link(from, to).slow = (extra, Instant::now() + lasts);
    }

    /// Resets all connections between two hosts. Data in transit is lost.
    pub fn reset(&self, one: HostId, other: HostId) {
        self.each_pipe(|pipe| {
            if [(one, other), (other, one)].contains(&(pipe.from.host, pipe.to.host)) {
                pipe.reset();
            }
        });
    }

    fn arrival(&self, from: HostId, to: HostId) -> Instant {
        self.network.lock().arrival(from, to, &mut self.rng.lock())
    }

    fn each_pipe(&self, mut act: impl FnMut(&mut Pipe)) {
        let mut pipes = std::mem::take(&mut self.network.lock().pipes);
        pipes.retain(|pipe| {
            pipe.upgrade().is_some_and(|pipe| {
                act(&mut pipe.lock());
                true
            })
        });
        self.network.lock().pipes.extend(pipes);
    }

    fn close_listeners(&self, process: Process) {
        let closed: Vec<_> = {
            let listeners = &mut self.network.lock().listeners;
            let mine = |backlog: &Arc<Mutex<Backlog>>| backlog.lock().owner == process;
            let ports: Vec<_> = listeners.iter().filter(|(_, backlog)| mine(backlog)).map(|(at, _)| *at).collect();
            ports.iter().filter_map(|at| listeners.remove(at)).collect()
        };
        closed.iter().for_each(|backlog| backlog.lock().waiting.clear());
    }

    /// Closes the sockets of a process that has ended, as the system does.
    pub(super) fn close_sockets(&self, process: Process) {
        self.close_listeners(process);
        self.each_pipe(|pipe| {
            if pipe.from == process && pipe.ends.is_none() {
                pipe.end(self.arrival(pipe.from.host, pipe.to.host));
            }
            if pipe.to == process {
                pipe.unread();
            }
        });
    }

    /// Without power, nothing closes the sockets: data in transit is lost, and the other side waits.
    pub(super) fn silence_sockets(&self, process: Process) {
        self.close_listeners(process);
        let now = Instant::now();
        self.each_pipe(|pipe| {
            if pipe.from == process {
                pipe.in_transit.retain(|(arrives, _)| *arrives <= now);
                pipe.silent = true;
            }
            if pipe.to == process {
                pipe.in_transit.clear();
                pipe.size = 0;
                pipe.silent = true;
            }
        });
    }

    /// Resets the connections that other hosts still have to this host from before a power cut. The connections of a
    /// process that was only killed are left alone, because the data that it wrote is still in transit.
    pub(super) fn reset_old(&self, process: Process) {
        self.each_pipe(|pipe| {
            let is_old = [pipe.from, pipe.to].iter().any(|end| end.host == process.host && *end != process);
            if is_old && pipe.silent {
                pipe.reset();
            }
        });
    }

    pub(crate) fn listen(self: &Arc<Self>, port: u16) -> io::Result<Listener> {
        let owner = process();
        let mut network = self.network.lock();
        let at = (owner.host, if port == 0 { network.free_port() } else { port });
        if network.listeners.contains_key(&at) {
            return Err(io::ErrorKind::AddrInUse.into());
        }
        let backlog = Arc::new(Mutex::new(Backlog { at, owner, waiting: VecDeque::new(), acceptor: None }));
        network.listeners.insert(at, backlog.clone());
        Ok(Listener { world: self.clone(), backlog })
    }

    pub(crate) async fn connect(self: &Arc<Self>, host: &str, port: u16) -> io::Result<(Reader, Writer)> {
        let (from, to) = (process(), HostId::named(host)?);
        // One round trip.
        tokio::time::sleep_until(self.arrival(from.host, to)).await;
        tokio::time::sleep_until(self.arrival(to, from.host)).await;
        let (backlog, peer) = {
            let mut network = self.network.lock();
            let backlog = network.listeners.get(&(to, port)).cloned();
            let peer = SocketAddr::new(address(from.host), network.free_port());
            (backlog.ok_or(io::ErrorKind::ConnectionRefused)?, peer)
        };
        let owner = backlog.lock().owner;
        let (there, back) = (Pipe::new(from, owner), Pipe::new(owner, from));
        self.network.lock().pipes.extend([&there, &back].map(Arc::downgrade));
        let ends = |pipe: &Arc<Mutex<Pipe>>| {
            let writer = Writer { world: self.clone(), pipe: pipe.clone() };
            (Reader { pipe: pipe.clone(), timer: None }, writer)
        };
        let ((heard, speaks), (hears, replies)) = (ends(&there), ends(&back));
        let acceptor = {
            let mut backlog = backlog.lock();
            backlog.waiting.push_back((heard, replies, peer));
            backlog.acceptor.take()
        };
        if let Some(acceptor) = acceptor {
            acceptor.wake();
        }
        Ok((hears, speaks))
    }
}

/// A listening socket.
#[derive(Debug)]
pub(crate) struct Listener {
    world: Arc<World>,
    backlog: Arc<Mutex<Backlog>>,
}

impl Listener {
    pub(crate) fn address(&self) -> SocketAddr {
        let (host, port) = self.backlog.lock().at;
        SocketAddr::new(address(host), port)
    }

    pub(crate) fn poll_accept(&self, context: &Context<'_>) -> Poll<(Reader, Writer, SocketAddr)> {
        let mut backlog = self.backlog.lock();
        match backlog.waiting.pop_front() {
            Some(accepted) => Poll::Ready(accepted),
            None => {
                backlog.acceptor = Some(context.waker().clone());
                Poll::Pending
            }
        }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let closed = {
            let listeners = &mut self.world.network.lock().listeners;
            let at = self.backlog.lock().at;
            // Another process may have the port by now.
            let mine = listeners.get(&at).is_some_and(|backlog| Arc::ptr_eq(backlog, &self.backlog));
            if mine { listeners.remove(&at) } else { None }
        };
        let refused = std::mem::take(&mut self.backlog.lock().waiting);
        drop((closed, refused));
    }
}

/// One direction of a connection.
#[derive(Debug)]
struct Pipe {
    from: Process,
    to: Process,
    /// Data in transit, and when it arrives.
    in_transit: VecDeque<(Instant, Bytes)>,
    size: usize,
    /// When the last data in transit arrives. Bytes never overtake each other.
    last: Option<Instant>,
    /// When the end of the stream arrives.
    ends: Option<Instant>,
    /// The reader is gone.
    closed: bool,
    /// The machine at one end has no power, so nothing comes back.
    silent: bool,
    broken: bool,
    reader: Option<Waker>,
    writer: Option<Waker>,
}

impl Pipe {
    fn new(from: Process, to: Process) -> Arc<Mutex<Pipe>> {
        Arc::new(Mutex::new(Pipe {
            from,
            to,
            in_transit: VecDeque::new(),
            size: 0,
            last: None,
            ends: None,
            closed: false,
            silent: false,
            broken: false,
            reader: None,
            writer: None,
        }))
    }

    fn wake(&mut self) {
        self.reader.take().into_iter().chain(self.writer.take()).for_each(Waker::wake);
    }

    fn end(&mut self, arrives: Instant) {
        self.ends = Some(self.last.map_or(arrives, |last| last.max(arrives)));
        self.wake();
    }

    fn unread(&mut self) {
        self.closed = true;
        self.in_transit.clear();
        self.size = 0;
        self.wake();
    }

    fn reset(&mut self) {
        self.broken = true;
        self.unread();
    }
}

/// The receiving end.
#[derive(Debug)]
pub(crate) struct Reader {
    pipe: Arc<Mutex<Pipe>>,
    timer: Option<Pin<Box<Sleep>>>,
}

/// The sending end.
#[derive(Debug)]
pub(crate) struct Writer {
    world: Arc<World>,
    pipe: Arc<Mutex<Pipe>>,
}

impl Reader {
    pub(crate) fn poll_read(&mut self, context: &mut Context<'_>, to: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let mut pipe = self.pipe.lock();
        if pipe.broken {
            return Poll::Ready(Err(io::ErrorKind::ConnectionReset.into()));
        }
        let Some(due) = pipe.in_transit.front().map(|(arrives, _)| *arrives).or(pipe.ends) else {
            pipe.reader = Some(context.waker().clone());
            return Poll::Pending;
        };
        let now = Instant::now();
        if due > now {
            // A reset must be able to wake the reader before the timer does.
            pipe.reader = Some(context.waker().clone());
            let timer = self.timer.get_or_insert_with(|| Box::pin(tokio::time::sleep_until(due)));
            if timer.deadline() != due {
                timer.as_mut().reset(due);
            }
            if timer.as_mut().poll(context).is_pending() {
                return Poll::Pending;
            }
        }
        let now = due.max(now);
        while to.remaining() > 0
            && let Some((arrives, bytes)) = pipe.in_transit.front_mut()
            && *arrives <= now
        {
            let taken = to.remaining().min(bytes.len());
            to.put_slice(&bytes[..taken]);
            bytes.advance(taken);
            if !bytes.has_remaining() {
                pipe.in_transit.pop_front();
            }
            pipe.size -= taken;
        }
        if let Some(writer) = pipe.writer.take() {
            writer.wake();
        }
        Poll::Ready(Ok(()))
    }
}

impl Drop for Reader {
    fn drop(&mut self) {
        let mut pipe = self.pipe.lock();
        // If the process is gone, the kill or the power cut has already dealt with its sockets.
        if World::with(|world| world.hosts.lock().runs(pipe.to)).unwrap_or(false) {
            pipe.unread();
        }
    }
}

impl Writer {
    pub(crate) fn poll_write(&self, context: &Context<'_>, from: &[IoSlice<'_>]) -> Poll<io::Result<usize>> {
        let mut pipe = self.pipe.lock();
        if pipe.closed || pipe.ends.is_some() {
            return Poll::Ready(Err(io::ErrorKind::BrokenPipe.into()));
        }
        let written = from.iter().map(|slice| slice.len()).sum();
        if pipe.silent {
            return Poll::Ready(Ok(written));
        }
        if pipe.size >= WINDOW {
            pipe.writer = Some(context.waker().clone());
            return Poll::Pending;
        }
        let mut bytes = Vec::with_capacity(written);
        from.iter().for_each(|slice| bytes.extend_from_slice(slice));
        let arrives = self.world.arrival(pipe.from.host, pipe.to.host);
        self.world.network.lock().messages += 1;
        let arrives = pipe.last.map_or(arrives, |last| last.max(arrives));
        pipe.last = Some(arrives);
        pipe.size += written;
        pipe.in_transit.push_back((arrives, bytes.into()));
        if let Some(reader) = pipe.reader.take() {
            reader.wake();
        }
        Poll::Ready(Ok(written))
    }

    /// Ends the stream.
    pub(crate) fn end(&self) {
        let mut pipe = self.pipe.lock();
        if pipe.ends.is_none() && self.world.hosts.lock().runs(pipe.from) {
            let arrives = self.world.arrival(pipe.from.host, pipe.to.host);
            pipe.end(arrives);
        }
    }
}

impl Drop for Writer {
    fn drop(&mut self) {
        self.end();
    }
}
