//! What Kafka's scripts and container images do for TLS and SASL before they start a broker.

use anyhow::ensure;
use bellwether_env::process;
use bellwether_security::jaas;
use bellwether_security::stores::names_trust_store;
use bellwether_security::unsupported::refuse_jvm_options;

use super::files::locate;
use super::listeners;
use super::variables::value;
use crate::config::Config;
use crate::security::listener_settings;

pub(super) const JAAS_FILE: &str = "bellwether.jaas.file";
pub(super) const JVM_OPTIONS: &str = "KAFKA_OPTS";

/// Takes the JAAS file from `KAFKA_OPTS`, as `kafka-server-start.sh` does, unless one is configured.
pub(in crate::launch) fn name_jaas_file(config: &mut Config) -> anyhow::Result<()> {
    let options = value(JVM_OPTIONS).unwrap_or_default();
    if let Some(path) = jaas::path_in(&options).filter(|_| !config.given.contains_key(JAAS_FILE)) {
        config.set(JAAS_FILE, path)?;
    }
    Ok(())
}

/// Fails if the JVM's options would make a listener's TLS stricter. Outside a container, only `KAFKA_OPTS` is sure to be
/// meant for the broker.
pub(in crate::launch) fn check_jvm_options(config: &Config, from_env: bool) -> anyhow::Result<()> {
    let is_for_jvm = |name: &String| {
        let is_kafkas = name.starts_with("KAFKA_") && name.ends_with("_OPTS");
        from_env && name != JVM_OPTIONS && (is_kafkas || ["EXTRA_ARGS", "JAVA_TOOL_OPTIONS"].contains(&name.as_str()))
    };
    let mut variables = vec![JVM_OPTIONS.to_owned()];
    variables.extend(process::variable_names().into_iter().filter(is_for_jvm));
    for listener in listeners::in_use(config).iter().filter(|name| config.protocol_of(name).tls) {
        let settings = listener_settings(config, listener, None);
        variables.iter().try_for_each(|name| refuse_jvm_options(name, &value(name).unwrap_or_default(), &settings))?;
    }
    Ok(())
}

/// Fails if a listener asks for certificates and has no trust store, as Kafka's images do. It would accept those of
/// every public authority.
pub(in crate::launch) fn check_trust_stores(config: &Config) -> anyhow::Result<()> {
    for name in config.listeners.iter().map(|listener| &listener.name).filter(|name| config.protocol_of(name).tls) {
        let settings = listener_settings(config, name, None);
        let asks = settings.get("ssl.client.auth").is_some_and(|demand| !demand.eq_ignore_ascii_case("none"));
        ensure!(
            !asks || names_trust_store(&settings),
            "listener {name} asks for certificates of clients, but has no trust store: mount one, or set \
             ssl.client.auth to none"
        );
    }
    Ok(())
}

/// Points the paths of the JAAS file and of all stores to where the files are.
pub(super) fn locate_files(config: &mut Config) {
    let given = config.given.iter_mut().map(|(key, value)| (*key, value));
    for (key, path) in given.chain(config.others.iter_mut().map(|(key, value)| (key.as_str(), value))) {
        if (key == JAAS_FILE || key.ends_with("store.location"))
            && let Some(found) = locate(path)
        {
            *path = found;
        }
    }
}

/// The value of a configuration of the broker or of one listener, if it is set.
pub(super) fn configured<'a>(config: &'a Config, key: &str) -> Option<&'a str> {
    config.given.get(key).or_else(|| config.others.get(key)).map(String::as_str)
}
