# Answers of Apache Kafka 4.1.2, recorded by `cargo xtask responses --record`.
- step: A topic
  7: {topics: [{
    name: t, topicId: $id, errorMessage: null, numPartitions: 1, replicationFactor: 1,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5}, {name: compression.gzip.level, value: "-1", configSource: 5},
      {name: compression.lz4.level, value: "9", configSource: 5}, {name: compression.type, value: producer, configSource: 5},
      {name: compression.zstd.level, value: "3", configSource: 5}, {name: delete.retention.ms, value: "86400000", configSource: 5},
      {name: file.delete.delay.ms, value: "60000", configSource: 5}, {name: flush.messages, value: "9223372036854775807", configSource: 5},
      {name: flush.ms, value: "9223372036854775807", configSource: 5}, {name: follower.replication.throttled.replicas, configSource: 5},
      {name: index.interval.bytes, value: "4096", configSource: 5}, {name: leader.replication.throttled.replicas, configSource: 5},
      {name: local.retention.bytes, value: "-2", configSource: 5}, {name: local.retention.ms, value: "-2", configSource: 5},
      {name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5}, {name: max.message.bytes, value: "1048588", configSource: 5},
      {name: message.timestamp.after.max.ms, value: "3600000", configSource: 5},
      {name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5},
      {name: message.timestamp.type, value: CreateTime, configSource: 5}, {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5},
      {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "1", configSource: 3},
      {name: preallocate, value: "false", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "-1", configSource: 4},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
