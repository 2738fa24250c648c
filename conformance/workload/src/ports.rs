//! Reserves ports for processes that must know their addresses before they start. All other processes listen on port 0.
//!
//! The ports lie below the ephemeral range. Otherwise an outgoing connection or a listener on port 0 could take the
//! port of a node that is down, or a client that connects to such a port could connect to itself.
//!
//! A TCP port is reserved by binding the UDP port with the same number. The node can still bind the TCP port, every
//! thread and program that uses this module sees the reservation, and the system releases it when the holder exits.

use std::net::{Ipv4Addr, UdpSocket};
use std::ops::Range;

use tokio::net::TcpSocket;

const FIRST: u16 = 10_000;

/// Adjacent TCP ports that were free on 127.0.0.1. No other `Ports` has any of them until this one is dropped.
#[derive(Debug)]
pub struct Ports {
    numbers: Range<u16>,
    _locks: Vec<UdpSocket>,
}

/// Too few adjacent ports are free.
#[derive(Debug, thiserror::Error)]
#[error("found no free ports on 127.0.0.1 between {} and {}", searched.start, searched.end)]
#[non_exhaustive]
pub struct NoPorts {
    /// The ports that were tried.
    pub searched: Range<u16>,
}

impl Ports {
    /// Reserves this many ports.
    pub fn reserve(count: usize) -> Result<Ports, NoPorts> {
        let range = std::fs::read_to_string("/proc/sys/net/ipv4/ip_local_port_range").unwrap_or_default();
        let ephemeral = range.split_whitespace().next().and_then(|first| first.parse().ok()).unwrap_or(32_768);
        Ports::reserve_in(FIRST..ephemeral, count)
    }

    fn reserve_in(searched: Range<u16>, count: usize) -> Result<Ports, NoPorts> {
        let starts = (searched.len() + 1).saturating_sub(count);
        // Start at a random port, so that a port that was just released is rarely reused: an old client may still
        // connect to it.
        let offset = uuid::Uuid::new_v4().as_u128() as u32 as usize;
        let mut candidates = (0..starts).map(|i| searched.start + ((offset + i) % starts) as u16);
        let found = candidates.find_map(|first| {
            let numbers = first..first + count as u16;
            Some(Ports { _locks: numbers.clone().map(lock).collect::<Option<_>>()?, numbers })
        });
        found.ok_or(NoPorts { searched })
    }

    /// The ports, in ascending order.
    pub fn numbers(&self) -> Range<u16> {
        self.numbers.clone()
    }
}

/// Reserves a port, unless it is reserved or in use.
fn lock(port: u16) -> Option<UdpSocket> {
    let address = (Ipv4Addr::LOCALHOST, port);
    let lock = UdpSocket::bind(address).ok()?;
    // The probe never listens: a child that another thread is starting holds a copy of it for a moment, and a listening
    // copy would keep the node from binding.
    let probe = TcpSocket::new_v4().ok()?;
    probe.set_reuseaddr(true).ok()?;
    probe.bind(address.into()).ok()?;
    Some(lock)
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn a_reserved_port_can_be_used_but_not_reserved_again() {
        let ports = Ports::reserve(3).unwrap();
        assert_eq!(ports.numbers().len(), 3);
        assert!(Ports::reserve_in(ports.numbers(), 1).is_err());
        for port in ports.numbers() {
            TcpListener::bind((Ipv4Addr::LOCALHOST, port)).unwrap();
        }
    }

    #[test]
    fn a_port_with_a_listener_is_not_handed_out() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        let error = Ports::reserve_in(port..port.saturating_add(1), 1).unwrap_err();
        assert!(error.to_string().contains(&format!("between {port} and")), "{error}");
    }
}
