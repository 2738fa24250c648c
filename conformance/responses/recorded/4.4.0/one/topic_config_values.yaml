# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Eight topics
  7: {topics: [
    {
      name: t1, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t2, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t3, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t4, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t5, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t6, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t7, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
    {
      name: t8, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
        {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
        {name: unclean.leader.election.enable, value: "false", configSource: 5},
      ],
    },
  ]}
- step: Values of cleanup.policy are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t6},
  ]}
- step: What cleanup.policy is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: cleanup.policy, value: compact, configSource: 1,
        synonyms: [{name: cleanup.policy, value: compact, source: 1}, {name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: cleanup.policy, value: "delete,compact", configSource: 1,
        synonyms: [{name: cleanup.policy, value: "delete,compact", source: 1}, {name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: cleanup.policy, configSource: 1, synonyms: [{name: cleanup.policy, source: 1}, {name: log.cleanup.policy, value: delete, source: 5}],
        configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: cleanup.policy, value: compact, configSource: 1,
        synonyms: [{name: cleanup.policy, value: compact, source: 1}, {name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      }],
    },
  ]}
- step: Values of compression.gzip.level are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
  ]}
- step: What compression.gzip.level is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: compression.gzip.level, value: "-1", configSource: 1,
        synonyms: [{name: compression.gzip.level, value: "-1", source: 1}, {name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: compression.gzip.level, value: "1", configSource: 1,
        synonyms: [{name: compression.gzip.level, value: "-1", source: 5}, {name: compression.gzip.level, value: "1", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: compression.gzip.level, value: "9", configSource: 1,
        synonyms: [{name: compression.gzip.level, value: "-1", source: 5}, {name: compression.gzip.level, value: "9", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: compression.gzip.level, value: "-1", configSource: 5, synonyms: [{name: compression.gzip.level, value: "-1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
  ]}
- step: Values of compression.lz4.level are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t6},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What compression.lz4.level is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: compression.lz4.level, value: "1", configSource: 1,
        synonyms: [{name: compression.lz4.level, value: "1", source: 1}, {name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: compression.lz4.level, value: "17", configSource: 1,
        synonyms: [{name: compression.lz4.level, value: "17", source: 1}, {name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: compression.lz4.level, value: "9", configSource: 1,
        synonyms: [{name: compression.lz4.level, value: "9", source: 1}, {name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: compression.lz4.level, value: "9", configSource: 5, synonyms: [{name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: compression.lz4.level, value: "9", configSource: 1,
        synonyms: [{name: compression.lz4.level, value: "9", source: 1}, {name: compression.lz4.level, value: "9", source: 5}], configType: 3,
        documentation: null,
      }],
    },
  ]}
- step: Values of compression.type are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t4}, {errorMessage: null, resourceType: 2, resourceName: t5},
    {errorMessage: null, resourceType: 2, resourceName: t6},
  ]}
- step: What compression.type is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: compression.type, value: uncompressed, configSource: 1,
        synonyms: [{name: compression.type, value: producer, source: 5}, {name: compression.type, value: uncompressed, source: 1}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: compression.type, value: zstd, configSource: 1,
        synonyms: [{name: compression.type, value: producer, source: 5}, {name: compression.type, value: zstd, source: 1}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: compression.type, value: lz4, configSource: 1,
        synonyms: [{name: compression.type, value: lz4, source: 1}, {name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: compression.type, value: snappy, configSource: 1,
        synonyms: [{name: compression.type, value: producer, source: 5}, {name: compression.type, value: snappy, source: 1}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: compression.type, value: gzip, configSource: 1,
        synonyms: [{name: compression.type, value: gzip, source: 1}, {name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: compression.type, value: producer, configSource: 1,
        synonyms: [{name: compression.type, value: producer, source: 1}, {name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: compression.type, value: producer, configSource: 5, synonyms: [{name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: compression.type, value: producer, configSource: 5, synonyms: [{name: compression.type, value: producer, source: 5}], configType: 2,
        documentation: null,
      }],
    },
  ]}
- step: Values of compression.zstd.level are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What compression.zstd.level is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: compression.zstd.level, value: "-131072", configSource: 1,
        synonyms: [{name: compression.zstd.level, value: "-131072", source: 1}, {name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: compression.zstd.level, value: "22", configSource: 1,
        synonyms: [{name: compression.zstd.level, value: "22", source: 1}, {name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: compression.zstd.level, value: "0", configSource: 1,
        synonyms: [{name: compression.zstd.level, value: "0", source: 1}, {name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: compression.zstd.level, value: "3", configSource: 5, synonyms: [{name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: compression.zstd.level, value: "3", configSource: 1,
        synonyms: [{name: compression.zstd.level, value: "3", source: 1}, {name: compression.zstd.level, value: "3", source: 5}], configType: 3,
        documentation: null,
      }],
    },
  ]}
- step: Values of delete.retention.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2},
  ]}
- step: What delete.retention.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: delete.retention.ms, value: "0", configSource: 1,
        synonyms: [{name: delete.retention.ms, value: "0", source: 1}, {name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: delete.retention.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: delete.retention.ms, value: "9223372036854775807", source: 1}, {name: log.cleaner.delete.retention.ms, value: "86400000", source: 5},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: delete.retention.ms, value: "86400000", configSource: 5,
        synonyms: [{name: log.cleaner.delete.retention.ms, value: "86400000", source: 5}], configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of file.delete.delay.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What file.delete.delay.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: file.delete.delay.ms, value: "0", configSource: 1,
        synonyms: [{name: file.delete.delay.ms, value: "0", source: 1}, {name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: file.delete.delay.ms, value: "60000", configSource: 1,
        synonyms: [{name: file.delete.delay.ms, value: "60000", source: 1}, {name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: file.delete.delay.ms, value: "60000", configSource: 5, synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: file.delete.delay.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: file.delete.delay.ms, value: "9223372036854775807", source: 1}, {name: log.segment.delete.delay.ms, value: "60000", source: 5},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: file.delete.delay.ms, value: "60000", configSource: 5, synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: file.delete.delay.ms, value: "60000", configSource: 5, synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: file.delete.delay.ms, value: "60000", configSource: 5, synonyms: [{name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: file.delete.delay.ms, value: "0", configSource: 1,
        synonyms: [{name: file.delete.delay.ms, value: "0", source: 1}, {name: log.segment.delete.delay.ms, value: "60000", source: 5}],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of flush.messages are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What flush.messages is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: flush.messages, value: "1", configSource: 1,
        synonyms: [{name: flush.messages, value: "1", source: 1}, {name: log.flush.interval.messages, value: "9223372036854775807", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: flush.messages, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: flush.messages, value: "9223372036854775807", source: 1},
          {name: log.flush.interval.messages, value: "9223372036854775807", source: 5},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: flush.messages, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.flush.interval.messages, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: flush.messages, value: "10", configSource: 1,
        synonyms: [{name: flush.messages, value: "10", source: 1}, {name: log.flush.interval.messages, value: "9223372036854775807", source: 5}],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of flush.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What flush.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{name: flush.ms, value: "0", configSource: 1, synonyms: [{name: flush.ms, value: "0", source: 1}], configType: 5, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{name: flush.ms, value: "1", configSource: 1, synonyms: [{name: flush.ms, value: "1", source: 1}], configType: 5, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: flush.ms, value: "9223372036854775807", configSource: 1, synonyms: [{name: flush.ms, value: "9223372036854775807", source: 1}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: flush.ms, value: "9223372036854775807", configSource: 5, configType: 5, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: flush.ms, value: "10", configSource: 1, synonyms: [{name: flush.ms, value: "10", source: 1}], configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of follower.replication.throttled.replicas are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t4},
  ]}
- step: What follower.replication.throttled.replicas is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: follower.replication.throttled.replicas, value: "*", configSource: 1,
        synonyms: [{name: follower.replication.throttled.replicas, value: "*", source: 1}], configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: follower.replication.throttled.replicas, value: "0:1,1:2", configSource: 1,
        synonyms: [{name: follower.replication.throttled.replicas, value: "0:1,1:2", source: 1}], configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: follower.replication.throttled.replicas, configSource: 1, synonyms: [{name: follower.replication.throttled.replicas, source: 1}],
        configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: follower.replication.throttled.replicas, value: "0:1,", configSource: 1,
        synonyms: [{name: follower.replication.throttled.replicas, value: "0:1,", source: 1}], configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{name: follower.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}],
    },
  ]}
- step: Values of index.interval.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
  ]}
- step: What index.interval.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: index.interval.bytes, value: "0", configSource: 1,
        synonyms: [{name: index.interval.bytes, value: "0", source: 1}, {name: log.index.interval.bytes, value: "4096", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: index.interval.bytes, value: "4096", configSource: 1,
        synonyms: [{name: index.interval.bytes, value: "4096", source: 1}, {name: log.index.interval.bytes, value: "4096", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: index.interval.bytes, value: "2147483647", configSource: 1,
        synonyms: [{name: index.interval.bytes, value: "2147483647", source: 1}, {name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: index.interval.bytes, value: "4096", configSource: 5, synonyms: [{name: log.index.interval.bytes, value: "4096", source: 5}],
        configType: 3, documentation: null,
      }],
    },
  ]}
- step: Values of leader.replication.throttled.replicas are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What leader.replication.throttled.replicas is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: leader.replication.throttled.replicas, value: "*", configSource: 1,
        synonyms: [{name: leader.replication.throttled.replicas, value: "*", source: 1}], configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: leader.replication.throttled.replicas, value: "0:1,1:2", configSource: 1,
        synonyms: [{name: leader.replication.throttled.replicas, value: "0:1,1:2", source: 1}], configType: 7, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: leader.replication.throttled.replicas, configSource: 1, synonyms: [{name: leader.replication.throttled.replicas, source: 1}],
        configType: 7, documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t4, configs: [{name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}]},
    {resourceType: 2, resourceName: t5, configs: [{name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}]},
    {resourceType: 2, resourceName: t6, configs: [{name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}]},
    {resourceType: 2, resourceName: t7, configs: [{name: leader.replication.throttled.replicas, configSource: 5, configType: 7, documentation: null}]},
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: leader.replication.throttled.replicas, value: "0:99999999999", configSource: 1,
        synonyms: [{name: leader.replication.throttled.replicas, value: "0:99999999999", source: 1}], configType: 7, documentation: null,
      }],
    },
  ]}
- step: Values of local.retention.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t5}, {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What local.retention.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: local.retention.bytes, value: "-2", configSource: 1,
        synonyms: [{name: local.retention.bytes, value: "-2", source: 1}, {name: log.local.retention.bytes, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: local.retention.bytes, value: "-1", configSource: 1,
        synonyms: [{name: local.retention.bytes, value: "-1", source: 1}, {name: log.local.retention.bytes, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: local.retention.bytes, value: "0", configSource: 1,
        synonyms: [{name: local.retention.bytes, value: "0", source: 1}, {name: log.local.retention.bytes, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: local.retention.bytes, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.bytes, value: "-2", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: local.retention.bytes, value: "9223372036854775807", configSource: 1,
        synonyms: [{name: local.retention.bytes, value: "9223372036854775807", source: 1}, {name: log.local.retention.bytes, value: "-2", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: local.retention.bytes, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.bytes, value: "-2", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: local.retention.bytes, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.bytes, value: "-2", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: local.retention.bytes, value: "1", configSource: 1,
        synonyms: [{name: local.retention.bytes, value: "1", source: 1}, {name: log.local.retention.bytes, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
  ]}
- step: Values of local.retention.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t5}, {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What local.retention.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: local.retention.ms, value: "-2", configSource: 1,
        synonyms: [{name: local.retention.ms, value: "-2", source: 1}, {name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: local.retention.ms, value: "-1", configSource: 1,
        synonyms: [{name: local.retention.ms, value: "-1", source: 1}, {name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: local.retention.ms, value: "0", configSource: 1,
        synonyms: [{name: local.retention.ms, value: "0", source: 1}, {name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: local.retention.ms, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: local.retention.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [{name: local.retention.ms, value: "9223372036854775807", source: 1}, {name: log.local.retention.ms, value: "-2", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: local.retention.ms, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: local.retention.ms, value: "-2", configSource: 5, synonyms: [{name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: local.retention.ms, value: "1", configSource: 1,
        synonyms: [{name: local.retention.ms, value: "1", source: 1}, {name: log.local.retention.ms, value: "-2", source: 5}], configType: 5,
        documentation: null,
      }],
    },
  ]}
- step: Values of max.compaction.lag.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t7},
  ]}
- step: What max.compaction.lag.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: max.compaction.lag.ms, value: "1", configSource: 1,
        synonyms: [
          {name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}, {name: max.compaction.lag.ms, value: "1", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5},
          {name: max.compaction.lag.ms, value: "9223372036854775807", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: max.compaction.lag.ms, value: "1000", configSource: 1,
        synonyms: [
          {name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}, {name: max.compaction.lag.ms, value: "1000", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.cleaner.max.compaction.lag.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of max.message.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
  ]}
- step: What max.message.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: max.message.bytes, value: "0", configSource: 1,
        synonyms: [{name: max.message.bytes, value: "0", source: 1}, {name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: max.message.bytes, value: "1048588", configSource: 1,
        synonyms: [{name: max.message.bytes, value: "1048588", source: 1}, {name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: max.message.bytes, value: "2147483647", configSource: 1,
        synonyms: [{name: max.message.bytes, value: "2147483647", source: 1}, {name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: max.message.bytes, value: "1048588", configSource: 5, synonyms: [{name: message.max.bytes, value: "1048588", source: 5}], configType: 3,
        documentation: null,
      }],
    },
  ]}
- step: Values of message.timestamp.after.max.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What message.timestamp.after.max.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: message.timestamp.after.max.ms, value: "0", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}, {name: message.timestamp.after.max.ms, value: "0", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.after.max.ms, value: "3600000", source: 5},
          {name: message.timestamp.after.max.ms, value: "3600000", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: message.timestamp.after.max.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.after.max.ms, value: "3600000", source: 5},
          {name: message.timestamp.after.max.ms, value: "9223372036854775807", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: message.timestamp.after.max.ms, value: "3600000", configSource: 5,
        synonyms: [{name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: message.timestamp.after.max.ms, value: "5", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.after.max.ms, value: "3600000", source: 5}, {name: message.timestamp.after.max.ms, value: "5", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of message.timestamp.before.max.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What message.timestamp.before.max.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: message.timestamp.before.max.ms, value: "0", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5},
          {name: message.timestamp.before.max.ms, value: "0", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: message.timestamp.before.max.ms, value: "3600000", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5},
          {name: message.timestamp.before.max.ms, value: "3600000", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5},
          {name: message.timestamp.before.max.ms, value: "9223372036854775807", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5,
        synonyms: [{name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: message.timestamp.before.max.ms, value: "5", configSource: 1,
        synonyms: [
          {name: log.message.timestamp.before.max.ms, value: "9223372036854775807", source: 5},
          {name: message.timestamp.before.max.ms, value: "5", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of message.timestamp.type are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t6},
  ]}
- step: What message.timestamp.type is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 1,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}, {name: message.timestamp.type, value: CreateTime, source: 1}],
        configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: message.timestamp.type, value: LogAppendTime, configSource: 1,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}, {name: message.timestamp.type, value: LogAppendTime, source: 1}],
        configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 1,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}, {name: message.timestamp.type, value: CreateTime, source: 1}],
        configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: message.timestamp.type, value: CreateTime, configSource: 5,
        synonyms: [{name: log.message.timestamp.type, value: CreateTime, source: 5}], configType: 2, documentation: null,
      }],
    },
  ]}
- step: Values of min.cleanable.dirty.ratio are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t6}, {errorMessage: null, resourceType: 2, resourceName: t7},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What min.cleanable.dirty.ratio is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "0.0", configSource: 1,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}, {name: min.cleanable.dirty.ratio, value: "0.0", source: 1}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "1.0", configSource: 1,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}, {name: min.cleanable.dirty.ratio, value: "1.0", source: 1}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}, {name: min.cleanable.dirty.ratio, value: "0.5", source: 1}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5, synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5, synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: min.cleanable.dirty.ratio, value: NaN, configSource: 1,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}, {name: min.cleanable.dirty.ratio, value: NaN, source: 1}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "0.25", configSource: 1,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}, {name: min.cleanable.dirty.ratio, value: "0.25", source: 1}],
        configType: 6, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: min.cleanable.dirty.ratio, value: "1.0E-4", configSource: 1,
        synonyms: [{name: log.cleaner.min.cleanable.ratio, value: "0.5", source: 5}, {name: min.cleanable.dirty.ratio, value: "1.0E-4", source: 1}],
        configType: 6, documentation: null,
      }],
    },
  ]}
