# Changes of the voters, before and after the quorum becomes dynamic (KIP-853).
- step: The controller is active
  DescribeCluster 1: {endpointType: 2}
  until: {controllerId: 1}
  keep: {cluster: clusterId}
- step: A static quorum adds no voter
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: A static quorum removes no voter
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
- step: A static quorum updates no stranger
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: The upgrade is validated
  UpdateFeatures 2: {validateOnly: true, featureUpdates: [{feature: kraft.version, maxVersionLevel: 1}]}
- step: Validation changes nothing
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
- step: The upgrade
  UpdateFeatures 2: {featureUpdates: [{feature: kraft.version, maxVersionLevel: 1}]}
- step: A stranger is not removed
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
  until: {errorCode: 127}
- step: The upgrade again
  UpdateFeatures 2: {featureUpdates: [{feature: kraft.version, maxVersionLevel: 1}]}
- step: A downgrade
  UpdateFeatures 2: {featureUpdates: [{feature: kraft.version, maxVersionLevel: 0, upgradeType: 2}]}
- step: The voter has a directory
  DescribeQuorum 2: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  keep: {end: topics.0.partitions.0.currentVoters.0.logEndOffset, committed: topics.0.partitions.0.highWatermark, directory: topics.0.partitions.0.currentVoters.0.replicaDirectoryId}

- step: Adding in another cluster
  AddRaftVoter 0: {clusterId: other, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: Adding a negative id
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: -1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: Adding without a directory
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAA, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: Adding the voter with another directory
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: Adding without listeners
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: []}
- step: Adding with another listener only
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: OTHER, host: 127.0.0.1, port: $silent}]}

- step: Removing in another cluster
  RemoveRaftVoter 0: {clusterId: other, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
- step: Removing a negative id
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: -1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
- step: Removing without a directory
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAA}
- step: Removing the voter with another directory
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}

- step: Updating in another cluster
  UpdateRaftVoter 0: {clusterId: other, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating a negative id
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: -1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating without a directory
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAA, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating the voter with another directory
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating without listeners
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating with another listener only
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: OTHER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating a stranger
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating in an older epoch
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 0, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating in a newer epoch
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 2, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: Updating to a negative version
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 1, voterDirectoryId: $directory, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $own}],
    kRaftVersionFeature: {minSupportedVersion: -1, maxSupportedVersion: 1}}
- step: Updating to an empty range of versions
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 1, voterDirectoryId: $directory, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $own}],
    kRaftVersionFeature: {minSupportedVersion: 1, maxSupportedVersion: 0}}
- step: Updating to versions below the current one
  UpdateRaftVoter 0: {clusterId: $cluster, currentLeaderEpoch: 1, voterId: 1, voterDirectoryId: $directory, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $own}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 0}}

- step: Adding the voter again
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 1, voterDirectoryId: $directory, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $own}]}
- step: Removing the only voter
  RemoveRaftVoter 0: {clusterId: $cluster, voterId: 1, voterDirectoryId: $directory}
- step: A replica fetches
  Fetch 17: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: It is an observer
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
- step: Adding the observer, which does not answer
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: Adding a replica that has never fetched
  AddRaftVoter 0: {clusterId: $cluster, timeoutMs: 900, voterId: 3, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAw, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: The voters are unchanged
  DescribeQuorum 2: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
