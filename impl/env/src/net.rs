//! The part of TCP that nodes and clients use. Each type is a real socket or a simulated one.

use std::future::poll_fn;
use std::io::{self, IoSlice};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs as _, UdpSocket};
use std::pin::{Pin, pin};
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, Interest, ReadBuf};
use tokio::net::tcp;

use crate::fs::Region;
use crate::hosted::{self, Direction, Link};
use crate::sim::{self, World};
use crate::spare::{self, opening};

/// Accepts connections.
#[derive(Debug)]
pub struct TcpListener(Listening);

#[derive(Debug)]
enum Listening {
    Real(tokio::net::TcpListener),
    Sim(sim::Listener),
    /// It refuses connections. The socket keeps the port from other programs, if the system can do that.
    Paused {
        address: SocketAddr,
        _bound: Option<tokio::net::TcpSocket>,
    },
}

/// A connection.
#[derive(Debug)]
pub struct TcpStream(Stream);

#[derive(Debug)]
enum Stream {
    Real(tokio::net::TcpStream, Option<Arc<Link>>),
    Sim(sim::Reader, sim::Writer),
}

/// The reading half of a connection.
#[derive(Debug)]
pub struct OwnedReadHalf(Reading);

#[derive(Debug)]
enum Reading {
    Real(tcp::OwnedReadHalf, Option<Arc<Link>>),
    Sim(sim::Reader),
}

/// The writing half of a connection.
#[derive(Debug)]
pub struct OwnedWriteHalf(Writing);

#[derive(Debug)]
enum Writing {
    Real(tcp::OwnedWriteHalf, Option<Arc<Link>>),
    Sim(sim::Writer),
}

/// Looks up the addresses of a host.
pub async fn lookup_host(name: &str) -> io::Result<Vec<IpAddr>> {
    match World::is_here() {
        true => sim::look_up(name).map(|address| vec![address]),
        false => Ok(tokio::net::lookup_host((name, 0)).await?.map(|address| address.ip()).collect()),
    }
}

/// Like [`lookup_host`], for callers that have no runtime yet.
pub fn lookup_host_blocking(name: &str) -> io::Result<Vec<IpAddr>> {
    match World::is_here() {
        true => sim::look_up(name).map(|address| vec![address]),
        false => Ok((name, 0).to_socket_addrs()?.map(|address| address.ip()).collect()),
    }
}

/// Whether an address belongs to this machine.
pub fn is_local(address: IpAddr) -> bool {
    match World::is_here() {
        true => sim::look_up(&sim::process().host.name()).is_ok_and(|own| own == address),
        // Only an address of this machine can be bound.
        false => UdpSocket::bind((address, 0)).is_ok(),
    }
}

/// This machine's full name, or its address if it has none (`InetAddress.getLocalHost`, `getCanonicalHostName`).
pub fn canonical_host_name() -> io::Result<String> {
    if World::is_here() {
        return Ok(sim::process().host.name());
    }
    let address = local_address()?;
    let name = dns_lookup::lookup_addr(&address).ok();
    let name = name.filter(|name| addresses(name).is_ok_and(|found| found.contains(&address)));
    Ok(name.unwrap_or_else(|| address.to_string()))
}

/// This machine's address, for peers that cannot look up its name. A simulated host has only a name.
pub fn host_address() -> io::Result<String> {
    if World::is_here() { Ok(sim::process().host.name()) } else { Ok(local_address()?.to_string()) }
}

fn local_address() -> io::Result<IpAddr> {
    let found = addresses(&dns_lookup::get_hostname()?)?;
    Ok(found.iter().find(|ip| ip.is_ipv4()).or(found.first()).copied().ok_or(io::ErrorKind::NotFound)?)
}

fn addresses(name: &str) -> io::Result<Vec<IpAddr>> {
    dns_lookup::lookup_host(name).map(Iterator::collect)
}

impl TcpListener {
    /// Listens on an address of this host.
    pub async fn bind((host, port): (&str, u16)) -> io::Result<TcpListener> {
        match World::here() {
            Some(world) => world.listen(port).map(Listening::Sim),
            None => tokio::net::TcpListener::bind((host, hosted::port_for(port)?)).await.map(Listening::Real),
        }
        .map(TcpListener)
    }

    /// Listens on all addresses of this host, including IPv6 if the system supports it.
    pub async fn bind_all(port: u16) -> io::Result<TcpListener> {
        match World::here() {
            Some(world) => world.listen(port).map(Listening::Sim),
            None => everywhere(hosted::port_for(port)?).await.map(Listening::Real),
        }
        .map(TcpListener)
    }

