# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: FetchSnapshot for another topic
  0-1: {errorCode: INVALID_REQUEST}
- step: FetchSnapshot for another partition
  0-1: {errorCode: INVALID_REQUEST}
- step: A fetch without an epoch
  13-16: {responses: [{
    topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
- step: The only voter hears of a newer election
  2: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INCONSISTENT_VOTER_SET, leaderId: 1, leaderEpoch: 1}]}],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
