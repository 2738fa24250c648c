//! Known names that are not among Kafka 4.4's documented broker configurations. DescribeConfigs lists them only if they
//! are set.
//!
//! Some are internal to Kafka (`defineInternal`), two are from earlier versions, and the three
//! replication throttle rates can be set only at run time (`QuotaConfig.brokerQuotaConfigs`). Two belong
//! to the authorizer. Ours stand for options of `kafka-storage.sh`, of the JVM and of our command line.

use super::table::{BrokerConfig, null, row};
use bellwether_core::ConfigKind::*;

/// All of them, sorted by name.
pub(super) const UNLISTED: &[BrokerConfig] = &[
    row("allow.everyone.if.no.acl.found", Bool, "false"),
    row("bellwether.initial.controllers", List, ""),
    null("bellwether.initial.scram", Password),
    null("bellwether.jaas.file", Text),
    null("bellwether.kafka.version", Text),
    row("bellwether.short.waits", Bool, "false"),
    null("bellwether.users", Password),
    row("controller.performance.always.log.threshold.ms", Long(0, i64::MAX), "2000"),
    row("controller.performance.sample.period.ms", Long(100, i64::MAX), "60000"),
    row("follower.replication.throttled.rate", Long(0, i64::MAX), "9223372036854775807"),
    row("group.consumer.assignor.offload.enable", Bool, "true"),
    row("group.consumer.regex.refresh.interval.ms", Int(10000, i32::MAX), "600000"),
    row("group.share.assignor.offload.enable", Bool, "true"),
    row("group.share.dlq.manager.class.name", Text, "org.apache.kafka.server.share.dlq.DefaultShareGroupDLQManager"),
    row("group.share.enable", Bool, "false"),
    row("group.share.initialize.retry.interval.ms", Int(1, i32::MAX), "30000"),
    row("group.share.persister.class.name", Text, "org.apache.kafka.server.share.persister.DefaultStatePersister"),
    row("group.streams.acceptable.recovery.lag", Long(0, i64::MAX), "10000"),
    row("group.streams.assignor.offload.enable", Bool, "true"),
    row("group.streams.max.warmup.replicas", Int(0, i32::MAX), "20"),
    row("group.streams.min.task.offset.interval.ms", Int(1, i32::MAX), "15000"),
    row("group.streams.num.warmup.replicas", Int(0, i32::MAX), "2"),
    row("group.streams.task.offset.interval.ms", Int(1, i32::MAX), "60000"),
    row("internal.metadata.delete.delay.millis", Long(i64::MIN, i64::MAX), "60000"),
    null("internal.metadata.log.segment.bytes", Int(i32::MIN, i32::MAX)),
    row("internal.metadata.max.batch.size.in.bytes", Int(i32::MIN, i32::MAX), "8388608"),
    row("internal.metadata.max.fetch.size.in.bytes", Int(i32::MIN, i32::MAX), "8388608"),
    row("leader.replication.throttled.rate", Long(0, i64::MAX), "9223372036854775807"),
    row("log.initial.task.delay.ms", Long(0, i64::MAX), "30000"),
    row("producer.id.expiration.check.interval.ms", Int(1, i32::MAX), "600000"),
    row("remote.log.index.file.cache.ttl.ms", Long(-1, i64::MAX), "900000"),
    row("remote.log.manager.task.retry.backoff.max.ms", Long(1, i64::MAX), "30000"),
    row("remote.log.manager.task.retry.backoff.ms", Long(1, i64::MAX), "500"),
    row("remote.log.manager.task.retry.jitter", Double(0.0, 0.5), "0.2"),
    row("replica.alter.log.dirs.io.max.bytes.per.second", Long(0, i64::MAX), "9223372036854775807"),
    row("server.max.startup.time.ms", Long(0, i64::MAX), "9223372036854775807"),
    row("share.coordinator.cold.partition.snapshot.interval.ms", Int(1, i32::MAX), "300000"),
    row("share.coordinator.state.topic.prune.interval.ms", Int(1, i32::MAX), "300000"),
    row("super.users", Text, ""),
    row("unclean.leader.election.interval.ms", Long(1, i64::MAX), "300000"),
    row("unstable.api.versions.enable", Bool, "false"),
    row("unstable.feature.versions.enable", Bool, "false"),
];
