//! The settings behind `--test-certificates`, `--sasl` and `--user`, which give a test TLS and SASL.

use std::path::PathBuf;

use anyhow::{Context as _, bail, ensure};
use bellwether_env::{process, random};
use bellwether_security::authority::{Authority, NODE};
use bellwether_security::sasl::Mechanism;
use bellwether_security::{Protocol, jaas};

use crate::config::Config;

const PLAINTEXT: &str = "PLAINTEXT";
const PROTOCOLS: &str = "listener.security.protocol.map";
const INTER_BROKER: &str = "inter.broker.listener.name";
const USERS: &str = "bellwether.users";

/// The options for TLS and SASL.
#[derive(Clone, Default)]
pub struct SecurityOptions {
    /// `--test-certificates`: the directory of the certificate authority.
    pub test_certificates: Option<PathBuf>,
    /// `--sasl`: the enabled mechanisms. Nodes log in to each other with the first.
    pub sasl: Vec<Mechanism>,
    /// `--user`: each as `NAME:PASSWORD`.
    pub users: Vec<String>,
}

impl SecurityOptions {
    /// Secures the listener PLAINTEXT, unless the configuration has its own listeners with TLS or SASL. `is_whole`
    /// says that all nodes are in this process.
    pub(super) fn apply(&self, config: &mut Config, is_whole: bool) -> anyhow::Result<()> {
        let users = self.users()?;
        for (name, password) in &users {
            add_user(config, name, password)?;
        }
        if let Some(dir) = &self.test_certificates {
            use_authority(config, &Authority::open(dir).context("--test-certificates")?)?;
        }
        if !self.sasl.is_empty() {
            let names: Vec<_> = self.sasl.iter().map(|mechanism| mechanism.name()).collect();
            config.set("sasl.enabled.mechanisms", &names.join(","))?;
        }
        let protocol = self.protocol();
        let configured: Vec<_> = config.listeners.iter().map(|listener| config.protocol_of(&listener.name)).collect();
        if !users.is_empty() && !protocol.sasl && !configured.iter().any(|own| own.sasl) {
            bail!("--user needs --sasl, or a listener with SASL");
        }
        if protocol == Protocol::default() {
            return Ok(());
        }
        if configured.iter().any(|own| *own != Protocol::default()) {
            let unused = |option, layer| {
                format!("{option} would have no effect: {PROTOCOLS} secures listeners, but none of them with {layer}")
            };
            ensure!(!protocol.sasl || configured.iter().any(|own| own.sasl), unused("--sasl", "SASL"));
            ensure!(!protocol.tls || configured.iter().any(|own| own.tls), unused("--test-certificates", "TLS"));
            return Ok(());
        }
        rename_listener(config, protocol.name())?;
        match self.sasl.first() {
            None => set_default(config, "ssl.client.auth", "requested"),
            Some(mechanism) if is_whole => {
                let password = random::uuid().to_string();
                if users.is_empty() && !config.given.contains_key(USERS) && self.sasl == [Mechanism::Plain] {
                    bail!("--sasl PLAIN needs a --user");
                }
                add_user(config, NODE, &password)?;
                add_super_user(config, NODE)?;
                log_in_as(config, protocol, *mechanism, (NODE, &password))
            }
            // Other processes could not know a random password, so the nodes log in as the first user.
            Some(mechanism) => {
                let first = users.first().context("--sasl needs a --user, as whom the nodes log in to each other")?;
                log_in_as(config, protocol, *mechanism, *first)
            }
        }
    }

    /// What the options ask for.
    pub(super) fn protocol(&self) -> Protocol {
        Protocol { tls: self.test_certificates.is_some(), sasl: !self.sasl.is_empty() }
    }

    /// An error does not repeat the argument, which may be a password.
    fn users(&self) -> anyhow::Result<Vec<(&str, &str)>> {
        let pairs = self
            .users
            .iter()
            .map(|user| user.split_once(':').filter(|(name, password)| !name.is_empty() && !password.is_empty()));
        pairs.collect::<Option<_>>().context("--user takes NAME:PASSWORD")
    }
}

fn set_default(config: &mut Config, name: &str, value: &str) -> anyhow::Result<()> {
    if !config.given.contains_key(name) {
        config.set(name, value)?;
    }
    Ok(())
}

fn append(config: &mut Config, name: &str, separator: &str, item: &str) -> anyhow::Result<()> {
    let value = config.given.get(name).map_or_else(|| item.to_owned(), |before| format!("{before}{separator}{item}"));
    Ok(config.set(name, &value)?)
}

fn add_user(config: &mut Config, name: &str, password: &str) -> anyhow::Result<()> {
    append(config, USERS, " ", &format!("{}={}", jaas::quoted(&format!("user_{name}")), jaas::quoted(password)))
}

fn add_super_user(config: &mut Config, name: &str) -> anyhow::Result<()> {
    append(config, "super.users", ";", &format!("User:{name}"))
}

fn use_authority(config: &mut Config, authority: &Authority) -> anyhow::Result<()> {
    if let Some(own) =
        ["ssl.keystore.location", "ssl.keystore.key"].into_iter().find(|name| config.given.contains_key(name))
    {
        bail!("--test-certificates cannot be used with {own}");
    }
    let hosts = config.listeners.iter().chain(&config.advertised).map(|listener| listener.address.host.clone());
    let voter = config.voters.iter().filter(|voter| voter.id == config.node_id).map(|voter| voter.address.host.clone());
    let own = process::host_name();
    let (chain, key) = authority.for_nodes(hosts.chain(voter).chain(own.is_ascii().then_some(own)))?;
    config.set("ssl.keystore.type", "PEM")?;
    config.set("ssl.keystore.certificate.chain", &chain)?;
    config.set("ssl.keystore.key", &key)?;
    set_default(config, "ssl.truststore.type", "PEM")?;
    set_default(config, "ssl.truststore.location", &authority.certificate().to_string_lossy())?;
    add_super_user(config, &format!("CN={NODE}"))
}

fn rename_listener(config: &mut Config, to: &str) -> anyhow::Result<()> {
    if config.broker && !config.listeners.iter().any(|listener| listener.name == PLAINTEXT) {
        bail!("no listener is named {PLAINTEXT}: say in {PROTOCOLS} which one has {to}");
    }
    for listener in
        config.listeners.iter_mut().chain(&mut config.advertised).filter(|listener| listener.name == PLAINTEXT)
    {
        to.clone_into(&mut listener.name);
    }
    if config.given.contains_key(PROTOCOLS) {
        append(config, PROTOCOLS, ",", &format!("{to}:{to}"))?;
    }
    if config.given.get(INTER_BROKER).is_none_or(|name| name.eq_ignore_ascii_case(PLAINTEXT)) {
        config.set(INTER_BROKER, to)?;
    }
    Ok(())
}

/// Sets how brokers log in to each other.
fn log_in_as(
    config: &mut Config,
    protocol: Protocol,
    mechanism: Mechanism,
    (name, password): (&str, &str),
) -> anyhow::Result<()> {
    let options = match mechanism {
        Mechanism::OAuthBearer => format!("unsecuredLoginStringClaim_sub={}", jaas::quoted(name)),
        _ => format!("username={} password={}", jaas::quoted(name), jaas::quoted(password)),
    };
    let setting = format!("listener.name.{}.{mechanism}.sasl.jaas.config", protocol.name()).to_ascii_lowercase();
    if !config.others.contains_key(&setting) {
        config.set(&setting, &format!("{} required {options};", mechanism.module()))?;
    }
    set_default(config, "sasl.mechanism.inter.broker.protocol", mechanism.name())
}
