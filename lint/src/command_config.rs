//! Reads `--command-config`, the properties file with which Kafka's own tools connect to a cluster.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, bail};
use bellwether_client::{ClientConfig, ClientSecurity};
use bellwether_java::providers;

use crate::repository::Repository;
use crate::settings::{Entry, Settings};

/// The timeout for connecting with TLS or SASL. Both take several round trips, and a login may have to fetch a token.
pub const SECURED_CONNECT: Duration = Duration::from_secs(15);

/// The entries of the file, or none if there is no file. References to config providers are replaced.
pub fn read(path: Option<&Path>) -> anyhow::Result<Vec<Entry>> {
    let Some(path) = path else { return Ok(Vec::new()) };
    let document = Repository::of_file(path)?.1.as_list();
    if let Some((place, why)) = &document.error {
        bail!("{place}: {why}");
    }
    let (mut entries, mut written) = (document.entries(), BTreeMap::new());
    written.extend(entries.iter().map(|entry| (entry.key.clone(), entry.value.to_string())));
    let resolved = providers::resolve_all(&written).map_err(anyhow::Error::msg).context("--command-config")?;
    for entry in entries.iter_mut().filter(|entry| resolved[&entry.key] != written[&entry.key]) {
        entry.value = resolved[&entry.key].as_str().into();
    }
    Ok(entries)
}

/// Applies the entries of `--command-config` to `defaults`.
pub fn config(entries: Vec<Entry>, defaults: ClientConfig) -> anyhow::Result<ClientConfig> {
    let (security, mut settings) = (security(&entries)?, Settings::new(entries));
    let timeout = settings.number("request.timeout.ms", 1)?.map(|ms| Duration::from_millis(ms.into()));
    let is_plain = security.protocol() == Default::default();
    Ok(ClientConfig {
        client_id: settings.get("client.id").map_or(defaults.client_id, |entry| entry.value.to_string()),
        request_timeout: timeout.unwrap_or(defaults.request_timeout),
        connect_timeout: if is_plain { defaults.connect_timeout } else { SECURED_CONNECT },
        security,
        ..defaults
    })
}

/// TLS and SASL from the entries of `--command-config`.
pub fn security(entries: &[Entry]) -> anyhow::Result<ClientSecurity> {
    ClientSecurity::new(&entries.iter().map(pair).collect()).context("--command-config")
}

/// An entry's name and value, as [`ClientSecurity`] takes them.
pub fn pair(entry: &Entry) -> (String, String) {
    match entry.is("security.protocol") {
        true => ("security.protocol".to_owned(), entry.word()),
        false => (entry.key.clone(), entry.value.to_string()),
    }
}
