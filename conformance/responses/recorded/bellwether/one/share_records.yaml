# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: That stores the start offset
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 1, lag: 7}]}]}]}