- step: Values of min.compaction.lag.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t7},
  ]}
- step: What min.compaction.lag.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: min.compaction.lag.ms, value: "0", configSource: 1,
        synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}, {name: min.compaction.lag.ms, value: "0", source: 1}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: min.compaction.lag.ms, value: "1", configSource: 1,
        synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}, {name: min.compaction.lag.ms, value: "1", source: 1}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: min.compaction.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: min.compaction.lag.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}, {name: min.compaction.lag.ms, value: "9223372036854775807", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: min.compaction.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: min.compaction.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: min.compaction.lag.ms, value: "1000", configSource: 1,
        synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}, {name: min.compaction.lag.ms, value: "1000", source: 1}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: min.compaction.lag.ms, value: "0", configSource: 5, synonyms: [{name: log.cleaner.min.compaction.lag.ms, value: "0", source: 5}],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of min.insync.replicas are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t5},
  ]}
- step: What min.insync.replicas is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 1,
        synonyms: [
          {name: min.insync.replicas, value: "1", source: 1}, {name: min.insync.replicas, value: "1", source: 3},
          {name: min.insync.replicas, value: "1", source: 5},
        ],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: min.insync.replicas, value: "2", configSource: 1,
        synonyms: [
          {name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5},
          {name: min.insync.replicas, value: "2", source: 1},
        ],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: min.insync.replicas, value: "2147483647", configSource: 1,
        synonyms: [
          {name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5},
          {name: min.insync.replicas, value: "2147483647", source: 1},
        ],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 3,
        synonyms: [{name: min.insync.replicas, value: "1", source: 3}, {name: min.insync.replicas, value: "1", source: 5}], configType: 3,
        documentation: null,
      }],
    },
  ]}
