# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: An abort above the last stable offset
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 8, lastStableOffset: 3, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 8, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 8, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
- step: A read of one batch before all aborts
  12: {responses: [{topic: t, partitions: [{highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, records: [{offset: 0, records: [plain]}]}]}]}
- step: A read of one aborted batch
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [{offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]}],
    }],
  }]}
