//! Reads `--command-config`, the properties file with which Kafka's own tools connect to a cluster.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, bail};
use bellwether_client::{ClientConfig, ClientSecurity, SecuritySettings};
use bellwether_java::providers;

use crate::repository::Repository;
use crate::settings::{Entry, Settings};

const CLIENT_ID: &str = "client.id";
const REQUEST_TIMEOUT: &str = "request.timeout.ms";

/// The timeout for connecting with TLS or SASL. Both take several round trips, and a login may have to fetch a token.
pub const SECURED_CONNECT: Duration = Duration::from_secs(15);

/// The entries of the file, or none if there is no file. References to config providers are replaced.
pub fn read(path: Option<&Path>) -> anyhow::Result<Vec<Entry>> {
    let Some(path) = path else { return Ok(Vec::new()) };
    let document = Repository::of_file(path)?.1.as_list();
    if let Some((place, why)) = &document.error {
        bail!("{place}: {why}");
    }
    let mut entries = document.entries();
    if let Some(note) = entries.iter().filter(|entry| is_used(entry)).find_map(Entry::note_of_invalid_bytes) {
        bail!("{note}");
    }
    let written = BTreeMap::from_iter(entries.iter().map(|entry| (entry.key.clone(), entry.value.to_string())));
    let resolved = providers::resolve_all(&written).map_err(anyhow::Error::msg).context("--command-config")?;
    for entry in entries.iter_mut().filter(|entry| resolved[&entry.key] != written[&entry.key]) {
        entry.value = resolved[&entry.key].as_str().into();
    }
    Ok(entries)
}

/// Whether the connection depends on this entry. Applications often keep their own settings in the same file.
fn is_used(entry: &Entry) -> bool {
    let (name, _) = pair(entry);
    SecuritySettings::is_for_security(&name)
        || name.starts_with(providers::PROVIDERS)
        || entry.is(CLIENT_ID)
        || entry.is(REQUEST_TIMEOUT)
}

/// Applies the entries of `--command-config` to `defaults`.
pub fn config(entries: Vec<Entry>, defaults: ClientConfig) -> anyhow::Result<ClientConfig> {
    let (security, mut settings) = (security(&entries)?, Settings::new(entries));
    let timeout = settings.number(REQUEST_TIMEOUT, 1)?.map(|ms| Duration::from_millis(ms.into()));
    let is_plain = security.protocol() == Default::default();
    Ok(ClientConfig {
        client_id: settings.get(CLIENT_ID).map_or(defaults.client_id, |entry| entry.value.to_string()),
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{as_editors_save, utf_16};

    /// The settings in a file with these bytes. An error starts with the name of the file.
    fn settings(bytes: &[u8]) -> Result<Vec<(String, String)>, String> {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("client.properties");
        std::fs::write(&path, bytes).unwrap();
        let prefix = crate::testing::prefix(folder.path());
        let entries = read(Some(&path)).map_err(|error| error.to_string().replace(&prefix, ""))?;
        Ok(entries.iter().map(pair).collect())
    }

    #[test]
    fn a_file_has_the_same_settings_with_crlf_with_a_byte_order_mark_and_in_utf_16() {
        let expected = [("security.protocol", "ssl"), ("ssl.key.password", "grün")];
        let expected = expected.map(|(key, value)| (key.to_owned(), value.to_owned()));
        for bytes in as_editors_save("security.protocol=SSL\nssl.key.password=grün\n") {
            assert_eq!(settings(&bytes).unwrap(), expected, "{bytes:?}");
        }
    }

    #[test]
    fn latin_1_does_no_harm_in_a_comment_or_in_an_unused_value() {
        let all = settings(b"# f\xfcr alle\nclient.id=a\nowner=M\xfcller").unwrap();
        assert_eq!(all[0], ("client.id".to_owned(), "a".to_owned()));
    }

    #[test]
    fn latin_1_in_a_password_is_an_error_that_does_not_quote_it() {
        let expected = "client.properties: line 2: ssl.key.password cannot be read, because the value is not valid \
                        UTF-8: save the file as UTF-8, or write the character as a \\u escape";
        assert_eq!(settings(b"client.id=a\nssl.key.password=gr\xfcn").unwrap_err(), expected);
    }

    #[test]
    fn utf_16_without_a_byte_order_mark_is_an_error() {
        let error = settings(&utf_16("security.protocol=SSL", u16::to_le_bytes)).unwrap_err();
        assert!(error.starts_with("client.properties: line 1: it has a NUL character"), "{error}");
    }
}
