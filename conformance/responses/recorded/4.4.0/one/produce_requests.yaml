# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "A topic, t"
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: t is led
  7: {topics: [{
    name: t,
    partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}, {partitionIndex: 2, offset: 0, leaderEpoch: 0}],
  }]}
- step: The leader acknowledges
  3: {responses: [{name: t, partitionResponses: [{}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: All replicas acknowledge
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 11}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 12}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: Two acknowledgements
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
- step: A negative number of acknowledgements
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
- step: The largest number of acknowledgements
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
- step: Nobody acknowledges
  3-13: nothing
- step: Nobody acknowledges a damaged batch
  3,9,13: closed
- step: Nobody acknowledges for a partition that does not exist
  3,9,13: closed
- step: Nobody acknowledges a gap
  3: nothing
- step: Nobody acknowledges what is out of order
  3,9,13: closed
- step: A partition that does not exist
  3-12: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: A negative partition
  3-12: {responses: [{name: t, partitionResponses: [{index: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: "A partition that does not exist, with a bad number of acknowledgements"
  3,9: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: "A damaged batch, with a bad number of acknowledgements"
  3,9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_REQUIRED_ACKS, baseOffset: -1}]}]}
- step: "Two batches, with a bad number of acknowledgements"
  3,9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A topic that does not exist
  3-12: {responses: [{name: missing, partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: <id>, partitionResponses: [{errorCode: UNKNOWN_TOPIC_ID, baseOffset: -1}]}]}
- step: "An empty name, or no id"
  3-12: {responses: [{partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{partitionResponses: [{errorCode: UNKNOWN_TOPIC_ID, baseOffset: -1}]}]}
- step: A name that cannot be
  3,9,12: {responses: [{name: a/b, partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: No topics
  3-13: {}
- step: "No topics, and no acknowledgement"
  3,9,13: nothing
- step: "No topics, and a bad number of acknowledgements"
  3,9,13: {}
- step: A topic without partitions
  3-13: {}
- step: Three partitions
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 34}, {index: 1}, {index: 2}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 35}, {index: 1, baseOffset: 1}, {index: 2, baseOffset: 1}]}]}
  5: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 36, logStartOffset: 0}, {index: 1, baseOffset: 2, logStartOffset: 0}, {index: 2, baseOffset: 2, logStartOffset: 0},
    ],
  }]}
  6: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 37, logStartOffset: 0}, {index: 1, baseOffset: 3, logStartOffset: 0}, {index: 2, baseOffset: 3, logStartOffset: 0},
    ],
  }]}
  7: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 38, logStartOffset: 0}, {index: 1, baseOffset: 4, logStartOffset: 0}, {index: 2, baseOffset: 4, logStartOffset: 0},
    ],
  }]}
  8: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 39, logStartOffset: 0}, {index: 1, baseOffset: 5, logStartOffset: 0}, {index: 2, baseOffset: 5, logStartOffset: 0},
    ],
  }]}
  9: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 40, logStartOffset: 0}, {index: 1, baseOffset: 6, logStartOffset: 0}, {index: 2, baseOffset: 6, logStartOffset: 0},
    ],
  }]}
  10: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 41, logStartOffset: 0}, {index: 1, baseOffset: 7, logStartOffset: 0}, {index: 2, baseOffset: 7, logStartOffset: 0},
    ],
  }]}
  11: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 42, logStartOffset: 0}, {index: 1, baseOffset: 8, logStartOffset: 0}, {index: 2, baseOffset: 8, logStartOffset: 0},
    ],
  }]}
  12: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 43, logStartOffset: 0}, {index: 1, baseOffset: 9, logStartOffset: 0}, {index: 2, baseOffset: 9, logStartOffset: 0},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {baseOffset: 44, logStartOffset: 0}, {index: 1, baseOffset: 10, logStartOffset: 0}, {index: 2, baseOffset: 10, logStartOffset: 0},
    ],
  }]}
- step: "Three partitions, and one of them does not exist"
  3: {responses: [{
    name: t,
    partitionResponses: [{index: 1, baseOffset: 11}, {index: 2, baseOffset: 11}, {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}],
  }]}
  4: {responses: [{
    name: t,
    partitionResponses: [{index: 1, baseOffset: 12}, {index: 2, baseOffset: 12}, {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}],
  }]}
  5: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 13, logStartOffset: 0}, {index: 2, baseOffset: 13, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  6: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 14, logStartOffset: 0}, {index: 2, baseOffset: 14, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  7: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 15, logStartOffset: 0}, {index: 2, baseOffset: 15, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  8: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 16, logStartOffset: 0}, {index: 2, baseOffset: 16, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  9: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 17, logStartOffset: 0}, {index: 2, baseOffset: 17, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  10: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 18, logStartOffset: 0}, {index: 2, baseOffset: 18, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  11: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 19, logStartOffset: 0}, {index: 2, baseOffset: 19, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  12: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, baseOffset: 20, logStartOffset: 0}, {index: 2, baseOffset: 20, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {index: 1, baseOffset: 21, logStartOffset: 0}, {index: 2, baseOffset: 21, logStartOffset: 0},
      {index: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
    ],
  }]}
