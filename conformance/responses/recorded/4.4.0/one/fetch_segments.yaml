# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with short segments
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Two batches for the first segment
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: Two batches for the second
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: One for the third
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: "The first segment, and nothing behind it"
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 0, records: [a9]}, {offset: 1, records: [a10]}],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a9]}, {offset: 1, records: [a10]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a9]}, {offset: 1, records: [a10]}],
    }],
  }]}
- step: The end of the first segment
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 1, records: [a10]}]}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 1, records: [a10]}]}],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 1, records: [a10]}]}],
  }]}
- step: The second segment
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, abortedTransactions: null,
      records: [{offset: 2, time: 5000, records: [b9]}, {offset: 3, time: 5000, records: [b10]}],
    }],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 2, time: 5000, records: [b9]}, {offset: 3, time: 5000, records: [b10]}],
    }],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 2, time: 5000, records: [b9]}, {offset: 3, time: 5000, records: [b10]}],
    }],
  }]}
- step: The last segment
  4: {responses: [{
    topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 4, time: 9000, records: [c]}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, time: 9000, records: [c]}],
    }],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, time: 9000, records: [c]}],
    }],
  }]}
- step: Who reads an old segment need not wait for enough bytes
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 1, records: [a10]}]}]}]}
  18: {responses: [{
    topicId: $id,
    partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 1, records: [a10]}]}],
  }]}
- step: Who reads the last one waits
  4: {
    waited: true,
    responses: [{
      topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 4, time: 9000, records: [c]}]}],
    }],
  }
  18: {
    waited: true,
    responses: [{
      topicId: $id,
      partitions: [{
        highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 4, time: 9000, records: [c]}],
      }],
    }],
  }
- step: A time in the second segment
  7: {topics: [{name: t, partitions: [{timestamp: 5000, offset: 2, leaderEpoch: 0}]}]}
- step: The first segment is deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 3}]}]}
- step: The log begins within the second
  4: {responses: [{
    topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, abortedTransactions: null, records: [{offset: 3, time: 5000, records: [b10]}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 3, abortedTransactions: null, records: [{offset: 3, time: 5000, records: [b10]}],
    }],
  }]}
  13,18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 3, abortedTransactions: null, records: [{offset: 3, time: 5000, records: [b10]}],
    }],
  }]}
