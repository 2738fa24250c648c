# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics on node 3 and elsewhere
  7: {topics: [
    {
      name: alone, topicId: <id>, errorMessage: null, numPartitions: 2, replicationFactor: 1,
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
      name: followed, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
      name: led, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
      name: three, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
        {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "3", configSource: 1},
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
  ]}
- step: The topics have ids
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: alone, topicId: $alone,
        partitions: [
          {leaderId: 3, leaderEpoch: 0, replicaNodes: [3], isrNodes: [3]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, topicId: $followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3]}]},
      {name: led, topicId: $led, partitions: [{leaderId: 3, leaderEpoch: 0, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
      {name: three, topicId: $three, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3]}]},
      {name: two, topicId: $two, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
    ],
  }
- step: "The topic of offsets, whose every partition node 1 leads"
  7: {topics: [{
    name: __consumer_offsets, topicId: <id>, errorMessage: null, numPartitions: 3, replicationFactor: 3,
    configs: [
      {name: cleanup.policy, value: compact, configSource: 1}, {name: compression.gzip.level, value: "-1", configSource: 5},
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
      {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "3", configSource: 1},
      {name: preallocate, value: "false", configSource: 5}, {name: remote.copy.lag.bytes, value: "-1", configSource: 5},
      {name: remote.copy.lag.ms, value: "0", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "-1", configSource: 4},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
- step: A commit while all brokers live
  9: {topics: [{name: led, partitions: [{}]}]}
- step: The leaders are ready
  9: {topics: [
    {name: followed, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: three, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: two, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
- step: Records while all brokers live
  9: {responses: [
    {name: followed, partitionResponses: [{logStartOffset: 0}]}, {name: three, partitionResponses: [{logStartOffset: 0}]},
    {name: two, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: Node 1 leads what node 3 has led
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{name: led, topicId: $led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]}],
  }
- step: All versions tell of leaders and replicas
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 2, host: <host>, port: <port>}],
    topics: [
      {name: alone, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: followed, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
      {name: led, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
      {name: three, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
      {name: two, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2]}]},
      {name: three, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: two, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1]}]},
    ],
  }
  2-4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2]}]},
      {name: three, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: two, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1]}]},
    ],
  }
  5-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3], offlineReplicas: [3]},
          {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: three, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: two, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, leaderEpoch: 1, replicaNodes: [3], offlineReplicas: [3]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: three, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: two, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
    ],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone, topicId: $alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, leaderEpoch: 1, replicaNodes: [3], offlineReplicas: [3]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {
        name: followed, topicId: $followed,
        partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}],
      },
      {name: led, topicId: $led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: three, topicId: $three, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: two, topicId: $two, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
    ],
  }
- step: Another broker says the same
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 2, host: <host>, port: <port>}],
    topics: [
      {name: alone, partitions: [{errorCode: LEADER_NOT_AVAILABLE, leaderId: -1}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: followed, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
      {name: led, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
      {name: three, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
      {name: two, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2]}]},
      {name: three, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: two, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1]}]},
    ],
  }
  2-4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2]}]},
      {name: three, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2]}]},
      {name: two, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1]}]},
    ],
  }
  5-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, replicaNodes: [3], offlineReplicas: [3]},
          {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: three, partitions: [{leaderId: 1, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: two, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, leaderEpoch: 1, replicaNodes: [3], offlineReplicas: [3]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: three, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: two, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
    ],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {
        name: alone, topicId: $alone,
        partitions: [
          {errorCode: LEADER_NOT_AVAILABLE, leaderId: -1, leaderEpoch: 1, replicaNodes: [3], offlineReplicas: [3]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {
        name: followed, topicId: $followed,
        partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}],
      },
      {name: led, topicId: $led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: three, topicId: $three, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]}]},
      {name: two, topicId: $two, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
    ],
  }
