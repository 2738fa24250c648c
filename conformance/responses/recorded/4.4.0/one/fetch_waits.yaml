# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Two topics
  4: {topics: [{name: gone, errorMessage: null}, {name: t, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: gone, topicId: $gone, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {
        name: t, topicId: $id,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: Their leader is ready
  7: {topics: [
    {name: gone, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]},
  ]}
- step: Without records it takes all the time that it has
  4: {waited: true, responses: [{topic: t, partitions: [{lastStableOffset: 0, abortedTransactions: null, records: []}]}]}
  12: {waited: true, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13,18: {waited: true, responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: It need not wait for zero bytes
  4: {responses: [{topic: t, partitions: [{lastStableOffset: 0, abortedTransactions: null, records: []}]}]}
  12: {responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13,18: {responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: Nor for less than zero
  4: {responses: [{topic: t, partitions: [{lastStableOffset: 0, abortedTransactions: null, records: []}]}]}
  18: {responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: Less than no time is none
  4: {responses: [{topic: t, partitions: [{lastStableOffset: 0, abortedTransactions: null, records: []}]}]}
  18: {responses: [{topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: A partition that does not exist does not end the wait for others
  4: {
    waited: true,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
      ],
    }],
  }
  12: {
    waited: true,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
      ],
    }],
  }
  13,18: {
    waited: true,
    responses: [{
      topicId: $id,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []},
      ],
    }],
  }
- step: Nor does a topic that does not exist
  4: {
    waited: true,
    responses: [
      {topic: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]},
      {topic: t, partitions: [{lastStableOffset: 0, abortedTransactions: null, records: []}]},
    ],
  }
  12: {
    waited: true,
    responses: [
      {topic: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]},
      {topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]},
    ],
  }
  13,18: {
    waited: true,
    responses: [
      {topicId: $id, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]},
      {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, highWatermark: -1, records: []}]},
    ],
  }
- step: An offset out of range ends it
  4: {responses: [{
    topic: t,
    partitions: [
      {lastStableOffset: 0, abortedTransactions: null, records: []},
      {partitionIndex: 1, errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []},
    ],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [
      {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      {partitionIndex: 1, errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []},
    ],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [
      {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      {partitionIndex: 1, errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []},
    ],
  }]}
- step: A fetch waits for a record
  18: {responses: [{
    topicId: $id,
    partitions: [
      {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
      {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
- step: Another one waits for two batches
  12: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
      {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]},
    ],
  }]}
- step: The record comes
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: Another record comes to the other partition
  9: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: There are not as many bytes as it wants
  4: {
    waited: true,
    responses: [{
      topic: t,
      partitions: [
        {highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
        {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [b]}]},
      ],
    }],
  }
  12: {
    waited: true,
    responses: [{
      topic: t,
      partitions: [
        {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
        {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]},
      ],
    }],
  }
  13,18: {
    waited: true,
    responses: [{
      topicId: $id,
      partitions: [
        {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
        {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]},
      ],
    }],
  }
- step: It wants more than its limits allow
  4: {responses: [{topic: t, partitions: [{highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: It wants more than its partition's limit allows
  4: {responses: [{topic: t, partitions: [{highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: "From within a batch, whose bytes all count"
  4: {responses: [{topic: t, partitions: [{highWatermark: 1, lastStableOffset: 1, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: Bytes wait for a topic by its name
  12: {responses: [{topic: gone, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: Bytes wait for a topic by its id
  18: {responses: [{topicId: $gone, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: The topic is deleted
  5: {responses: [{name: gone}]}
