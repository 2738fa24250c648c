# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: Sessions by its first id
  13: {
    sessionId: $s13,
    responses: [{topicId: $id, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $id, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $id, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{topicId: $id, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  17: {
    sessionId: $s17,
    responses: [{topicId: $id, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
  18: {
    sessionId: $s18,
    responses: [{topicId: $id, partitions: [{errorCode: INCONSISTENT_TOPIC_ID, highWatermark: -1, abortedTransactions: null, records: []}]}],
  }
