# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $first, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A session by its id
  13: {
    sessionId: $s13, responses: [{topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  14: {
    sessionId: $s14, responses: [{topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  15: {
    sessionId: $s15, responses: [{topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  16: {
    sessionId: $s16, responses: [{topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  17: {
    sessionId: $s17, responses: [{topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  18: {
    sessionId: $s18, responses: [{topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
- step: A session by its name
  7: {sessionId: $s7, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  8: {sessionId: $s8, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  9: {sessionId: $s9, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  10: {sessionId: $s10, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  11: {sessionId: $s11, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  12: {sessionId: $s12, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: A session that also has a topic which does not exist
  7: {
    sessionId: $m7,
    responses: [
      {topic: later, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]},
      {topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]},
    ],
  }
  12: {
    sessionId: $m12,
    responses: [
      {topic: later, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]},
      {topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]},
    ],
  }
  13: {
    sessionId: $m13,
    responses: [
      {topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]},
      {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]},
    ],
  }
  18: {
    sessionId: $m18,
    responses: [
      {topicId: $first, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]},
      {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]},
    ],
  }
- step: The topic is deleted
  5: {responses: [{name: t}]}
- step: The session tells that it is gone
  7: {sessionId: $s7, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  8: {sessionId: $s8, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  9: {sessionId: $s9, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  10: {sessionId: $s10, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  11: {sessionId: $s11, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  12: {sessionId: $s12, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  13: {sessionId: $s13, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  14: {sessionId: $s14, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  15: {sessionId: $s15, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  16: {sessionId: $s16, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  17: {sessionId: $s17, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  18: {sessionId: $s18, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
- step: The session tells it again
  7: {sessionId: $s7, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  8: {sessionId: $s8, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  9: {sessionId: $s9, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  10: {sessionId: $s10, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  11: {sessionId: $s11, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  12: {sessionId: $s12, responses: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  13: {sessionId: $s13, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  14: {sessionId: $s14, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  15: {sessionId: $s15, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  16: {sessionId: $s16, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  17: {sessionId: $s17, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
  18: {sessionId: $s18, responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}]}
- step: "Another topic has its name, and there is one more"
  4: {topics: [{name: later, errorMessage: null}, {name: t, errorMessage: null}]}
- step: The new id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: later, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t, topicId: $second, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Their leader is ready
  7: {topics: [{name: later, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The session tells the two topics apart by their ids
  7: {sessionId: $s7, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  8: {sessionId: $s8, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  9: {sessionId: $s9, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  10: {sessionId: $s10, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  11: {sessionId: $s11, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  12: {sessionId: $s12, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13: {
    sessionId: $s13,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  17: {
    sessionId: $s17,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  18: {
    sessionId: $s18,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
- step: The old id once more
  13: {
    sessionId: $s13,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  17: {
    sessionId: $s17,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  18: {
    sessionId: $s18,
    responses: [{topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
- step: The new id takes its place
  13: {
    sessionId: $s13, responses: [{topicId: $second, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  14: {
    sessionId: $s14, responses: [{topicId: $second, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  15: {
    sessionId: $s15, responses: [{topicId: $second, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  16: {
    sessionId: $s16, responses: [{topicId: $second, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  17: {
    sessionId: $s17, responses: [{topicId: $second, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
  18: {
    sessionId: $s18, responses: [{topicId: $second, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
- step: Nothing is new after that
  13: {sessionId: $s13}
  14: {sessionId: $s14}
  15: {sessionId: $s15}
  16: {sessionId: $s16}
  17: {sessionId: $s17}
  18: {sessionId: $s18}
- step: "What did not exist comes by its name, but not by another id"
  7: {sessionId: $m7, responses: [{topic: later, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  12: {sessionId: $m12, responses: [{topic: later, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13: {
    sessionId: $m13,
    responses: [
      {topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]},
      {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]},
    ],
  }
  18: {
    sessionId: $m18,
    responses: [
      {topicId: $first, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]},
      {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]},
    ],
  }
- step: The old id without a session
  13-18: {responses: [{topicId: $first, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]}]}
