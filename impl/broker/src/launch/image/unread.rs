//! Variables and files of a container that do not apply, because another source replaces them.
//!
//! Kafka's images ignore them too, but this image can only infer which of them a set-up was written for. So the broker
//! stops if it would be less secure without one of their settings, or would keep less data.

use std::path::Path;

use anyhow::{Context as _, anyhow, bail};
use bellwether_env::{fs, process};
use bellwether_java::properties;
use bellwether_security::Protocol;

use super::listeners::{self, PREFIX};
use super::variables::{key, value};
use crate::config::Config;

/// The start script lists here the files that it has found and passed over, one on each line.
const FILES: &str = "BELLWETHER_UNREAD_FILES";
/// `kafka-server-start` puts this before the names of the variables that its file replaces.
const REPLACED: &str = "BELLWETHER_REPLACED_";

/// Each group has the configurations that can stand in for each other. Any value of them protects something.
const ALWAYS: [&[&str]; 6] = [
    &["alter.config.policy.class.name"],
    &["authorizer.class.name"],
    &["create.topic.policy.class.name"],
    &["log.flush.interval.messages", "log.flush.interval.ms"],
    &["metadata.log.dir"],
    &["principal.builder.class"],
];
/// The same for a node with TLS.
const WITH_TLS: [&[&str]; 3] =
    [&["ssl.cipher.suites"], &["ssl.enabled.protocols"], &["ssl.truststore.location", "ssl.truststore.certificates"]];
/// The same for a node with SASL.
const WITH_SASL: [&[&str]; 5] = [
    &["connections.max.reauth.ms"],
    &["sasl.oauthbearer.expected.audience"],
    &["sasl.oauthbearer.expected.issuer"],
    &["sasl.oauthbearer.jwks.endpoint.url"],
    &["sasl.server.callback.handler.class"],
];
const DIRECTORIES: [&str; 2] = ["log.dirs", "log.dir"];
const RETENTION: [&str; 3] = ["log.retention.ms", "log.retention.minutes", "log.retention.hours"];
/// Kafka's default retention, of records and of offsets.
const WEEK_IN_HOURS: i64 = 168;

/// The settings that do not apply.
#[derive(Default)]
pub(in crate::launch) struct Unread(Vec<Setting>);

struct Setting {
    /// The variable, or the line of a file.
    origin: String,
    key: String,
    value: String,
    /// Why it does not apply.
    why: String,
}

impl Unread {
    /// Adds variables, each as a name and a value, and warns about them.
    pub(super) fn add_variables(&mut self, variables: &[(String, String)], why: &str) {
        if !variables.is_empty() {
            let names: Vec<_> = variables.iter().map(|(name, _)| name.as_str()).collect();
            tracing::warn!("{}: ignored, because {why}", names.join(", "));
        }
        variables.iter().for_each(|(name, value)| self.add_variable(name, value, why));
    }

    fn add_variable(&mut self, name: &str, value: &str, why: &str) {
        let setting = |key| Setting { origin: name.to_owned(), key, value: value.to_owned(), why: why.to_owned() };
        self.0.extend(key(name).map(setting));
    }

    /// Adds a server.properties, and warns about it.
    pub(super) fn add_file(&mut self, path: &Path, why: &str) -> anyhow::Result<()> {
        let name = path.display();
        tracing::warn!("{name} is ignored, because {why}");
        // An engine mounts an empty folder in place of a file that the host lacks.
        if fs::is_dir(path) {
            return Ok(());
        }
        let bytes = fs::read(path).with_context(|| format!("cannot read {name}"))?;
        let entries = properties::read(&bytes).map_err(|(line, why)| anyhow!("{name}: line {line}: {why}"))?;
        // Each sample file names a directory.
        for entry in entries.into_iter().filter(|entry| !DIRECTORIES.contains(&entry.key.as_str())) {
            let origin = format!("{name}: line {}: {}", entry.line, entry.key);
            self.0.push(Setting { origin, key: entry.key, value: entry.value.trim().to_owned(), why: why.to_owned() });
        }
        Ok(())
    }