- step: "Three partitions, and one batch is damaged"
  3: {responses: [{
    name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 22}, {index: 2, baseOffset: 22}],
  }]}
  4: {responses: [{
    name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 23}, {index: 2, baseOffset: 23}],
  }]}
  5: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 24, logStartOffset: 0}, {index: 2, baseOffset: 24, logStartOffset: 0},
    ],
  }]}
  6: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 25, logStartOffset: 0}, {index: 2, baseOffset: 25, logStartOffset: 0},
    ],
  }]}
  7: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 26, logStartOffset: 0}, {index: 2, baseOffset: 26, logStartOffset: 0},
    ],
  }]}
  8: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 27, logStartOffset: 0}, {index: 2, baseOffset: 27, logStartOffset: 0},
    ],
  }]}
  9: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 28, logStartOffset: 0}, {index: 2, baseOffset: 28, logStartOffset: 0},
    ],
  }]}
  10: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 29, logStartOffset: 0}, {index: 2, baseOffset: 29, logStartOffset: 0},
    ],
  }]}
  11: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 30, logStartOffset: 0}, {index: 2, baseOffset: 30, logStartOffset: 0},
    ],
  }]}
  12: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 31, logStartOffset: 0}, {index: 2, baseOffset: 31, logStartOffset: 0},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, baseOffset: 32, logStartOffset: 0}, {index: 2, baseOffset: 32, logStartOffset: 0},
    ],
  }]}
- step: "Three partitions, and one batch has an impossible magic"
  3-7: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1}, {index: 1, errorCode: CORRUPT_MESSAGE, baseOffset: -1},
      {index: 2, errorCode: CORRUPT_MESSAGE, baseOffset: -1},
    ],
  }]}
  8-12: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>},
      {index: 1, errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>},
      {index: 2, errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>},
      {index: 1, errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>},
      {index: 2, errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>},
    ],
  }]}
- step: "Three partitions, and one batch is transactional"
  3-12: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1},
      {index: 1, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1},
      {index: 2, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1},
      {index: 1, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1},
      {index: 2, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1},
    ],
  }]}
- step: "Three partitions, and one batch has an unknown codec"
  3-6: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}, {index: 1, errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1},
      {index: 2, errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1},
    ],
  }]}
  7: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 33, logStartOffset: 0},
      {index: 2, baseOffset: 33, logStartOffset: 0},
    ],
  }]}
  8: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 34, logStartOffset: 0},
      {index: 2, baseOffset: 34, logStartOffset: 0},
    ],
  }]}
  9: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 35, logStartOffset: 0},
      {index: 2, baseOffset: 35, logStartOffset: 0},
    ],
  }]}
  10: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 36, logStartOffset: 0},
      {index: 2, baseOffset: 36, logStartOffset: 0},
    ],
  }]}
  11: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 37, logStartOffset: 0},
      {index: 2, baseOffset: 37, logStartOffset: 0},
    ],
  }]}
  12: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 38, logStartOffset: 0},
      {index: 2, baseOffset: 38, logStartOffset: 0},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}, {index: 1, baseOffset: 39, logStartOffset: 0},
      {index: 2, baseOffset: 39, logStartOffset: 0},
    ],
  }]}
- step: "Three partitions, and one batch has zstd"
  3: {responses: [{
    name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}, {index: 1, baseOffset: 40}, {index: 2, baseOffset: 40}],
  }]}
  4: {responses: [{
    name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}, {index: 1, baseOffset: 41}, {index: 2, baseOffset: 41}],
  }]}
  5: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}, {index: 1, baseOffset: 42, logStartOffset: 0},
      {index: 2, baseOffset: 42, logStartOffset: 0},
    ],
  }]}
  6: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}, {index: 1, baseOffset: 43, logStartOffset: 0},
      {index: 2, baseOffset: 43, logStartOffset: 0},
    ],
  }]}
  7: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 45, logStartOffset: 0}, {index: 1, baseOffset: 44, logStartOffset: 0}, {index: 2, baseOffset: 44, logStartOffset: 0},
    ],
  }]}
  8: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 46, logStartOffset: 0}, {index: 1, baseOffset: 45, logStartOffset: 0}, {index: 2, baseOffset: 45, logStartOffset: 0},
    ],
  }]}
  9: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 47, logStartOffset: 0}, {index: 1, baseOffset: 46, logStartOffset: 0}, {index: 2, baseOffset: 46, logStartOffset: 0},
    ],
  }]}
  10: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 48, logStartOffset: 0}, {index: 1, baseOffset: 47, logStartOffset: 0}, {index: 2, baseOffset: 47, logStartOffset: 0},
    ],
  }]}
  11: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 49, logStartOffset: 0}, {index: 1, baseOffset: 48, logStartOffset: 0}, {index: 2, baseOffset: 48, logStartOffset: 0},
    ],
  }]}
  12: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 50, logStartOffset: 0}, {index: 1, baseOffset: 49, logStartOffset: 0}, {index: 2, baseOffset: 49, logStartOffset: 0},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {baseOffset: 51, logStartOffset: 0}, {index: 1, baseOffset: 50, logStartOffset: 0}, {index: 2, baseOffset: 50, logStartOffset: 0},
    ],
  }]}
