# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with a configuration of its own
  7: {topics: [{
    name: t, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5}, {name: compression.gzip.level, value: "-1", configSource: 5},
      {name: compression.lz4.level, value: "9", configSource: 5}, {name: compression.type, value: producer, configSource: 5},
      {name: compression.zstd.level, value: "3", configSource: 5}, {name: delete.retention.ms, value: "86400000", configSource: 5},
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5}, {name: file.delete.delay.ms, value: "60000", configSource: 5},
      {name: flush.messages, value: "9223372036854775807", configSource: 5}, {name: flush.ms, value: "9223372036854775807", configSource: 5},
      {name: follower.replication.throttled.replicas, configSource: 5}, {name: index.interval.bytes, value: "4096", configSource: 5},
      {name: leader.replication.throttled.replicas, configSource: 5}, {name: local.retention.bytes, value: "-2", configSource: 5},
      {name: local.retention.ms, value: "-2", configSource: 5}, {name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5},
      {name: max.decompressed.message.bytes, value: "2147483639", configSource: 5}, {name: max.message.bytes, value: "1048588", configSource: 5},
      {name: message.timestamp.after.max.ms, value: "3600000", configSource: 5},
      {name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5},
      {name: message.timestamp.type, value: CreateTime, configSource: 5}, {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5},
      {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "1", configSource: 3},
      {name: preallocate, value: "false", configSource: 5}, {name: remote.copy.lag.bytes, value: "-1", configSource: 5},
      {name: remote.copy.lag.ms, value: "0", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "-1", configSource: 4},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "77", configSource: 1},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
- step: All configurations of a topic
  1-2: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5}, {name: compression.gzip.level, value: "-1", configSource: 5},
      {name: compression.lz4.level, value: "9", configSource: 5}, {name: compression.type, value: producer, configSource: 5},
      {name: compression.zstd.level, value: "3", configSource: 5}, {name: delete.retention.ms, value: "86400000", configSource: 5},
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5}, {name: file.delete.delay.ms, value: "60000", configSource: 5},
      {name: flush.messages, value: "9223372036854775807", configSource: 5}, {name: flush.ms, value: "9223372036854775807", configSource: 5},
      {name: follower.replication.throttled.replicas, configSource: 5}, {name: index.interval.bytes, value: "4096", configSource: 5},
      {name: leader.replication.throttled.replicas, configSource: 5}, {name: local.retention.bytes, value: "-2", configSource: 5},
      {name: local.retention.ms, value: "-2", configSource: 5}, {name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5},
      {name: max.decompressed.message.bytes, value: "2147483639", configSource: 5}, {name: max.message.bytes, value: "1048588", configSource: 5},
      {name: message.timestamp.after.max.ms, value: "3600000", configSource: 5},
      {name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5},
      {name: message.timestamp.type, value: CreateTime, configSource: 5}, {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5},
      {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "1", configSource: 3},
      {name: preallocate, value: "false", configSource: 5}, {name: remote.copy.lag.bytes, value: "-1", configSource: 5},
      {name: remote.copy.lag.ms, value: "0", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "-1", configSource: 4},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "77", configSource: 1},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
  3-4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5, configType: 7, documentation: null},
      {name: compression.gzip.level, value: "-1", configSource: 5, configType: 3, documentation: null},
      {name: compression.lz4.level, value: "9", configSource: 5, configType: 3, documentation: null},
      {name: compression.type, value: producer, configSource: 5, configType: 2, documentation: null},
      {name: compression.zstd.level, value: "3", configSource: 5, configType: 3, documentation: null},
      {name: delete.retention.ms, value: "86400000", configSource: 5, configType: 5, documentation: null},
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: file.delete.delay.ms, value: "60000", configSource: 5, configType: 5, documentation: null},
      {name: flush.messages, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null},
      {name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null},
      {name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null},
      {name: index.interval.bytes, value: "4096", configSource: 5, configType: 3, documentation: null},
      {name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null},
      {name: local.retention.bytes, value: "-2", configSource: 5, configType: 5, documentation: null},
      {name: local.retention.ms, value: "-2", configSource: 5, configType: 5, documentation: null},
      {name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null},
      {name: max.decompressed.message.bytes, value: "2147483639", configSource: 5, configType: 3, documentation: null},
      {name: max.message.bytes, value: "1048588", configSource: 5, configType: 3, documentation: null},
      {name: message.timestamp.after.max.ms, value: "3600000", configSource: 5, configType: 5, documentation: null},
      {name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null},
      {name: message.timestamp.type, value: CreateTime, configSource: 5, configType: 2, documentation: null},
      {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5, configType: 6, documentation: null},
      {name: min.compaction.lag.ms, value: "0", configSource: 5, configType: 5, documentation: null},
      {name: min.insync.replicas, value: "1", configSource: 3, configType: 3, documentation: null},
      {name: preallocate, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: remote.copy.lag.bytes, value: "-1", configSource: 5, configType: 5, documentation: null},
      {name: remote.copy.lag.ms, value: "0", configSource: 5, configType: 5, documentation: null},
      {name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: retention.bytes, value: "-1", configSource: 5, configType: 5, documentation: null},
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null},
      {name: segment.bytes, value: "1073741824", configSource: 5, configType: 3, documentation: null},
      {name: segment.index.bytes, value: "10485760", configSource: 5, configType: 3, documentation: null},
      {name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: null},
      {name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: null},
      {name: unclean.leader.election.enable, value: "false", configSource: 5, configType: 1, documentation: null},
    ],
  }]}
- step: The same with synonyms
  1-2: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}]},
      {name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}]},
      {name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}]},
      {name: compression.type, value: producer, configSource: 5, synonyms: [{name: compression.type, value: producer, source: 5}]},
      {name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}]},
      {
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}],
      },
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5},
      {name: file.delete.delay.ms, value: "60000", configSource: 5, synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}]},
      {
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}],
      },
      {name: flush.ms, value: "9223372036854775807", configSource: 5}, {name: follower.replication.throttled.replicas, configSource: 5},
      {name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}]},
      {name: leader.replication.throttled.replicas, configSource: 5},
      {name: local.retention.bytes, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.bytes, value: "-2", source: 5}]},
      {name: local.retention.ms, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.ms, value: "-2", source: 5}]},
      {
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}],
      },
      {
        name: max.decompressed.message.bytes, value: "2147483639", configSource: 5,
        synonyms: [{name: max.decompressed.message.bytes, value: "2147483639", source: 5}],
      },
      {name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}]},
      {
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}],
      },
      {
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}],
      },
      {name: message.timestamp.type, value: CreateTime, configSource: 5, synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}]},
      {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5, synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}]},
      {name: min.compaction.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}]},
      {
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}],
      },
      {name: preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}]},
      {name: remote.copy.lag.bytes, value: "-1", configSource: 5, synonyms: [{name: log.remote.copy.lag.bytes, value: "-1", source: 5}]},
      {name: remote.copy.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.remote.copy.lag.ms, value: "0", source: 5}]},
      {name: remote.log.copy.disable, value: "false", configSource: 5}, {name: remote.log.delete.on.disable, value: "false", configSource: 5},
      {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5, synonyms: [{name: log.retention.bytes, value: "-1", source: 5}]},
      {
        name: retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}],
      },
      {name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}]},
      {name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}]},
      {name: segment.jitter.ms, value: "0", configSource: 5},
      {name: segment.ms, value: "77", configSource: 1, synonyms: [{name: segment.ms, value: "77", source: 1}]},
      {
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}],
      },
    ],
  }]}
  3-4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {
        name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      },
      {
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      },
      {
        name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      },
      {
        name: compression.type, value: producer, configSource: 5, synonyms: [{name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: null,
      },
      {
        name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      },
      {
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      },
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5, configType: 1, documentation: null},
      {
        name: file.delete.delay.ms, value: "60000", configSource: 5, synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      },
      {
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      },
      {name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null},
      {name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null},
      {
        name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      },
      {name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null},
      {
        name: local.retention.bytes, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.bytes, value: "-2", source: 5}],
        configType: 5, documentation: null,
      },
      {
        name: local.retention.ms, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      },
      {
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      },
      {
        name: max.decompressed.message.bytes, value: "2147483639", configSource: 5,
        synonyms: [{name: max.decompressed.message.bytes, value: "2147483639", source: 5}], configType: 3, documentation: null,
      },
      {
        name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      },
      {
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}], configType: 5, documentation: null,
      },
      {
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      },
      {
        name: message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: null,
      },
      {
        name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5, synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}],
        configType: 6, documentation: null,
      },
      {
        name: min.compaction.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}],
        configType: 5, documentation: null,
      },
      {
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: null,
      },
      {
        name: preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}], configType: 1,
        documentation: null,
      },
      {
        name: remote.copy.lag.bytes, value: "-1", configSource: 5, synonyms: [{name: log.remote.copy.lag.bytes, value: "-1", source: 5}],
        configType: 5, documentation: null,
      },
      {
        name: remote.copy.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.remote.copy.lag.ms, value: "0", source: 5}], configType: 5,
        documentation: null,
      },
      {name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null},
      {
        name: retention.bytes, value: "-1", configSource: 5, synonyms: [{name: log.retention.bytes, value: "-1", source: 5}], configType: 5,
        documentation: null,
      },
      {
        name: retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: null,
      },
      {
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      },
      {
        name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}],
        configType: 3, documentation: null,
      },
      {name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: null},
      {name: segment.ms, value: "77", configSource: 1, synonyms: [{name: segment.ms, value: "77", source: 1}], configType: 5, documentation: null},
      {
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}], configType: 1, documentation: null,
      },
    ],
  }]}
