# A replica without a log is sent to the latest snapshot, and reads it in pieces (KIP-630).
- step: The controller is active
  DescribeCluster 1: {endpointType: 2}
  until: {controllerId: 1}
  keep: {cluster: clusterId}
- step: A record is written
  UpdateFeatures 2: {featureUpdates: [{feature: group.version, maxVersionLevel: 0, upgradeType: 2}]}
- step: It is committed
  DescribeQuorum 0: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  keep: {end: topics.0.partitions.0.currentVoters.0.logEndOffset, committed: topics.0.partitions.0.highWatermark}
- step: A fetch from the start names a snapshot
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: 0, lastFetchedEpoch: 0, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
  until: {responses.0.partitions.0.snapshotId.endOffset: $committed}
  keep: {snapshot: responses.0.partitions.0.snapshotId.endOffset}
- step: Its first bytes
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 1}, position: 0}]}]}
  keep: {size: topics.0.partitions.0.size}
- step: Later bytes
  FetchSnapshot all: {replicaId: 2, maxBytes: 5, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 1}, position: 3}]}]}
- step: No bytes
  FetchSnapshot all: {replicaId: 2, maxBytes: 0, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 1}, position: 0}]}]}
- step: The position at its end
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 1}, position: $size}]}]}
  deviation: broker.snapshot-errors
- step: A position beyond 32 bits
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 1}, position: 4294967296}]}]}
  deviation: broker.snapshot-errors
- step: A negative position
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 1}, position: -1}]}]}
  deviation: broker.snapshot-errors
- step: A snapshot with another offset
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: 999, epoch: 1}, position: 0}]}]}
  deviation: broker.snapshot-errors
- step: A snapshot with another epoch
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: $snapshot, epoch: 2}, position: 0}]}]}
  deviation: broker.snapshot-errors
- step: The snapshot of a formatted directory
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 1, snapshotId: {endOffset: 0, epoch: 0}, position: 0}]}]}
  deviation: broker.snapshot-errors
- step: In an older epoch
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 0, snapshotId: {endOffset: $snapshot, epoch: 1}, position: 0}]}]}
  deviation: broker.snapshot-errors
- step: In a newer epoch
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 2, snapshotId: {endOffset: $snapshot, epoch: 1}, position: 0}]}]}
  deviation: broker.snapshot-errors