- step: Values of preallocate are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t6},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What preallocate is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: preallocate, value: "true", configSource: 1,
        synonyms: [{name: log.preallocate, value: "false", source: 5}, {name: preallocate, value: "true", source: 1}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: preallocate, value: "false", configSource: 1,
        synonyms: [{name: log.preallocate, value: "false", source: 5}, {name: preallocate, value: "false", source: 1}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: preallocate, value: "true", configSource: 1,
        synonyms: [{name: log.preallocate, value: "false", source: 5}, {name: preallocate, value: "true", source: 1}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: preallocate, value: "false", configSource: 5, synonyms: [{name: log.preallocate, value: "false", source: 5}], configType: 1,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: preallocate, value: "false", configSource: 1,
        synonyms: [{name: log.preallocate, value: "false", source: 5}, {name: preallocate, value: "false", source: 1}], configType: 1,
        documentation: null,
      }],
    },
  ]}
- step: Values of remote.log.copy.disable are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t6},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What remote.log.copy.disable is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: remote.log.copy.disable, value: "true", configSource: 1, synonyms: [{name: remote.log.copy.disable, value: "true", source: 1}],
        configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: remote.log.copy.disable, value: "false", configSource: 1, synonyms: [{name: remote.log.copy.disable, value: "false", source: 1}],
        configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: remote.log.copy.disable, value: "true", configSource: 1, synonyms: [{name: remote.log.copy.disable, value: "true", source: 1}],
        configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: remote.log.copy.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: remote.log.copy.disable, value: "false", configSource: 1, synonyms: [{name: remote.log.copy.disable, value: "false", source: 1}],
        configType: 1, documentation: null,
      }],
    },
  ]}
