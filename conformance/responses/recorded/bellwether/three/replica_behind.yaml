# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The replica that misses records gives nothing without a leader
  11-12: {responses: [{topic: one, partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{
    topicId: $one, partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: []}],
  }]}
