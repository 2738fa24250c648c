//! The users, certificates and defaults of Bitnami's image (`libkafka.sh`). Any configuration overrides them.

use anyhow::{Context as _, bail, ensure};
use bellwether_env::{fs, process};
use bellwether_java::text;
use bellwether_security::jaas::quoted;
use bellwether_security::sasl::Mechanism;

use super::files::{BITNAMI_CONFIG, locate};
use super::listeners::{self, PREFIX};
use super::security::{JAAS_FILE, configured};
use super::variables::Settings;
use crate::config::Config;

const MECHANISMS: &str = "sasl.enabled.mechanisms";
const INITIAL_SCRAM: &str = "bellwether.initial.scram";
/// The password of every user, as in Bitnami's images up to 4.0.
const DEFAULT_PASSWORD: &str = "bitnami";

/// The keys of the variables for SASL.
const FOR_SASL: [&str; 6] = [
    "client.passwords",
    "client.users",
    "controller.password",
    "controller.user",
    "inter.broker.password",
    "inter.broker.user",
];
/// These configure only Kafka's console clients, which this image lacks.
const FOR_CLIENTS: [&str; 3] = ["client.listener", "client.listener.name", "client.sasl.mechanism"];

/// A name and a password.
type User<'a> = (&'a str, &'a str);

/// Whether this key belongs to one of Bitnami's own variables, which are not Kafka configurations.
pub(super) fn claims(key: &str) -> bool {
    FOR_SASL.contains(&key) || FOR_CLIENTS.contains(&key) || is_for_tls(key)
}

fn is_for_tls(key: &str) -> bool {
    ["certificate.password", "tls.type", "tls.truststore.file"].contains(&key)
        || key.starts_with("tls.") && key.ends_with(".client.auth")
}

/// Applies the variables and the JAAS file. The defaults apply only to settings that are meant for Bitnami's image,
/// because they add a user whose password is public.
pub(super) fn apply(config: &mut Config, settings: &Settings) -> anyhow::Result<()> {
    let own_jaas = locate(&format!("{BITNAMI_CONFIG}/kafka_jaas.conf"));
    // The file also replaces the one in KAFKA_OPTS.
    if let Some(path) = &own_jaas {
        config.set(JAAS_FILE, path)?;
    }
    let is_prefixed = |key| settings.get(key).is_some_and(|(variable, _)| variable.starts_with("KAFKA_CFG_"));
    if !["listeners", "listener.security.protocol.map"].into_iter().any(is_prefixed)
        && !settings.keys().any(|key| claims(key))
    {
        return Ok(());
    }
    let (variables, names) = (Variables(settings), listeners::in_use(config));
    let with_sasl: Vec<_> = names.iter().filter(|name| config.protocol_of(name).sasl).collect();
    let with_tls: Vec<_> = names.iter().filter(|name| config.protocol_of(name).tls).collect();
    if with_sasl.is_empty() {
        variables.warn_of(|key| FOR_SASL.contains(&key), "no listener has SASL");
    } else {
        let has_users = FOR_SASL.iter().any(|key| settings.contains_key(*key));
        let writes_jaas = own_jaas.is_none() && (has_users || !config.given.contains_key(JAAS_FILE));
        set_default(config, MECHANISMS, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")?;
        for listener in with_sasl {
            variables.add_users(config, listener, writes_jaas)?;
        }
    }
    if with_tls.is_empty() {
        variables.warn_of(is_for_tls, "no listener has TLS");
        return Ok(());
    }
    variables.demand_certificates(config, &with_tls)?;
    variables.use_stores(config)
}

#[derive(Clone, Copy)]
struct Variables<'a>(&'a Settings);

