# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Two topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {
        name: u, topicId: $u,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: Their leader is ready
  7: {topics: [
    {name: t, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: u, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]},
  ]}
- step: A batch for each partition
  9: {responses: [
    {name: t, partitionResponses: [{logStartOffset: 0}]}, {name: u, partitionResponses: [{index: 1, logStartOffset: 0}, {logStartOffset: 0}]},
  ]}
  10: {responses: [
    {name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]},
    {name: u, partitionResponses: [{baseOffset: 1, logStartOffset: 0}, {index: 1, baseOffset: 1, logStartOffset: 0}]},
  ]}
  11: {responses: [
    {name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
    {name: u, partitionResponses: [{baseOffset: 2, logStartOffset: 0}, {index: 1, baseOffset: 2, logStartOffset: 0}]},
  ]}
- step: The last batch is cut off at the partition's limit
  4: {responses: [{
    topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}, {cutAfter: 31}]}],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}, {cutAfter: 31}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}, {cutAfter: 31}],
    }],
  }]}
- step: It is cut off within its header
  4: {responses: [{
    topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}, {cutAfter: 1}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}, {cutAfter: 1}],
    }],
  }]}
  13,18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}, {cutAfter: 1}],
    }],
  }]}
- step: Two batches fit exactly
  4: {responses: [{
    topic: t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}, {offset: 1, records: [a]}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, records: [a]}],
    }],
  }]}
  13,18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, records: [a]}],
    }],
  }]}
- step: "The first batch comes whole, however large it is"
  4: {responses: [{topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 1, records: [a]}]}]}]}
  5-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 1, records: [a]}]}],
  }]}
  13-18: {responses: [{
    topicId: $t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 1, records: [a]}]}],
  }]}
- step: Also with a limit of zero
  4: {responses: [{topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13,18: {responses: [{
    topicId: $t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: And with one below zero
  4,11-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13,18: {responses: [{topicId: $t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: Only the first partition is so lucky
  4: {responses: [
    {topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]},
    {
      topic: u,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: []},
        {partitionIndex: 1, highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [c]}]},
      ],
    },
  ]}
  5-12: {responses: [
    {
      topic: t,
      partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
    },
    {
      topic: u,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [c]}]},
      ],
    },
  ]}
  13-18: {responses: [
    {
      topicId: $t,
      partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
    },
    {
      topicId: $u,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [c]}]},
      ],
    },
  ]}
- step: An empty partition leaves its luck to the next one
  4: {responses: [
    {topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: []}]},
    {topic: u, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [b]}]}]},
  ]}
  11-12: {responses: [
    {topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []}]},
    {
      topic: u,
      partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
    },
  ]}
  13,18: {responses: [
    {topicId: $t, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []}]},
    {
      topicId: $u,
      partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
    },
  ]}
- step: The limit of the whole fetch holds for what comes last
  4: {responses: [
    {
      topic: t,
      partitions: [{
        highWatermark: 3, lastStableOffset: 3, abortedTransactions: null,
        records: [{offset: 0, records: [a]}, {offset: 1, records: [a]}, {offset: 2, records: [a]}],
      }],
    },
    {
      topic: u,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [b]}, {cutAfter: 24}]},
        {partitionIndex: 1, highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: []},
      ],
    },
  ]}
  5-12: {responses: [
    {
      topic: t,
      partitions: [{
        highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
        records: [{offset: 0, records: [a]}, {offset: 1, records: [a]}, {offset: 2, records: [a]}],
      }],
    },
    {
      topic: u,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}, {cutAfter: 24}]},
        {partitionIndex: 1, highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    },
  ]}
  13-18: {responses: [
    {
      topicId: $t,
      partitions: [{
        highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
        records: [{offset: 0, records: [a]}, {offset: 1, records: [a]}, {offset: 2, records: [a]}],
      }],
    },
    {
      topicId: $u,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}, {cutAfter: 24}]},
        {partitionIndex: 1, highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    },
  ]}
- step: Less than a batch in all
  4: {responses: [
    {topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]},
    {topic: u, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: []}]},
  ]}
  11-12: {responses: [
    {
      topic: t,
      partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
    },
    {topic: u, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []}]},
  ]}
  13,18: {responses: [
    {
      topicId: $t,
      partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
    },
    {topicId: $u, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []}]},
  ]}
- step: Nothing in all
  4: {responses: [{topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, abortedTransactions: null, records: [{offset: 0, records: [a]}]}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
  13,18: {responses: [{
    topicId: $t,
    partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: Less than nothing in all
  4,11-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13,18: {responses: [{topicId: $t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A limit from within a batch counts from its beginning
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: "The batch of three records, from its last"
  4: {responses: [{
    topic: t, partitions: [{highWatermark: 6, lastStableOffset: 6, abortedTransactions: null, records: [{offset: 3, records: [x, y, z]}]}],
  }]}
  11-12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 6, lastStableOffset: 6, logStartOffset: 0, abortedTransactions: null, records: [{offset: 3, records: [x, y, z]}]}],
  }]}
  13,18: {responses: [{
    topicId: $t,
    partitions: [{highWatermark: 6, lastStableOffset: 6, logStartOffset: 0, abortedTransactions: null, records: [{offset: 3, records: [x, y, z]}]}],
  }]}