    /// The address that it listens on.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        match &self.0 {
            Listening::Real(socket) => socket.local_addr(),
            Listening::Sim(socket) => Ok(socket.address()),
            Listening::Paused { address, .. } => Ok(*address),
        }
    }

    /// Refuses connections until [`TcpListener::resume`], and resets those that have not been accepted. On Linux the port
    /// stays bound.
    pub fn pause(&mut self) -> io::Result<()> {
        let address = self.local_addr()?;
        let _bound = match &self.0 {
            Listening::Real(listener) => crate::ports::take_over(listener)?,
            Listening::Sim(_) => None,
            Listening::Paused { .. } => return Ok(()),
        };
        self.0 = Listening::Paused { address, _bound };
        Ok(())
    }

    /// Listens again after [`TcpListener::pause`]. Does nothing if it still listens.
    pub async fn resume(&mut self) -> io::Result<()> {
        let Listening::Paused { address, .. } = self.0 else { return Ok(()) };
        self.0 = match World::here() {
            Some(world) => Listening::Sim(world.listen(address.port())?),
            None if address.ip() == Ipv6Addr::UNSPECIFIED => Listening::Real(everywhere(address.port()).await?),
            None => Listening::Real(tokio::net::TcpListener::bind(address).await?),
        };
        Ok(())
    }

    /// Accepts the next connection. If there is no file descriptor for it, closes the connection and returns an error.
    pub fn poll_accept(&self, context: &mut Context<'_>) -> Poll<io::Result<(TcpStream, SocketAddr)>> {
        match &self.0 {
            Listening::Real(socket) => {
                let (stream, peer) = ready!(poll_accept(socket, context))?;
                let link = Link::accepted(&stream, peer)?;
                Poll::Ready(Ok((TcpStream(Stream::Real(stream, link)), peer)))
            }
            Listening::Sim(socket) => {
                socket.poll_accept(context).map(|(read, write, peer)| Ok((TcpStream(Stream::Sim(read, write)), peer)))
            }
            Listening::Paused { .. } => Poll::Pending,
        }
    }
}

/// Accepts a connection on a real socket, as [`TcpListener::poll_accept`] does.
pub fn poll_accept(
    socket: &tokio::net::TcpListener,
    context: &mut Context<'_>,
) -> Poll<io::Result<(tokio::net::TcpStream, SocketAddr)>> {
    spare::reserve();
    match ready!(opening(|| socket.poll_accept(context))) {
        Err(error) if spare::is_exhausted(&error) => turn_away(socket, context).map(|()| Err(error)),
        accepted => Poll::Ready(accepted),
    }
}

/// Accepts and closes the next connection, using the spare descriptor. If the connection stayed in the backlog, its
/// client would wait until it times out. Returns `Pending` if no connection is waiting, because the system reports the
/// lack of descriptors even then.
fn turn_away(socket: &tokio::net::TcpListener, context: &Context<'_>) -> Poll<()> {
    let closed =
        spare::with_spare_fd(|| match opening(|| socket.poll_accept(&mut Context::from_waker(context.waker()))) {
            Poll::Ready(accepted) => accepted.map(|_| Poll::Ready(())),
            Poll::Pending => Ok(Poll::Pending),
        });
    closed.unwrap_or(Poll::Ready(()))
}

/// How many connections the system queues until the broker accepts them, as in Tokio's own listeners.
const BACKLOG: u32 = 1024;

/// One socket for IPv4 and IPv6, as in Java.
pub(crate) fn bind_both(port: u16) -> io::Result<tokio::net::TcpSocket> {
    let socket = tokio::net::TcpSocket::new_v6()?;
    rustix::net::sockopt::set_ipv6_v6only(&socket, false)?;
    socket.set_reuseaddr(crate::system::NEEDS_REUSEADDR)?;
    socket.bind((Ipv6Addr::UNSPECIFIED, port).into())?;
    Ok(socket)
}

async fn everywhere(port: u16) -> io::Result<tokio::net::TcpListener> {
    match bind_both(port).and_then(|socket| socket.listen(BACKLOG)) {
        Err(error) if error.kind() != io::ErrorKind::AddrInUse => {
            tokio::net::TcpListener::bind((Ipv4Addr::UNSPECIFIED, port)).await
        }
        opened => opened,
    }
}

