//! The settings of `bellwether schema-registry`, from its options and from the variables of Confluent's image.

use std::path::Path;

use anyhow::{Context as _, bail, ensure};
use bellwether_broker::HostPort;
use bellwether_client::{ClientConfig, ClientSecurity, SecuritySettings};
use bellwether_control::Allowed;
use bellwether_lint::command_config;
use bellwether_registry::Settings;
use bellwether_security::Protocol;

use super::Args;

const PREFIX: &str = "SCHEMA_REGISTRY_";
const DEFAULT_PORT: u16 = 8081;
const ALL_INTERFACES: &str = "0.0.0.0";
/// The starts of settings for the JVM and its log, which need no warning.
const FOR_JAVA: [&str; 6] = ["debug", "log4j.", "tools.log4j.", "jmx.", "heap.opts", "jvm."];
const PROTOCOL: &str = "security.protocol";
/// Settings that protect the registry or its topic in a way that we lack: their names, the values that ask for nothing,
/// and what we lack.
const UNSUPPORTED: [(&[&str], &[&str], &str); 8] = [
    (
        &["authentication.method", "client.authentication", "ssl.client.auth", "ssl.client.authentication"],
        &["none", "false"],
        "has no authentication",
    ),
    (
        &[
            "resource.extension.class",
            "resource.extension.classes",
            "rest.servlet.initializor.classes",
            "schema.registry.resource.extension.class",
        ],
        &[],
        "cannot load Java classes, which may be meant to restrict access",
    ),
    (&["csrf.prevention.enable"], &["false"], "has no tokens against CSRF"),
    (&["dos.filter.enabled", "network.traffic.rate.limit.enable"], &["false"], "has no rate limits"),
    (&["metadata.encoder.secret"], &[], "does not encrypt metadata"),
    (&["leader.eligibility", "master.eligibility"], &["true"], "always writes to its topic itself, and to no leader"),
    (
        &["kafka.key.password", "kafka.keystore.password", "kafka.truststore.password"],
        &[],
        "does not find Bitnami's stores: name them with kafkastore.ssl.*",
    ),
    (
        &["client.authentication.file", "kafka.brokers.file", "listeners.file", "mounted.conf.dir"],
        &[],
        "reads no settings from Bitnami's files: set them as variables",
    ),
];

#[derive(Default)]
pub(super) struct Setup {
    pub bootstrap: Vec<String>,
    /// Used only without `bootstrap`.
    pub zookeeper: String,
    pub client: ClientConfig,
    pub registry: Settings,
    pub listeners: Vec<HostPort>,
    pub allowed: Allowed,
    /// The client's settings for TLS and SASL. Of two with one name, the later one counts.
    security: Vec<(String, String)>,
    /// The protocols in the URLs of `kafkastore.bootstrap.servers`.
    protocols: Vec<Protocol>,
    /// They may name a JAAS file.
    jvm_options: String,
}

impl Setup {
    pub(super) fn of(args: &Args) -> anyhow::Result<Setup> {
        let mut setup = Setup::default();
        for (name, value) in std::env::vars_os().filter(|_| args.from_env) {
            let (name, value) = (name.to_string_lossy(), value.to_string_lossy());
            let Some(key) = name.strip_prefix(PREFIX).filter(|_| !value.trim().is_empty()) else { continue };
            let key = key.to_ascii_lowercase().replace('_', ".").replace("...", "-").replace("..", "_");
            if !setup.set(&key, value.trim()).with_context(|| name.to_string())? {
                tracing::warn!("{name} is ignored: this registry has no such setting");
            }
        }
        setup.read_command_config(args.command_config.as_deref())?;
        for pair in &args.set {
            let (key, value) = pair.split_once('=').context("-c takes KEY=VALUE")?;
            let is_known = setup.set(key.trim(), value.trim()).with_context(|| key.to_owned())?;
            ensure!(is_known, "this registry has no setting {key}");
        }
        if !args.bootstrap.is_empty() {
            setup.bootstrap = args.bootstrap.iter().map(HostPort::to_string).collect();
        }
        ensure!(
            !setup.bootstrap.is_empty() || !setup.zookeeper.is_empty(),
            "name the cluster in {PREFIX}KAFKASTORE_BOOTSTRAP_SERVERS or --bootstrap"
        );
        if args.listen.is_some() || setup.listeners.is_empty() {
            let host = if args.from_env { ALL_INTERFACES } else { "127.0.0.1" }.to_owned();
            setup.listeners = vec![args.listen.clone().unwrap_or(HostPort { host, port: DEFAULT_PORT })];
        }
        setup.allowed.hosts.extend(setup.listeners.iter().map(|listener| listener.host.clone()));
        // A listener on all interfaces covers the others on its port.
        setup.listeners.sort_by_key(|listener| (listener.port, listener.host != ALL_INTERFACES));
        setup.listeners.dedup_by(|next, kept| next == kept || (next.port == kept.port && kept.host == ALL_INTERFACES));
        setup.secure()?;
        Ok(setup)
    }

