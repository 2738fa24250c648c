# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Two records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: An offset above the end
  4-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: An offset below zero
  4-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A topic that does not exist
  4-12: {responses: [{topic: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  13-18: {responses: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]}]}
- step: The id that stands for no topic
  13-18: {responses: [{partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]}]}
- step: The id of the cluster's metadata
  13-18: {responses: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]}]}
- step: The name of the cluster's metadata
  4-12: {responses: [{topic: __cluster_metadata, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
- step: An empty name and one that no topic may have
  4,12: {responses: [
    {partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]},
    {topic: a b, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]},
  ]}
- step: Partitions that the topic does not have
  4-12: {responses: [{
    topic: t,
    partitions: [
      {partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
      {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
    ],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [
      {partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
      {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
    ],
  }]}
- step: A partition that is missing beside one that is there
  4: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 2, lastStableOffset: 2, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]},
      {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
    ],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]},
      {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
    ],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [
      {highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]},
      {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
    ],
  }]}
- step: A leader epoch that is yet to come
  9-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A leader epoch below all others
  9-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a, b]}]}],
  }]}
- step: "A leader epoch that is yet to come, and an offset above the end"
  9-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: What was read last has an epoch that is yet to come
  12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: What was read last goes further than its epoch
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
- step: An isolation level that does not exist
  4-6: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, highWatermark: -1, records: []}]}]}
  7-12: {errorCode: UNKNOWN_SERVER_ERROR, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, highWatermark: -1, records: []}]}]}
  13-18: {errorCode: UNKNOWN_SERVER_ERROR}
- step: A replica that is not assigned
  4-12: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-14: {responses: [{topicId: $id, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: "A replica that is not assigned, with its epoch"
  15: {responses: [{topicId: $id, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {responses: [{
    topicId: $id,
    partitions: [{
      errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderId: 1, leaderEpoch: 0}, abortedTransactions: null, records: [],
    }],
  }]}
- step: "A replica that is not assigned, and knows who leads"
  9-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-14: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A replica that is not assigned and asks for a topic that does not exist
  12: {responses: [{topic: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  13-14: {responses: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]}]}
- step: Its topic is deleted
  5: {responses: [{name: t}]}
- step: It is unknown from then on
  4-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]}]}
