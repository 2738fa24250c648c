# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The controller is active
  1: {endpointType: 2, clusterId: $cluster, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}]}
- step: A record is written
  2: {errorMessage: null}
- step: It is committed
  0: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{leaderId: 1, leaderEpoch: 1, highWatermark: $committed, currentVoters: [{replicaId: 1, logEndOffset: $end}]}],
  }]}
- step: A fetch from the start names a snapshot
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{
      highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, snapshotId: {endOffset: $snapshot, epoch: 1},
      records: [],
    }],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{
        highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, snapshotId: {endOffset: $snapshot, epoch: 1},
        records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: Its first bytes
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{
      snapshotId: {endOffset: $snapshot, epoch: 1}, currentLeader: {leaderId: 1, leaderEpoch: 1}, size: $size, unalignedRecords: [{cutAfter: 10}],
    }],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{
        snapshotId: {endOffset: $snapshot, epoch: 1}, currentLeader: {leaderId: 1, leaderEpoch: 1}, size: $size, unalignedRecords: [{cutAfter: 10}],
      }],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: Later bytes
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{
      snapshotId: {endOffset: $snapshot, epoch: 1}, currentLeader: {leaderId: 1, leaderEpoch: 1}, size: $size, position: 3,
      unalignedRecords: [{cutAfter: 5}],
    }],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{
        snapshotId: {endOffset: $snapshot, epoch: 1}, currentLeader: {leaderId: 1, leaderEpoch: 1}, size: $size, position: 3,
        unalignedRecords: [{cutAfter: 5}],
      }],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: No bytes
  0: {topics: [{
    name: __cluster_metadata,
    partitions: [{snapshotId: {endOffset: $snapshot, epoch: 1}, currentLeader: {leaderId: 1, leaderEpoch: 1}, size: $size, unalignedRecords: []}],
  }]}
  1: {
    topics: [{
      name: __cluster_metadata,
      partitions: [{snapshotId: {endOffset: $snapshot, epoch: 1}, currentLeader: {leaderId: 1, leaderEpoch: 1}, size: $size, unalignedRecords: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: The position at its end
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: A position beyond 32 bits
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: A negative position
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: A snapshot with another offset
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: A snapshot with another epoch
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: The snapshot of a formatted directory
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: In an older epoch
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: In a newer epoch
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
