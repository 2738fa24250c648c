# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The replica that misses records gives nothing without a leader
  11-12: {responses: [{topic: one, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $one, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {responses: [{
    topicId: $one,
    partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderEpoch: 1}, abortedTransactions: null, records: []}],
  }]}
