//! The settings of `bellwether schema-registry`, from its options and from the variables of Confluent's image.

use anyhow::{Context as _, bail, ensure};
use bellwether_broker::HostPort;
use bellwether_client::{ClientConfig, ClientSecurity};
use bellwether_control::Allowed;
use bellwether_lint::command_config;
use bellwether_registry::Settings;

use super::Args;

const PREFIX: &str = "SCHEMA_REGISTRY_";
const DEFAULT_PORT: u16 = 8081;
const ALL_INTERFACES: &str = "0.0.0.0";
/// The starts of settings for the JVM and its log, which need no warning.
const FOR_JAVA: [&str; 6] = ["debug", "log4j.", "tools.log4j.", "jmx.", "heap.opts", "jvm."];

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
        setup.client.client_id = "schema-registry".into();
        match &args.command_config {
            Some(file) => setup.client = command_config::config(command_config::read(Some(file))?, setup.client)?,
            None => {
                let settings = setup.security.drain(..).collect();
                let security = ClientSecurity::with_jvm_options(&settings, "SCHEMA_REGISTRY_OPTS", &setup.jvm_options);
                setup.client.security = security.context("kafkastore")?;
            }
        }
        Ok(setup)
    }

    /// Returns false if there is no such setting.
    fn set(&mut self, key: &str, value: &str) -> anyhow::Result<bool> {
        let is_security =
            |name: &&str| ["security.protocol", "ssl.", "sasl."].iter().any(|start| name.starts_with(start));
        if let Some(name) = key.strip_prefix("kafkastore.").filter(is_security) {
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
                if let Some((protocol @ ("SSL" | "SASL_SSL" | "SASL_PLAINTEXT"), _)) = value.split_once("://") {
                    self.security.insert(0, ("security.protocol".into(), protocol.into()));
                }
            }
            "opts" | "jvm.performance.opts" | "jmx.opts" => self.jvm_options += &format!(" {value}"),
            "kafkastore.connection.url" => self.zookeeper = value.into(),
            "authentication.method" => {
                ensure!(value.eq_ignore_ascii_case("none"), "this registry has no authentication")
            }
            "resource.extension.class"
            | "schema.registry.resource.extension.class"
            | "rest.servlet.initializor.classes" => {
                bail!("this registry cannot load Java classes, which may be meant to restrict access")
            }
            _ if FOR_JAVA.iter().any(|start| key.starts_with(start)) => {}
            _ => return self.registry.set(key, value).map_err(anyhow::Error::msg),
        }
        Ok(true)
    }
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
