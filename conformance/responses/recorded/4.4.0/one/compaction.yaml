# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [
    {name: brief, errorMessage: null}, {name: clean, errorMessage: null}, {name: due, errorMessage: null}, {name: last, errorMessage: null},
    {name: packed, errorMessage: null}, {name: plain, errorMessage: null}, {name: producer, errorMessage: null}, {name: young, errorMessage: null},
  ]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: brief, topicId: $brief, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: clean, topicId: $clean, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: due, topicId: $due, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: last, topicId: $last, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: packed, topicId: $packed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: plain, topicId: $plain, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: producer, topicId: $producer, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: young, topicId: $young, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Their leader is ready
  7: {topics: [
    {name: brief, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: clean, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: due, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: last, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: packed, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: plain, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: producer, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: young, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
- step: Three keys
  9: {responses: [
    {name: brief, partitionResponses: [{logStartOffset: 0}]}, {name: clean, partitionResponses: [{logStartOffset: 0}]},
    {name: due, partitionResponses: [{logStartOffset: 0}]}, {name: plain, partitionResponses: [{logStartOffset: 0}]},
    {name: young, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: One of them again
  9: {responses: [
    {name: brief, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}, {name: clean, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
    {name: due, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}, {name: plain, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
    {name: young, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
  ]}
- step: "A second segment, with a tombstone"
  9: {responses: [
    {name: brief, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}, {name: clean, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
    {name: due, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}, {name: plain, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
    {name: young, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
  ]}
- step: The active segment
  9: {responses: [
    {name: brief, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}, {name: clean, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]},
    {name: due, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}, {name: plain, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]},
    {name: young, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]},
  ]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $p}
- step: A record that stays
  9: {responses: [
    {name: last, partitionResponses: [{logStartOffset: 0}]}, {name: packed, partitionResponses: [{logStartOffset: 0}]},
    {name: producer, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: Its first batch
  9: {responses: [{name: producer, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: Its last batch
  9: {responses: [{name: producer, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: A compressed batch
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: A record without a key
  9: {responses: [
    {name: last, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}, {name: packed, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]},
  ]}
- step: Another value
  9: {responses: [
    {name: packed, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]},
    {name: producer, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
  ]}
- step: Their active segments
  9: {responses: [
    {name: last, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}, {name: packed, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]},
    {name: producer, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
  ]}
- step: Compaction is switched on
  1: {responses: [
    {errorMessage: null, resourceType: 2, resourceName: brief}, {errorMessage: null, resourceType: 2, resourceName: clean},
    {errorMessage: null, resourceType: 2, resourceName: due}, {errorMessage: null, resourceType: 2, resourceName: last},
    {errorMessage: null, resourceType: 2, resourceName: packed}, {errorMessage: null, resourceType: 2, resourceName: plain},
    {errorMessage: null, resourceType: 2, resourceName: producer}, {errorMessage: null, resourceType: 2, resourceName: young},
  ]}
- step: The latest value of each key is left
  12: {responses: [
    {
      topic: brief,
      partitions: [{
        highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: null,
        records: [
          {offset: 0, lastOffsetDelta: 2, records: [{key: c, value: "1", offset: 2}]},
          {offset: 4, attributes: 64, time: <now>, maxTime: 2000, records: [{key: a, value: "3", time: 2000}, {key: b, value: null, time: 2000}]},
        ],
      }],
    },
    {
      topic: plain,
      partitions: [{
        highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: null,
        records: [
          {offset: 0, lastOffsetDelta: 2, records: [{key: c, value: "1", offset: 2}]},
          {offset: 4, attributes: 64, time: <now>, maxTime: 2000, records: [{key: a, value: "3", time: 2000}, {key: b, value: null, time: 2000}]},
        ],
      }],
    },
  ]}
- step: A fetch of a removed offset
  12: {responses: [{
    topic: plain,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: null,
      records: [{
        offset: 4, attributes: 64, time: <now>, maxTime: 2000, records: [{key: a, value: "3", time: 2000}, {key: b, value: null, time: 2000}],
      }],
    }],
  }]}
- step: The active segment is as it was
  12: {responses: [{
    topic: plain,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 6, time: 3000, records: [{key: c, value: "2"}]}],
    }],
  }]}
- step: The log starts where it did
  7: {topics: [{name: plain, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A time finds the first record that is left
  7: {topics: [{name: plain, partitions: [{timestamp: 1000, offset: 2, leaderEpoch: 0}]}]}
- step: The latest time
  7: {topics: [{name: plain, partitions: [{timestamp: 3000, offset: 6, leaderEpoch: 0}]}]}
- step: What is left of the other logs
  12: {responses: [
    {
      topic: packed,
      partitions: [{
        highWatermark: 8, lastStableOffset: 8, logStartOffset: 0, abortedTransactions: null,
        records: [
          {offset: 0, records: [{key: z, value: "1"}]},
          {offset: 1, lastOffsetDelta: 3, codec: gzip, records: [{key: b, value: "1", offset: 1}, {key: c, value: "1", offset: 3}]},
          {offset: 6, records: [{key: a, value: "3"}]},
        ],
      }],
    },
    {
      topic: producer,
      partitions: [{
        highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
        records: [
          {offset: 0, records: [{key: z, value: "1"}]},
          {offset: 2, lastOffsetDelta: 0, time: -1, maxTime: 1000, producerId: $p, producerEpoch: 0, baseSequence: 1, records: []},
          {offset: 3, records: [{key: a, value: "3"}]},
        ],
      }],
    },
  ]}
- step: The producer is still known
  0: {topics: [{name: producer, partitions: [{activeProducers: [{producerId: $p, lastSequence: 1, lastTimestamp: 1000, coordinatorEpoch: -1}]}]}]}
- step: Its last batch is still a duplicate
  9: {responses: [{name: producer, partitionResponses: [{baseOffset: 2, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A segment of today
  9: {responses: [
    {name: brief, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}, {name: clean, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]},
    {name: due, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}, {name: plain, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]},
    {name: young, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]},
  ]}
- step: Another one after it
  9: {responses: [
    {name: brief, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}, {name: clean, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]},
    {name: due, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}, {name: plain, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]},
    {name: young, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]},
  ]}
- step: A tombstone stays for delete.retention.ms
  12: {responses: [{
    topic: plain,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 4, attributes: 64, lastOffsetDelta: 1, time: <now>, maxTime: 2000, records: [{key: b, value: null, offset: 1, time: 2000}]},
        {offset: 6, time: 3000, records: [{key: c, value: "2"}]}, {offset: 7, time: <now>, records: [{key: a, value: "4"}]},
      ],
    }],
  }]}
- step: Then it goes
  12: {responses: [{
    topic: brief,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 6, time: 3000, records: [{key: c, value: "2"}]}, {offset: 7, time: <now>, records: [{key: a, value: "4"}]}],
    }],
  }]}
- step: Records that are too young replace nothing
  12: {responses: [{
    topic: young,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 4, attributes: 64, time: <now>, maxTime: 2000, records: [{key: a, value: "3", time: 2000}, {key: b, value: null, time: 2000}]},
        {offset: 6, time: 3000, records: [{key: c, value: "2"}]},
      ],
    }],
  }]}
- step: A log that is mostly clean is left alone
  12: {responses: [{
    topic: clean,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, lastOffsetDelta: 2, records: [{key: c, value: "1", offset: 2}]},
        {offset: 4, attributes: 64, time: <now>, maxTime: 2000, records: [{key: a, value: "3", time: 2000}, {key: b, value: null, time: 2000}]},
      ],
    }],
  }]}
- step: Unless its records are too old
  12: {responses: [{
    topic: due,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 4, attributes: 64, time: <now>, maxTime: 2000, records: [{key: a, value: "3", time: 2000}, {key: b, value: null, time: 2000}]},
        {offset: 6, time: 3000, records: [{key: c, value: "2"}]},
      ],
    }],
  }]}
