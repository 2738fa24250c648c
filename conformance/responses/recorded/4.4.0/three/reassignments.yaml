# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics on nodes 1 and 2
  7: {topics: [
    {
      name: a, topicId: <id>, errorMessage: null, numPartitions: 2, replicationFactor: 2,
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
      name: b, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 2,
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
      name: c, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
- step: The leaders are ready
  9: {topics: [
    {name: a, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: b, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: c, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
- step: A record for each
  9: {responses: [
    {name: a, partitionResponses: [{logStartOffset: 0}]}, {name: b, partitionResponses: [{logStartOffset: 0}]},
    {name: c, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: A partition moves
  0: {errorMessage: null, responses: [{name: c, partitions: [{errorMessage: null}]}]}
- step: It has moved
  0: {topics: [{
    name: c, topicId: <id>,
    partitions: [{leaderId: 3, leaderEpoch: 1, replicaNodes: [3], isrNodes: [3], eligibleLeaderReplicas: [], lastKnownElr: []}],
    topicAuthorizedOperations: 3576,
  }]}
- step: Its new leader has its record
  12: {responses: [{
    topic: c,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [x]}]}],
  }]}
- step: A partition that has moved is not being reassigned
  0: {errorMessage: null}
- step: Node 3 is away
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3, isFenced: true},
    ],
  }
- step: Two partitions are to move to a broker that is away
  1: {errorMessage: null, responses: [{name: a, partitions: [{errorMessage: null}, {partitionIndex: 1, errorMessage: null}]}]}
- step: All reassignments
  0: {
    errorMessage: null,
    topics: [{
      name: a,
      partitions: [{partitionIndex: 1, replicas: [3, 2, 1], addingReplicas: [3]}, {replicas: [1, 3, 2], addingReplicas: [3], removingReplicas: [2]}],
    }],
  }
- step: Some reassignments
  0: {errorMessage: null, topics: [{name: a, partitions: [{partitionIndex: 1, replicas: [3, 2, 1], addingReplicas: [3]}]}]}
- step: The same reassignment asked for twice
  0: {
    errorMessage: null,
    topics: [{
      name: a,
      partitions: [{partitionIndex: 1, replicas: [3, 2, 1], addingReplicas: [3]}, {partitionIndex: 1, replicas: [3, 2, 1], addingReplicas: [3]}],
    }],
  }
- step: Another broker lists the same
  0: {
    errorMessage: null,
    topics: [{
      name: a,
      partitions: [{partitionIndex: 1, replicas: [3, 2, 1], addingReplicas: [3]}, {replicas: [1, 3, 2], addingReplicas: [3], removingReplicas: [2]}],
    }],
  }
- step: What is being added counts as a replica
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 2, host: <host>, port: <port>}],
    topics: [{
      name: a,
      partitions: [
        {errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]},
        {errorCode: REPLICA_NOT_AVAILABLE, partitionIndex: 1, leaderId: 2, replicaNodes: [2, 1], isrNodes: [1, 2]},
      ],
    }],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, replicaNodes: [1, 3, 2], isrNodes: [1, 2]}, {partitionIndex: 1, leaderId: 2, replicaNodes: [3, 2, 1], isrNodes: [1, 2]},
      ],
    }],
  }
  2-4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, replicaNodes: [1, 3, 2], isrNodes: [1, 2]}, {partitionIndex: 1, leaderId: 2, replicaNodes: [3, 2, 1], isrNodes: [1, 2]},
      ],
    }],
  }
  5-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, replicaNodes: [1, 3, 2], isrNodes: [1, 2], offlineReplicas: [3]},
        {partitionIndex: 1, leaderId: 2, replicaNodes: [3, 2, 1], isrNodes: [1, 2], offlineReplicas: [3]},
      ],
    }],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3, 2], isrNodes: [1, 2], offlineReplicas: [3]},
        {partitionIndex: 1, leaderId: 2, leaderEpoch: 0, replicaNodes: [3, 2, 1], isrNodes: [1, 2], offlineReplicas: [3]},
      ],
    }],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3, 2], isrNodes: [1, 2], offlineReplicas: [3]},
        {partitionIndex: 1, leaderId: 2, leaderEpoch: 0, replicaNodes: [3, 2, 1], isrNodes: [1, 2], offlineReplicas: [3]},
      ],
    }],
  }
