//! Topic configurations: the names and values that Kafka 4.4 knows (`TopicConfig.java`, `LogConfig.java`).
//!
//! All of Kafka's names are accepted, even those that have no effect here, so that tools which set them work. Values
//! must be valid in Kafka.

use std::collections::BTreeMap;

use crate::ConfigKind::{self, *};

/// A topic configuration that Kafka has.
pub struct TopicConfig {
    /// Its name.
    pub name: &'static str,
    /// The type and range of its values.
    pub kind: ConfigKind,
    /// Its value if it is not set.
    pub default: &'static str,
    /// The broker configurations that provide its default: the first that is set, multiplied by the given factor
    /// (`ServerTopicConfigSynonyms`). Empty if only topics have it.
    pub synonyms: &'static [(&'static str, i64)],
    /// Its purpose, in a sentence.
    pub documentation: &'static str,
}

const MINUTE: i64 = 60_000;
const HOUR: i64 = 60 * MINUTE;

const fn topic_config(
    name: &'static str,
    kind: ConfigKind,
    default: &'static str,
    synonyms: &'static [(&'static str, i64)],
    documentation: &'static str,
) -> TopicConfig {
    TopicConfig { name, kind, default, synonyms, documentation }
}

/// The topic configurations of Kafka 4.4 with its defaults.
pub const TOPIC_CONFIGS: &[TopicConfig] = &[
    topic_config(
        "cleanup.policy",
        ListOf(&["compact", "delete"]),
        "delete",
        &[("log.cleanup.policy", 1)],
        "Whether old segments are deleted, compacted or both.",
    ),
    topic_config(
        "compression.gzip.level",
        GzipLevel,
        "-1",
        &[("compression.gzip.level", 1)],
        "The level at which the broker compresses with gzip.",
    ),
    topic_config(
        "compression.lz4.level",
        Int(1, 17),
        "9",
        &[("compression.lz4.level", 1)],
        "The level at which the broker compresses with lz4.",
    ),
    topic_config(
        "compression.type",
        OneOf(&["uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"]),
        "producer",
        &[("compression.type", 1)],
        "The codec of stored batches; `producer` keeps them as they were sent.",
    ),
    topic_config(
        "compression.zstd.level",
        Int(-131072, 22),
        "3",
        &[("compression.zstd.level", 1)],
        "The level at which the broker compresses with zstd.",
    ),
    topic_config(
        "delete.retention.ms",
        Long(0, i64::MAX),
        "86400000",
        &[("log.cleaner.delete.retention.ms", 1)],
        "How long a compacted topic keeps the tombstones of deleted keys, in milliseconds.",
    ),
    topic_config(
        "errors.deadletterqueue.group.enable",
        Bool,
        "false",
        &[],
        "Whether share groups may use the topic as their dead-letter topic.",
    ),
    topic_config(
        "file.delete.delay.ms",
        Long(0, i64::MAX),
        "60000",
        &[("log.segment.delete.delay.ms", 1)],
        "How long the files of deleted segments and logs stay on disk, in milliseconds.",
    ),
    topic_config(
        "flush.messages",
        Long(1, i64::MAX),
        "9223372036854775807",
        &[("log.flush.interval.messages", 1)],
        "After how many records the log is flushed to disk.",
    ),
    topic_config(
        "flush.ms",
        Long(0, i64::MAX),
        "9223372036854775807",
        &[("log.flush.interval.ms", 1), ("log.flush.scheduler.interval.ms", 1)],
        "After how many milliseconds new records are flushed to disk.",
    ),
    topic_config(
        "follower.replication.throttled.replicas",
        Throttled,
        "",
        &[],
        "The replicas whose replication is throttled on the follower.",
    ),
    topic_config(
        "index.interval.bytes",
        Int(0, i32::MAX),
        "4096",
        &[("log.index.interval.bytes", 1)],
        "How many bytes of the log lie between two entries of its offset index.",
    ),
    topic_config(
        "leader.replication.throttled.replicas",
        Throttled,
        "",
        &[],
        "The replicas whose replication is throttled on the leader.",
    ),
    topic_config(
        "local.retention.bytes",
        Long(-2, i64::MAX),
        "-2",
        &[("log.local.retention.bytes", 1)],
        "How many bytes of a tiered partition are kept on the broker.",
    ),
    topic_config(
        "local.retention.ms",
        Long(-2, i64::MAX),
        "-2",
        &[("log.local.retention.ms", 1)],
        "How long records of a tiered partition are kept on the broker, in milliseconds.",
    ),
    topic_config(
        "max.compaction.lag.ms",
        Long(1, i64::MAX),
        "9223372036854775807",
        &[("log.cleaner.max.compaction.lag.ms", 1)],
        "How long a record may stay uncompacted, in milliseconds.",
    ),
    topic_config(
        "max.decompressed.message.bytes",
        Int(1, 2147483639),
        "2147483639",
        &[("max.decompressed.message.bytes", 1)],
        "The largest record that the broker accepts in a compressed batch, in bytes.",
    ),
    topic_config(
        "max.message.bytes",
        Int(0, i32::MAX),
        "1048588",
        &[("message.max.bytes", 1)],
        "The largest batch that the broker accepts, in bytes.",
    ),
    topic_config(
        "message.timestamp.after.max.ms",
        Long(0, i64::MAX),
        "3600000",
        &[("log.message.timestamp.after.max.ms", 1)],
        "How far a record's timestamp may be ahead of the broker's clock, in milliseconds.",
    ),
    topic_config(
        "message.timestamp.before.max.ms",
        Long(0, i64::MAX),
        "9223372036854775807",
        &[("log.message.timestamp.before.max.ms", 1)],
        "How far a record's timestamp may be behind the broker's clock, in milliseconds.",
    ),
    topic_config(
        "message.timestamp.type",
        OneOf(&["CreateTime", "LogAppendTime"]),
        "CreateTime",
        &[("log.message.timestamp.type", 1)],
        "Whether a record's timestamp is the time when it was created or the time when it was appended.",
    ),
    topic_config(
        "min.cleanable.dirty.ratio",
        Double(0.0, 1.0),
        "0.5",
        &[("log.cleaner.min.cleanable.ratio", 1)],
        "The share of a log that must be uncompacted before the log is compacted, from 0 to 1.",
    ),
    topic_config(
        "min.compaction.lag.ms",
        Long(0, i64::MAX),
        "0",
        &[("log.cleaner.min.compaction.lag.ms", 1)],
        "How old a record must be before it is compacted, in milliseconds.",
    ),
    topic_config(
        "min.insync.replicas",
        Int(1, i32::MAX),
        "1",
        &[("min.insync.replicas", 1)],
        "How many in-sync replicas a write with acks=all needs.",
    ),
    topic_config(
        "preallocate",
        Bool,
        "false",
        &[("log.preallocate", 1)],
        "Whether the file of a new segment is created at its full size.",
    ),
    topic_config(
        "remote.copy.lag.bytes",
        Long(-1, i64::MAX),
        "-1",
        &[("log.remote.copy.lag.bytes", 1)],
        "How many bytes follow a segment before it is copied to remote storage.",
    ),
    topic_config(
        "remote.copy.lag.ms",
        Long(-1, i64::MAX),
        "0",
        &[("log.remote.copy.lag.ms", 1)],
        "How old a segment is before it is copied to remote storage, in milliseconds.",
    ),
    topic_config(
        "remote.log.copy.disable",
        Bool,
        "false",
        &[],
        "Whether a tiered topic stops copying segments to remote storage.",
    ),
    topic_config(
        "remote.log.delete.on.disable",
        Bool,
        "false",
        &[],
        "Whether remote data is deleted when a topic is no longer tiered.",
    ),
    topic_config(
        "remote.storage.enable",
        Bool,
        "false",
        &[],
        "Whether the topic uses tiered storage, which this broker does not support.",
    ),
    topic_config(
        "retention.bytes",
        Long(i64::MIN, i64::MAX),
        "-1",
        &[("log.retention.bytes", 1)],
        "How large a partition may grow before its oldest segments are deleted, in bytes; -1 means no limit.",
    ),
    topic_config(
        "retention.ms",
        Long(-1, i64::MAX),
        "604800000",
        &[("log.retention.ms", 1), ("log.retention.minutes", MINUTE), ("log.retention.hours", HOUR)],
        "How long records are kept, in milliseconds; -1 means forever.",
    ),
    topic_config(
        "segment.bytes",
        Int(14, i32::MAX),
        "1073741824",
        &[("log.segment.bytes", 1)],
        "The size at which a segment ends, in bytes.",
    ),
    topic_config(
        "segment.index.bytes",
        Int(4, i32::MAX),
        "10485760",
        &[("log.index.size.max.bytes", 1)],
        "The maximum size of each index of a segment, in bytes.",
    ),
    topic_config(
        "segment.jitter.ms",
        Long(0, i64::MAX),
        "0",
        &[("log.roll.jitter.ms", 1), ("log.roll.jitter.hours", HOUR)],
        "How much earlier than its age limit a segment may end, at random, in milliseconds.",
    ),
    topic_config(
        "segment.ms",
        Long(1, i64::MAX),
        "604800000",
        &[("log.roll.ms", 1), ("log.roll.hours", HOUR)],
        "The age at which a segment ends even if it is not full, in milliseconds.",
    ),
    topic_config(
        "unclean.leader.election.enable",
        Bool,
        "false",
        &[("unclean.leader.election.enable", 1)],
        "Whether a replica outside the ISR may lead if no other can, even though records may be lost.",
    ),
];

