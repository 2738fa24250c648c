//! Reads the environment variables of Apache's, Confluent's and Bitnami's Kafka images, for `broker --from-env`.
//!
//! [`variables`] turns the variables into configurations by name, and [`configure`] applies them. [`secrets`] and
//! [`bitnami`] then do what the images' start scripts do for TLS and SASL, and [`files`] finds the mounted files.
//! [`unread`] checks what does not apply, and [`directory`] decides where the data goes.

mod before_kraft;
mod bitnami;
mod directory;
mod files;
mod listeners;
mod secrets;
mod security;
mod unread;
mod variables;

use anyhow::{Context as _, anyhow};
use bellwether_java::properties;

use crate::config::{CLUSTER_ID, Config, HostPort, Listener, ZOOKEEPER_CONNECT};

pub use directory::with_memory_hint;
pub(super) use directory::{IN_MEMORY_HINT, check_writable, choose_directory, is_in_memory};
pub(super) use files::{Mounted, locate};
pub(super) use security::{check_jvm_options, check_trust_stores, name_jaas_file};
pub(super) use unread::Unread;
use variables::{Settings, settings};
pub(super) use variables::{check_files, configures_node, is_on, origin, value};

/// The configuration for what Kafka's images pass to `kafka-storage.sh format --initial-controllers`.
pub(super) const INITIAL_CONTROLLERS: &str = "bellwether.initial.controllers";

/// Applies `KAFKA_*`, `KAFKA_CFG_*` and `CLUSTER_ID`. An unknown name is a warning, and a bad value an error. Returns
/// the variables and files that do not apply.
pub(super) fn configure(config: &mut Config, mounted: Option<&Mounted>) -> anyhow::Result<Unread> {
    let mut unread = Unread::default();
    unread.add_from_scripts()?;
    let (used, leftovers) = variables::without_leftovers(variables::all().collect());
    unread.add_variables(&leftovers, "the other variables are for Apache's or Confluent's image");
    let mut settings = settings(used.into_iter());
    if let Some(file) = mounted.filter(|file| file.replaces_variables) {
        let name = file.path.display();
        if let Some(base) = &file.replaced {
            unread.add_file(base, &format!("{name} replaces it"))?;
        }
        let replaced: Settings;
        (settings, replaced) = settings.into_iter().partition(|(key, _)| key.starts_with("bellwether."));
        unread.add_variables(&Vec::from_iter(replaced.into_values()), &format!("{name} replaces the variables"));
    }
    apply(config, settings)?;
    Ok(unread)
}

/// Applies only the variables that declare config providers.
pub(super) fn declare_providers(config: &mut Config, mounted: Option<&Mounted>) -> anyhow::Result<()> {
    if mounted.is_some_and(|file| file.replaces_variables) {
        return Ok(());
    }
    let (used, _) = variables::without_leftovers(variables::all().collect());
    let declaring = used.into_iter().filter(|(name, _)| name.contains("_CONFIG_PROVIDERS"));
    let settings = unescaped(settings(declaring))?;
    let mut declared = settings.iter().filter(|(key, _)| Config::declares_providers(key));
    declared.try_for_each(|(key, (variable, value))| set(config, key, variable, value))
}

/// Kafka's images copy each value into a properties file, from which Java reads it.
fn unescaped(mut settings: Settings) -> anyhow::Result<Settings> {
    for (_, (variable, value)) in settings.iter_mut().filter(|(key, _)| !key.starts_with("bellwether.")) {
        *value = properties::unescape_value(value).map_err(|why| anyhow!("{variable}: {why}"))?;
    }
    Ok(settings)
}

fn apply(config: &mut Config, settings: Settings) -> anyhow::Result<()> {
    let mut settings = unescaped(settings)?;
    let has_roles = settings.contains_key("process.roles") || config.given.contains_key("process.roles");
    if settings.contains_key(ZOOKEEPER_CONNECT) && !has_roles {
        before_kraft::translate(config, &mut settings);
    } else if let Some((_, (variable, _))) = settings.iter().find(|(key, _)| key.starts_with("zookeeper.")) {
        tracing::warn!("{variable}: there is no ZooKeeper, so nothing is read from it or migrated");
    }
    if let (Some((other, lost)), Some((variable, id))) = (settings.get("broker.id"), settings.get("node.id"))
        && lost != id
    {
        tracing::warn!("{other} is ignored: {variable} overrides it");
    }
    let initial = settings.remove(INITIAL_CONTROLLERS);
    // In the order of names, so node.id overrides broker.id, and log.dirs overrides log.dir.
    for (key, (variable, value)) in &settings {
        let is_later = key.starts_with(listeners::PREFIX) || secrets::claims(key) || bitnami::claims(key);
        if !is_later && !key.starts_with("zookeeper.") {
            set(config, key, variable, value)?;
        }
    }
    if let Some((variable, _)) = settings.remove(CLUSTER_ID) {
        config.origins.insert(CLUSTER_ID, variable);
    }
    match initial {
        Some((variable, _)) if !config.voters.is_empty() => {
            tracing::warn!("{variable} is ignored: controller.quorum.voters says who the voters are");
        }
        Some((variable, list)) => set_initial_controllers(config, &list).context(variable)?,
        None => {}
    }
    if !config.given.contains_key("listeners") {
        config.listeners = default_listeners(config);
    }
    configure_listeners(config, &settings)?;
    secrets::apply(config, &settings)?;
    bitnami::apply(config, &settings)?;
    security::locate_files(config);
    Ok(())
}