- step: Values of remote.log.delete.on.disable are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t6},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What remote.log.delete.on.disable is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: remote.log.delete.on.disable, value: "true", configSource: 1,
        synonyms: [{name: remote.log.delete.on.disable, value: "true", source: 1}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: remote.log.delete.on.disable, value: "false", configSource: 1,
        synonyms: [{name: remote.log.delete.on.disable, value: "false", source: 1}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: remote.log.delete.on.disable, value: "true", configSource: 1,
        synonyms: [{name: remote.log.delete.on.disable, value: "true", source: 1}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: remote.log.delete.on.disable, value: "false", configSource: 5, configType: 1, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: remote.log.delete.on.disable, value: "false", configSource: 1,
        synonyms: [{name: remote.log.delete.on.disable, value: "false", source: 1}], configType: 1, documentation: null,
      }],
    },
  ]}
- step: Values of remote.storage.enable are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t1},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t2},
    {errorMessage: null, resourceType: 2, resourceName: t6}, {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What remote.storage.enable is then
  4: {results: [
    {resourceType: 2, resourceName: t1, configs: [{name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null}]},
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: remote.storage.enable, value: "false", configSource: 1, synonyms: [{name: remote.storage.enable, value: "false", source: 1}],
        configType: 1, documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t3, configs: [{name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null}]},
    {resourceType: 2, resourceName: t4, configs: [{name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null}]},
    {resourceType: 2, resourceName: t5, configs: [{name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null}]},
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: remote.storage.enable, value: "false", configSource: 1, synonyms: [{name: remote.storage.enable, value: "false", source: 1}],
        configType: 1, documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t7, configs: [{name: remote.storage.enable, value: "false", configSource: 5, configType: 1, documentation: null}]},
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: remote.storage.enable, value: "false", configSource: 1, synonyms: [{name: remote.storage.enable, value: "false", source: 1}],
        configType: 1, documentation: null,
      }],
    },
  ]}
