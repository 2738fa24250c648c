# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: Only the open transaction should hold back the last stable offset
  10: {topics: [{name: u, partitions: [{offset: 1, leaderEpoch: 2}]}]}