- step: The same with documentation
  3-4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5, configType: 7, documentation: <text>},
      {name: compression.gzip.level, value: "-1", configSource: 5, configType: 3, documentation: <text>},
      {name: compression.lz4.level, value: "9", configSource: 5, configType: 3, documentation: <text>},
      {name: compression.type, value: producer, configSource: 5, configType: 2, documentation: <text>},
      {name: compression.zstd.level, value: "3", configSource: 5, configType: 3, documentation: <text>},
      {name: delete.retention.ms, value: "86400000", configSource: 5, configType: 5, documentation: <text>},
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5, configType: 1, documentation: <text>},
      {name: file.delete.delay.ms, value: "60000", configSource: 5, configType: 5, documentation: <text>},
      {name: flush.messages, value: "9223372036854775807", configSource: 5, configType: 5, documentation: <text>},
      {name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: <text>},
      {name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: <text>},
      {name: index.interval.bytes, value: "4096", configSource: 5, configType: 3, documentation: <text>},
      {name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: <text>},
      {name: local.retention.bytes, value: "-2", configSource: 5, configType: 5, documentation: <text>},
      {name: local.retention.ms, value: "-2", configSource: 5, configType: 5, documentation: <text>},
      {name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: <text>},
      {name: max.decompressed.message.bytes, value: "2147483639", configSource: 5, configType: 3, documentation: <text>},
      {name: max.message.bytes, value: "1048588", configSource: 5, configType: 3, documentation: <text>},
      {name: message.timestamp.after.max.ms, value: "3600000", configSource: 5, configType: 5, documentation: <text>},
      {name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: <text>},
      {name: message.timestamp.type, value: CreateTime, configSource: 5, configType: 2, documentation: <text>},
      {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5, configType: 6, documentation: <text>},
      {name: min.compaction.lag.ms, value: "0", configSource: 5, configType: 5, documentation: <text>},
      {name: min.insync.replicas, value: "1", configSource: 3, configType: 3, documentation: <text>},
      {name: preallocate, value: "false", configSource: 5, configType: 1, documentation: <text>},
      {name: remote.copy.lag.bytes, value: "-1", configSource: 5, configType: 5, documentation: <text>},
      {name: remote.copy.lag.ms, value: "0", configSource: 5, configType: 5, documentation: <text>},
      {name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: <text>},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: <text>},
      {name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: <text>},
      {name: retention.bytes, value: "-1", configSource: 5, configType: 5, documentation: <text>},
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: <text>},
      {name: segment.bytes, value: "1073741824", configSource: 5, configType: 3, documentation: <text>},
      {name: segment.index.bytes, value: "10485760", configSource: 5, configType: 3, documentation: <text>},
      {name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: <text>},
      {name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: <text>},
      {name: unclean.leader.election.enable, value: "false", configSource: 5, configType: 1, documentation: <text>},
    ],
  }]}
- step: An empty list of names means all
  1-2: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {name: consumer.assignment.interval.ms, value: "0", configSource: 4}, {name: consumer.heartbeat.interval.ms, value: "5000", configSource: 5},
      {name: consumer.session.timeout.ms, value: "45000", configSource: 5},
      {name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5}, {name: errors.deadletterqueue.topic.name, configSource: 5},
      {name: share.assignment.interval.ms, value: "1000", configSource: 5}, {name: share.auto.offset.reset, value: latest, configSource: 5},
      {name: share.delivery.count.limit, value: "5", configSource: 5}, {name: share.heartbeat.interval.ms, value: "5000", configSource: 5},
      {name: share.isolation.level, value: read_uncommitted, configSource: 5},
      {name: share.partition.max.record.locks, value: "2000", configSource: 5},
      {name: share.record.lock.duration.ms, value: "30000", configSource: 5}, {name: share.renew.acknowledge.enable, value: "true", configSource: 5},
      {name: share.session.timeout.ms, value: "45000", configSource: 5}, {name: streams.assignment.interval.ms, value: "1000", configSource: 5},
      {name: streams.assignor.name, value: sticky, configSource: 5}, {name: streams.heartbeat.interval.ms, value: "5000", configSource: 5},
      {name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5}, {name: streams.num.standby.replicas, value: "0", configSource: 5},
      {name: streams.rack.aware.assignment.tags, configSource: 5}, {name: streams.session.timeout.ms, value: "45000", configSource: 5},
    ],
  }]}
  3-4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {name: consumer.assignment.interval.ms, value: "0", configSource: 4, configType: 3, documentation: null},
      {name: consumer.heartbeat.interval.ms, value: "5000", configSource: 5, configType: 3, documentation: null},
      {name: consumer.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null},
      {name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: errors.deadletterqueue.topic.name, configSource: 5, configType: 2, documentation: null},
      {name: share.assignment.interval.ms, value: "1000", configSource: 5, configType: 3, documentation: null},
      {name: share.auto.offset.reset, value: latest, configSource: 5, configType: 2, documentation: null},
      {name: share.delivery.count.limit, value: "5", configSource: 5, configType: 3, documentation: null},
      {name: share.heartbeat.interval.ms, value: "5000", configSource: 5, configType: 3, documentation: null},
      {name: share.isolation.level, value: read_uncommitted, configSource: 5, configType: 2, documentation: null},
      {name: share.partition.max.record.locks, value: "2000", configSource: 5, configType: 3, documentation: null},
      {name: share.record.lock.duration.ms, value: "30000", configSource: 5, configType: 3, documentation: null},
      {name: share.renew.acknowledge.enable, value: "true", configSource: 5, configType: 1, documentation: null},
      {name: share.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null},
      {name: streams.assignment.interval.ms, value: "1000", configSource: 5, configType: 3, documentation: null},
      {name: streams.assignor.name, value: sticky, configSource: 5, configType: 2, documentation: null},
      {name: streams.heartbeat.interval.ms, value: "5000", configSource: 5, configType: 3, documentation: null},
      {name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5, configType: 3, documentation: null},
      {name: streams.num.standby.replicas, value: "0", configSource: 5, configType: 3, documentation: null},
      {name: streams.rack.aware.assignment.tags, configSource: 5, configType: 7, documentation: null},
      {name: streams.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null},
    ],
  }]}
- step: Null means all
  1-2: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {name: consumer.assignment.interval.ms, value: "0", configSource: 4}, {name: consumer.heartbeat.interval.ms, value: "5000", configSource: 5},
      {name: consumer.session.timeout.ms, value: "45000", configSource: 5},
      {name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5}, {name: errors.deadletterqueue.topic.name, configSource: 5},
      {name: share.assignment.interval.ms, value: "1000", configSource: 5}, {name: share.auto.offset.reset, value: latest, configSource: 5},
      {name: share.delivery.count.limit, value: "5", configSource: 5}, {name: share.heartbeat.interval.ms, value: "5000", configSource: 5},
      {name: share.isolation.level, value: read_uncommitted, configSource: 5},
      {name: share.partition.max.record.locks, value: "2000", configSource: 5},
      {name: share.record.lock.duration.ms, value: "30000", configSource: 5}, {name: share.renew.acknowledge.enable, value: "true", configSource: 5},
      {name: share.session.timeout.ms, value: "45000", configSource: 5}, {name: streams.assignment.interval.ms, value: "1000", configSource: 5},
      {name: streams.assignor.name, value: sticky, configSource: 5}, {name: streams.heartbeat.interval.ms, value: "5000", configSource: 5},
      {name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5}, {name: streams.num.standby.replicas, value: "0", configSource: 5},
      {name: streams.rack.aware.assignment.tags, configSource: 5}, {name: streams.session.timeout.ms, value: "45000", configSource: 5},
    ],
  }]}
  3-4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {name: consumer.assignment.interval.ms, value: "0", configSource: 4, configType: 3, documentation: null},
      {name: consumer.heartbeat.interval.ms, value: "5000", configSource: 5, configType: 3, documentation: null},
      {name: consumer.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null},
      {name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5, configType: 1, documentation: null},
      {name: errors.deadletterqueue.topic.name, configSource: 5, configType: 2, documentation: null},
      {name: share.assignment.interval.ms, value: "1000", configSource: 5, configType: 3, documentation: null},
      {name: share.auto.offset.reset, value: latest, configSource: 5, configType: 2, documentation: null},
      {name: share.delivery.count.limit, value: "5", configSource: 5, configType: 3, documentation: null},
      {name: share.heartbeat.interval.ms, value: "5000", configSource: 5, configType: 3, documentation: null},
      {name: share.isolation.level, value: read_uncommitted, configSource: 5, configType: 2, documentation: null},
      {name: share.partition.max.record.locks, value: "2000", configSource: 5, configType: 3, documentation: null},
      {name: share.record.lock.duration.ms, value: "30000", configSource: 5, configType: 3, documentation: null},
      {name: share.renew.acknowledge.enable, value: "true", configSource: 5, configType: 1, documentation: null},
      {name: share.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null},
      {name: streams.assignment.interval.ms, value: "1000", configSource: 5, configType: 3, documentation: null},
      {name: streams.assignor.name, value: sticky, configSource: 5, configType: 2, documentation: null},
      {name: streams.heartbeat.interval.ms, value: "5000", configSource: 5, configType: 3, documentation: null},
      {name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5, configType: 3, documentation: null},
      {name: streams.num.standby.replicas, value: "0", configSource: 5, configType: 3, documentation: null},
      {name: streams.rack.aware.assignment.tags, configSource: 5, configType: 7, documentation: null},
      {name: streams.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null},
    ],
  }]}
