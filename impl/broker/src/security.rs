//! A node's security, from its configuration: TLS and SASL of each listener, how it logs in to other nodes, and its
//! authorizer.

mod initial;
mod listener;
mod logins;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::Authorizer;
use bellwether_env::random;
use bellwether_env::time::{self, Instant};
use bellwether_security::jaas::{self, LoginModule, Sections};
use bellwether_security::{ClientSecurity, Protocol, SecurityError, Settings};
use parking_lot::{Mutex, RwLock};

use crate::config::{Config, ConfigError};
pub(crate) use listener::ListenerSecurity;
pub(crate) use logins::Logins;

const JAAS_FILE: &str = "bellwether.jaas.file";
/// The name of a controller's listener that is not configured.
const OWN_CONTROLLER: &str = "CONTROLLER";
/// The least time between two warnings about other nodes, which retry many times a second.
const WARN_EVERY: Duration = Duration::from_secs(10);

/// Whom a node calls.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Callee {
    Broker,
    Controller,
}

/// The default has only PLAINTEXT, and no authorizer.
#[derive(Default)]
pub(crate) struct Security {
    /// The listeners that are not PLAINTEXT, by name.
    listeners: BTreeMap<String, Arc<ListenerSecurity>>,
    to_brokers: RwLock<ClientSecurity>,
    to_controllers: RwLock<ClientSecurity>,
    pub(crate) authorizer: Option<Arc<Authorizer>>,
    pub(crate) logins: Arc<Logins>,
    warned: Mutex<Option<Instant>>,
}

impl Security {
    /// Reads the stores and the JAAS file.
    pub(crate) fn new(config: &Config) -> Result<Security, ConfigError> {
        let (mut security, sources) = (Security::default(), Sources::new(config)?);
        (security.authorizer, security.logins) = (authorizer(config).map(Arc::new), Arc::new(Logins::new(config)?));
        for name in config.listeners.iter().map(|listener| &listener.name) {
            let protocol = config.protocol_of(name);
            if protocol != Protocol::default() {
                let listener = ListenerSecurity::new(&sources, name, protocol, security.logins.clone());
                security.listeners.insert(name.clone(), Arc::new(listener.map_err(|why| of_listener(name, why))?));
            }
        }
        if security.guards_own_controller(config) {
            let listener = ListenerSecurity::for_this_process(&process_login()?, security.logins.clone());
            security
                .listeners
                .insert(OWN_CONTROLLER.to_owned(), Arc::new(listener.map_err(|why| of_listener(OWN_CONTROLLER, why))?));
        }
        let [to_brokers, to_controllers] = security.clients(&sources)?;
        Ok(Security { to_brokers: to_brokers.into(), to_controllers: to_controllers.into(), ..security })
    }

    /// Whether the controller has a listener that the user has not configured, and that would bypass the security of
    /// the configured ones. Only the nodes of this process can then log in there.
    fn guards_own_controller(&self, config: &Config) -> bool {
        let is_named =
            ["controller.listener.names", "controller.quorum.voters"].map(|name| config.given.contains_key(name));
        let is_secured = self.authorizer.is_some() || !self.listeners.is_empty();
        is_secured && config.broker && is_named == [false; 2] && config.bootstrap_servers.is_empty()
    }

    /// How this node connects to brokers, and to controllers.
    fn clients(&self, sources: &Sources<'_>) -> Result<[ClientSecurity; 2], ConfigError> {
        let config = sources.config;
        let to_brokers =
            config.broker.then(|| sources.client(&config.inter_broker(), "sasl.mechanism.inter.broker.protocol"));
        let to_controllers = match config.controller_listener() {
            Some(name) => Some(sources.client(&name, "sasl.mechanism.controller.protocol")),
            None if self.guards_own_controller(config) => {
                let protocol = Protocol { sasl: true, tls: false };
                let client = ClientSecurity::with(protocol, ("", "PLAIN"), &Settings::default(), &process_login()?);
                Some(client.map_err(|why| of_listener(OWN_CONTROLLER, why)))
            }
            None => None,
        };
        Ok([to_brokers.transpose()?.unwrap_or_default(), to_controllers.transpose()?.unwrap_or_default()])
    }

    /// The security of a listener, unless it is PLAINTEXT.
    pub(crate) fn listener(&self, name: &str) -> Option<Arc<ListenerSecurity>> {
        self.listeners.get(name).cloned()
    }

    /// How this node connects to another.
    pub(crate) fn client(&self, callee: Callee) -> ClientSecurity {
        (if callee == Callee::Broker { &self.to_brokers } else { &self.to_controllers }).read().clone()
    }

