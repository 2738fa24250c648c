# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic that node 2 leads
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [2], isrNodes: [2]}]}],
  }
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A session by its id
  13: {sessionId: $s13, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  14: {sessionId: $s14, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  15: {sessionId: $s15, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  16: {sessionId: $s16, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  17: {sessionId: $s17, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  18: {sessionId: $s18, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: A session by its name
  12: {sessionId: $s12, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: The topic is deleted
  5: {responses: [{name: t}]}
- step: "Another topic has its name, and another broker has that"
  4: {topics: [{name: t, errorMessage: null}]}
- step: The first broker has heard of it
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: <id>, partitions: [{leaderId: 3, leaderEpoch: 0, replicaNodes: [3], isrNodes: [3]}]}],
  }
- step: Sessions by its first id
  13: {
    sessionId: $s13,
    responses: [{topicId: $id, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $id, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $id, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderId: 3, leaderEpoch: 0}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 3, host: <host>, port: <port>, rack: r3}],
  }
  17: {
    sessionId: $s17,
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderId: 3, leaderEpoch: 0}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 3, host: <host>, port: <port>, rack: r3}],
  }
  18: {
    sessionId: $s18,
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderId: 3, leaderEpoch: 0}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 3, host: <host>, port: <port>, rack: r3}],
  }
- step: Who goes by the name learns that the partition is elsewhere
  12: {
    sessionId: $s12,
    responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
