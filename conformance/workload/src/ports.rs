//! Reserves ports for processes that must know their addresses before they start. All other processes listen on port 0.
//!
//! The ports lie below the ephemeral range. Otherwise an outgoing connection or a listener on port 0 could take the
//! port of a node that is down, or a client that connects to such a port could connect to itself.
//!
//! The node can bind a reserved port, every thread and program that uses this module sees the reservation, and the
//! system releases it when the holder exits.

use std::net::UdpSocket;
use std::ops::Range;

use bellwether_env::ports::{below_ephemeral, lock_adjacent};

/// Adjacent TCP ports that were free on 127.0.0.1. No other `Ports` has any of them until this one is dropped.
#[derive(Debug)]
pub struct Ports {
    numbers: Range<u16>,
    _locks: Vec<UdpSocket>,
}

/// Too few adjacent ports are free.
#[derive(Debug, thiserror::Error)]
#[error("found no free ports on 127.0.0.1 between {} and {}", searched.start, searched.end)]
pub struct NoPorts {
    /// The ports that were tried.
    pub searched: Range<u16>,
}

impl Ports {
    /// Reserves this many ports.
    pub fn reserve(count: usize) -> Result<Ports, NoPorts> {
        Ports::reserve_in(below_ephemeral(), count)
    }

    fn reserve_in(searched: Range<u16>, count: usize) -> Result<Ports, NoPorts> {
        let (numbers, locks) = lock_adjacent(searched.clone(), count).ok_or(NoPorts { searched })?;
        Ok(Ports { numbers, _locks: locks })
    }

    /// The ports, in ascending order.
    pub fn numbers(&self) -> Range<u16> {
        self.numbers.clone()
    }
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv4Addr, TcpListener};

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
