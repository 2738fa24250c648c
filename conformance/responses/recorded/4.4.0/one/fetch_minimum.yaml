# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: A batch
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A batch for the other partition
  9: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: "The first batch counts whole, despite its limit"
  12: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
      {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
- step: The batch of the second partition does not
  12: {
    waited: true,
    responses: [{
      topic: t,
      partitions: [
        {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
        {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
- step: Both count within their limits
  12: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
      {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]},
    ],
  }]}
- step: One more byte is not there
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
- step: A fetch waits with small limits
  12: {
    waited: true,
    responses: [{
      topic: t,
      partitions: [
        {highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 1, records: [c]}]},
        {partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
- step: A later batch counts only up to the limit
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
