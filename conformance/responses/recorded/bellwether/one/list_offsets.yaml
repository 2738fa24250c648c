# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: Nothing has a latest time
  7,10: {topics: [{name: t, partitions: [{}]}]}