- step: "Only what is asked for, each once, and nothing that is unknown"
  1-2: {results: [{resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77", configSource: 1}]}]}
  3-4: {results: [{resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: null}]}]}
- step: The same topic twice has two answers
  1-2: {results: [
    {resourceType: 2, resourceName: t, configs: [{name: segment.bytes, value: "1073741824", configSource: 5}]},
    {resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77", configSource: 1}]},
  ]}
  3-4: {results: [
    {resourceType: 2, resourceName: t, configs: [{name: segment.bytes, value: "1073741824", configSource: 5, configType: 3, documentation: null}]},
    {resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: null}]},
  ]}
- step: Nothing is asked for
  1-4: {}
- step: A topic that is not there
  1-4: {results: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, resourceType: 2, resourceName: none}]}
- step: A topic that cannot be there
  1-4: {results: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>, resourceType: 2, resourceName: a b}]}
- step: No topic has an empty name
  1-4: {results: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>, resourceType: 2}]}
- step: No topic is called by a dot
  1-4: {results: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>, resourceType: 2, resourceName: "."}]}
- step: Good and bad ones together
  1-2: {results: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "7"},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, resourceType: 2, resourceName: none},
    {resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77", configSource: 1}]},
    {resourceType: 32, resourceName: g, configs: [{name: consumer.session.timeout.ms, value: "45000", configSource: 5}]},
    {
      resourceType: 4, resourceName: "1",
      configs: [
        {name: broker.id, value: "1", readOnly: true, configSource: 4}, {name: node.id, value: "1", readOnly: true, configSource: 4},
        {name: process.roles, value: "broker,controller", readOnly: true, configSource: 4},
      ],
    },
  ]}
  3-4: {results: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "7"},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, resourceType: 2, resourceName: none},
    {resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: null}]},
    {
      resourceType: 32, resourceName: g,
      configs: [{name: consumer.session.timeout.ms, value: "45000", configSource: 5, configType: 3, documentation: null}],
    },
    {
      resourceType: 4, resourceName: "1",
      configs: [
        {name: broker.id, value: "1", readOnly: true, configSource: 4, configType: 3, documentation: null},
        {name: node.id, value: "1", readOnly: true, configSource: 4, configType: 3, documentation: null},
        {name: process.roles, value: "broker,controller", readOnly: true, configSource: 4, configType: 7, documentation: null},
      ],
    },
  ]}
- step: An unknown kind spoils the whole request
  1-4: {results: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 99, resourceName: t},
  ]}
- step: No kind is no kind
  1-4: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceName: t}]}
- step: The id of a broker in other forms
  1-2: {results: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: " 1"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "-1"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "1.0"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "99999999999"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: one},
    {resourceType: 4, resourceName: "01", configs: [{name: node.id, value: "1", readOnly: true, configSource: 4}]},
  ]}
  3-4: {results: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: " 1"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "-1"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "1.0"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "99999999999"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: one},
    {resourceType: 4, resourceName: "01", configs: [{name: node.id, value: "1", readOnly: true, configSource: 4, configType: 3, documentation: null}]},
  ]}
- step: The id of a broker with a sign
  1-2: {results: [{resourceType: 4, resourceName: "+1", configs: [{name: node.id, value: "1", readOnly: true, configSource: 4}]}]}
  3-4: {results: [{
    resourceType: 4, resourceName: "+1", configs: [{name: node.id, value: "1", readOnly: true, configSource: 4, configType: 3, documentation: null}],
  }]}
- step: What is set for all brokers
  1-2: {results: [{
    resourceType: 4,
    configs: [{name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}]}],
  }]}
  3-4: {results: [{
    resourceType: 4,
    configs: [{
      name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}], configType: 3,
      documentation: null,
    }],
  }]}
- step: What is asked for by a topic's name is not a broker's
  1-4: {results: [{resourceType: 4, resourceName: "1"}]}
- step: What was given when the broker started
  1-2: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {name: log.retention.hours, value: "168", readOnly: true, configSource: 5, synonyms: [{name: log.retention.hours, value: "168", source: 5}]},
      {name: log.retention.minutes, value: null, readOnly: true, configSource: 5},
      {
        name: log.retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}],
      },
    ],
  }]}
  3-4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: log.retention.hours, value: "168", readOnly: true, configSource: 5, synonyms: [{name: log.retention.hours, value: "168", source: 5}],
        configType: 3, documentation: null,
      },
      {name: log.retention.minutes, value: null, readOnly: true, configSource: 5, configType: 3, documentation: null},
      {
        name: log.retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: null,
      },
    ],
  }]}
- step: The loggers of another broker
  1-4: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: "2"}]}
- step: The loggers of no broker
  1-4: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8}]}
- step: The loggers of a broker that is no number
  1-4: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: one}]}
- step: A logger that is not there
  1-4: {results: [{resourceType: 8, resourceName: "1"}]}
