# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The same candidate with a directory
  1-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 2}]}]}
- step: FetchSnapshot without a leader
  0-1: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, snapshotId: {}, currentLeader: {leaderId: -1, leaderEpoch: 6}, unalignedRecords: []}],
  }]}
- step: FetchSnapshot at a follower
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, snapshotId: {}, currentLeader: {leaderId: 2, leaderEpoch: 7}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, snapshotId: {}, currentLeader: {leaderId: 2, leaderEpoch: 7}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