/// The configurations that Kafka has for its own tests (`defineInternal`). DescribeConfigs lists them only if they are
/// set.
const INTERNAL: &[TopicConfig] = &[topic_config(
    "internal.segment.bytes",
    Int(i32::MIN, i32::MAX),
    "",
    &[],
    "The size at which a segment ends, in bytes. It overrides segment.bytes.",
)];

impl TopicConfig {
    /// The configuration of this name.
    pub fn named(name: &str) -> Option<&'static TopicConfig> {
        TOPIC_CONFIGS.iter().chain(INTERNAL).find(|config| config.name == name)
    }
}

/// The configurations of a new topic, or why they are invalid (INVALID_CONFIG). If one is given twice, the last value
/// counts.
pub(super) fn check(configs: &[(String, Option<String>)]) -> Result<BTreeMap<String, String>, String> {
    let mut last = BTreeMap::new();
    for (name, value) in configs {
        let Some(value) = value else {
            return Err(format!("Null value not supported for topic configs: {name}"));
        };
        last.insert(name, value);
    }
    let mut checked = BTreeMap::new();
    for (name, value) in last {
        checked.insert(name.clone(), check_value(name, value)?);
    }
    check_together(&checked)?;
    Ok(checked)
}

/// The value as Kafka writes it, if the configuration exists and Kafka would accept the value.
pub(super) fn check_value(name: &str, value: &str) -> Result<String, String> {
    TopicConfig::named(name).ok_or_else(|| format!("Unknown topic config name: {name}"))?.kind.take(name, value)
}

/// Checks that involve several configurations of a topic (`LogConfig.validate`).
pub(super) fn check_together(set: &BTreeMap<String, String>) -> Result<(), String> {
    let value = |name: &str| {
        let default = TopicConfig::named(name).map_or("", |config| config.default);
        set.get(name).map_or(default, String::as_str)
    };
    let number = |name: &str| value(name).parse::<i64>().unwrap_or(0);
    let (least, most) = (number("min.compaction.lag.ms"), number("max.compaction.lag.ms"));
    if least > most {
        return Err(format!("min.compaction.lag.ms ({least}) is larger than max.compaction.lag.ms ({most})"));
    }
    if value("remote.storage.enable") == "true" {
        return Err("remote.storage.enable: this broker has no tiered storage".to_owned());
    }
    Ok(())
}