- step: Values of retention.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t4}, {errorMessage: null, resourceType: 2, resourceName: t5},
  ]}
- step: What retention.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: retention.bytes, value: "-1", configSource: 1,
        synonyms: [{name: log.retention.bytes, value: "-1", source: 5}, {name: retention.bytes, value: "-1", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: retention.bytes, value: "0", configSource: 1,
        synonyms: [{name: log.retention.bytes, value: "-1", source: 5}, {name: retention.bytes, value: "0", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: retention.bytes, value: "1", configSource: 1,
        synonyms: [{name: log.retention.bytes, value: "-1", source: 5}, {name: retention.bytes, value: "1", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: retention.bytes, value: "-2", configSource: 1,
        synonyms: [{name: log.retention.bytes, value: "-1", source: 5}, {name: retention.bytes, value: "-2", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: retention.bytes, value: "9223372036854775807", configSource: 1,
        synonyms: [{name: log.retention.bytes, value: "-1", source: 5}, {name: retention.bytes, value: "9223372036854775807", source: 1}],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: retention.bytes, value: "-1", configSource: 5, synonyms: [{name: log.retention.bytes, value: "-1", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: retention.bytes, value: "-1", configSource: 5, synonyms: [{name: log.retention.bytes, value: "-1", source: 5}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: retention.bytes, value: "-1", configSource: 5, synonyms: [{name: log.retention.bytes, value: "-1", source: 5}], configType: 5,
        documentation: null,
      }],
    },
  ]}
- step: Values of retention.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t5}, {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What retention.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: retention.ms, value: "-1", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "-1", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: retention.ms, value: "0", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "0", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: retention.ms, value: "1", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "1", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: retention.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "9223372036854775807", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: retention.ms, value: "5", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "5", source: 1},
        ],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Values of segment.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2},
  ]}
- step: What segment.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: segment.bytes, value: "1048576", configSource: 1,
        synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}, {name: segment.bytes, value: "1048576", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 1,
        synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}, {name: segment.bytes, value: "1073741824", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
        configType: 3, documentation: null,
      }],
    },
  ]}