    /// Takes a client's properties. Those for TLS and SASL join the registry's own.
    fn read_command_config(&mut self, file: Option<&Path>) -> anyhow::Result<()> {
        let (security, others): (Vec<_>, _) = command_config::read(file)?
            .into_iter()
            .partition(|entry| SecuritySettings::is_for_security(&command_config::pair(entry).0));
        self.security.extend(security.iter().map(command_config::pair));
        let defaults = ClientConfig { client_id: "schema-registry".into(), ..ClientConfig::default() };
        self.client = command_config::config(others, defaults)?;
        Ok(())
    }

    /// Gives the client its TLS and SASL. The first URL's protocol applies unless a setting names one.
    fn secure(&mut self) -> anyhow::Result<()> {
        let of_url = self.protocols.first().map(|protocol| (PROTOCOL.to_owned(), protocol.name().to_owned()));
        let settings = of_url.into_iter().chain(self.security.drain(..)).collect();
        let security = ClientSecurity::with_jvm_options(&settings, "SCHEMA_REGISTRY_OPTS", &self.jvm_options);
        self.client.security = security.context("the connection to Kafka")?;
        let used = self.client.security.protocol();
        let is_covered = |asked: &Protocol| (used.tls || !asked.tls) && (used.sasl || !asked.sasl);
        if let Some(asked) = self.protocols.first().filter(|_| !self.protocols.iter().any(is_covered)) {
            bail!(
                "kafkastore.bootstrap.servers has {}://, but {PROTOCOL} is {}: make them agree",
                asked.name(),
                used.name()
            );
        }
        if used != Protocol::default() {
            self.client.connect_timeout = command_config::SECURED_CONNECT;
        }
        Ok(())
    }

    /// Returns false if there is no such setting.
    fn set(&mut self, key: &str, value: &str) -> anyhow::Result<bool> {
        refuse_unsupported(key, value)?;
        if let Some(name) = key.strip_prefix("kafkastore.").filter(|name| SecuritySettings::is_for_security(name)) {
            self.security.push((name.into(), value.into()));
            return Ok(true);
        }
        match key {
            "listeners" => self.listeners = list(value).map(listener).collect::<Result<_, _>>()?,
            "host.name" => self.allowed.hosts.push(value.into()),
            "access.control.allow.origin" => self.allowed.origins = list(value).map(str::to_owned).collect(),
            "access.control.allow.methods" => self.allowed.methods = Some(value.into()),
            // A page of an allowed origin may send any header.
            "access.control.allow.headers" => {}
            "kafkastore.bootstrap.servers" => {
                let address = |server: &str| server.split_once("://").map_or(server, |(_, address)| address).parse();
                let servers: Vec<HostPort> =
                    list(value).map(address).collect::<Result<_, String>>().map_err(anyhow::Error::msg)?;
                self.bootstrap = servers.iter().map(HostPort::to_string).collect();
                self.protocols = list(value).filter_map(|server| server.split_once("://")?.0.parse().ok()).collect();
            }
            "opts" | "jvm.performance.opts" | "jmx.opts" => self.jvm_options += &format!(" {value}"),
            "kafkastore.connection.url" => self.zookeeper = value.into(),
            // Bitnami's image spells it like this.
            "avro.compatibily.level" => return self.set("schema.compatibility.level", value),
            _ if UNSUPPORTED.iter().any(|(names, ..)| names.contains(&key)) => {}
            _ if FOR_JAVA.iter().any(|start| key.starts_with(start)) => {}
            _ => return self.registry.set(key, value).map_err(anyhow::Error::msg),
        }
        Ok(true)
    }
}

fn refuse_unsupported(key: &str, value: &str) -> anyhow::Result<()> {
    if let Some((_, harmless, lack)) = UNSUPPORTED.iter().find(|(names, ..)| names.contains(&key)) {
        let asks_for_nothing = value.is_empty() || harmless.iter().any(|word| word.eq_ignore_ascii_case(value));
        ensure!(asks_for_nothing, "this registry {lack}");
    }
    Ok(())
}

fn list(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn listener(url: &str) -> anyhow::Result<HostPort> {
    let plain = url.split_once("://").filter(|(scheme, _)| scheme.eq_ignore_ascii_case("http"));
    let (_, address) = plain.with_context(|| format!("{url} is not http://HOST:PORT; this registry has no HTTPS"))?;
    let host = if address.starts_with(':') { ALL_INTERFACES } else { "" };
    format!("{host}{}", address.trim_end_matches('/')).parse().map_err(anyhow::Error::msg)
}
