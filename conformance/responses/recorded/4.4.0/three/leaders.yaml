# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose first replica is node 2
  4: {topics: [{name: t, errorMessage: null}]}
- step: Node 2 leads
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: <id>, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3, 1], isrNodes: [1, 2, 3]}]}],
  }
- step: Node 3 leads
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{name: t, topicId: <id>, partitions: [{leaderId: 3, leaderEpoch: 1, replicaNodes: [2, 3, 1], isrNodes: [1, 3], offlineReplicas: [2]}]}],
  }
- step: Node 2 is in sync again
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: <id>, partitions: [{leaderId: 3, leaderEpoch: 1, replicaNodes: [2, 3, 1], isrNodes: [1, 2, 3]}]}],
  }