- step: Partitions with those who may lead them
  0: {topics: [
    {
      name: __consumer_offsets, topicId: <id>, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], eligibleLeaderReplicas: [3], lastKnownElr: [], offlineReplicas: [3]},
        {
          partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], eligibleLeaderReplicas: [3], lastKnownElr: [],
          offlineReplicas: [3],
        },
        {
          partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], eligibleLeaderReplicas: [3], lastKnownElr: [],
          offlineReplicas: [3],
        },
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: alone, topicId: $alone,
      partitions: [
        {leaderId: -1, leaderEpoch: 1, replicaNodes: [3], eligibleLeaderReplicas: [3], lastKnownElr: [3], offlineReplicas: [3]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: followed, topicId: $followed,
      partitions: [{
        leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
    {
      name: led, topicId: $led,
      partitions: [{
        leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
    {
      name: three, topicId: $three,
      partitions: [{
        leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], eligibleLeaderReplicas: [3], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
    {
      name: two, topicId: $two,
      partitions: [{
        leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], eligibleLeaderReplicas: [3], lastKnownElr: [], offlineReplicas: [3],
      }],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: The cluster has two brokers
  0-2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [{brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: A fenced broker is told of to those who ask for it
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3, isFenced: true},
    ],
  }
- step: Too few replicas are in sync for records that all are to have
  3-4: {responses: [{name: two, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1}]}]}
  5-12: {responses: [{name: two, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $two, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two of three that must be in sync are too few
  3-4: {responses: [{name: three, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1}]}]}
  5-12: {responses: [{name: three, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $three, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two of three are enough where one must be
  9: {responses: [{name: followed, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The leader alone takes records whatever must be in sync
  9: {responses: [{name: two, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: "With too few in sync, consumers do not see them"
  4: {responses: [{topic: two, partitions: [{highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  5-12: {responses: [{
    topic: two,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13-18: {responses: [{
    topicId: $two,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: "With too few in sync, the end is where consumers see it"
  1-3: {topics: [{name: two, partitions: [{offset: 1}]}]}
  4-11: {topics: [{name: two, partitions: [{offset: 1, leaderEpoch: 0}]}]}
- step: A partition without a leader takes no records
  3-9: {responses: [{name: alone, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {responses: [{name: alone, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderEpoch: 1}}]}]}
  13: {responses: [{topicId: $alone, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderEpoch: 1}}]}]}
- step: A partition without a leader gives no records
  4-12: {responses: [{topic: alone, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $alone, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {responses: [{
    topicId: $alone,
    partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderEpoch: 1}, abortedTransactions: null, records: []}],
  }]}
- step: A partition without a leader has no offsets
  1-11: {topics: [{name: alone, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: A partition without a leader has no epochs
  2-4: {topics: [{topic: alone, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: The coordinator has too few replicas in sync to store a commit
  9: {topics: [{name: led, partitions: [{errorCode: COORDINATOR_NOT_AVAILABLE}]}]}
- step: What was committed before is told
  8-9: {groups: [{groupId: g, topics: [{name: led, partitions: [{committedOffset: 5}]}]}]}
- step: The coordinator of a group is the one that it was
  0: {nodeId: 1, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}, {key: h, nodeId: 1, host: <host>, port: <port>}]}
- step: Fewer replicas are to be enough for offsets
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: __consumer_offsets}]}
- step: A commit is stored by two replicas
  9: {topics: [{name: led, partitions: [{}]}]}
- step: The preferred replica is not there
  0-2: {replicaElectionResults: [
    {topic: followed, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]},
    {topic: led, partitionResult: [{errorCode: PREFERRED_LEADER_NOT_AVAILABLE, errorMessage: <text>}]},
  ]}
- step: Of a partition without a leader the preferred replica is not there
  0-2: {replicaElectionResults: [{topic: alone, partitionResult: [{errorCode: PREFERRED_LEADER_NOT_AVAILABLE, errorMessage: <text>}]}]}
- step: "There is nobody to elect, even one that lacks records"
  1-2: {replicaElectionResults: [
    {
      topic: alone,
      partitionResult: [
        {errorCode: ELIGIBLE_LEADERS_NOT_AVAILABLE, errorMessage: <text>}, {partitionId: 1, errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>},
      ],
    },
    {topic: led, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]},
  ]}
- step: All partitions are to have their preferred leaders
  0-2: {replicaElectionResults: [
    {topic: __consumer_offsets}, {topic: alone, partitionResult: [{errorCode: PREFERRED_LEADER_NOT_AVAILABLE, errorMessage: <text>}]},
    {topic: followed}, {topic: led, partitionResult: [{errorCode: PREFERRED_LEADER_NOT_AVAILABLE, errorMessage: <text>}]}, {topic: three},
    {topic: two},
  ]}
- step: "All partitions are to have leaders, whoever it is"
  1-2: {replicaElectionResults: [
    {topic: __consumer_offsets}, {topic: alone, partitionResult: [{errorCode: ELIGIBLE_LEADERS_NOT_AVAILABLE, errorMessage: <text>}]},
    {topic: followed}, {topic: led}, {topic: three}, {topic: two},
  ]}
- step: "As many replicas as there are brokers, whether they live or not"
  2: {topics: [{name: n2, errorMessage: null}]}
  3: {topics: [{name: n3, errorMessage: null}]}
  4: {topics: [{name: n4, errorMessage: null}]}
  5: {topics: [{
    name: n5, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
  6: {topics: [{
    name: n6, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
  7: {topics: [{
    name: n7, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
- step: More replicas than brokers
  2-7: {topics: [{name: m, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>}]}
- step: A topic on the fenced broker alone
  2-7: {topics: [{name: m, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: A topic with one partition on the fenced broker alone
  4: {topics: [{name: m, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: Partitions with different numbers of replicas
  4: {topics: [{name: m, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: A topic whose first replica is on the fenced broker
  4: {topics: [{name: later, errorMessage: null}]}
- step: Another replica leads it
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{
      name: later, topicId: <id>, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [3, 2, 1], isrNodes: [1, 2], offlineReplicas: [3]}],
    }],
  }
- step: It grows by a partition on the fenced broker
  0-3: {results: [{name: followed, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: It grows by a partition with other numbers of replicas
  0-3: {results: [{name: followed, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: "It grows by a partition that is on the fenced broker, too"
  3: {results: [{name: followed}]}
- step: The new partition has a leader
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{
      name: followed, topicId: $followed,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2], offlineReplicas: [3]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]},
      ],
    }],
  }
- step: A topic whose only replica is away is deleted
  5: {responses: [{name: alone}]}
- step: It is gone
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>, topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: alone}],
  }
- step: Node 3 is in sync again
  0: {topics: [{
    name: led, topicId: $led,
    partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
    topicAuthorizedOperations: 3576,
  }]}
- step: "All replicas of the others are in sync, too"
  0: {topics: [
    {
      name: followed, topicId: $followed,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: later, topicId: <id>,
      partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [3, 2, 1], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: three, topicId: $three,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: two, topicId: $two,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: Enough replicas are in sync again
  9: {responses: [
    {name: three, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}, {name: two, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
  ]}
- step: The preferred replica can lead again
  2: {replicaElectionResults: [{topic: later, partitionResult: [{errorMessage: null}]}, {topic: led, partitionResult: [{errorMessage: null}]}]}
- step: It leads
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: later, topicId: <id>, partitions: [{leaderId: 3, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2, 3]}]},
      {name: led, topicId: $led, partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
- step: It has no topic that was deleted meanwhile
  4: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
