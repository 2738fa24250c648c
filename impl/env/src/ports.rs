//! Keeps a port from other programs while nothing listens on it, so that a node that was killed gets it back.
//!
//! On Linux, a socket that is bound but does not listen does that. On other systems the port is chosen below the
//! ephemeral range instead, where neither an outgoing connection nor a listener on port 0 can take it. The UDP port
//! with the same number is then bound as a lock, which every program that uses this module sees, and which the system
//! releases when its holder exits.

use std::io;
use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::ops::Range;

use tokio::net::TcpSocket;

use crate::system::{NEEDS_REUSEADDR, SHARES_BOUND_PORTS, set_reuse_port};

const FIRST: u16 = 10_000;

/// A port that stays reserved until this value is dropped.
#[derive(Debug)]
pub struct Reserved {
    /// The port.
    pub port: u16,
    _bound: Option<TcpSocket>,
    _locks: Vec<UdpSocket>,
}

/// Reserves any free port.
pub fn reserve() -> io::Result<Reserved> {
    if !SHARES_BOUND_PORTS {
        let (ports, locks) = lock_adjacent(below_ephemeral(), 1).ok_or(io::ErrorKind::AddrNotAvailable)?;
        return Ok(Reserved { port: ports.start, _bound: None, _locks: locks });
    }
    let socket = crate::net::bind_both(0).or_else(|_| bind((Ipv4Addr::UNSPECIFIED, 0).into()))?;
    Ok(Reserved { port: socket.local_addr()?.port(), _bound: Some(socket), _locks: Vec::new() })
}

/// Keeps the port of a listener that has just been closed, if the system can. Connections to it are refused.
pub fn hold(address: SocketAddr) -> Option<TcpSocket> {
    SHARES_BOUND_PORTS.then(|| bind(address).ok()).flatten()
}

/// Takes over the port of a listener that is about to be closed, if the system can. The port is never free in between.
pub(crate) fn take_over(listener: &tokio::net::TcpListener) -> io::Result<Option<TcpSocket>> {
    if !SHARES_BOUND_PORTS {
        return Ok(None);
    }
    let address = listener.local_addr()?;
    let socket = unbound(address)?;
    set_reuse_port(listener, true)?;
    set_reuse_port(&socket, true)?;
    socket.bind(address)?;
    set_reuse_port(&socket, false)?;
    Ok(Some(socket))
}

/// Binds a socket. Connections that an earlier listener has left do not prevent that, but a listener on the same
/// address does.
pub fn bind(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = unbound(address)?;
    socket.bind(address).map(|()| socket)
}

fn unbound(address: SocketAddr) -> io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    socket.set_reuseaddr(NEEDS_REUSEADDR)?;
    Ok(socket)
}

/// The ports that the system never picks by itself. The ephemeral ports of macOS and Windows start at 49,152.
pub fn below_ephemeral() -> Range<u16> {
    let range = std::fs::read_to_string("/proc/sys/net/ipv4/ip_local_port_range").unwrap_or_default();
    FIRST..range.split_whitespace().next().and_then(|first| first.parse().ok()).unwrap_or(32_768)
}

/// Finds adjacent ports that are free on 127.0.0.1, and returns them with their locks.
pub fn lock_adjacent(searched: Range<u16>, count: usize) -> Option<(Range<u16>, Vec<UdpSocket>)> {
    let starts = (searched.len() + 1).saturating_sub(count);
    // Start at a random port, so that a port that was just released is rarely reused: an old client may still
    // connect to it.
    let offset = uuid::Uuid::new_v4().as_u128() as u32 as usize;
    (0..starts).map(|i| searched.start + ((offset + i) % starts) as u16).find_map(|first| {
        let numbers = first..first + count as u16;
        Some((numbers.clone(), numbers.map(lock).collect::<Option<_>>()?))
    })
}

/// Locks a port, unless it is locked or in use.
fn lock(port: u16) -> Option<UdpSocket> {
    let lock = UdpSocket::bind((Ipv4Addr::LOCALHOST, port)).ok()?;
    // The probe never listens: a child that another thread is starting holds a copy of it for a moment, and a listening
    // copy would keep the node from binding. Outside Linux, each probe sees only a listener on its own address.
    [Ipv4Addr::LOCALHOST, Ipv4Addr::UNSPECIFIED].iter().all(|ip| bind((*ip, port).into()).is_ok()).then_some(lock)
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, TcpStream};

    use super::*;

    #[cfg(target_os = "linux")]
    #[tokio::test]
    async fn a_port_is_taken_over_before_its_listener_closes() {
        let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        let _held = take_over(&listener).unwrap();
        drop(listener);
        assert_eq!(TcpStream::connect(address).unwrap_err().kind(), io::ErrorKind::ConnectionRefused);
        assert_eq!(TcpSocket::new_v4().unwrap().bind(address).unwrap_err().kind(), io::ErrorKind::AddrInUse);
        let _listener = TcpListener::bind(address).unwrap();
        TcpStream::connect(address).unwrap();
    }

    #[test]
    fn a_reserved_port_refuses_connections_and_has_one_listener_at_a_time() {
        let reserved = reserve().unwrap();
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, reserved.port));
        for _ in 0..2 {
            assert_eq!(TcpStream::connect(address).unwrap_err().kind(), io::ErrorKind::ConnectionRefused);
            let _listener = TcpListener::bind(address).unwrap();
            assert_eq!(bind(address).unwrap_err().kind(), io::ErrorKind::AddrInUse);
            TcpStream::connect(address).unwrap();
        }
    }
}