impl<'a> Variables<'a> {
    fn get(self, key: &str) -> Option<&'a str> {
        self.0.get(key).map(|(_, value)| value.as_str())
    }

    fn warn_of(self, is_unused: impl Fn(&str) -> bool, why: &str) {
        let names: Vec<_> = self.0.iter().filter(|(key, _)| is_unused(key)).map(|(_, (name, _))| &**name).collect();
        if !names.is_empty() {
            tracing::warn!("{}: ignored, because {why}", names.join(", "));
        }
    }

    fn password(self, key: &str, listener: &str) -> anyhow::Result<&'a str> {
        if let Some(password) = self.get(key) {
            return Ok(password);
        }
        let [name, listener] = [&key.replace('.', "_"), listener].map(str::to_ascii_uppercase);
        // Compose passes a variable that it cannot fill in as an empty one.
        let mut variables = [format!("KAFKA_{name}_FILE"), format!("KAFKA_{name}")].into_iter();
        if let Some(variable) = variables.find(|variable| process::variable(variable).is_some()) {
            bail!("{variable}: it gives no password, and Bitnami's default is public: set one, or remove the variable");
        }
        tracing::warn!("KAFKA_{name} is not set, so listener {listener} has Bitnami's default password");
        Ok(DEFAULT_PASSWORD)
    }

    fn clients(self, listener: &str) -> anyhow::Result<Vec<User<'a>>> {
        let lists = [self.get("client.users").unwrap_or("user"), self.password("client.passwords", listener)?];
        let is_separator = |c: char| c == ',' || c == ';' || c.is_whitespace();
        let [names, passwords] =
            lists.map(|list| list.split(is_separator).filter(|item| !item.is_empty()).collect::<Vec<_>>());
        ensure!(
            names.len() == passwords.len(),
            "KAFKA_CLIENT_PASSWORDS: it must have one password for each of KAFKA_CLIENT_USERS"
        );
        Ok(names.into_iter().zip(passwords).collect())
    }

    /// Adds a listener's users: the user that nodes log in as on this listener and, except on the controllers'
    /// listener, the clients' users.
    fn add_users(self, config: &mut Config, listener: &str, writes_jaas: bool) -> anyhow::Result<()> {
        let own_mechanisms = format!("{PREFIX}{listener}.{MECHANISMS}");
        let is_for_controllers = listeners::of_controllers(config).any(|name| name == listener);
        if is_for_controllers && let Some(mechanism) = config.given.get("sasl.mechanism.controller.protocol").cloned() {
            set_default(config, &own_mechanisms, &mechanism)?;
        }
        let enabled = configured(config, &own_mechanisms).or(configured(config, MECHANISMS)).unwrap_or_default();
        let entry_of = |mechanism: Mechanism| {
            format!("{PREFIX}{listener}.{}.sasl.jaas.config", mechanism.name().to_ascii_lowercase())
        };
        let needs_users = |mechanism: &Mechanism| match mechanism {
            Mechanism::Plain => writes_jaas && configured(config, &entry_of(*mechanism)).is_none(),
            _ => matches!(mechanism, Mechanism::Scram(_)),
        };
        let mechanisms: Vec<_> =
            enabled.split(',').filter_map(|name| name.trim().parse().ok()).filter(needs_users).collect();
        if mechanisms.is_empty() {
            return Ok(());
        }
        let node = |role: &str, name| {
            let password = self.password(&format!("{role}.password"), listener)?;
            anyhow::Ok((self.get(&format!("{role}.user")).unwrap_or(name), password))
        };
        let (mut users, node) = match is_for_controllers {
            true => (Vec::new(), Some(node("controller", "controller_user")?)),
            false => {
                let clients = self.clients(listener)?;
                (clients, is_inter_broker(config, listener).then(|| node("inter.broker", "user")).transpose()?)
            }
        };
        users.extend(node);
        for mechanism in mechanisms {
            if writes_jaas {
                set_default(config, &entry_of(mechanism), &jaas_entry(mechanism, node, &users))?;
            }
            if mechanism != Mechanism::Plain {
                add_scram_users(config, mechanism, &users)?;
            }
        }
        Ok(())
    }

    fn demand_certificates(self, config: &mut Config, listeners: &[&String]) -> anyhow::Result<()> {
        let demand = self.get("tls.client.auth").unwrap_or("required");
        set_default(config, "ssl.client.auth", demand).context("KAFKA_TLS_CLIENT_AUTH")?;
        for listener in listeners {
            if let Some(demand) = self.get(&format!("tls.{}.client.auth", listener.replace('_', "."))) {
                set_default(config, &format!("{PREFIX}{listener}.ssl.client.auth"), demand)?;
            }
        }
        Ok(())
    }

    fn use_stores(self, config: &mut Config) -> anyhow::Result<()> {
        let kind = self.get("tls.type").unwrap_or("JKS").to_ascii_uppercase();
        if !["JKS", "PEM"].contains(&kind.as_str()) {
            bail!("KAFKA_TLS_TYPE: it must be JKS or PEM");
        }
        let in_folder = |name: &str| format!("{BITNAMI_CONFIG}/certs/kafka.{name}");
        let is_set = |config: &Config, keys: [&str; 2]| keys.iter().any(|key| config.given.contains_key(key));
        let expects_files = !config.others.keys().any(|key| key.contains(".ssl.keystore."));
        // A missing store is only a warning, because the command line may provide another. A listener that
        // needs one does not start without it.
        let find = |path: &str| {
            let found = locate(path);
            if found.is_none() && expects_files {
                tracing::warn!("a listener has TLS, but there is no {path}");
            }
            found
        };
        if !is_set(config, ["ssl.keystore.location", "ssl.keystore.key"]) {
            let pem = [("ssl.keystore.key", "keystore.key"), ("ssl.keystore.certificate.chain", "keystore.pem")];
            if kind == "PEM" {
                for (key, path) in pem.into_iter().filter_map(|(key, name)| Some((key, find(&in_folder(name))?))) {
                    set_default(config, key, &text::decode(&fs::read(&path).context(path)?))?;
                }
            } else if let Some(path) = find(&in_folder("keystore.jks")) {
                config.set("ssl.keystore.location", &path)?;
            }
        }
        if !is_set(config, ["ssl.truststore.location", "ssl.truststore.certificates"]) {
            let path = match self.get("tls.truststore.file") {
                Some(path) => {
                    // Bitnami's image also finds a file of that name among the certificates.
                    let name = path.rsplit('/').next().unwrap_or(path);
                    let found = locate(path).or_else(|| locate(&format!("{BITNAMI_CONFIG}/certs/{name}")));
                    Some(found.with_context(|| format!("KAFKA_TLS_TRUSTSTORE_FILE: there is no {path}"))?)
                }
                None => find(&in_folder(&format!("truststore.{}", kind.to_ascii_lowercase()))),
            };
            path.map(|path| config.set("ssl.truststore.location", &path)).transpose()?;
        }
        set_default(config, "ssl.keystore.type", &kind)?;
        set_default(config, "ssl.truststore.type", &kind)?;
        if let Some(password) = self.get("certificate.password") {
            set_default(config, "ssl.key.password", password)?;
            if kind == "JKS" {
                set_default(config, "ssl.keystore.password", password)?;
                set_default(config, "ssl.truststore.password", password)?;
            }
        }
        Ok(())
    }
}