    /// Reads the stores again, and uses them for new connections unless `only_check` is set (KIP-226). After an error,
    /// all listeners keep their old ones.
    pub(crate) fn reload(&self, config: &Config, only_check: bool) -> Result<(), ConfigError> {
        if !self.listeners.values().any(|listener| listener.protocol.tls) {
            return Ok(());
        }
        let (sources, mut next) = (Sources::new(config)?, Vec::new());
        for (name, listener) in &self.listeners {
            next.extend(
                listener.next_tls(&sources, name).map_err(|why| of_listener(name, why))?.map(|tls| (listener, tls)),
            );
        }
        let [to_brokers, to_controllers] = self.clients(&sources)?;
        if !only_check {
            next.into_iter().for_each(|(listener, tls)| listener.replace_tls(tls));
            (*self.to_brokers.write(), *self.to_controllers.write()) = (to_brokers, to_controllers);
        }
        Ok(())
    }

    /// Logs why nodes cannot connect to each other. Without the warning, a node would silently never become ready.
    pub(crate) fn warn_of_peer(&self, why: std::fmt::Arguments<'_>) {
        let mut warned = self.warned.lock();
        if warned.is_none_or(|last| last.elapsed() >= WARN_EVERY) {
            *warned = Some(time::now());
            tracing::warn!("{why}");
        }
    }
}

fn of_listener(name: &str, why: impl std::fmt::Display) -> ConfigError {
    ConfigError(format!("listener {name}: {why}"))
}

fn invalid(error: SecurityError) -> ConfigError {
    ConfigError(error.to_string())
}

fn authorizer(config: &Config) -> Option<Authorizer> {
    let users = config.text("super.users").split(';').map(str::trim).filter(|user| !user.is_empty());
    (!config.text("authorizer.class.name").is_empty()).then(|| Authorizer {
        super_users: users.map(String::from).collect(),
        allows_without_acls: config.text("allow.everyone.if.no.acl.found") == "true",
        rules: config.rules,
    })
}

/// The JAAS entry for both sides of [`Security::guards_own_controller`].
fn process_login() -> Result<Vec<LoginModule>, ConfigError> {
    let secret = random::process_secret();
    jaas::inline("", &format!("PlainLoginModule required username=node password=\"{secret}\" user_node=\"{secret}\";"))
        .map_err(invalid)
}

/// The settings of a listener, and of one of its mechanisms. The more specific one wins.
pub(crate) fn listener_settings(config: &Config, listener: &str, mechanism: Option<&str>) -> Settings {
    let own = format!("listener.name.{}.", listener.to_ascii_lowercase());
    // Kafka ignores these unless they are set for the listener, or for its mechanism.
    let is_general =
        |name: &str| name != "sasl.jaas.config" && !(name == "ssl.client.auth" && config.protocol_of(listener).sasl);
    let general = config.given.iter().filter(|(name, _)| is_general(name)).map(|(name, value)| (*name, value));
    let of_mechanism = mechanism.map(|mechanism| format!("{own}{}.", mechanism.to_ascii_lowercase()));
    let specific = [Some(&own), of_mechanism.as_ref()].into_iter().flatten().flat_map(|prefix| {
        config.others.iter().filter_map(move |(name, value)| {
            let (start, rest) = name.split_at_checked(prefix.len())?;
            start.eq_ignore_ascii_case(prefix).then_some((rest, value))
        })
    });
    general.chain(specific).collect()
}

/// Where the settings of listeners come from.
struct Sources<'a> {
    config: &'a Config,
    jaas: Sections,
}

impl Sources<'_> {
    fn new(config: &Config) -> Result<Sources<'_>, ConfigError> {
        let names = config.listeners.iter().map(|listener| listener.name.clone()).chain(config.controller_listener());
        let uses_sasl = names.into_iter().any(|name| config.protocol_of(&name).sasl);
        let file = Some(config.text(JAAS_FILE)).filter(|file| uses_sasl && !file.is_empty());
        let jaas = file.map(|file| jaas::file("the JAAS file", file)).transpose().map_err(invalid)?;
        Ok(Sources { config, jaas: jaas.unwrap_or_default() })
    }

    /// The JAAS entries of a listener, given the settings of a mechanism (`JaasContext.loadServerContext`).
    fn modules(&self, listener: &str, settings: &Settings) -> Result<Vec<LoginModule>, SecurityError> {
        if let Some(text) = settings.get("sasl.jaas.config") {
            return jaas::inline("sasl.jaas.config", text);
        }
        let own = self.jaas.get(&format!("{}.KafkaServer", listener.to_ascii_lowercase()));
        Ok(own.or(self.jaas.get("KafkaServer")).cloned().unwrap_or_default())
    }

    /// How this node connects to other nodes' listeners of this name.
    fn client(&self, listener: &str, mechanism_setting: &str) -> Result<ClientSecurity, ConfigError> {
        let protocol = self.config.protocol_of(listener);
        if protocol == Protocol::default() {
            return Ok(ClientSecurity::default());
        }
        let mechanism = self.config.text(mechanism_setting);
        let settings = listener_settings(self.config, listener, Some(mechanism));
        let client = self
            .modules(listener, &settings)
            .and_then(|modules| ClientSecurity::with(protocol, (mechanism_setting, mechanism), &settings, &modules));
        client.map_err(|why| ConfigError(format!("nodes connect to each other on listener {listener}: {why}")))
    }
}