- step: A group that nobody has configured
  1-2: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {
        name: consumer.assignment.interval.ms, value: "0", configSource: 4,
        synonyms: [
          {name: group.consumer.assignment.interval.ms, value: "0", source: 4},
          {name: group.consumer.assignment.interval.ms, value: "1000", source: 5},
        ],
      },
      {
        name: consumer.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.consumer.heartbeat.interval.ms, value: "5000", source: 5}],
      },
      {
        name: consumer.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.consumer.session.timeout.ms, value: "45000", source: 5}],
      },
      {
        name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5,
        synonyms: [{name: errors.deadletterqueue.copy.record.enable, value: "false", source: 5}],
      },
      {name: errors.deadletterqueue.topic.name, configSource: 5, synonyms: [{name: errors.deadletterqueue.topic.name, source: 5}]},
      {
        name: share.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.share.assignment.interval.ms, value: "1000", source: 5}],
      },
      {name: share.auto.offset.reset, value: latest, configSource: 5, synonyms: [{name: share.auto.offset.reset, value: latest, source: 5}]},
      {name: share.delivery.count.limit, value: "5", configSource: 5, synonyms: [{name: group.share.delivery.count.limit, value: "5", source: 5}]},
      {
        name: share.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.share.heartbeat.interval.ms, value: "5000", source: 5}],
      },
      {
        name: share.isolation.level, value: read_uncommitted, configSource: 5,
        synonyms: [{name: share.isolation.level, value: read_uncommitted, source: 5}],
      },
      {
        name: share.partition.max.record.locks, value: "2000", configSource: 5,
        synonyms: [{name: group.share.partition.max.record.locks, value: "2000", source: 5}],
      },
      {
        name: share.record.lock.duration.ms, value: "30000", configSource: 5,
        synonyms: [{name: group.share.record.lock.duration.ms, value: "30000", source: 5}],
      },
      {
        name: share.renew.acknowledge.enable, value: "true", configSource: 5,
        synonyms: [{name: share.renew.acknowledge.enable, value: "true", source: 5}],
      },
      {name: share.session.timeout.ms, value: "45000", configSource: 5, synonyms: [{name: group.share.session.timeout.ms, value: "45000", source: 5}]},
      {
        name: streams.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.streams.assignment.interval.ms, value: "1000", source: 5}],
      },
      {name: streams.assignor.name, value: sticky, configSource: 5, synonyms: [{name: group.streams.assignors, value: sticky, source: 5}]},
      {
        name: streams.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.streams.heartbeat.interval.ms, value: "5000", source: 5}],
      },
      {
        name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5,
        synonyms: [{name: group.streams.initial.rebalance.delay.ms, value: "3000", source: 5}],
      },
      {name: streams.num.standby.replicas, value: "0", configSource: 5, synonyms: [{name: group.streams.num.standby.replicas, value: "0", source: 5}]},
      {name: streams.rack.aware.assignment.tags, configSource: 5, synonyms: [{name: group.streams.rack.aware.assignment.tags, source: 5}]},
      {
        name: streams.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.streams.session.timeout.ms, value: "45000", source: 5}],
      },
    ],
  }]}
  3-4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {
        name: consumer.assignment.interval.ms, value: "0", configSource: 4,
        synonyms: [
          {name: group.consumer.assignment.interval.ms, value: "0", source: 4},
          {name: group.consumer.assignment.interval.ms, value: "1000", source: 5},
        ],
        configType: 3, documentation: <text>,
      },
      {
        name: consumer.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.consumer.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: consumer.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.consumer.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5,
        synonyms: [{name: errors.deadletterqueue.copy.record.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: errors.deadletterqueue.topic.name, configSource: 5, synonyms: [{name: errors.deadletterqueue.topic.name, source: 5}], configType: 2,
        documentation: <text>,
      },
      {
        name: share.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.share.assignment.interval.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.auto.offset.reset, value: latest, configSource: 5, synonyms: [{name: share.auto.offset.reset, value: latest, source: 5}],
        configType: 2, documentation: <text>,
      },
      {
        name: share.delivery.count.limit, value: "5", configSource: 5, synonyms: [{name: group.share.delivery.count.limit, value: "5", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: share.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.share.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.isolation.level, value: read_uncommitted, configSource: 5,
        synonyms: [{name: share.isolation.level, value: read_uncommitted, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: share.partition.max.record.locks, value: "2000", configSource: 5,
        synonyms: [{name: group.share.partition.max.record.locks, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.record.lock.duration.ms, value: "30000", configSource: 5,
        synonyms: [{name: group.share.record.lock.duration.ms, value: "30000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.renew.acknowledge.enable, value: "true", configSource: 5,
        synonyms: [{name: share.renew.acknowledge.enable, value: "true", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: share.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.share.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: streams.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.streams.assignment.interval.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: streams.assignor.name, value: sticky, configSource: 5, synonyms: [{name: group.streams.assignors, value: sticky, source: 5}],
        configType: 2, documentation: <text>,
      },
      {
        name: streams.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.streams.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5,
        synonyms: [{name: group.streams.initial.rebalance.delay.ms, value: "3000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: streams.num.standby.replicas, value: "0", configSource: 5,
        synonyms: [{name: group.streams.num.standby.replicas, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: streams.rack.aware.assignment.tags, configSource: 5, synonyms: [{name: group.streams.rack.aware.assignment.tags, source: 5}],
        configType: 7, documentation: <text>,
      },
      {
        name: streams.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.streams.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
    ],
  }]}
- step: No group has an empty name
  1-4: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 32}]}
- step: A subscription that nobody has made
  1-2: {results: [{
    resourceType: 16, resourceName: m,
    configs: [{name: interval.ms, value: "300000", configSource: 5}, {name: match, configSource: 5}, {name: metrics, configSource: 5}],
  }]}
  3-4: {results: [{
    resourceType: 16, resourceName: m,
    configs: [
      {name: interval.ms, value: "300000", configSource: 5, configType: 3, documentation: <text>},
      {name: match, configSource: 5, configType: 7, documentation: <text>}, {name: metrics, configSource: 5, configType: 7, documentation: <text>},
    ],
  }]}
- step: No subscription has an empty name
  1-4: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 16}]}
- step: The configurations of a broker for logs and their cleaning
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: auto.create.topics.enable, value: "true", readOnly: true, configSource: 5,
        synonyms: [{name: auto.create.topics.enable, value: "true", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: compression.type, value: producer, configSource: 5, synonyms: [{name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: <text>,
      },
      {
        name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: default.replication.factor, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: default.replication.factor, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: delete.topic.enable, value: "true", readOnly: true, configSource: 5, synonyms: [{name: delete.topic.enable, value: "true", source: 5}],
        configType: 1, documentation: <text>,
      },
      {
        name: log.cleaner.backoff.ms, value: "15000", configSource: 5, synonyms: [{name: log.cleaner.backoff.ms, value: "15000", source: 5}],
        configType: 5, documentation: <text>,
      },
      {
        name: log.cleaner.dedupe.buffer.size, value: "134217728", configSource: 5,
        synonyms: [{name: log.cleaner.dedupe.buffer.size, value: "134217728", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.cleaner.delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.cleaner.enable, value: "true", readOnly: true, configSource: 5, synonyms: [{name: log.cleaner.enable, value: "true", source: 5}],
        configType: 1, documentation: <text>,
      },
      {
        name: log.cleaner.io.buffer.load.factor, value: "0.9", configSource: 5,
        synonyms: [{name: log.cleaner.io.buffer.load.factor, value: "0.9", source: 5}], configType: 6, documentation: <text>,
      },
      {
        name: log.cleaner.io.buffer.size, value: "524288", configSource: 5,
        synonyms: [{name: log.cleaner.io.buffer.size, value: "524288", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: log.cleaner.io.max.bytes.per.second, value: "1.7976931348623157E308", configSource: 5,
        synonyms: [{name: log.cleaner.io.max.bytes.per.second, value: "1.7976931348623157E308", source: 5}], configType: 6, documentation: <text>,
      },
      {
        name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.cleaner.min.cleanable.ratio, value: "0.5", configSource: 5,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}], configType: 6, documentation: <text>,
      },
      {
        name: log.cleaner.min.compaction.lag.ms, value: "0", configSource: 5,
        synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.cleaner.threads, value: "1", configSource: 5, synonyms: [{name: log.cleaner.threads, value: "1", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: log.cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: <text>,
      },
      {
        name: log.dir, value: /tmp/kafka-logs, readOnly: true, configSource: 5, synonyms: [{name: log.dir, value: /tmp/kafka-logs, source: 5}],
        configType: 7, documentation: <text>,
      },
      {
        name: log.dir.failure.timeout.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: log.dir.failure.timeout.ms, value: "30000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.flush.interval.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: <text>,
      },
      {name: log.flush.interval.ms, value: null, configSource: 5, configType: 5, documentation: <text>},
      {
        name: log.flush.offset.checkpoint.interval.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: log.flush.offset.checkpoint.interval.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: log.flush.scheduler.interval.ms, value: "9223372036854775807", readOnly: true, configSource: 5,
        synonyms: [{name: log.flush.scheduler.interval.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.flush.start.offset.checkpoint.interval.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: log.flush.start.offset.checkpoint.interval.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: log.index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: log.index.size.max.bytes, value: "10485760", configSource: 5,
        synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: log.local.retention.bytes, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.bytes, value: "-2", source: 5}],
        configType: 5, documentation: <text>,
      },
      {
        name: log.local.retention.ms, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: <text>,
      },
      {
        name: log.message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: log.preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}], configType: 1,
        documentation: <text>,
      },
      {
        name: log.retention.bytes, value: "-1", configSource: 5, synonyms: [{name: log.retention.bytes, value: "-1", source: 5}], configType: 5,
        documentation: <text>,
      },
      {
        name: log.retention.check.interval.ms, value: "300000", readOnly: true, configSource: 5,
        synonyms: [{name: log.retention.check.interval.ms, value: "300000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: log.retention.hours, value: "168", readOnly: true, configSource: 5, synonyms: [{name: log.retention.hours, value: "168", source: 5}],
        configType: 3, documentation: <text>,
      },
      {name: log.retention.minutes, value: null, readOnly: true, configSource: 5, configType: 3, documentation: <text>},
      {
        name: log.retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: <text>,
      },
      {
        name: log.roll.hours, value: "168", readOnly: true, configSource: 5, synonyms: [{name: log.roll.hours, value: "168", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: log.roll.jitter.hours, value: "0", readOnly: true, configSource: 5, synonyms: [{name: log.roll.jitter.hours, value: "0", source: 5}],
        configType: 3, documentation: <text>,
      },
      {name: log.roll.jitter.ms, value: null, configSource: 5, configType: 5, documentation: <text>},
      {name: log.roll.ms, value: null, configSource: 5, configType: 5, documentation: <text>},
      {
        name: log.segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: log.segment.delete.delay.ms, value: "60000", configSource: 5,
        synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: message.max.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: num.partitions, value: "1", readOnly: true, configSource: 5, synonyms: [{name: num.partitions, value: "1", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: num.recovery.threads.per.data.dir, value: "2", configSource: 5,
        synonyms: [{name: num.recovery.threads.per.data.dir, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
    ],
  }]}
- step: The configurations of a broker for groups and their offsets
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: group.consumer.assignors, value: "uniform,range", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.assignors, value: "uniform,range", source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: group.consumer.heartbeat.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.max.heartbeat.interval.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.max.heartbeat.interval.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.max.session.timeout.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.max.session.timeout.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.max.size, value: "2147483647", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.max.size, value: "2147483647", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.migration.policy, value: bidirectional, readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.migration.policy, value: bidirectional, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: group.consumer.min.heartbeat.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.min.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.min.session.timeout.ms, value: "45000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.min.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.session.timeout.ms, value: "45000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.coordinator.append.linger.ms, value: "-1", readOnly: true, configSource: 5,
        synonyms: [{name: group.coordinator.append.linger.ms, value: "-1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.coordinator.rebalance.protocols, value: "classic,consumer,streams", readOnly: true, configSource: 5,
        synonyms: [{name: group.coordinator.rebalance.protocols, value: "classic,consumer,streams", source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: group.coordinator.threads, value: "4", readOnly: true, configSource: 5,
        synonyms: [{name: group.coordinator.threads, value: "4", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.initial.rebalance.delay.ms, value: "0", readOnly: true, configSource: 4,
        synonyms: [
          {name: group.initial.rebalance.delay.ms, value: "0", source: 4}, {name: group.initial.rebalance.delay.ms, value: "3000", source: 5},
        ],
        configType: 3, documentation: <text>,
      },
      {
        name: group.max.session.timeout.ms, value: "1800000", readOnly: true, configSource: 5,
        synonyms: [{name: group.max.session.timeout.ms, value: "1800000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.max.size, value: "2147483647", readOnly: true, configSource: 5,
        synonyms: [{name: group.max.size, value: "2147483647", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.min.session.timeout.ms, value: "100", readOnly: true, configSource: 4,
        synonyms: [{name: group.min.session.timeout.ms, value: "100", source: 4}, {name: group.min.session.timeout.ms, value: "6000", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: group.share.assignors, value: simple, readOnly: true, configSource: 5,
        synonyms: [{name: group.share.assignors, value: simple, source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: group.share.delivery.count.limit, value: "5", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.delivery.count.limit, value: "5", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.heartbeat.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.heartbeat.interval.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.heartbeat.interval.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.record.lock.duration.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.record.lock.duration.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.session.timeout.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.session.timeout.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.share.sessions, value: "2000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.share.sessions, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.size, value: "200", readOnly: true, configSource: 5, synonyms: [{name: group.share.max.size, value: "200", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: group.share.min.heartbeat.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.min.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.min.record.lock.duration.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.min.record.lock.duration.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.min.session.timeout.ms, value: "45000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.min.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.partition.max.record.locks, value: "2000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.partition.max.record.locks, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.record.lock.duration.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.record.lock.duration.ms, value: "30000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.session.timeout.ms, value: "45000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.heartbeat.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.max.heartbeat.interval.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.max.heartbeat.interval.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.max.session.timeout.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.max.session.timeout.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.max.size, value: "2147483647", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.max.size, value: "2147483647", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.max.standby.replicas, value: "2", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.max.standby.replicas, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.min.heartbeat.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.min.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.min.session.timeout.ms, value: "45000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.min.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.num.standby.replicas, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.num.standby.replicas, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.session.timeout.ms, value: "45000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: offset.metadata.max.bytes, value: "4096", readOnly: true, configSource: 5,
        synonyms: [{name: offset.metadata.max.bytes, value: "4096", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: offsets.commit.timeout.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: offsets.commit.timeout.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: offsets.load.buffer.size, value: "5242880", readOnly: true, configSource: 5,
        synonyms: [{name: offsets.load.buffer.size, value: "5242880", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: offsets.retention.check.interval.ms, value: "600000", readOnly: true, configSource: 5,
        synonyms: [{name: offsets.retention.check.interval.ms, value: "600000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: offsets.retention.minutes, value: "10080", readOnly: true, configSource: 5,
        synonyms: [{name: offsets.retention.minutes, value: "10080", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: offsets.topic.compression.codec, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: offsets.topic.compression.codec, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: offsets.topic.num.partitions, value: "3", readOnly: true, configSource: 4,
        synonyms: [{name: offsets.topic.num.partitions, value: "3", source: 4}, {name: offsets.topic.num.partitions, value: "50", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: offsets.topic.replication.factor, value: "1", readOnly: true, configSource: 4,
        synonyms: [{name: offsets.topic.replication.factor, value: "1", source: 4}, {name: offsets.topic.replication.factor, value: "3", source: 5}],
        configType: 4, documentation: <text>,
      },
      {
        name: offsets.topic.segment.bytes, value: "104857600", readOnly: true, configSource: 5,
        synonyms: [{name: offsets.topic.segment.bytes, value: "104857600", source: 5}], configType: 3, documentation: <text>,
      },
    ],
  }]}
- step: The configurations of a broker for share groups' and transactions' coordinators
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: add.partitions.to.txn.retry.backoff.max.ms, value: "100", readOnly: true, configSource: 5,
        synonyms: [{name: add.partitions.to.txn.retry.backoff.max.ms, value: "100", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: add.partitions.to.txn.retry.backoff.ms, value: "20", readOnly: true, configSource: 5,
        synonyms: [{name: add.partitions.to.txn.retry.backoff.ms, value: "20", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: producer.id.expiration.ms, value: "86400000", configSource: 5,
        synonyms: [{name: producer.id.expiration.ms, value: "86400000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: producer.purgatory.purge.interval.requests, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: producer.purgatory.purge.interval.requests, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.append.linger.ms, value: "-1", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.append.linger.ms, value: "-1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.load.buffer.size, value: "5242880", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.load.buffer.size, value: "5242880", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.snapshot.update.records.per.snapshot, value: "500", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.snapshot.update.records.per.snapshot, value: "500", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.state.topic.compression.codec, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.state.topic.compression.codec, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.state.topic.min.isr, value: "2", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.state.topic.min.isr, value: "2", source: 5}], configType: 4, documentation: <text>,
      },
      {
        name: share.coordinator.state.topic.num.partitions, value: "50", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.state.topic.num.partitions, value: "50", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.state.topic.replication.factor, value: "3", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.state.topic.replication.factor, value: "3", source: 5}], configType: 4, documentation: <text>,
      },
      {
        name: share.coordinator.state.topic.segment.bytes, value: "104857600", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.state.topic.segment.bytes, value: "104857600", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.threads, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.threads, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.coordinator.write.timeout.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: share.coordinator.write.timeout.ms, value: "5000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: share.fetch.purgatory.purge.interval.requests, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: share.fetch.purgatory.purge.interval.requests, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: transaction.abort.timed.out.transaction.cleanup.interval.ms, value: "10000", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.abort.timed.out.transaction.cleanup.interval.ms, value: "10000", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: transaction.max.timeout.ms, value: "900000", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.max.timeout.ms, value: "900000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: transaction.partition.verification.enable, value: "true", configSource: 5,
        synonyms: [{name: transaction.partition.verification.enable, value: "true", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: transaction.remove.expired.transaction.cleanup.interval.ms, value: "3600000", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.remove.expired.transaction.cleanup.interval.ms, value: "3600000", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: transaction.state.log.load.buffer.size, value: "5242880", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.state.log.load.buffer.size, value: "5242880", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: transaction.state.log.min.isr, value: "2", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.state.log.min.isr, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: transaction.state.log.num.partitions, value: "50", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.state.log.num.partitions, value: "50", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: transaction.state.log.replication.factor, value: "3", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.state.log.replication.factor, value: "3", source: 5}], configType: 4, documentation: <text>,
      },
      {
        name: transaction.state.log.segment.bytes, value: "104857600", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.state.log.segment.bytes, value: "104857600", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: transaction.two.phase.commit.enable, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: transaction.two.phase.commit.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: transactional.id.expiration.ms, value: "604800000", readOnly: true, configSource: 5,
        synonyms: [{name: transactional.id.expiration.ms, value: "604800000", source: 5}], configType: 3, documentation: <text>,
      },
    ],
  }]}
- step: The configurations of a broker for TLS
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: ssl.allow.dn.changes, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: ssl.allow.dn.changes, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: ssl.allow.san.changes, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: ssl.allow.san.changes, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {name: ssl.cipher.suites, configSource: 5, synonyms: [{name: ssl.cipher.suites, source: 5}], configType: 7, documentation: <text>},
      {
        name: ssl.client.auth, value: none, configSource: 5, synonyms: [{name: ssl.client.auth, value: none, source: 5}], configType: 2,
        documentation: <text>,
      },
      {
        name: ssl.enabled.protocols, value: "TLSv1.2,TLSv1.3", configSource: 5,
        synonyms: [{name: ssl.enabled.protocols, value: "TLSv1.2,TLSv1.3", source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: ssl.endpoint.identification.algorithm, value: https, configSource: 5,
        synonyms: [{name: ssl.endpoint.identification.algorithm, value: https, source: 5}], configType: 2, documentation: <text>,
      },
      {name: ssl.engine.factory.class, value: null, configSource: 5, configType: 8, documentation: <text>},
      {name: ssl.key.password, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {
        name: ssl.keymanager.algorithm, value: SunX509, configSource: 5, synonyms: [{name: ssl.keymanager.algorithm, value: SunX509, source: 5}],
        configType: 2, documentation: <text>,
      },
      {name: ssl.keystore.certificate.chain, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {name: ssl.keystore.key, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {name: ssl.keystore.location, value: null, configSource: 5, configType: 2, documentation: <text>},
      {name: ssl.keystore.password, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {
        name: ssl.keystore.type, value: JKS, configSource: 5, synonyms: [{name: ssl.keystore.type, value: JKS, source: 5}], configType: 2,
        documentation: <text>,
      },
      {
        name: ssl.principal.mapping.rules, value: DEFAULT, readOnly: true, configSource: 5,
        synonyms: [{name: ssl.principal.mapping.rules, value: DEFAULT, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: ssl.protocol, value: TLSv1.3, configSource: 5, synonyms: [{name: ssl.protocol, value: TLSv1.3, source: 5}], configType: 2,
        documentation: <text>,
      },
      {name: ssl.provider, value: null, configSource: 5, configType: 2, documentation: <text>},
      {name: ssl.secure.random.implementation, value: null, configSource: 5, configType: 2, documentation: <text>},
      {
        name: ssl.trustmanager.algorithm, value: PKIX, configSource: 5, synonyms: [{name: ssl.trustmanager.algorithm, value: PKIX, source: 5}],
        configType: 2, documentation: <text>,
      },
      {name: ssl.truststore.certificates, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {name: ssl.truststore.location, value: null, configSource: 5, configType: 2, documentation: <text>},
      {name: ssl.truststore.password, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {
        name: ssl.truststore.type, value: JKS, configSource: 5, synonyms: [{name: ssl.truststore.type, value: JKS, source: 5}], configType: 2,
        documentation: <text>,
      },
    ],
  }]}
- step: The configurations of a broker for SASL
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: connection.failed.authentication.delay.ms, value: "100", readOnly: true, configSource: 5,
        synonyms: [{name: connection.failed.authentication.delay.ms, value: "100", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: connections.max.reauth.ms, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: connections.max.reauth.ms, value: "0", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: delegation.token.expiry.check.interval.ms, value: "3600000", readOnly: true, configSource: 5,
        synonyms: [{name: delegation.token.expiry.check.interval.ms, value: "3600000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: delegation.token.expiry.time.ms, value: "86400000", readOnly: true, configSource: 5,
        synonyms: [{name: delegation.token.expiry.time.ms, value: "86400000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: delegation.token.max.lifetime.ms, value: "604800000", readOnly: true, configSource: 5,
        synonyms: [{name: delegation.token.max.lifetime.ms, value: "604800000", source: 5}], configType: 5, documentation: <text>,
      },
      {name: delegation.token.secret.key, value: null, readOnly: true, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {
        name: principal.builder.class, value: org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder, configSource: 5,
        synonyms: [{name: principal.builder.class, value: org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder, source: 5}],
        configType: 8, documentation: <text>,
      },
      {name: sasl.client.callback.handler.class, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {
        name: sasl.enabled.mechanisms, value: GSSAPI, configSource: 5, synonyms: [{name: sasl.enabled.mechanisms, value: GSSAPI, source: 5}],
        configType: 7, documentation: <text>,
      },
      {name: sasl.jaas.config, value: null, configSource: 5, isSensitive: true, configType: 9, documentation: <text>},
      {
        name: sasl.kerberos.kinit.cmd, value: /usr/bin/kinit, configSource: 5,
        synonyms: [{name: sasl.kerberos.kinit.cmd, value: /usr/bin/kinit, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: sasl.kerberos.min.time.before.relogin, value: "60000", configSource: 5,
        synonyms: [{name: sasl.kerberos.min.time.before.relogin, value: "60000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: sasl.kerberos.principal.to.local.rules, value: DEFAULT, configSource: 5,
        synonyms: [{name: sasl.kerberos.principal.to.local.rules, value: DEFAULT, source: 5}], configType: 7, documentation: <text>,
      },
      {name: sasl.kerberos.service.name, value: null, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.kerberos.ticket.renew.jitter, value: "0.05", configSource: 5,
        synonyms: [{name: sasl.kerberos.ticket.renew.jitter, value: "0.05", source: 5}], configType: 6, documentation: <text>,
      },
      {
        name: sasl.kerberos.ticket.renew.window.factor, value: "0.8", configSource: 5,
        synonyms: [{name: sasl.kerberos.ticket.renew.window.factor, value: "0.8", source: 5}], configType: 6, documentation: <text>,
      },
      {name: sasl.login.callback.handler.class, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {name: sasl.login.class, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {name: sasl.login.connect.timeout.ms, value: null, readOnly: true, configSource: 5, configType: 3, documentation: <text>},
      {name: sasl.login.read.timeout.ms, value: null, readOnly: true, configSource: 5, configType: 3, documentation: <text>},
      {
        name: sasl.login.refresh.buffer.seconds, value: "300", configSource: 5,
        synonyms: [{name: sasl.login.refresh.buffer.seconds, value: "300", source: 5}], configType: 4, documentation: <text>,
      },
      {
        name: sasl.login.refresh.min.period.seconds, value: "60", configSource: 5,
        synonyms: [{name: sasl.login.refresh.min.period.seconds, value: "60", source: 5}], configType: 4, documentation: <text>,
      },
      {
        name: sasl.login.refresh.window.factor, value: "0.8", configSource: 5,
        synonyms: [{name: sasl.login.refresh.window.factor, value: "0.8", source: 5}], configType: 6, documentation: <text>,
      },
      {
        name: sasl.login.refresh.window.jitter, value: "0.05", configSource: 5,
        synonyms: [{name: sasl.login.refresh.window.jitter, value: "0.05", source: 5}], configType: 6, documentation: <text>,
      },
      {
        name: sasl.login.retry.backoff.max.ms, value: "10000", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.login.retry.backoff.max.ms, value: "10000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: sasl.login.retry.backoff.ms, value: "100", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.login.retry.backoff.ms, value: "100", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: sasl.mechanism.controller.protocol, value: GSSAPI, readOnly: true, configSource: 5,
        synonyms: [{name: sasl.mechanism.controller.protocol, value: GSSAPI, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: sasl.mechanism.inter.broker.protocol, value: GSSAPI, configSource: 5,
        synonyms: [{name: sasl.mechanism.inter.broker.protocol, value: GSSAPI, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.assertion.algorithm, value: RS256, readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.assertion.algorithm, value: RS256, source: 5}], configType: 2, documentation: <text>,
      },
      {name: sasl.oauthbearer.assertion.claim.aud, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.assertion.claim.exp.seconds, value: "300", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.assertion.claim.exp.seconds, value: "300", source: 5}], configType: 3, documentation: <text>,
      },
      {name: sasl.oauthbearer.assertion.claim.iss, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.assertion.claim.jti.include, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.assertion.claim.jti.include, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.assertion.claim.nbf.seconds, value: "60", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.assertion.claim.nbf.seconds, value: "60", source: 5}], configType: 3, documentation: <text>,
      },
      {name: sasl.oauthbearer.assertion.claim.sub, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {name: sasl.oauthbearer.assertion.file, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {name: sasl.oauthbearer.assertion.private.key.file, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.assertion.private.key.passphrase, value: null, readOnly: true, configSource: 5, isSensitive: true, configType: 9,
        documentation: <text>,
      },
      {name: sasl.oauthbearer.assertion.template.file, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {name: sasl.oauthbearer.client.credentials.client.id, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.client.credentials.client.secret, value: null, readOnly: true, configSource: 5, isSensitive: true, configType: 9,
        documentation: <text>,
      },
      {
        name: sasl.oauthbearer.clock.skew.seconds, value: "30", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.clock.skew.seconds, value: "30", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.expected.audience, readOnly: true, configSource: 5, synonyms: [{name: sasl.oauthbearer.expected.audience, source: 5}],
        configType: 7, documentation: <text>,
      },
      {name: sasl.oauthbearer.expected.issuer, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.jwks.endpoint.refresh.ms, value: "3600000", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.jwks.endpoint.refresh.ms, value: "3600000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms, value: "10000", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms, value: "10000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.jwks.endpoint.retry.backoff.ms, value: "100", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.jwks.endpoint.retry.backoff.ms, value: "100", source: 5}], configType: 5, documentation: <text>,
      },
      {name: sasl.oauthbearer.jwks.endpoint.url, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.jwt.retriever.class, value: org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever, readOnly: true,
        configSource: 5,
        synonyms: [{name: sasl.oauthbearer.jwt.retriever.class, value: org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever, source: 5}],
        configType: 8, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.jwt.validator.class, value: org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator, readOnly: true,
        configSource: 5,
        synonyms: [{name: sasl.oauthbearer.jwt.validator.class, value: org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator, source: 5}],
        configType: 8, documentation: <text>,
      },
      {name: sasl.oauthbearer.scope, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: sasl.oauthbearer.scope.claim.name, value: scope, readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.scope.claim.name, value: scope, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.sub.claim.name, value: sub, readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.sub.claim.name, value: sub, source: 5}], configType: 2, documentation: <text>,
      },
      {name: sasl.oauthbearer.token.endpoint.url, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {name: sasl.server.callback.handler.class, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {
        name: sasl.server.max.receive.size, value: "524288", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.server.max.receive.size, value: "524288", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: security.inter.broker.protocol, value: PLAINTEXT, readOnly: true, configSource: 5,
        synonyms: [{name: security.inter.broker.protocol, value: PLAINTEXT, source: 5}], configType: 2, documentation: <text>,
      },
      {name: security.providers, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
    ],
  }]}
- step: The configurations of a broker for tiered storage
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: remote.fetch.max.wait.ms, value: "500", configSource: 5, synonyms: [{name: remote.fetch.max.wait.ms, value: "500", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: remote.list.offsets.request.timeout.ms, value: "30000", configSource: 5,
        synonyms: [{name: remote.list.offsets.request.timeout.ms, value: "30000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: remote.log.index.file.cache.total.size.bytes, value: "1073741824", configSource: 5,
        synonyms: [{name: remote.log.index.file.cache.total.size.bytes, value: "1073741824", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: remote.log.manager.copier.thread.pool.size, value: "10", configSource: 5,
        synonyms: [{name: remote.log.manager.copier.thread.pool.size, value: "10", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.copy.max.bytes.per.second, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: remote.log.manager.copy.max.bytes.per.second, value: "9223372036854775807", source: 5}], configType: 5,
        documentation: <text>,
      },
      {
        name: remote.log.manager.copy.quota.window.num, value: "11", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.manager.copy.quota.window.num, value: "11", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.copy.quota.window.size.seconds, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.manager.copy.quota.window.size.seconds, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.expiration.thread.pool.size, value: "10", configSource: 5,
        synonyms: [{name: remote.log.manager.expiration.thread.pool.size, value: "10", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.fetch.max.bytes.per.second, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: remote.log.manager.fetch.max.bytes.per.second, value: "9223372036854775807", source: 5}], configType: 5,
        documentation: <text>,
      },
      {
        name: remote.log.manager.fetch.quota.window.num, value: "11", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.manager.fetch.quota.window.num, value: "11", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.fetch.quota.window.size.seconds, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.manager.fetch.quota.window.size.seconds, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.task.interval.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.manager.task.interval.ms, value: "30000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: remote.log.manager.thread.pool.size, value: "2", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.manager.thread.pool.size, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.metadata.custom.metadata.max.bytes, value: "128", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.metadata.custom.metadata.max.bytes, value: "128", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.metadata.manager.class.name, value: org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager,
        readOnly: true, configSource: 5,
        synonyms: [{
          name: remote.log.metadata.manager.class.name, value: org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager,
          source: 5,
        }],
        configType: 2, documentation: <text>,
      },
      {name: remote.log.metadata.manager.class.path, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: remote.log.metadata.manager.impl.prefix, value: rlmm.config., readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.metadata.manager.impl.prefix, value: rlmm.config., source: 5}], configType: 2, documentation: <text>,
      },
      {name: remote.log.metadata.manager.listener.name, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: remote.log.reader.max.pending.tasks, value: "100", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.reader.max.pending.tasks, value: "100", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.reader.threads, value: "10", configSource: 5, synonyms: [{name: remote.log.reader.threads, value: "10", source: 5}],
        configType: 3, documentation: <text>,
      },
      {name: remote.log.storage.manager.class.name, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {name: remote.log.storage.manager.class.path, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: remote.log.storage.manager.impl.prefix, value: rsm.config., readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.storage.manager.impl.prefix, value: rsm.config., source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: remote.log.storage.system.enable, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: remote.log.storage.system.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
    ],
  }]}
- step: "The configurations of a broker for nodes, controllers and the metadata log"
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {name: advertised.listeners, value: null, readOnly: true, configSource: 5, configType: 7, documentation: <text>},
      {
        name: broker.heartbeat.interval.ms, value: "2000", readOnly: true, configSource: 5,
        synonyms: [{name: broker.heartbeat.interval.ms, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: broker.id, value: "1", readOnly: true, configSource: 4,
        synonyms: [{name: broker.id, value: "-1", source: 5}, {name: broker.id, value: "1", source: 4}], configType: 3, documentation: <text>,
      },
      {name: broker.rack, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: broker.session.timeout.ms, value: "9000", readOnly: true, configSource: 5,
        synonyms: [{name: broker.session.timeout.ms, value: "9000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controlled.shutdown.enable, value: "true", readOnly: true, configSource: 5,
        synonyms: [{name: controlled.shutdown.enable, value: "true", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: controller.listener.names, value: CONTROLLER, readOnly: true, configSource: 4,
        synonyms: [{name: controller.listener.names, value: CONTROLLER, source: 4}], configType: 7, documentation: <text>,
      },
      {
        name: controller.quorum.append.linger.ms, value: "25", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.append.linger.ms, value: "25", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quorum.bootstrap.servers, readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.bootstrap.servers, source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: controller.quorum.election.backoff.max.ms, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.election.backoff.max.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quorum.election.timeout.ms, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.election.timeout.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quorum.fetch.timeout.ms, value: "2000", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.fetch.timeout.ms, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quorum.request.timeout.ms, value: "2000", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.request.timeout.ms, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quorum.retry.backoff.ms, value: "20", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.retry.backoff.ms, value: "20", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quota.window.num, value: "11", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quota.window.num, value: "11", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quota.window.size.seconds, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quota.window.size.seconds, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.socket.timeout.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: controller.socket.timeout.ms, value: "30000", source: 5}], configType: 3, documentation: <text>,
      },
      {name: early.start.listeners, value: null, readOnly: true, configSource: 5, configType: 7, documentation: <text>},
      {
        name: initial.broker.registration.timeout.ms, value: "60000", readOnly: true, configSource: 5,
        synonyms: [{name: initial.broker.registration.timeout.ms, value: "60000", source: 5}], configType: 3, documentation: <text>,
      },
      {name: inter.broker.listener.name, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: kafka.metrics.polling.interval.secs, value: "10", readOnly: true, configSource: 5,
        synonyms: [{name: kafka.metrics.polling.interval.secs, value: "10", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: kafka.metrics.reporters, readOnly: true, configSource: 5, synonyms: [{name: kafka.metrics.reporters, source: 5}], configType: 7,
        documentation: <text>,
      },
      {
        name: leader.imbalance.check.interval.seconds, value: "300", readOnly: true, configSource: 5,
        synonyms: [{name: leader.imbalance.check.interval.seconds, value: "300", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: listener.security.protocol.map, value: "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT", configSource: 5,
        synonyms: [{
          name: listener.security.protocol.map, value: "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT", source: 5,
        }],
        configType: 2, documentation: <text>,
      },
      {name: metadata.log.dir, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: metadata.log.max.record.bytes.between.snapshots, value: "20971520", readOnly: true, configSource: 5,
        synonyms: [{name: metadata.log.max.record.bytes.between.snapshots, value: "20971520", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: metadata.log.max.snapshot.interval.ms, value: "3600000", readOnly: true, configSource: 5,
        synonyms: [{name: metadata.log.max.snapshot.interval.ms, value: "3600000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: metadata.log.segment.bytes, value: "1073741824", readOnly: true, configSource: 5,
        synonyms: [{name: metadata.log.segment.bytes, value: "1073741824", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: metadata.log.segment.ms, value: "604800000", readOnly: true, configSource: 5,
        synonyms: [{name: metadata.log.segment.ms, value: "604800000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: metadata.max.idle.interval.ms, value: "0", readOnly: true, configSource: 4,
        synonyms: [{name: metadata.max.idle.interval.ms, value: "0", source: 4}, {name: metadata.max.idle.interval.ms, value: "500", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: metadata.max.retention.bytes, value: "104857600", readOnly: true, configSource: 5,
        synonyms: [{name: metadata.max.retention.bytes, value: "104857600", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: metadata.max.retention.ms, value: "604800000", readOnly: true, configSource: 5,
        synonyms: [{name: metadata.max.retention.ms, value: "604800000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: node.id, value: "1", readOnly: true, configSource: 4, synonyms: [{name: node.id, value: "1", source: 4}], configType: 3,
        documentation: <text>,
      },
      {
        name: process.roles, value: "broker,controller", readOnly: true, configSource: 4,
        synonyms: [{name: process.roles, value: "broker,controller", source: 4}], configType: 7, documentation: <text>,
      },
    ],
  }]}
- step: The configurations of a broker for replication
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: alter.log.dirs.replication.quota.window.num, value: "11", readOnly: true, configSource: 5,
        synonyms: [{name: alter.log.dirs.replication.quota.window.num, value: "11", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: alter.log.dirs.replication.quota.window.size.seconds, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: alter.log.dirs.replication.quota.window.size.seconds, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: auto.leader.rebalance.enable, value: "true", readOnly: true, configSource: 5,
        synonyms: [{name: auto.leader.rebalance.enable, value: "true", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: fetch.max.bytes, value: "57671680", readOnly: true, configSource: 5, synonyms: [{name: fetch.max.bytes, value: "57671680", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: fetch.purgatory.purge.interval.requests, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: fetch.purgatory.purge.interval.requests, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {name: num.replica.alter.log.dirs.threads, value: null, readOnly: true, configSource: 5, configType: 3, documentation: <text>},
      {
        name: num.replica.fetchers, value: "1", configSource: 5, synonyms: [{name: num.replica.fetchers, value: "1", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: replica.fetch.backoff.ms, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: replica.fetch.backoff.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replica.fetch.max.bytes, value: "1048576", readOnly: true, configSource: 5,
        synonyms: [{name: replica.fetch.max.bytes, value: "1048576", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replica.fetch.min.bytes, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: replica.fetch.min.bytes, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replica.fetch.response.max.bytes, value: "10485760", readOnly: true, configSource: 5,
        synonyms: [{name: replica.fetch.response.max.bytes, value: "10485760", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replica.fetch.wait.max.ms, value: "500", readOnly: true, configSource: 5,
        synonyms: [{name: replica.fetch.wait.max.ms, value: "500", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replica.high.watermark.checkpoint.interval.ms, value: "5000", readOnly: true, configSource: 5,
        synonyms: [{name: replica.high.watermark.checkpoint.interval.ms, value: "5000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: replica.lag.time.max.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: replica.lag.time.max.ms, value: "30000", source: 5}], configType: 5, documentation: <text>,
      },
      {name: replica.selector.class, value: null, readOnly: true, configSource: 5, configType: 2, documentation: <text>},
      {
        name: replica.socket.receive.buffer.bytes, value: "65536", readOnly: true, configSource: 5,
        synonyms: [{name: replica.socket.receive.buffer.bytes, value: "65536", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replica.socket.timeout.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: replica.socket.timeout.ms, value: "30000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replication.quota.window.num, value: "11", readOnly: true, configSource: 5,
        synonyms: [{name: replication.quota.window.num, value: "11", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: replication.quota.window.size.seconds, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: replication.quota.window.size.seconds, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
    ],
  }]}
- step: "The configurations of a broker for connections, requests, quotas and metrics"
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {name: alter.config.policy.class.name, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {
        name: authorizer.class.name, readOnly: true, configSource: 5, synonyms: [{name: authorizer.class.name, source: 5}], configType: 2,
        documentation: <text>,
      },
      {
        name: background.threads, value: "10", configSource: 5, synonyms: [{name: background.threads, value: "10", source: 5}], configType: 3,
        documentation: <text>,
      },
      {name: client.quota.callback.class, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {
        name: connections.max.idle.ms, value: "600000", readOnly: true, configSource: 5,
        synonyms: [{name: connections.max.idle.ms, value: "600000", source: 5}], configType: 5, documentation: <text>,
      },
      {name: create.topic.policy.class.name, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {
        name: delete.records.purgatory.purge.interval.requests, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: delete.records.purgatory.purge.interval.requests, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: max.connection.creation.rate, value: "2147483647", configSource: 5,
        synonyms: [{name: max.connection.creation.rate, value: "2147483647", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: max.connections, value: "2147483647", configSource: 5, synonyms: [{name: max.connections, value: "2147483647", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: max.connections.per.ip, value: "2147483647", configSource: 5,
        synonyms: [{name: max.connections.per.ip, value: "2147483647", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: max.connections.per.ip.overrides, configSource: 5, synonyms: [{name: max.connections.per.ip.overrides, source: 5}], configType: 2,
        documentation: <text>,
      },
      {
        name: max.incremental.fetch.session.cache.slots, value: "1000", readOnly: true, configSource: 5,
        synonyms: [{name: max.incremental.fetch.session.cache.slots, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: max.request.partition.size.limit, value: "2000", readOnly: true, configSource: 5,
        synonyms: [{name: max.request.partition.size.limit, value: "2000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: metric.reporters, value: org.apache.kafka.common.metrics.JmxReporter, configSource: 5,
        synonyms: [{name: metric.reporters, value: org.apache.kafka.common.metrics.JmxReporter, source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: metrics.num.samples, value: "2", readOnly: true, configSource: 5, synonyms: [{name: metrics.num.samples, value: "2", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: metrics.recording.level, value: INFO, readOnly: true, configSource: 5,
        synonyms: [{name: metrics.recording.level, value: INFO, source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: metrics.sample.window.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: metrics.sample.window.ms, value: "30000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: num.io.threads, value: "8", configSource: 5, synonyms: [{name: num.io.threads, value: "8", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: num.network.threads, value: "3", configSource: 5, synonyms: [{name: num.network.threads, value: "3", source: 5}], configType: 3,
        documentation: <text>,
      },
      {
        name: queued.max.request.bytes, value: "-1", readOnly: true, configSource: 5,
        synonyms: [{name: queued.max.request.bytes, value: "-1", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: queued.max.requests, value: "500", readOnly: true, configSource: 5, synonyms: [{name: queued.max.requests, value: "500", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: quota.window.num, value: "11", readOnly: true, configSource: 5, synonyms: [{name: quota.window.num, value: "11", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: quota.window.size.seconds, value: "1", readOnly: true, configSource: 5,
        synonyms: [{name: quota.window.size.seconds, value: "1", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: request.timeout.ms, value: "30000", readOnly: true, configSource: 5, synonyms: [{name: request.timeout.ms, value: "30000", source: 5}],
        configType: 3, documentation: <text>,
      },
      {
        name: socket.connection.setup.timeout.max.ms, value: "30000", readOnly: true, configSource: 5,
        synonyms: [{name: socket.connection.setup.timeout.max.ms, value: "30000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: socket.connection.setup.timeout.ms, value: "10000", readOnly: true, configSource: 5,
        synonyms: [{name: socket.connection.setup.timeout.ms, value: "10000", source: 5}], configType: 5, documentation: <text>,
      },
      {
        name: socket.listen.backlog.size, value: "50", readOnly: true, configSource: 5,
        synonyms: [{name: socket.listen.backlog.size, value: "50", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: socket.receive.buffer.bytes, value: "102400", readOnly: true, configSource: 5,
        synonyms: [{name: socket.receive.buffer.bytes, value: "102400", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: socket.request.max.bytes, value: "104857600", readOnly: true, configSource: 5,
        synonyms: [{name: socket.request.max.bytes, value: "104857600", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: socket.send.buffer.bytes, value: "102400", readOnly: true, configSource: 5,
        synonyms: [{name: socket.send.buffer.bytes, value: "102400", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: telemetry.max.bytes, value: "1048576", readOnly: true, configSource: 5,
        synonyms: [{name: telemetry.max.bytes, value: "1048576", source: 5}], configType: 3, documentation: <text>,
      },
    ],
  }]}
- step: The configurations of a broker that are newer than Kafka 4.1
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {name: config.providers, configSource: 5, synonyms: [{name: config.providers, source: 5}], configType: 7, documentation: <text>},
      {
        name: controller.quorum.auto.join.enable, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.auto.join.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: controller.quorum.fetch.max.bytes, value: "1048576", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.fetch.max.bytes, value: "1048576", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: controller.quorum.fetch.snapshot.max.bytes, value: "1048576", readOnly: true, configSource: 5,
        synonyms: [{name: controller.quorum.fetch.snapshot.max.bytes, value: "1048576", source: 5}], configType: 3, documentation: <text>,
      },
      {name: cordoned.log.dirs, configSource: 5, synonyms: [{name: cordoned.log.dirs, source: 5}], configType: 7, documentation: <text>},
      {
        name: errors.deadletterqueue.auto.create.topics.enable, value: "false", configSource: 5,
        synonyms: [{name: errors.deadletterqueue.auto.create.topics.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: errors.deadletterqueue.topic.name.prefix, value: dlq., configSource: 5,
        synonyms: [{name: errors.deadletterqueue.topic.name.prefix, value: dlq., source: 5}], configType: 2, documentation: <text>,
      },
      {
        name: follower.fetch.last.tiered.offset.enable, value: "false", configSource: 5,
        synonyms: [{name: follower.fetch.last.tiered.offset.enable, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: group.consumer.assignment.interval.ms, value: "0", configSource: 4,
        synonyms: [
          {name: group.consumer.assignment.interval.ms, value: "0", source: 4},
          {name: group.consumer.assignment.interval.ms, value: "1000", source: 5},
        ],
        configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.max.assignment.interval.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.max.assignment.interval.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.consumer.min.assignment.interval.ms, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: group.consumer.min.assignment.interval.ms, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.coordinator.background.threads, value: "2", readOnly: true, configSource: 5,
        synonyms: [{name: group.coordinator.background.threads, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.coordinator.cached.buffer.max.bytes, value: "1048588", configSource: 5,
        synonyms: [{name: group.coordinator.cached.buffer.max.bytes, value: "1048588", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.share.assignment.interval.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.assignment.interval.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.assignment.interval.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.delivery.count.limit, value: "10", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.delivery.count.limit, value: "10", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.max.partition.max.record.locks, value: "4000", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.max.partition.max.record.locks, value: "4000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.min.assignment.interval.ms, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.min.assignment.interval.ms, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.min.delivery.count.limit, value: "2", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.min.delivery.count.limit, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.share.min.partition.max.record.locks, value: "100", readOnly: true, configSource: 5,
        synonyms: [{name: group.share.min.partition.max.record.locks, value: "100", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.streams.assignment.interval.ms, value: "1000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.assignors, value: sticky, readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.assignors, value: sticky, source: 5}], configType: 7, documentation: <text>,
      },
      {
        name: group.streams.initial.rebalance.delay.ms, value: "3000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.initial.rebalance.delay.ms, value: "3000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.max.assignment.interval.ms, value: "15000", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.max.assignment.interval.ms, value: "15000", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.min.assignment.interval.ms, value: "0", readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.min.assignment.interval.ms, value: "0", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: group.streams.rack.aware.assignment.tags, readOnly: true, configSource: 5,
        synonyms: [{name: group.streams.rack.aware.assignment.tags, source: 5}], configType: 7, documentation: <text>,
      },
      {name: group.streams.topology.description.plugin.class, value: null, readOnly: true, configSource: 5, configType: 8, documentation: <text>},
      {
        name: log.remote.copy.lag.bytes, value: "-1", configSource: 5, synonyms: [{name: log.remote.copy.lag.bytes, value: "-1", source: 5}],
        configType: 5, documentation: <text>,
      },
      {
        name: log.remote.copy.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.remote.copy.lag.ms, value: "0", source: 5}], configType: 5,
        documentation: <text>,
      },
      {
        name: max.decompressed.message.bytes, value: "2147483639", configSource: 5,
        synonyms: [{name: max.decompressed.message.bytes, value: "2147483639", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: remote.log.manager.follower.thread.pool.size, value: "2", configSource: 5,
        synonyms: [{name: remote.log.manager.follower.thread.pool.size, value: "2", source: 5}], configType: 3, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.allow.unverified.audience, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.allow.unverified.audience, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: sasl.oauthbearer.allow.unverified.issuer, value: "false", readOnly: true, configSource: 5,
        synonyms: [{name: sasl.oauthbearer.allow.unverified.issuer, value: "false", source: 5}], configType: 1, documentation: <text>,
      },
      {
        name: share.coordinator.cached.buffer.max.bytes, value: "1048588", configSource: 5,
        synonyms: [{name: share.coordinator.cached.buffer.max.bytes, value: "1048588", source: 5}], configType: 3, documentation: <text>,
      },
    ],
  }]}
