//! The host of an ACL as a network in CIDR notation, such as `192.0.2.0/24` (KIP-1276).

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

/// The addresses that begin with the same bits as this one.
pub(super) struct Network {
    address: IpAddr,
    prefix: u32,
}

impl Network {
    /// Accepts what Kafka does, which includes leading zeros in an IPv4 address.
    pub(super) fn parse(text: &str) -> Option<Network> {
        let (address, prefix) = text.split_once('/')?;
        let (address, prefix) = if address.contains(':') {
            let address = address.parse::<Ipv6Addr>().ok().filter(|address| address.to_ipv4_mapped().is_none())?;
            (address.into(), prefix.parse().ok().filter(|bits| *bits <= Ipv6Addr::BITS)?)
        } else {
            let octets = address.split('.').map(|octet| decimal(octet, 3)).collect::<Option<Vec<_>>>()?;
            let prefix = decimal(prefix, 2).map(u32::from).filter(|bits| *bits <= Ipv4Addr::BITS)?;
            (<[u8; 4]>::try_from(octets).ok()?.into(), prefix)
        };
        Some(Network { address, prefix })
    }

    pub(super) fn contains(&self, host: &str) -> bool {
        match (self.address, host.parse()) {
            (IpAddr::V4(own), Ok(IpAddr::V4(host))) => (own.to_bits() ^ host.to_bits()).leading_zeros() >= self.prefix,
            (IpAddr::V6(own), Ok(IpAddr::V6(host))) => (own.to_bits() ^ host.to_bits()).leading_zeros() >= self.prefix,
            _ => false,
        }
    }
}

fn decimal(text: &str, max_digits: usize) -> Option<u8> {
    text.parse().ok().filter(|_| text.len() <= max_digits && !text.starts_with('+'))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The recorded responses cover only IPv4.
    #[test]
    fn an_ipv6_network_has_the_addresses_with_its_prefix() {
        let contains = |network, host| Network::parse(network).unwrap().contains(host);
        assert!(contains("2001:db8::/33", "2001:db8:7fff:0:0:0:0:1"));
        assert!(!contains("2001:db8::/33", "2001:db8:8000:0:0:0:0:1"));
        assert!(contains("::1/128", "0:0:0:0:0:0:0:1"));
        assert!(!contains("0.0.0.0/0", "0:0:0:0:0:0:0:1"));
    }
}