    /// Adds what the image's scripts have passed over.
    pub(super) fn add_from_scripts(&mut self) -> anyhow::Result<()> {
        for name in process::variable_names() {
            if let (Some(original), Some(value)) = (name.strip_prefix(REPLACED), value(&name)) {
                self.add_variable(original, &value, "kafka-server-start reads only its file");
            }
        }
        let why = "Kafka's images do not read a file there: mount it at /mnt/shared/config/server.properties";
        value(FILES).unwrap_or_default().lines().try_for_each(|path| self.add_file(Path::new(path), why))
    }

    /// Fails if the final configuration lacks a protection that one of the settings asks for.
    pub(in crate::launch) fn check(&self, config: &Config) -> anyhow::Result<()> {
        if let Some(Setting { origin, why, .. }) = self.0.iter().find(|setting| setting.is_missed(config)) {
            bail!(
                "{origin} does not apply, because {why}. Without it the broker would be less secure, or keep less data: \
                 set it where it applies, or remove it"
            );
        }
        Ok(())
    }
}

impl Setting {
    /// Whether this sets a configuration for the broker, or for a listener.
    fn is(&self, name: &str) -> bool {
        sets(&self.key, name)
    }

    /// Whether it protects something, and no other source has a value in its place.
    fn is_missed(&self, config: &Config) -> bool {
        let protocols: Vec<_> = listeners::in_use(config).iter().map(|name| config.protocol_of(name)).collect();
        let (has_tls, has_sasl) = (protocols.iter().any(|it| it.tls), protocols.iter().any(|it| it.sasl));
        let configured = || config.given.keys().copied().chain(config.others.keys().map(String::as_str));
        let lacks = |names: &[&str]| !configured().any(|key| names.iter().any(|name| sets(key, name)));
        let is_above = |default: i64| self.value.parse().is_ok_and(|number: i64| number > default);
        let retains_longer = |per_hour| self.value.starts_with('-') || is_above(WEEK_IN_HOURS * per_hour);
        match self.key.as_str() {
            key if self.value.is_empty() || Config::default().value(key).as_ref() == Some(&self.value) => false,
            "listeners" | "advertised.listeners" | "listener.security.protocol.map" => {
                self.secured_protocols().any(|asked| asked.tls && !has_tls || asked.sasl && !has_sasl)
            }
            "log.dirs" | "log.dir" => lacks(&DIRECTORIES) && config.log_dir.as_deref() != Some(Path::new(&self.value)),
            "log.retention.ms" => retains_longer(3_600_000) && lacks(&RETENTION),
            "log.retention.minutes" => retains_longer(60) && lacks(&RETENTION),
            "log.retention.hours" => retains_longer(1) && lacks(&RETENTION),
            key @ "offsets.retention.minutes" => retains_longer(60) && lacks(&[key]),
            key @ ("min.insync.replicas" | "default.replication.factor") => is_above(1) && lacks(&[key]),
            key @ "log.cleanup.policy" => !self.value.contains("delete") && lacks(&[key]),
            key @ "delete.topic.enable" => self.value.eq_ignore_ascii_case("false") && lacks(&[key]),
            _ if self.is("ssl.client.auth") => has_tls && self.value != "none" && lacks(&["ssl.client.auth"]),
            _ => {
                let of_tls = WITH_TLS.into_iter().filter(|_| has_tls);
                let mut groups = ALWAYS.into_iter().chain(of_tls).chain(WITH_SASL.into_iter().filter(|_| has_sasl));
                groups.any(|names| names.iter().any(|name| self.is(name)) && lacks(names))
            }
        }
    }

    /// The protocols that listeners have by their names, or by a map. A map's entry such as `SSL:SSL` is only a default.
    fn secured_protocols(&self) -> impl Iterator<Item = Protocol> {
        self.value.split(',').filter_map(|entry| {
            let (name, rest) = entry.trim().split_once(':')?;
            let protocol = if rest.starts_with("//") { name } else { Some(rest).filter(|rest| *rest != name)? };
            protocol.parse().ok()
        })
    }
}

fn sets(key: &str, name: &str) -> bool {
    key == name || key.starts_with(PREFIX) && key.ends_with(name)
}
