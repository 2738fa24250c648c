//! Kafka's usual file for a client, which every command that talks to someone else's cluster takes.

use std::time::Duration;

use anyhow::Context as _;
use bellwether_client::{ClientConfig, ClientSecurity};

use super::{Entry, Settings};

/// A distant cluster needs several round trips for TLS and a login, and perhaps a token first.
const SECURED_CONNECT: Duration = Duration::from_secs(15);

/// `defaults` with the entries of `--command-config`.
pub(crate) fn config(entries: Vec<Entry>, defaults: ClientConfig) -> anyhow::Result<ClientConfig> {
    let (security, mut settings) = (security(&entries)?, Settings::new(entries));
    let timeout = settings.number("request.timeout.ms", 1)?.map(|ms| Duration::from_millis(ms.into()));
    let is_plain = security.protocol() == Default::default();
    Ok(ClientConfig {
        client_id: settings.get("client.id").map_or(defaults.client_id, |entry| entry.value),
        request_timeout: timeout.unwrap_or(defaults.request_timeout),
        connect_timeout: if is_plain { defaults.connect_timeout } else { SECURED_CONNECT },
        security,
        ..defaults
    })
}

/// TLS and SASL from the entries of `--command-config`.
pub(crate) fn security(entries: &[Entry]) -> anyhow::Result<ClientSecurity> {
    let pair = |entry: &Entry| match entry.is("security.protocol") {
        true => ("security.protocol".to_owned(), entry.word()),
        false => (entry.key.clone(), entry.value.clone()),
    };
    ClientSecurity::new(&entries.iter().map(pair).collect()).context("--command-config")
}
