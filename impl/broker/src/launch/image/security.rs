//! What Kafka's scripts and container images do for TLS and SASL before they start a broker.

use bellwether_env::process;
use bellwether_security::jaas;

use super::files::locate;
use crate::config::Config;

pub(super) const JAAS_FILE: &str = "bellwether.jaas.file";
pub(super) const JVM_OPTIONS: &str = "KAFKA_OPTS";

/// Takes the JAAS file from `KAFKA_OPTS`, as `kafka-server-start.sh` does, unless one is configured.
pub(in crate::launch) fn name_jaas_file(config: &mut Config) -> anyhow::Result<()> {
    let options = process::variable(JVM_OPTIONS).unwrap_or_default();
    if let Some(path) = jaas::path_in(&options).filter(|_| !config.given.contains_key(JAAS_FILE)) {
        config.set(JAAS_FILE, path)?;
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
