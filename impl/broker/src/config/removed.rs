//! Broker configurations that an earlier Kafka knew, and that Kafka 4 ignores (`KafkaConfig` of 0.8.2 to 3.6).

use super::ConfigError;

const REMOVED: &[&str] = &[
    "advertised.host.name",
    "advertised.port",
    "auto.include.jmx.reporter",
    "broker.id.generation.enable",
    "control.plane.listener.name",
    "controlled.shutdown.max.retries",
    "controlled.shutdown.retry.backoff.ms",
    "controller.message.queue.size",
    "group.coordinator.new.enable",
    "host.name",
    "inter.broker.protocol.version",
    "leader.imbalance.per.broker.percentage",
    "log.message.downconversion.enable",
    "log.message.format.version",
    "log.message.timestamp.difference.max.ms",
    "metadata.log.segment.min.bytes",
    "offsets.commit.required.acks",
    "port",
    "quota.consumer.default",
    "quota.producer.default",
    "replica.lag.max.messages",
    "reserved.broker.max.id",
    "zookeeper.connect",
    "zookeeper.connection.timeout.ms",
    "zookeeper.max.in.flight.requests",
    "zookeeper.metadata.migration.enable",
    "zookeeper.metadata.migration.min.batch.size",
    "zookeeper.session.timeout.ms",
    "zookeeper.sync.time.ms",
];

/// Whoever sets one of these expects a protection that the broker would not give. A name that ends in a dot is a
/// prefix.
const ABOUT_SECURITY: &[&str] =
    &["delegation.token.master.key", "password.encoder.", "zookeeper.set.acl", "zookeeper.ssl."];

/// Whether to ignore this key, with a warning, because only an earlier Kafka knew it. Fails if it is about security.
pub(super) fn is_ignored(key: &str) -> Result<bool, ConfigError> {
    let matches = |name: &&str| key == *name || (name.ends_with('.') && key.starts_with(name));
    if ABOUT_SECURITY.iter().any(matches) {
        let why = "only an earlier Kafka knew this security setting, and it would protect nothing here";
        return Err(ConfigError(format!("{}: {why}", key.escape_debug())));
    }
    let is_removed = REMOVED.contains(&key);
    if is_removed {
        tracing::warn!("{key} is ignored: only an earlier Kafka knew it");
    }
    Ok(is_removed)
}