- step: The partitions with all of their replicas
  0: {topics: [{
    name: a, topicId: <id>,
    partitions: [
      {leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3, 2], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3]},
      {
        partitionIndex: 1, leaderId: 2, leaderEpoch: 0, replicaNodes: [3, 2, 1], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [],
        offlineReplicas: [3],
      },
    ],
    topicAuthorizedOperations: 3576,
  }]}
- step: A partition that is being reassigned takes records
  9: {responses: [{name: a, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The same again changes nothing
  0-1: {errorMessage: null, responses: [{name: a, partitions: [{errorMessage: null}]}]}
- step: The number of replicas may not change
  1: {
    allowReplicationFactorChange: false, errorMessage: null,
    responses: [
      {
        name: a,
        partitions: [
          {errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>},
          {partitionIndex: 1, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>},
        ],
      },
      {name: b, partitions: [{errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>}]},
    ],
  }
- step: Reassignments that were refused changed nothing
  0: {
    errorMessage: null,
    topics: [{
      name: a,
      partitions: [{partitionIndex: 1, replicas: [3, 2, 1], addingReplicas: [3]}, {replicas: [1, 3, 2], addingReplicas: [3], removingReplicas: [2]}],
    }],
  }
- step: "One is taken back, and one that never was"
  0: {
    errorMessage: null,
    responses: [
      {name: a, partitions: [{partitionIndex: 1, errorMessage: null}]},
      {name: b, partitions: [{errorCode: NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null}]},
    ],
  }
- step: Reassignments that are left
  0: {errorMessage: null, topics: [{name: a, partitions: [{replicas: [1, 3, 2], addingReplicas: [3], removingReplicas: [2]}]}]}
- step: Only replicas that are away would be left
  0: {errorMessage: null, responses: [{name: b, partitions: [{errorMessage: null}]}]}
- step: It waits with its old replicas
  0: {topics: [{
    name: b, topicId: <id>,
    partitions: [{
      leaderId: 1, leaderEpoch: 0, replicaNodes: [3, 1, 2], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3],
    }],
    topicAuthorizedOperations: 3576,
  }]}
- step: It is to stay where it is instead
  0: {errorMessage: null, responses: [{name: b, partitions: [{errorMessage: null}]}]}
- step: "With all replicas in sync that it is to have, it is done at once"
  0: {errorMessage: null, topics: [{name: b, partitions: [{replicas: [1, 2, 3], addingReplicas: [3], removingReplicas: [3]}]}]}
- step: What is done cannot be taken back
  0: {errorMessage: null, responses: [{name: b, partitions: [{errorMessage: null}]}]}
- step: It is to move somewhere else
  0: {errorMessage: null, responses: [{name: b, partitions: [{errorMessage: null}]}]}
- step: It has moved there
  0: {topics: [{
    name: b, topicId: <id>,
    partitions: [{leaderId: 2, leaderEpoch: 2, replicaNodes: [2], isrNodes: [2], eligibleLeaderReplicas: [], lastKnownElr: []}],
    topicAuthorizedOperations: 3576,
  }]}
- step: The broker that it has left knows nothing of its offsets
  1-11: {topics: [{name: b, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: A partition grows by a replica that is away
  0: {errorMessage: null, responses: [{name: a, partitions: [{errorMessage: null}]}]}
- step: The reassignments end when it is back
  0: {topics: [{
    name: a, topicId: <id>,
    partitions: [
      {leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1], isrNodes: [1, 3], eligibleLeaderReplicas: [], lastKnownElr: []},
      {partitionIndex: 1, leaderId: 2, leaderEpoch: 1, replicaNodes: [2, 1], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: []},
    ],
    topicAuthorizedOperations: 3576,
  }]}
- step: Nothing is being reassigned
  0: {errorMessage: null}
