# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics on nodes 2 and 3
  7: {topics: [
    {
      name: one, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 2,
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
      name: two, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 2,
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
        {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "2", configSource: 1},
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
      name: unclean, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 2,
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
        {name: unclean.leader.election.enable, value: "true", configSource: 1},
      ],
    },
  ]}
- step: The topics have ids
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: one, topicId: $one, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2, 3]}]},
      {name: two, topicId: $two, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2, 3]}]},
      {name: unclean, topicId: <id>, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2, 3]}]},
    ],
  }
- step: The leaders are ready
  9: {topics: [
    {name: one, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: two, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: unclean, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
- step: Records that both replicas have
  9: {responses: [
    {name: one, partitionResponses: [{logStartOffset: 0}]}, {name: two, partitionResponses: [{logStartOffset: 0}]},
    {name: unclean, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: The follower knows that they are committed
  12: {responses: [{
    topic: one,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: Only node 2 is in sync
  0: {topics: [
    {
      name: one, topicId: $one,
      partitions: [{
        leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
    {
      name: two, topicId: $two,
      partitions: [{
        leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2], eligibleLeaderReplicas: [3], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
    {
      name: unclean, topicId: <id>,
      partitions: [{
        leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: Records that node 3 misses
  9: {responses: [
    {name: one, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}, {name: two, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
    {name: unclean, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
  ]}
- step: One replica is enough for the high watermark where one must be in sync
  12: {responses: [
    {
      topic: one,
      partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, records: [c, d, e]}]}],
    },
    {topic: two, partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: []}]},
  ]}
- step: Nobody is left
  0: {topics: [
    {
      name: one, topicId: $one,
      partitions: [{leaderId: -1, leaderEpoch: 1, replicaNodes: [2, 3], eligibleLeaderReplicas: [2], lastKnownElr: [2], offlineReplicas: [2, 3]}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: two, topicId: $two,
      partitions: [{leaderId: -1, leaderEpoch: 1, replicaNodes: [2, 3], eligibleLeaderReplicas: [2, 3], lastKnownElr: [2], offlineReplicas: [2, 3]}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: unclean, topicId: <id>,
      partitions: [{leaderId: -1, leaderEpoch: 1, replicaNodes: [2, 3], eligibleLeaderReplicas: [2], lastKnownElr: [2], offlineReplicas: [2, 3]}],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: "Where it may, the replica that misses records leads"
  0: {topics: [
    {
      name: one, topicId: $one,
      partitions: [{leaderId: -1, leaderEpoch: 1, replicaNodes: [2, 3], eligibleLeaderReplicas: [2], lastKnownElr: [2], offlineReplicas: [2]}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: two, topicId: $two,
      partitions: [{
        leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], eligibleLeaderReplicas: [2], lastKnownElr: [], offlineReplicas: [2],
      }],
      topicAuthorizedOperations: 3576,
    },
    {
      name: unclean, topicId: <id>,
      partitions: [{
        leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [2],
      }],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: All versions tell who leads
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 3, host: <host>, port: <port>}],
    topics: [
      {name: one, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3]}]},
      {name: two, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 3, replicaNodes: [3], isrNodes: [3]}]},
      {name: unclean, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 3, replicaNodes: [3], isrNodes: [3]}]},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], controllerId: <broker>,
    topics: [
      {name: one, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [2, 3]}]},
      {name: two, partitions: [{leaderId: 3, replicaNodes: [2, 3], isrNodes: [3]}]},
      {name: unclean, partitions: [{leaderId: 3, replicaNodes: [2, 3], isrNodes: [3]}]},
    ],
  }
  2-4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: one, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [2, 3]}]},
      {name: two, partitions: [{leaderId: 3, replicaNodes: [2, 3], isrNodes: [3]}]},
      {name: unclean, partitions: [{leaderId: 3, replicaNodes: [2, 3], isrNodes: [3]}]},
    ],
  }
  5-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: one, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [2, 3], offlineReplicas: [2]}]},
      {name: two, partitions: [{leaderId: 3, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]},
      {name: unclean, partitions: [{leaderId: 3, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: one, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, leaderEpoch: 1, replicaNodes: [2, 3], offlineReplicas: [2]}]},
      {name: two, partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]},
      {name: unclean, partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]},
    ],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: one, topicId: $one,
        partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, leaderEpoch: 1, replicaNodes: [2, 3], offlineReplicas: [2]}],
      },
      {name: two, topicId: $two, partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]},
      {name: unclean, topicId: <id>, partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]},
    ],
  }
- step: No leader is elected cleanly
  0-2: {replicaElectionResults: [{topic: one, partitionResult: [{errorCode: PREFERRED_LEADER_NOT_AVAILABLE, errorMessage: <text>}]}]}
- step: The replica that misses records gives nothing without a leader
  4-10: {responses: [{topic: one, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  11-12: {responses: [{
    topic: one,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $one,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: It takes nothing without a leader
  3-9: {responses: [{name: one, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {responses: [{name: one, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderEpoch: 1}}]}]}
  13: {responses: [{topicId: $one, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderEpoch: 1}}]}]}
- step: It tells no offsets without a leader
  1-11: {topics: [{name: one, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: It is elected although it misses records
  2: {replicaElectionResults: [{topic: one, partitionResult: [{errorMessage: null}]}]}
- step: It leads
  0: {topics: [{
    name: one, topicId: $one,
    partitions: [{
      leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [3], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [2],
    }],
    topicAuthorizedOperations: 3576,
  }]}
- step: The records that it missed are lost
  9: {topics: [{name: one, partitions: [{offset: 2, leaderEpoch: 2}]}, {name: unclean, partitions: [{offset: 2, leaderEpoch: 2}]}]}
- step: A consumer that has read them is told where the logs part
  12: {responses: [{
    topic: one,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
  13-18: {responses: [{
    topicId: $one,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
- step: A consumer that has read them and does not say the epoch is out of range
  4-12: {responses: [{topic: one, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $one, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: Where the epoch ends in which they were written
  2-4: {topics: [{topic: one, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
- step: Others are written in their place
  9: {responses: [{name: one, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Both replicas are in sync again
  0: {topics: [
    {
      name: one, topicId: $one,
      partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: two, topicId: $two,
      partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: unclean, topicId: <id>,
      partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [2, 3], isrNodes: [2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: The old leader has what the new one has
  11-12: {responses: [{
    topic: one,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a, b]}, {offset: 2, leaderEpoch: 2, records: [f]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $one,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a, b]}, {offset: 2, leaderEpoch: 2, records: [f]}],
    }],
  }]}
- step: "Where two had to be in sync, nothing is lost"
  12: {responses: [{
    topic: two,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
