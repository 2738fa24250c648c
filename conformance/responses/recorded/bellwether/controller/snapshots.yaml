# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: The position at its end
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: POSITION_OUT_OF_RANGE, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: POSITION_OUT_OF_RANGE, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A position beyond 32 bits
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: POSITION_OUT_OF_RANGE, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: POSITION_OUT_OF_RANGE, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A negative position
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: POSITION_OUT_OF_RANGE, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: POSITION_OUT_OF_RANGE, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A snapshot with another offset
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: SNAPSHOT_NOT_FOUND, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: SNAPSHOT_NOT_FOUND, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A snapshot with another epoch
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: SNAPSHOT_NOT_FOUND, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: SNAPSHOT_NOT_FOUND, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: The snapshot of a formatted directory
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: SNAPSHOT_NOT_FOUND, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: SNAPSHOT_NOT_FOUND, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: In an older epoch
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: FENCED_LEADER_EPOCH, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: FENCED_LEADER_EPOCH, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: In a newer epoch
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, snapshotId: {}, currentLeader: {leaderId: 1, leaderEpoch: 1}, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
