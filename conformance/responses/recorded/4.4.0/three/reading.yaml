# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic that node 2 leads
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its replicas are in sync
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 2, leaderEpoch: 0, replicaNodes: [2, 3], isrNodes: [2, 3]}]}],
  }
- step: A record
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: The follower learns that it is committed
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: A follower gives records to consumers that may read from any replica
  4-10: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: A follower knows the leader's epoch
  9-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: "A follower has an end, too"
  11-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A consumer in the follower's rack is sent there
  4: {responses: [{topic: t, partitions: [{highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  5-10: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 3, records: []}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 3, records: []}],
  }]}
- step: "At the end of the log, too"
  11: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 3, records: []}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 3, records: []}],
  }]}
- step: Not in the leader's own rack
  11: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: Nor in one without a replica
  11: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: Nor in one that nobody has
  11: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: Nor above the end of the log
  11: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13,18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: An epoch that is yet to come is told first
  11: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13,18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: What was read last is for the follower to judge
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 3, records: []}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, preferredReadReplica: 3, records: []}],
  }]}
- step: Who has no replica says who leads
  4-12: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $id, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: A partition that nobody has
  4-12: {responses: [{topic: t, partitions: [{partitionIndex: 4, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{partitionIndex: 4, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
- step: Followers take no records
  9: {responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {
    responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
  13: {
    responses: [{
      topicId: $id, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: Nor does a broker without a replica
  9: {responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {
    responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
  13: {
    responses: [{
      topicId: $id, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: Offsets are the leader's business
  1-11: {topics: [{name: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: And not that of a broker without a replica
  1-11: {topics: [{name: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: For debugging a follower tells them
  1: {topics: [{name: t, partitions: [{offset: 1}]}]}
  4,10: {topics: [{name: t, partitions: [{offset: 1, leaderEpoch: 0}]}]}
- step: Only the leader knows where epochs end
  2-4: {topics: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: A broker without a replica knows nothing of epochs
  2-4: {topics: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: Only the leader deletes records
  0-2: {topics: [{name: t, partitions: [{lowWatermark: -1, errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: A broker without a replica cannot delete them
  0-2: {topics: [{name: t, partitions: [{lowWatermark: -1, errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: The leader deletes them everywhere
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 1}]}]}
- step: "What the follower has deleted, it cannot give"
  11: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13,18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: The follower leads
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 3, host: <host>, port: <port>, rack: r3}], clusterId: <cluster>,
    controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 3, leaderEpoch: 1, replicaNodes: [2, 3], isrNodes: [3], offlineReplicas: [2]}]}],
  }
- step: It is ready to lead
  7: {topics: [{name: t, partitions: [{offset: 1, leaderEpoch: 1}]}]}
- step: An epoch that is over
  9-12: {responses: [{topic: t, partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $id, partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, currentLeader: {leaderId: 3, leaderEpoch: 1}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 3, host: <host>, port: <port>, rack: r3}],
  }
- step: Offsets for an epoch that is over
  4-10: {topics: [{name: t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: "The end of an epoch, for one that is over"
  2-4: {topics: [{topic: t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: A record of the new epoch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 1}]}]}
- step: Where the old epoch ended
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 1}]}]}
- step: What the old epoch wrote further on is gone
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 1, divergingEpoch: {epoch: 0, endOffset: 1}, abortedTransactions: null, records: [],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 1, divergingEpoch: {epoch: 0, endOffset: 1}, abortedTransactions: null, records: [],
    }],
  }]}
