# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  7: {topics: [{
    name: t, topicId: $id, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
  }]}
- step: A record is acknowledged with its offset
  3: {responses: [{name: t, partitionResponses: [{}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: It is read
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 11, lastStableOffset: 11, abortedTransactions: null,
      records: [
        {offset: 0, records: [a]}, {offset: 1, records: [a]}, {offset: 2, records: [a]}, {offset: 3, records: [a]}, {offset: 4, records: [a]},
        {offset: 5, records: [a]}, {offset: 6, records: [a]}, {offset: 7, records: [a]}, {offset: 8, records: [a]}, {offset: 9, records: [a]},
        {offset: 10, records: [a]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 11, lastStableOffset: 11, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [a]}, {offset: 1, records: [a]}, {offset: 2, records: [a]}, {offset: 3, records: [a]}, {offset: 4, records: [a]},
        {offset: 5, records: [a]}, {offset: 6, records: [a]}, {offset: 7, records: [a]}, {offset: 8, records: [a]}, {offset: 9, records: [a]},
        {offset: 10, records: [a]},
      ],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 11, lastStableOffset: 11, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [a]}, {offset: 1, records: [a]}, {offset: 2, records: [a]}, {offset: 3, records: [a]}, {offset: 4, records: [a]},
        {offset: 5, records: [a]}, {offset: 6, records: [a]}, {offset: 7, records: [a]}, {offset: 8, records: [a]}, {offset: 9, records: [a]},
        {offset: 10, records: [a]},
      ],
    }],
  }]}
