# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The same partition twice
  0: {topics: [{name: t, partitions: [{partitionIndex: 1}]}]}
