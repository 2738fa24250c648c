//! Kafka's usual file for a client, which every command that talks to someone else's cluster takes.

use std::time::Duration;

use bellwether_client::ClientConfig;

use super::{Entry, Settings};

/// `defaults` with the entries of `--command-config`.
pub(crate) fn config(entries: Vec<Entry>, defaults: ClientConfig) -> anyhow::Result<ClientConfig> {
    let mut settings = Settings::new(entries);
    if let Some(entry) = settings.get("security.protocol").filter(|entry| entry.word() != "plaintext") {
        return Err(entry.wrong("PLAINTEXT: this command has no TLS and no SASL"));
    }
    let timeout = settings.number("request.timeout.ms", 1)?.map(|ms| Duration::from_millis(ms.into()));
    Ok(ClientConfig {
        client_id: settings.get("client.id").map_or(defaults.client_id, |entry| entry.value),
        request_timeout: timeout.unwrap_or(defaults.request_timeout),
        ..defaults
    })
}
