//! The listeners that a node uses, and the variables `KAFKA_LISTENER_NAME_…` that configure one of them.

use std::collections::BTreeSet;

use crate::config::Config;

pub(super) const PREFIX: &str = "listener.name.";

const MECHANISMS: [&str; 5] = ["plain.", "scram-sha-256.", "scram-sha-512.", "oauthbearer.", "gssapi."];
/// The prefixes of the configurations that a listener can have.
const FAMILIES: [&str; 6] = ["ssl.", "sasl.", "connection", "max.", "num.", "principal."];

/// The names of the controllers' listeners, in lower case.
pub(super) fn of_controllers(config: &Config) -> impl Iterator<Item = String> {
    let names = config.given.get("controller.listener.names").into_iter().flat_map(|names| names.split(','));
    names.map(|name| name.trim().to_ascii_lowercase()).filter(|name| !name.is_empty())
}

/// The names of the listeners that the node opens or connects to, in lower case.
pub(super) fn in_use(config: &Config) -> BTreeSet<String> {
    config.listeners.iter().map(|listener| listener.name.to_ascii_lowercase()).chain(of_controllers(config)).collect()
}

/// Restores the underscores and hyphens in the names of a listener and a mechanism. The conversion from a variable's
/// name has turned them into dots.
pub(super) fn respell(key: &str, config: &Config) -> String {
    let Some(tail) = key.strip_prefix(PREFIX) else { return key.to_owned() };
    let tail = tail.replace("scram.sha.", "scram-sha-");
    let dotted = |name: &str| name.replace(['_', '-'], ".");
    let names = in_use(config).into_iter().chain(["sasl_plaintext", "sasl_ssl"].map(String::from));
    let readings = names.filter_map(|name| {
        let (start, rest) = tail.split_at_checked(name.len())?;
        let rest = rest.strip_prefix('.').filter(|rest| dotted(start) == dotted(&name) && is_setting(rest))?;
        Some((start == name && name.contains(['_', '-']), name.len(), format!("{PREFIX}{name}.{rest}")))
    });
    readings.max().map_or_else(|| format!("{PREFIX}{tail}"), |(.., key)| key)
}

/// Whether this can follow the name of a listener.
fn is_setting(rest: &str) -> bool {
    let base = MECHANISMS.iter().find_map(|mechanism| rest.strip_prefix(mechanism)).unwrap_or(rest);
    rest != "sasl.jaas.config" && FAMILIES.iter().any(|family| base.starts_with(family))
}
