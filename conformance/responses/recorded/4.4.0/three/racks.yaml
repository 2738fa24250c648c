# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "A topic that node 1 leads, with a replica on node 2"
  4: {topics: [{name: t, errorMessage: null}]}
- step: Racks are told with the brokers
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 2, host: <host>, port: <port>}, {nodeId: 3, host: <host>, port: <port>}],
    topics: [{name: t, partitions: [{leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]}],
  }
  1: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    controllerId: <broker>, topics: [{name: t, partitions: [{leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]}],
  }
  2-6: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>, topics: [{name: t, partitions: [{leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]}],
  }
  7-9: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2], isrNodes: [1, 2]}]}],
  }
  10-13: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2], isrNodes: [1, 2]}]}],
  }
- step: "Racks are told with the cluster, too"
  0-2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3},
    ],
  }
- step: The topic's id
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2], isrNodes: [1, 2]}]}],
  }
- step: The leader is ready
  9: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Records that both replicas have
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: The follower knows that they are committed
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: A consumer in the follower's rack is sent to it
  4: {responses: [{
    topic: t, partitions: [{highWatermark: 2, lastStableOffset: 2, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  5-10: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 2, records: []}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 2, records: []}],
  }]}
- step: "A consumer at the end of the log is sent there, too"
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 2, records: []}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 2, records: []}],
  }]}
- step: The follower serves it
  4-10: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: "The follower serves others, too"
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: A consumer in the leader's rack stays
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: A consumer in a rack without a replica stays
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: A consumer in no rack stays
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: "A consumer behind the end of the log is told so, whatever its rack"
  11-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: The follower is not in sync
  0: {topics: [{
    name: t, topicId: $id,
    partitions: [{
      leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [2],
    }],
    topicAuthorizedOperations: 3576,
  }]}
- step: Nobody is sent to a follower that is away
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