/// Wraps a connection that a program has accepted itself, outside any node.
impl From<tokio::net::TcpStream> for TcpStream {
    fn from(stream: tokio::net::TcpStream) -> TcpStream {
        TcpStream(Stream::Real(stream, None))
    }
}

impl TcpStream {
    /// Connects to a host by its name or address.
    pub async fn connect((host, port): (&str, u16)) -> io::Result<TcpStream> {
        match World::here() {
            Some(world) => world.connect(host, port).await.map(|(read, write)| Stream::Sim(read, write)),
            None => {
                let mut connecting = pin!(connect(host, port));
                poll_fn(|context| opening(|| connecting.as_mut().poll(context)))
                    .await
                    .and_then(|stream| Link::opened(&stream).map(|link| Stream::Real(stream, link)))
            }
        }
        .map(TcpStream)
    }

    /// Sends small writes without waiting for more.
    pub fn set_nodelay(&self, on: bool) -> io::Result<()> {
        match &self.0 {
            Stream::Real(stream, _) => stream.set_nodelay(on),
            Stream::Sim(..) => Ok(()),
        }
    }

    /// Splits the connection into its two directions.
    pub fn into_split(self) -> (OwnedReadHalf, OwnedWriteHalf) {
        match self.0 {
            Stream::Real(stream, link) => {
                let (read, write) = stream.into_split();
                (OwnedReadHalf(Reading::Real(read, link.clone())), OwnedWriteHalf(Writing::Real(write, link)))
            }
            Stream::Sim(read, write) => (OwnedReadHalf(Reading::Sim(read)), OwnedWriteHalf(Writing::Sim(write))),
        }
    }
}

async fn connect(host: &str, port: u16) -> io::Result<tokio::net::TcpStream> {
    let mut addresses = Vec::from_iter(tokio::net::lookup_host((host, port)).await?);
    // Windows takes two seconds to report a refusal, and its first address for `localhost` is that of IPv6.
    addresses.sort_by_key(|address| cfg!(windows) && address.is_ipv6());
    tokio::net::TcpStream::connect(&addresses[..]).await
}

fn poll_open(link: Option<&Link>, direction: Direction, context: &Context<'_>) -> Poll<()> {
    link.map_or(Poll::Ready(()), |link| link.poll_open(direction, context))
}

impl AsyncRead for OwnedReadHalf {
    fn poll_read(self: Pin<&mut Self>, context: &mut Context<'_>, to: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().0 {
            Reading::Real(read, link) => {
                ready!(poll_open(link.as_deref(), Direction::In, context));
                Pin::new(read).poll_read(context, to)
            }
            Reading::Sim(read) => read.poll_read(context, to),
        }
    }
}

impl OwnedWriteHalf {
    /// Sends the beginning of a region, and advances the region past the bytes sent.
    pub async fn send(&mut self, region: &mut Region) -> io::Result<()> {
        let Writing::Real(write, link) = &self.0 else { return Err(io::ErrorKind::Unsupported.into()) };
        poll_fn(|context| poll_open(link.as_deref(), Direction::Out, context)).await;
        write.as_ref().async_io(Interest::WRITABLE, || region.send_to(write.as_ref())).await
    }
}

impl AsyncWrite for OwnedWriteHalf {
    fn poll_write(self: Pin<&mut Self>, context: &mut Context<'_>, from: &[u8]) -> Poll<io::Result<usize>> {
        match &mut self.get_mut().0 {
            Writing::Real(write, link) => {
                ready!(poll_open(link.as_deref(), Direction::Out, context));
                Pin::new(write).poll_write(context, from)
            }
            Writing::Sim(write) => write.poll_write(context, &[IoSlice::new(from)]),
        }
    }

    fn poll_write_vectored(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        from: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        match &mut self.get_mut().0 {
            Writing::Real(write, link) => {
                ready!(poll_open(link.as_deref(), Direction::Out, context));
                Pin::new(write).poll_write_vectored(context, from)
            }
            Writing::Sim(write) => write.poll_write(context, from),
        }
    }

    fn is_write_vectored(&self) -> bool {
        true
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().0 {
            Writing::Real(write, _) => Pin::new(write).poll_flush(context),
            Writing::Sim(_) => Poll::Ready(Ok(())),
        }
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().0 {
            Writing::Real(write, _) => Pin::new(write).poll_shutdown(context),
            Writing::Sim(write) => {
                write.end();
                Poll::Ready(Ok(()))
            }
        }
    }
}
