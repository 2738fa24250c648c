# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "Topics, two of them compacted"
  4: {topics: [{name: both, errorMessage: null}, {name: compacted, errorMessage: null}, {name: t, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: both, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: compacted, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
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
    {name: both, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: compacted, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]},
  ]}
- step: A batch of three records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: More records
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: Records with keys
  9: {responses: [{name: both, partitionResponses: [{logStartOffset: 0}]}, {name: compacted, partitionResponses: [{logStartOffset: 0}]}]}
- step: "Up to the start, nothing goes"
  0-2: {topics: [{name: t, partitions: [{}]}]}
- step: One more with each version
  0: {topics: [{name: t, partitions: [{}]}]}
  1: {topics: [{name: t, partitions: [{lowWatermark: 1}]}]}
  2: {topics: [{name: t, partitions: [{lowWatermark: 2}]}]}
- step: What is left begins within a batch
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 9, lastStableOffset: 9, logStartOffset: 2, abortedTransactions: null, records: [{offset: 0, records: [a, b, c]}]}],
  }]}
- step: "Below the start, nothing comes back"
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 2}]}]}
- step: More than there is
  0-2: {topics: [{name: t, partitions: [{lowWatermark: -1, errorCode: OFFSET_OUT_OF_RANGE}]}]}
- step: Less than minus one
  0-2: {topics: [{name: t, partitions: [{lowWatermark: -1, errorCode: OFFSET_OUT_OF_RANGE}]}]}
- step: Partitions and topics that do not exist
  0-2: {topics: [
    {name: missing, partitions: [{lowWatermark: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {
      name: t,
      partitions: [
        {partitionIndex: -1, lowWatermark: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION},
        {partitionIndex: 2, lowWatermark: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION},
      ],
    },
    {partitions: [{lowWatermark: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
- step: One that exists beside one that does not
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 3}, {partitionIndex: 2, lowWatermark: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: A compacted topic keeps its records
  0-2: {topics: [{name: compacted, partitions: [{lowWatermark: -1, errorCode: POLICY_VIOLATION}]}]}
- step: One that is also deleted from does not
  0-2: {topics: [{name: both, partitions: [{lowWatermark: 1}]}]}
- step: The same partition twice
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 5}]}]}
- step: The same topic twice
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 6}, {partitionIndex: 1}]}]}
- step: No topics
  0-2: {}
- step: A topic without partitions
  0-2: {}
- step: Without time for it
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 7}]}]}
- step: All of them
  0-2: {topics: [{name: t, partitions: [{lowWatermark: 9}, {partitionIndex: 1}]}]}
- step: Nothing is left
  12: {responses: [{topic: t, partitions: [{highWatermark: 9, lastStableOffset: 9, logStartOffset: 9, abortedTransactions: null, records: []}]}]}
- step: The start and the end are the same
  7: {topics: [{name: t, partitions: [{offset: 9, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: A topic of the brokers themselves
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It keeps its records
  0-2: {topics: [{name: __consumer_offsets, partitions: [{lowWatermark: -1, errorCode: INVALID_TOPIC_EXCEPTION}]}]}
