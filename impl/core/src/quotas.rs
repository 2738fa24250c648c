//! Client quotas (KIP-546, KIP-612): valid entities and quotas (`ClientQuotaControlManager`).

mod meters;

use std::collections::BTreeMap;
use std::net::IpAddr;

use bellwether_wire::ResponseError;

use crate::{ConfigTable, TopicError};
pub use meters::{ClientQuota, Meters, QuotaKind};

/// The entity that a quota applies to: names by kind, none for the default of that kind.
pub type QuotaEntity = BTreeMap<String, Option<String>>;

/// The kinds of entities.
const USER: &str = "user";
const CLIENT: &str = "client-id";
const IP: &str = "ip";
/// The only host name that can stand for an address.
const LOCALHOST: &str = "localhost";

/// The tolerance within which a value counts as a whole number.
const FRACTION: f64 = 1e-6;

fn invalid<T>(message: impl Into<String>) -> Result<T, TopicError> {
    Err(TopicError { error: ResponseError::InvalidRequest, message: message.into() })
}

/// Whether this is a kind of entity.
pub fn is_quota_kind(kind: &str) -> bool {
    [USER, CLIENT, IP].contains(&kind)
}

/// Whether these kinds cannot be combined: connections are counted by address before their user is known.
pub fn is_mixed<'a>(kinds: impl Iterator<Item = &'a str>) -> bool {
    let (ip, other): (Vec<_>, Vec<_>) = kinds.partition(|kind| *kind == IP);
    !ip.is_empty() && !other.is_empty()
}

/// The quotas that an entity may have.
pub struct QuotaTable {
    is_address: bool,
}

impl QuotaTable {
    /// INVALID_REQUEST for an invalid entity.
    pub fn of(entity: &QuotaEntity) -> Result<QuotaTable, TopicError> {
        if entity.is_empty() {
            return invalid("Invalid empty client quota entity");
        }
        for (kind, name) in entity {
            if !is_quota_kind(kind) {
                return invalid(format!("Unhandled client quota entity type: {kind}"));
            }
            if name.as_ref().is_some_and(String::is_empty) {
                return invalid(format!("Empty {kind} not supported"));
            }
        }
        if is_mixed(entity.keys().map(String::as_str)) {
            return invalid("An address cannot have a quota together with a user or a client");
        }
        match entity.get(IP) {
            Some(Some(address)) if address != LOCALHOST && address.parse::<IpAddr>().is_err() => {
                invalid(format!("{address} is not a valid IP address"))
            }
            address => Ok(QuotaTable { is_address: address.is_some() }),
        }
    }

    /// The maximum of a quota that must be a whole number, none for other quotas. An error for an unknown quota.
    fn most(&self, quota: &str) -> Result<Option<f64>, TopicError> {
        match (quota, self.is_address) {
            ("producer_byte_rate" | "consumer_byte_rate", false) => Ok(Some(i64::MAX as f64)),
            ("request_percentage" | "controller_mutation_rate", false) => Ok(None),
            ("connection_creation_rate", true) => Ok(Some(f64::from(i32::MAX))),
            _ => invalid(format!("Invalid configuration key {quota}")),
        }
    }
}

impl ConfigTable for QuotaTable {
    fn list(&self, _: &str) -> Option<String> {
        None
    }

    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        for (quota, value) in &all {
            let most = self.most(quota)?;
            let Ok(value) = value.parse::<f64>() else { return invalid(format!("{quota} is not a number")) };
            if value <= 0.0 {
                return invalid(format!("Quota {quota} must be greater than 0"));
            }
            if most.is_some_and(|most| value > most) {
                return invalid(format!("Proposed value for {quota} is too large"));
            }
            if most.is_some() && value % 1.0 > FRACTION {
                return invalid(format!("{quota} cannot be a fractional value."));
            }
        }
        Ok(all)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entity(names: &[(&str, Option<&str>)]) -> QuotaEntity {
        names.iter().map(|(kind, name)| ((*kind).to_owned(), name.map(str::to_owned))).collect()
    }

    #[test]
    fn users_and_clients_can_be_combined_but_addresses_cannot() {
        let known = |names: &[(&str, Option<&str>)]| QuotaTable::of(&entity(names)).is_ok();
        assert!(
            known(&[("user", Some("a")), ("client-id", None)])
                && known(&[("ip", Some("::1"))])
                && known(&[("ip", None)])
        );
        assert!(!known(&[("user", Some("a")), ("ip", Some("::1"))]), "connections have no user yet");
        assert!(!known(&[]) && !known(&[("group", Some("a"))]) && !known(&[("user", Some(""))]));
        assert!(!known(&[("ip", Some("1.2.3.4.5"))]));
    }

    #[test]
    fn quota_values_are_validated() {
        let check = |kind: &str, quota: &str, value: &str| {
            let table = QuotaTable::of(&entity(&[(kind, None)])).map_err(|e| e.message).unwrap();
            table.check(BTreeMap::from([(quota.to_owned(), value.to_owned())])).is_ok()
        };
        for (kind, quota, value) in [
            ("user", "producer_byte_rate", "1000"),
            ("client-id", "request_percentage", "12.5"),
            ("user", "controller_mutation_rate", "0.5"),
            ("ip", "connection_creation_rate", "2147483647"),
        ] {
            assert!(check(kind, quota, value), "{kind} {quota}={value}");
        }
        for (kind, quota, value) in [
            ("user", "producer_byte_rate", "1.5"),
            ("user", "producer_byte_rate", "1e30"),
            ("user", "request_percentage", "0"),
            ("user", "connection_creation_rate", "1"),
            ("ip", "producer_byte_rate", "1"),
            ("ip", "connection_creation_rate", "2147483648"),
            ("user", "nonsense", "1"),
        ] {
            assert!(!check(kind, quota, value), "{kind} {quota}={value}");
        }
    }
}