fn set(config: &mut Config, key: &str, variable: &str, value: &str) -> anyhow::Result<()> {
    match config.set(key, value) {
        Err(error) if error.0.starts_with("unknown configuration") => {
            tracing::warn!("{variable} is ignored: {error}");
            Ok(())
        }
        outcome => outcome.with_context(|| variable.to_owned()),
    }
}

/// Applies the variables for single listeners, which can be read only once the listeners' names are known.
fn configure_listeners(config: &mut Config, settings: &Settings) -> anyhow::Result<()> {
    let mut spelled: Vec<_> = settings.iter().filter(|(key, _)| key.starts_with(listeners::PREFIX)).collect();
    spelled.sort_by_key(|(_, (variable, _))| variable.starts_with("KAFKA_CFG_"));
    let mut respelled = Settings::new();
    for (key, (variable, value)) in spelled {
        variables::insert(&mut respelled, listeners::respell(key, config), variable, value);
    }
    respelled.iter().try_for_each(|(key, (variable, value))| set(config, key, variable, value))
}

/// Sets the first voters, and makes them the bootstrap servers if there are none.
fn set_initial_controllers(config: &mut Config, list: &str) -> anyhow::Result<()> {
    config.set(INITIAL_CONTROLLERS, list)?;
    if config.bootstrap_servers.is_empty() {
        let addresses = list.split(',').filter_map(|entry| entry.split_once('@')?.1.rsplit_once(':')?.0.parse().ok());
        config.bootstrap_servers = addresses.collect();
    }
    Ok(config.check_initial_controllers()?)
}