- step: Values of segment.index.bytes are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t5},
  ]}
- step: What segment.index.bytes is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: segment.index.bytes, value: "4", configSource: 1,
        synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}, {name: segment.index.bytes, value: "4", source: 1}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: segment.index.bytes, value: "10485760", configSource: 1,
        synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}, {name: segment.index.bytes, value: "10485760", source: 1}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: segment.index.bytes, value: "2147483647", configSource: 1,
        synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}, {name: segment.index.bytes, value: "2147483647", source: 1}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}],
        configType: 3, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: segment.index.bytes, value: "10485760", configSource: 5, synonyms: [{name: log.index.size.max.bytes, value: "10485760", source: 5}],
        configType: 3, documentation: null,
      }],
    },
  ]}
- step: Values of segment.jitter.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What segment.jitter.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: segment.jitter.ms, value: "0", configSource: 1, synonyms: [{name: segment.jitter.ms, value: "0", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: segment.jitter.ms, value: "1000", configSource: 1, synonyms: [{name: segment.jitter.ms, value: "1000", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t3, configs: [{name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: null}]},
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: segment.jitter.ms, value: "9223372036854775807", configSource: 1,
        synonyms: [{name: segment.jitter.ms, value: "9223372036854775807", source: 1}], configType: 5, documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t5, configs: [{name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: null}]},
    {resourceType: 2, resourceName: t6, configs: [{name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: null}]},
    {resourceType: 2, resourceName: t7, configs: [{name: segment.jitter.ms, value: "0", configSource: 5, configType: 5, documentation: null}]},
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: segment.jitter.ms, value: "5", configSource: 1, synonyms: [{name: segment.jitter.ms, value: "5", source: 1}], configType: 5,
        documentation: null,
      }],
    },
  ]}