fn is_inter_broker(config: &Config, listener: &str) -> bool {
    let name =
        configured(config, "inter.broker.listener.name").or(configured(config, "security.inter.broker.protocol"));
    name.unwrap_or("PLAINTEXT").eq_ignore_ascii_case(listener)
}

fn jaas_entry(mechanism: Mechanism, node: Option<User<'_>>, users: &[User<'_>]) -> String {
    let login = node.map(|(name, password)| format!(" username={} password={}", quoted(name), quoted(password)));
    let listed = users.iter().filter(|_| mechanism == Mechanism::Plain);
    let listed = listed.map(|(name, password)| format!(" {}={}", quoted(&format!("user_{name}")), quoted(password)));
    format!("{} required{};", mechanism.module(), login.into_iter().chain(listed).collect::<String>())
}

fn add_scram_users(config: &mut Config, mechanism: Mechanism, users: &[User<'_>]) -> anyhow::Result<()> {
    let mut entries = configured(config, INITIAL_SCRAM).unwrap_or_default().to_owned();
    for (name, password) in users {
        let entry = format!("{mechanism}=[name=\"{name}\",password=\"{password}\"]");
        if !entries.contains(&entry) {
            entries = format!("{entries} {entry}");
        }
    }
    Ok(config.set(INITIAL_SCRAM, &entries)?)
}

fn set_default(config: &mut Config, key: &str, value: &str) -> anyhow::Result<()> {
    if configured(config, key).is_none() {
        config.set(key, value)?;
    }
    Ok(())
}