/// The listeners if none are configured: the advertised ports or 9092, and the controller's port. They bind all
/// interfaces, because a container's loopback is unreachable from outside.
fn default_listeners(config: &Config) -> Vec<Listener> {
    let open = |name: &str, port| Listener {
        name: name.to_ascii_uppercase(),
        address: HostPort { host: "0.0.0.0".into(), port },
    };
    let mut listeners: Vec<_> =
        config.advertised.iter().map(|published| open(&published.name, published.address.port)).collect();
    if listeners.is_empty() && config.broker {
        listeners.push(open("PLAINTEXT", 9092));
    }
    if let Some(name) = config.given.get("controller.listener.names").and_then(|names| names.split(',').next())
        && config.controller
        && !listeners.iter().any(|listener| listener.name.eq_ignore_ascii_case(name))
    {
        let voter = config.voters.iter().find(|voter| voter.id == config.node_id);
        listeners.push(open(name, voter.map_or(9093, |voter| voter.address.port)));
    }
    listeners
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(variables: &str) -> anyhow::Result<Config> {
        let pairs = variables.split_whitespace().filter_map(|pair| pair.split_once('='));
        let mut config = Config::default();
        apply(&mut config, settings(pairs.map(|(name, value)| (name.into(), value.into()))))?;
        config.check()?;
        Ok(config)
    }

    #[test]
    fn the_more_specific_variable_wins() {
        let config = of("KAFKA_CFG_NUM_PARTITIONS=3 KAFKA_NUM_PARTITIONS=2 KAFKA_NODE_ID=5 KAFKA_BROKER_ID=4").unwrap();
        assert_eq!((config.num_partitions, config.node_id), (3, 5));
    }

    #[test]
    fn values_have_the_escapes_of_a_properties_file() {
        let rack = |value: &str| {
            let mut config = Config::default();
            apply(&mut config, settings([("KAFKA_BROKER_RACK".into(), value.into())].into_iter()))
                .map(|()| config.rack.unwrap())
        };
        for (written, meant) in [
            ("a \\\n   b \\\r\n\t#c", "a b #c"),
            (r#"\"a\" \\w \u00e9"#, r#""a" \w é"#),
            ("a\\\\\n b", "a\\\n b"),
            ("a\\", "a"),
        ] {
            assert_eq!(rack(written).unwrap(), meant, "{written:?}");
        }
        assert!(rack(r"C:\users").unwrap_err().to_string().starts_with("KAFKA_BROKER_RACK: a \\u needs"));
    }

    #[test]
    fn bitnamis_older_names_apply() {
        let config =
            of("KAFKA_MAX_MESSAGE_BYTES=7 KAFKA_SEGMENT_BYTES=99 KAFKA_CLUSTER_ID=a KAFKA_KRAFT_CLUSTER_ID=b").unwrap();
        assert_eq!((config.message_max_bytes, config.segment_bytes, &*config.given[CLUSTER_ID]), (7, 99, "a"));
    }

    #[test]
    fn initial_controllers_are_the_default_bootstrap_servers_unless_there_are_voters() {
        let initial = "KAFKA_INITIAL_CONTROLLERS=1@kafka:9093:abcdefghijklmnopqrstuv";
        let broker = of(&format!("{initial} KAFKA_PROCESS_ROLES=broker KAFKA_NODE_ID=2")).unwrap();
        assert_eq!(broker.bootstrap_servers, ["kafka:9093".parse().unwrap()]);
        let with_voters = of(&format!("{initial} KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:9093")).unwrap();
        assert!(!with_voters.given.contains_key(INITIAL_CONTROLLERS));
        assert_eq!(of("KAFKA_INITIAL_CONTROLLERS=1").unwrap_err().to_string(), "KAFKA_INITIAL_CONTROLLERS");
    }

    #[test]
    fn kafka_2s_host_and_port_become_a_listener() {
        for (variables, expected) in [
            ("KAFKA_ADVERTISED_HOST_NAME=h", [":9092", "h:9092"]),
            ("KAFKA_ADVERTISED_HOST_NAME=h KAFKA_PORT=1", [":1", "h:1"]),
            ("KAFKA_HOST_NAME=h KAFKA_ADVERTISED_PORT=2", ["h:9092", "h:2"]),
            ("KAFKA_ADVERTISED_HOST_NAME=h KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k:3", ["0.0.0.0:3", "k:3"]),
        ] {
            let config = of(&format!("KAFKA_ZOOKEEPER_CONNECT=z {variables}")).unwrap();
            assert_eq!([config.listeners, config.advertised].map(|all| all[0].address.to_string()), expected);
        }
    }

    #[test]
    fn only_bad_values_are_errors() {
        of("KAFKA_PORT=tcp://kafka:9092 KAFKA_=1 KAFKA_NODE_ID= KAFKA_ZOOKEEPER_CONNECT=z KAFKA_BROKER_ID=-1").unwrap();
        assert_eq!(of("KAFKA_NUM_PARTITIONS=many").unwrap_err().to_string(), "KAFKA_NUM_PARTITIONS");
    }

    #[test]
    fn a_listeners_name_may_have_underscores() {
        let listeners = "KAFKA_LISTENERS=PLAINTEXT://:1,A://:2,A_SSL://:3,A_PLAIN://:4 \
                         KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,A:SSL,A_SSL:SSL,A_PLAIN:SSL";
        for (variable, key) in [
            ("A_SSL_KEY_PASSWORD", "a.ssl.key.password"),
            ("A_SSL_SSL_KEY_PASSWORD", "a_ssl.ssl.key.password"),
            ("A_PLAIN_SASL_JAAS_CONFIG", "a.plain.sasl.jaas.config"),
            ("A__SSL_SCRAM___SHA___256_SASL_JAAS_CONFIG", "a_ssl.scram-sha-256.sasl.jaas.config"),
            ("A_SSL_SCRAM-SHA-256_SASL_JAAS_CONFIG", "a_ssl.scram-sha-256.sasl.jaas.config"),
            ("A_PLAIN_SCRAM_SHA_512_SASL_JAAS_CONFIG", "a_plain.scram-sha-512.sasl.jaas.config"),
        ] {
            let config = of(&format!("{listeners} KAFKA_LISTENER_NAME_{variable}=x")).unwrap();
            assert_eq!(config.others.into_keys().collect::<Vec<_>>(), [format!("listener.name.{key}")]);
        }
    }

    #[test]
    fn missing_listeners_follow_from_the_other_settings() {
        let listeners = |text| of(text).unwrap().listeners.iter().map(Listener::to_string).collect::<Vec<_>>();
        assert_eq!(listeners("KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:1"), ["PLAINTEXT://0.0.0.0:1"]);
        let quorum = "KAFKA_CONTROLLER_LISTENER_NAMES=C KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:2";
        assert_eq!(listeners(quorum), ["PLAINTEXT://0.0.0.0:9092", "C://0.0.0.0:2"]);
    }
}
