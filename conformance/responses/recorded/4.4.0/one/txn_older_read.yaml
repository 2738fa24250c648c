# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose segments do not roll between old records and new markers
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  2: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
- step: "Producer id 0 is used up, because recordings omit a 0"
  1: {producerId: <producer>}
- step: The partition has a leader
  4: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Producer a
  1: {producerId: $a}
- step: Producer b
  1: {producerId: $b}
- step: Offset 0 is outside any transaction
  7: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: Producer a adds the partition
  1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: Producer b adds it
  1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: "Offsets 1 and 2 are from a, and the other versions are duplicates"
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 1}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logAppendTimeMs: 1000}]}]}
  5-11: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A batch that overtakes another is refused
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  5-11: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: Offset 3 is from b
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: Offset 4 is outside any transaction
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: A committed read stops at the first open transaction
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, records: [{offset: 0, records: [plain]}]}]}]}
  5-12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: [{offset: 0, records: [plain]}]}]}]}
- step: An uncommitted read gets everything
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 1, abortedTransactions: null,
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
      ],
    }],
  }]}
- step: The latest committed offset
  2-3: {topics: [{name: t, partitions: [{offset: 1}]}]}
  4-7: {topics: [{name: t, partitions: [{offset: 1, leaderEpoch: 0}]}]}
- step: The latest uncommitted offset
  2-3: {topics: [{name: t, partitions: [{offset: 5}]}]}
  4-7: {topics: [{name: t, partitions: [{offset: 5, leaderEpoch: 0}]}]}
- step: Offset 5 aborts a
  1: {}
- step: The last stable offset moves to the transaction of b
  4: {topics: [{name: t, partitions: [{offset: 3, leaderEpoch: 0}]}]}
- step: The aborted transaction is listed
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 3, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [{offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]}],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [{offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]}],
    }],
  }]}
- step: Offset 6 commits b
  1: {}
- step: Everything is stable
  4: {topics: [{name: t, partitions: [{offset: 7, leaderEpoch: 0}]}]}
- step: A committed read gets all but the aborted records
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: A read from the middle of the aborted batch
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: Producer a opens its next transaction
  1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: Its sequence numbers continue
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: Offset 8 commits a
  1: {}
- step: The second commit completes
  4: {topics: [{name: t, partitions: [{offset: 9, leaderEpoch: 0}]}]}
- step: The earlier abort does not hide the later transaction
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 7, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 2, records: [a7]},
        {offset: 8, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 7, attributes: 16, producerId: $a, producerEpoch: 0, baseSequence: 2, records: [a7]},
        {offset: 8, attributes: 48, time: <now>, producerId: $a, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