- step: Values of segment.ms are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t5},
  ]}
- step: What segment.ms is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: segment.ms, value: "1", configSource: 1, synonyms: [{name: segment.ms, value: "1", source: 1}], configType: 5, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: segment.ms, value: "604800000", configSource: 1, synonyms: [{name: segment.ms, value: "604800000", source: 1}], configType: 5,
        documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t3, configs: [{name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null}]},
    {resourceType: 2, resourceName: t4, configs: [{name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null}]},
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: segment.ms, value: "9223372036854775807", configSource: 1, synonyms: [{name: segment.ms, value: "9223372036854775807", source: 1}],
        configType: 5, documentation: null,
      }],
    },
    {resourceType: 2, resourceName: t6, configs: [{name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null}]},
    {resourceType: 2, resourceName: t7, configs: [{name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null}]},
    {resourceType: 2, resourceName: t8, configs: [{name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null}]},
  ]}
- step: Values of unclean.leader.election.enable are taken or refused
  0-1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t6},
    {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: What unclean.leader.election.enable is then
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{
        name: unclean.leader.election.enable, value: "true", configSource: 1,
        synonyms: [
          {name: unclean.leader.election.enable, value: "false", source: 5}, {name: unclean.leader.election.enable, value: "true", source: 1},
        ],
        configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{
        name: unclean.leader.election.enable, value: "false", configSource: 1,
        synonyms: [
          {name: unclean.leader.election.enable, value: "false", source: 1}, {name: unclean.leader.election.enable, value: "false", source: 5},
        ],
        configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{
        name: unclean.leader.election.enable, value: "true", configSource: 1,
        synonyms: [
          {name: unclean.leader.election.enable, value: "false", source: 5}, {name: unclean.leader.election.enable, value: "true", source: 1},
        ],
        configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{
        name: unclean.leader.election.enable, value: "false", configSource: 5,
        synonyms: [{name: unclean.leader.election.enable, value: "false", source: 5}], configType: 1, documentation: null,
      }],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{
        name: unclean.leader.election.enable, value: "false", configSource: 1,
        synonyms: [
          {name: unclean.leader.election.enable, value: "false", source: 1}, {name: unclean.leader.election.enable, value: "false", source: 5},
        ],
        configType: 1, documentation: null,
      }],
    },
  ]}
