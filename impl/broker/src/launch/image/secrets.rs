//! The variables of Apache's and Confluent's images that name stores and password files in their secrets folder.

use anyhow::{Context as _, bail};
use bellwether_env::fs;
use bellwether_java::text;

use super::files::locate;
use super::listeners;
use super::security::configured;
use super::variables::Settings;
use crate::config::Config;

const FOLDER: &str = "/etc/kafka/secrets";

/// The key of each variable, and the configuration that its file provides.
const FILES: [(&str, &str); 5] = [
    ("ssl.key.credentials", "ssl.key.password"),
    ("ssl.keystore.credentials", "ssl.keystore.password"),
    ("ssl.keystore.filename", "ssl.keystore.location"),
    ("ssl.truststore.credentials", "ssl.truststore.password"),
    ("ssl.truststore.filename", "ssl.truststore.location"),
];

/// Whether this key belongs to one of these variables, which are not Kafka configurations.
pub(super) fn claims(key: &str) -> bool {
    FILES.iter().any(|(name, _)| *name == key)
}

/// Applies the variables. In the cases where Kafka's images read a variable, it overrides the configuration and its
/// file must exist. Otherwise it is only a default.
pub(super) fn apply(config: &mut Config, settings: &Settings) -> anyhow::Result<()> {
    let has_tls = listeners::in_use(config).iter().any(|name| config.protocol_of(name).tls);
    let reads_keys = config.advertised.iter().any(|listener| listener.name.ends_with("SSL"));
    let reads_trust = reads_keys && configured(config, "ssl.client.auth").is_some_and(|demand| demand != "none");
    for (name, key) in FILES {
        let Some((variable, file)) = settings.get(name) else { continue };
        if !has_tls {
            tracing::warn!("{variable} is ignored: no listener has TLS");
            continue;
        }
        let is_binding = if key.starts_with("ssl.truststore.") { reads_trust } else { reads_keys };
        let value = match provided(key, file) {
            Ok(value) => value,
            Err(error) if is_binding => return Err(error.context(variable.clone())),
            Err(error) => {
                tracing::warn!("{variable} is ignored: {error:#}");
                continue;
            }
        };
        match configured(config, key).filter(|other| locate(other).as_deref().unwrap_or(other) != value) {
            Some(_) if !is_binding => tracing::warn!("{variable} is ignored: {key} overrides it"),
            other => {
                if other.is_some() {
                    tracing::warn!("{key} is ignored: {variable} overrides it");
                }
                config.set(key, &value)?;
            }
        }
    }
    Ok(())
}

/// The path of a store, or the content of a password file. An error does not name a password file, because the variable
/// may hold the password itself by mistake.
fn provided(key: &str, file: &str) -> anyhow::Result<String> {
    let path = format!("{FOLDER}/{file}");
    if key.ends_with(".location") {
        return locate(&path).with_context(|| format!("there is no {path}"));
    }
    let Some(path) = locate(&path) else { bail!("it must name a file in {FOLDER} that holds the password") };
    let bytes = fs::read(path).context("cannot read its file")?;
    let password = text::decode_value(&bytes).map_err(anyhow::Error::msg).context("cannot read its file")?;
    Ok(password.trim().to_owned())
}
