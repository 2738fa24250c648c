# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The last stable offset in a fetch
  12: {responses: [{topic: t, partitions: [{partitionIndex: 1, highWatermark: 3, lastStableOffset: 2, logStartOffset: 2, records: []}]}]}
- step: The latest offset for a consumer of committed records
  10: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 2, leaderEpoch: 0}]}]}
