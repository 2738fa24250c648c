//! Which of Kafka's configurations have an effect on this broker. The others are accepted with a warning.

use std::collections::BTreeMap;

use bellwether_core::{GroupConfig, TopicConfig};

use super::consequences::consequence;
use super::keys::{Key, items};
use super::{group, is_of_provider, listeners, of_listener, security, topic_config_of};

/// Topic configurations without an effect.
pub(super) const WITHOUT_EFFECT: &[&str] = &[
    "compression.lz4.level",
    "local.retention.bytes",
    "local.retention.ms",
    "preallocate",
    "remote.copy.lag.bytes",
    "remote.copy.lag.ms",
    "remote.log.copy.disable",
    "remote.log.delete.on.disable",
    "segment.index.bytes",
];

/// Broker configurations that are read by name where they are used.
const BY_NAME: &[&str] = &[
    "add.partitions.to.txn.retry.backoff.max.ms",
    "add.partitions.to.txn.retry.backoff.ms",
    "bellwether.cluster.id",
    "bellwether.initial.controllers",
    "bellwether.memory.max.bytes",
    "bellwether.racks",
    "config.providers",
    "controlled.shutdown.enable",
    "controller.quorum.auto.join.enable",
    "controller.quorum.election.backoff.max.ms",
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
    "controller.quorum.request.timeout.ms",
    "controller.quorum.retry.backoff.ms",
    "errors.deadletterqueue.auto.create.topics.enable",
    "errors.deadletterqueue.topic.name.prefix",
    "follower.replication.throttled.rate",
    "group.consumer.assignors",
    "group.consumer.heartbeat.interval.ms",
    "group.consumer.max.heartbeat.interval.ms",
    "group.consumer.max.session.timeout.ms",
    "group.consumer.max.size",
    "group.consumer.migration.policy",
    "group.consumer.min.heartbeat.interval.ms",
    "group.consumer.min.session.timeout.ms",
    "group.consumer.session.timeout.ms",
    "group.coordinator.rebalance.protocols",
    "group.initial.rebalance.delay.ms",
    "group.max.session.timeout.ms",
    "group.max.size",
    "group.min.session.timeout.ms",
    "group.share.delivery.count.limit",
    "group.share.enable",
    "group.share.heartbeat.interval.ms",
    "group.share.initialize.retry.interval.ms",
    "group.share.max.delivery.count.limit",
    "group.share.max.heartbeat.interval.ms",
    "group.share.max.partition.max.record.locks",
    "group.share.max.record.lock.duration.ms",
    "group.share.max.session.timeout.ms",
    "group.share.max.share.sessions",
    "group.share.max.size",
    "group.share.min.delivery.count.limit",
    "group.share.min.heartbeat.interval.ms",
    "group.share.min.partition.max.record.locks",
    "group.share.min.record.lock.duration.ms",
    "group.share.min.session.timeout.ms",
    "group.share.partition.max.record.locks",
    "group.share.record.lock.duration.ms",
    "group.share.session.timeout.ms",
    "leader.replication.throttled.rate",
    "log.cleaner.backoff.ms",
    "log.cleaner.dedupe.buffer.size",
    "log.cleaner.enable",
    "log.cleaner.io.max.bytes.per.second",
    "log.cleaner.threads",
    "max.connection.creation.rate",
    "metadata.log.dir",
    "metadata.log.max.record.bytes.between.snapshots",
    "metadata.log.max.snapshot.interval.ms",
    "metadata.log.segment.bytes",
    "metadata.log.segment.ms",
    "metadata.max.retention.bytes",
    "metadata.max.retention.ms",
    "offset.metadata.max.bytes",
    "offsets.commit.timeout.ms",
    "offsets.load.buffer.size",
    "offsets.retention.check.interval.ms",
    "offsets.retention.minutes",
    "offsets.topic.num.partitions",
    "offsets.topic.replication.factor",
    "offsets.topic.segment.bytes",
    "replication.quota.window.num",
    "replication.quota.window.size.seconds",
    "request.timeout.ms",
    "share.coordinator.load.buffer.size",
    "share.coordinator.snapshot.update.records.per.snapshot",
    "share.coordinator.state.topic.min.isr",
    "share.coordinator.state.topic.num.partitions",
    "share.coordinator.state.topic.prune.interval.ms",
    "share.coordinator.state.topic.replication.factor",
    "share.coordinator.state.topic.segment.bytes",
    "share.coordinator.write.timeout.ms",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
    "transaction.max.timeout.ms",
    "transaction.partition.verification.enable",
    "transaction.remove.expired.transaction.cleanup.interval.ms",
    "transaction.state.log.load.buffer.size",
    "transaction.state.log.min.isr",
    "transaction.state.log.num.partitions",
    "transaction.state.log.replication.factor",
    "transaction.state.log.segment.bytes",
    "transactional.id.expiration.ms",
];

/// Warns about topic, broker or group configurations without an effect.
pub(crate) fn warn_without_effect<'a>(names: impl IntoIterator<Item = &'a str>) {
    warn_in("", names);
}

/// Like [`warn_without_effect`], for the configurations from one `place`. Writes a line for each consequence.
pub(super) fn warn_in<'a>(place: &str, names: impl IntoIterator<Item = &'a str>) {
    let mut by_consequence: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for name in names.into_iter().filter(|name| !has_effect(name)) {
        by_consequence.entry(consequence(name)).or_default().push(name);
    }
    for (consequence, names) in by_consequence {
        let consequence = consequence.unwrap_or("it is stored, and nothing reads it");
        match names.as_slice() {
            [name] => tracing::warn!("{place}configuration {name} has no effect here: {consequence}"),
            _ => tracing::warn!("{place}configurations {} have no effect here: {consequence}", names.join(", ")),
        }
    }
}

/// Warns about the items of a list that this broker lacks, although the configuration has an effect.
pub(super) fn warn_of_value(name: &str, value: &str) {
    for item in items(value) {
        match name {
            "group.consumer.assignors" if !GroupConfig::has_assignor(item) => tracing::warn!(
                "{name}: {item} cannot be loaded: members that request it are refused, and the others get the next \
                 assignor in the list, or else uniform"
            ),
            "group.coordinator.rebalance.protocols" if item == "streams" => {
                tracing::warn!("{name}: {item} groups are not supported, so clients cannot join one");
            }
            _ => {}
        }
    }
}

/// Whether this configuration has an effect.
pub(super) fn has_effect(name: &str) -> bool {
    let others = [BY_NAME, listeners::CONFIGS];
    TopicConfig::named(name).or_else(|| topic_config_of(name)).is_some_and(|c| !WITHOUT_EFFECT.contains(&c.name))
        || Key::named(name).is_some()
        || others.iter().any(|configs| configs.contains(&name))
        || security::words(name).is_some()
        || is_of_provider(name)
        || of_listener(name).is_some_and(|base| {
            ["max.connection.creation.rate", "max.connections"].contains(&base.name)
                || security::is_per_listener(base.name)
        })
        || group::GroupSetting::named(name).is_some_and(|setting| setting.synonym.is_none_or(has_effect))
}
