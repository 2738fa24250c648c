# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with two partitions
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $id,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: A batch of two records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A compressed batch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: The last batch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: "All of it, with zstd in every version"
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, abortedTransactions: null,
      records: [
        {offset: 0, records: [a, b]}, {offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]},
        {offset: 4, records: [e]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [a, b]}, {offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]},
        {offset: 4, records: [e]},
      ],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [a, b]}, {offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]},
        {offset: 4, records: [e]},
      ],
    }],
  }]}
- step: "From within a batch, which comes whole"
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, abortedTransactions: null,
      records: [{offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]}, {offset: 4, records: [e]}],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]}, {offset: 4, records: [e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]}, {offset: 4, records: [e]}],
    }],
  }]}
- step: "Only committed transactions, of which there are none open"
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, records: [{offset: 4, records: [e]}]}]}]}
  5-12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, records: [{offset: 4, records: [e]}]}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, records: [{offset: 4, records: [e]}]}]}]}
- step: At the end there is nothing
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: []}]}]}
  5-12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: A partition without records beside one with some
  4: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 4, records: [e]}]},
      {partitionIndex: 1, lastStableOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]},
      {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [
      {highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]},
      {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
- step: Without topics
  4-18: {}
- step: A topic without partitions
  4,12-13,18: {}
- step: The leader epoch that the leader has
  9-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
- step: "The same partition twice, the later one counts"
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: []}]}]}
  11-12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13,17: {responses: [{topicId: $id, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: The same topic twice
  4: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 4, records: [e]}]},
      {partitionIndex: 1, lastStableOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [
      {highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]},
      {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
  13,17: {responses: [{
    topicId: $id,
    partitions: [
      {highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]},
      {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
    ],
  }]}
- step: A cluster and a rack that are not ours
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
- step: Directories and high watermarks that only replicas have
  17-18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
- step: A fetch for debugging sees what a replica sees
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 4, records: [e]}]}]}]}
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
  13-14: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, records: [e]}]}],
  }]}
- step: The first records are deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 3}]}]}
- step: "From the start of the log, within a batch"
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, abortedTransactions: null,
      records: [{offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]}, {offset: 4, records: [e]}],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 3, abortedTransactions: null,
      records: [{offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]}, {offset: 4, records: [e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 3, abortedTransactions: null,
      records: [{offset: 2, maxTime: 1005, codec: zstd, records: [c, {key: k, value: d, headers: {h: x}, time: 5}]}, {offset: 4, records: [e]}],
    }],
  }]}
- step: Below the start of the log
  4-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
