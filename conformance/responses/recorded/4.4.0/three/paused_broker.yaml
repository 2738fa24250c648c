# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics that node 3 leads and follows
  4: {topics: [{name: followed, errorMessage: null}, {name: led, errorMessage: null}]}
- step: The topics have ids
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: followed, topicId: $followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
      {name: led, topicId: $led, partitions: [{leaderId: 3, leaderEpoch: 0, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
- step: One leader is ready
  9: {topics: [{name: followed, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The other leader is ready
  9: {topics: [{name: led, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record for the topic that node 3 leads
  9: {responses: [{name: led, partitionResponses: [{logStartOffset: 0}]}]}
- step: A record for the topic that it follows
  9: {responses: [{name: followed, partitionResponses: [{logStartOffset: 0}]}]}
- step: A record waits in vain for the replica that stands still
  9: {responses: [{name: followed, partitionResponses: [{errorCode: REQUEST_TIMED_OUT, baseOffset: 1, logStartOffset: 0}]}]}
- step: A record waits until the replica counts no longer
  9: {responses: [{name: followed, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Another broker leads
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 2, host: <host>, port: <port>}],
    topics: [
      {name: followed, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: led, partitions: [{errorCode: REPLICA_NOT_AVAILABLE, leaderId: 1, replicaNodes: [1, 2], isrNodes: [1, 2]}]},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2]}]},
    ],
  }
  2-4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2]}]},
    ],
  }
  5-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
      {name: led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
    ],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [
      {name: followed, topicId: $followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1], offlineReplicas: [3]}]},
      {name: led, topicId: $led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2], offlineReplicas: [3]}]},
    ],
  }
- step: The new leader takes a record
  9: {responses: [{name: led, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The cluster goes on without node 3
  0-1: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [{brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2}],
  }
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3, isFenced: true},
    ],
  }
- step: It is back in sync
  0: {topics: [
    {
      name: followed, topicId: $followed,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: led, topicId: $led,
      partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: It knows that it leads no longer
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}, {nodeId: 2, host: <host>, port: <port>}, {nodeId: 3, host: <host>, port: <port>}],
    topics: [
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
  1: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
  2-6: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
      {name: led, partitions: [{leaderId: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
  7-9: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
      {name: led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
  10-13: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: followed, topicId: $followed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 3], isrNodes: [1, 3]}]},
      {name: led, topicId: $led, partitions: [{leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]},
    ],
  }
- step: It takes no records as the old leader
  3-9: {responses: [{name: led, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {
    responses: [{name: led, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 1, leaderEpoch: 1}}]}],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: <port>, rack: r1}],
  }
  13: {
    responses: [{
      topicId: $led, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 1, leaderEpoch: 1}}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: <port>, rack: r1}],
  }
- step: It has what the new leader has
  11-12: {responses: [{
    topic: led,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, leaderEpoch: 1, records: [b]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $led,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, leaderEpoch: 1, records: [b]}],
    }],
  }]}
- step: It has what it missed as a follower
  11-12: {responses: [{
    topic: followed,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, records: [b]}, {offset: 2, records: [c]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $followed,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, records: [b]}, {offset: 2, records: [c]}],
    }],
  }]}
- step: It is elected again
  2: {replicaElectionResults: [{topic: led, partitionResult: [{errorMessage: null}]}]}
- step: It leads again
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: led, topicId: $led, partitions: [{leaderId: 3, leaderEpoch: 2, replicaNodes: [3, 1, 2], isrNodes: [1, 2, 3]}]}],
  }