- step: The same partition twice
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 52}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 53}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 54, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 55, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 56, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 57, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 58, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 59, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 60, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 61, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 62, logStartOffset: 0}]}]}
- step: The same topic twice
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 63}, {index: 1, baseOffset: 51}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 64}, {index: 1, baseOffset: 52}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 65, logStartOffset: 0}, {index: 1, baseOffset: 53, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 66, logStartOffset: 0}, {index: 1, baseOffset: 54, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 67, logStartOffset: 0}, {index: 1, baseOffset: 55, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 68, logStartOffset: 0}, {index: 1, baseOffset: 56, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 69, logStartOffset: 0}, {index: 1, baseOffset: 57, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 70, logStartOffset: 0}, {index: 1, baseOffset: 58, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 71, logStartOffset: 0}, {index: 1, baseOffset: 59, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 72, logStartOffset: 0}, {index: 1, baseOffset: 60, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 73, logStartOffset: 0}, {index: 1, baseOffset: 61, logStartOffset: 0}]}]}
- step: The same topic and partition twice
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 74}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 75}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 76, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 77, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 78, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 79, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 80, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 81, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 82, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 83, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 84, logStartOffset: 0}]}]}
- step: No time to wait
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 85}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 86, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 87, logStartOffset: 0}]}]}
- step: A negative time to wait
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 88}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 89, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 90, logStartOffset: 0}]}]}
- step: "A topic, careful"
  4: {topics: [{name: careful, errorMessage: null}]}
- step: The id of careful
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: careful, topicId: $careful, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: careful is led
  7: {topics: [{name: careful, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Too few replicas for all to acknowledge
  3: {responses: [{name: careful, partitionResponses: [{}]}]}
  4: {responses: [{name: careful, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: careful, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: careful, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: careful, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: careful, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: careful, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: careful, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: careful, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: careful, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $careful, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: Enough for the leader to acknowledge
  3: {responses: [{name: careful, partitionResponses: [{baseOffset: 11}]}]}
  4: {responses: [{name: careful, partitionResponses: [{baseOffset: 12}]}]}
  5: {responses: [{name: careful, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  6: {responses: [{name: careful, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  7: {responses: [{name: careful, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
  8: {responses: [{name: careful, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  9: {responses: [{name: careful, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  10: {responses: [{name: careful, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
  11: {responses: [{name: careful, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  12: {responses: [{name: careful, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $careful, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: Too few replicas for a damaged batch
  3,9: {responses: [{name: careful, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $careful, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: Too few replicas for a control batch
  3: {responses: [{name: careful, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: careful, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $careful, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Too few replicas for two batches
  3,9: {responses: [{name: careful, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $careful, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Too few replicas for a producer that is out of order
  3: {responses: [{name: careful, partitionResponses: [{baseOffset: 22}]}]}
  9: {responses: [{name: careful, partitionResponses: [{baseOffset: 22, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $careful, partitionResponses: [{baseOffset: 22, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A topic with a deleted start
  2: {topics: [{name: t, partitions: [{lowWatermark: 3}]}]}
- step: The answer says where the log starts
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 91}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 92}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 93, logStartOffset: 3}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 94, logStartOffset: 3}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 95, logStartOffset: 3}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 96, logStartOffset: 3}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 97, logStartOffset: 3}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 98, logStartOffset: 3}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 99, logStartOffset: 3}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 100, logStartOffset: 3}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 101, logStartOffset: 3}]}]}
- step: "It says so of a batch that is refused, too"
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 3}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 3}]}]}
- step: It does not say so of a damaged batch
  3,9: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: It says so of a batch that is out of order
  3: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 3}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 3}]}]}
- step: "A group has offsets, which are in a topic of the brokers"
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: The id of the topic of offsets
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, topicId: $offsets, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: The topic of offsets takes nothing from clients
  3-12: {responses: [{name: __consumer_offsets, partitionResponses: [{errorCode: INVALID_TOPIC_EXCEPTION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $offsets, partitionResponses: [{errorCode: INVALID_TOPIC_EXCEPTION, baseOffset: -1}]}]}
- step: The topic of offsets takes no damaged batch either
  3,9: {responses: [{name: __consumer_offsets, partitionResponses: [{errorCode: INVALID_TOPIC_EXCEPTION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $offsets, partitionResponses: [{errorCode: INVALID_TOPIC_EXCEPTION, baseOffset: -1}]}]}
- step: "The topic of transactions, which does not exist"
  3,9: {responses: [{name: __transaction_state, partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: <id>, partitionResponses: [{errorCode: UNKNOWN_TOPIC_ID, baseOffset: -1}]}]}
- step: The topic is deleted
  5: {responses: [{name: t}]}
- step: It is gone
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t}],
  }
- step: A topic that was deleted
  3,9: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: UNKNOWN_TOPIC_ID, baseOffset: -1}]}]}
