//! `broker --from-env`: reads the variables of Kafka's container images, and prints the lines that their users wait for.

use std::collections::BTreeMap;
use std::io::Write as _;

use anyhow::Context as _;
use bellwether_broker::{Config, HostPort, Listener};
use bellwether_trace::NodeId;

/// Configurations by name, each with its variable and its value.
type Settings = BTreeMap<String, (String, String)>;

/// Applies `KAFKA_*`, `KAFKA_CFG_*` and `CLUSTER_ID`. An unknown name is a warning, and a bad value an error.
pub(crate) fn configure(config: &mut Config) -> anyhow::Result<()> {
    let text = |text: std::ffi::OsString| text.to_string_lossy().into_owned();
    apply(config, settings(std::env::vars_os().map(|(name, value)| (text(name), text(value)))))
}

/// Tells the image's health command and Testcontainers that clients can connect.
pub(crate) fn announce(node: NodeId) {
    if let Some(file) = std::env::var_os("BELLWETHER_READY_FILE")
        && let Err(error) = std::fs::write(&file, format!("{}\n", std::process::id()))
    {
        tracing::warn!("BELLWETHER_READY_FILE: cannot write {}: {error}", file.display());
    }
    let lines =
        format!("Transitioning from RECOVERY to RUNNING\nKafka Server started\n[KafkaServer id={node}] started");
    // A parent process may have stopped reading after the ready line.
    let _ = writeln!(std::io::stdout(), "{lines}");
}

fn settings(variables: impl Iterator<Item = (String, String)>) -> Settings {
    // Compose turns a variable that is not set into an empty one.
    let mut variables: Vec<_> = variables.filter(|(_, value)| !value.trim().is_empty()).collect();
    // The last one wins.
    variables.sort_by_key(|(name, _)| (name.starts_with("KAFKA_CFG_"), name.clone()));
    variables.into_iter().filter_map(|(name, value)| Some((key(&name)?, (name, value.trim().to_owned())))).collect()
}

/// The configuration that a variable sets (`KafkaDockerWrapper`). None for other variables, such as the JVM's.
fn key(variable: &str) -> Option<String> {
    if ["CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"].contains(&variable) {
        return Some("bellwether.cluster.id".into());
    }
    let name = variable.strip_prefix("KAFKA_CFG_").or_else(|| variable.strip_prefix("KAFKA_"))?;
    let other = ["CONFLUENT_", "ENABLE_KRAFT", "JMX_", "LOG4J_", "REST_", "TOOLS_", "VERSION"];
    let other = name.ends_with("OPTS") || other.iter().any(|start| name.starts_with(start));
    (!other).then(|| name.to_ascii_lowercase().replace('_', ".").replace("...", "-").replace("..", "_"))
}

fn apply(config: &mut Config, mut settings: Settings) -> anyhow::Result<()> {
    if settings.contains_key("zookeeper.connect") && !settings.contains_key("process.roles") {
        tracing::warn!("ZooKeeper is not used: this broker is its own controller, and joins no other brokers");
        // Kafka ignores the quorum in this mode, and generates an id for -1.
        settings.retain(|key, (_, value)| !key.starts_with("controller.") && (key != "broker.id" || value != "-1"));
    }
    // In the order of names, so node.id overrides broker.id, and log.dirs overrides log.dir.
    for (key, (variable, value)) in settings.iter().filter(|(key, _)| !key.starts_with("zookeeper.")) {
        match config.set(key, value) {
            Err(error) if error.0.starts_with("unknown configuration") => {
                tracing::warn!("{variable}: {error}; it is ignored");
            }
            outcome => outcome.with_context(|| variable.clone())?,
        }
    }
    if config.controller && config.voters.is_empty() && config.bootstrap_servers.len() > 1 {
        tracing::warn!("unformatted controllers need KAFKA_CONTROLLER_QUORUM_VOTERS to form one quorum");
    }
    if !config.given.contains_key("listeners") {
        config.listeners = default_listeners(config);
    }
    Ok(())
}

/// The advertised ports or 9092, and the controller's, on all interfaces: nobody reaches a container's loopback.
fn default_listeners(config: &Config) -> Vec<Listener> {
    let open = |name: &str, port| Listener {
        name: name.to_ascii_uppercase(),
        address: HostPort { host: "0.0.0.0".into(), port },
    };
    let mut listeners: Vec<_> = config.advertised.iter().map(|told| open(&told.name, told.address.port)).collect();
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
    fn underscores_stand_for_dots_underscores_and_hyphens() {
        assert_eq!(key("KAFKA_A_B__C___D").as_deref(), Some("a.b_c-d"));
        assert_eq!((key("KAFKA_HEAP_OPTS"), key("PATH")), (None, None));
    }

    #[test]
    fn the_more_specific_variable_wins() {
        let config = of("KAFKA_CFG_NUM_PARTITIONS=3 KAFKA_NUM_PARTITIONS=2 KAFKA_NODE_ID=5 KAFKA_BROKER_ID=4").unwrap();
        assert_eq!((config.num_partitions, config.node_id), (3, 5));
    }

    #[test]
    fn only_bad_values_are_errors() {
        of("KAFKA_PORT=tcp://kafka:9092 KAFKA_=1 KAFKA_NODE_ID= KAFKA_ZOOKEEPER_CONNECT=z KAFKA_BROKER_ID=-1").unwrap();
        assert_eq!(of("KAFKA_NUM_PARTITIONS=many").unwrap_err().to_string(), "KAFKA_NUM_PARTITIONS");
    }

    #[test]
    fn missing_listeners_follow_from_the_other_settings() {
        let listeners = |text| of(text).unwrap().listeners.iter().map(Listener::to_string).collect::<Vec<_>>();
        assert_eq!(listeners("KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:1"), ["PLAINTEXT://0.0.0.0:1"]);
        let quorum = "KAFKA_CONTROLLER_LISTENER_NAMES=C KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka:2";
        assert_eq!(listeners(quorum), ["PLAINTEXT://0.0.0.0:9092", "C://0.0.0.0:2"]);
    }
}
