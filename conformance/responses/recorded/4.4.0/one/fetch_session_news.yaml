# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 16, offset: 0, leaderEpoch: 0}]}]}
- step: A record for each partition
  9: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, logStartOffset: 0}, {index: 10, logStartOffset: 0}, {index: 11, logStartOffset: 0}, {index: 12, logStartOffset: 0},
      {index: 13, logStartOffset: 0}, {index: 14, logStartOffset: 0}, {index: 15, logStartOffset: 0}, {index: 16, logStartOffset: 0},
      {index: 2, logStartOffset: 0}, {index: 3, logStartOffset: 0}, {index: 4, logStartOffset: 0}, {index: 5, logStartOffset: 0},
      {index: 6, logStartOffset: 0}, {index: 7, logStartOffset: 0}, {index: 8, logStartOffset: 0}, {index: 9, logStartOffset: 0}, {logStartOffset: 0},
    ],
  }]}
- step: "Of many partitions one is repeated, and its last batch counts"
  9: {responses: [{
    name: t,
    partitionResponses: [
      {baseOffset: 1, logStartOffset: 0}, {index: 1, baseOffset: 1, logStartOffset: 0}, {index: 10, baseOffset: 1, logStartOffset: 0},
      {index: 11, baseOffset: 1, logStartOffset: 0}, {index: 12, baseOffset: 1, logStartOffset: 0}, {index: 13, baseOffset: 1, logStartOffset: 0},
      {index: 14, baseOffset: 1, logStartOffset: 0}, {index: 15, baseOffset: 1, logStartOffset: 0}, {index: 16, baseOffset: 1, logStartOffset: 0},
      {index: 2, baseOffset: 1, logStartOffset: 0}, {index: 3, baseOffset: 1, logStartOffset: 0}, {index: 4, baseOffset: 1, logStartOffset: 0},
      {index: 5, baseOffset: 1, logStartOffset: 0}, {index: 6, baseOffset: 1, logStartOffset: 0}, {index: 7, baseOffset: 1, logStartOffset: 0},
      {index: 8, baseOffset: 1, logStartOffset: 0}, {index: 9, baseOffset: 1, logStartOffset: 0},
    ],
  }]}
- step: A session at the end of two partitions
  12: {
    sessionId: $s,
    responses: [{
      topic: t,
      partitions: [
        {highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
- step: A record is deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 1}]}]}
- step: The new log start is a change
  12: {
    sessionId: $s,
    responses: [{topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 1, abortedTransactions: null, records: []}]}],
  }
- step: It is sent once
  12: {sessionId: $s}
- step: A position beyond the end of its epoch is a change
  12: {
    sessionId: $s,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2},
        abortedTransactions: null, records: [],
      }],
    }],
  }
- step: It is sent again
  12: {
    sessionId: $s,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2},
        abortedTransactions: null, records: [],
      }],
    }],
  }
- step: "A session of three partitions, whose responses have room for one batch"
  12: {
    sessionId: $turns,
    responses: [{
      topic: t,
      partitions: [
        {partitionIndex: 2, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]},
        {partitionIndex: 3, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 4, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
- step: The first partition has its turn
  12: {
    sessionId: $turns,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 2, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
- step: Then the second
  12: {
    sessionId: $turns,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 3, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
- step: Then the third
  12: {
    sessionId: $turns,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 4, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
- step: Then the first again
  12: {
    sessionId: $turns,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 2, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
