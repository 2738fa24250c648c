# One of three voters, with an empty log and timeouts that never expire. The script plays voters 2 and 3 (KIP-595, KIP-996).
- step: A pre-vote is granted
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 0, replicaId: 2, preVote: true}]}]}
- step: So is that of another voter
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 0, replicaId: 3, preVote: true}]}]}
- step: A pre-vote brings its epoch
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 1, replicaId: 2, preVote: true}]}]}
- step: A vote is granted, and granted again
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 2, replicaId: 2}]}]}
- step: Another candidate is refused
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 2, replicaId: 3}]}]}
- step: A pre-vote after the vote
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 2, replicaId: 3, preVote: true}]}]}
- step: The same candidate with a directory
  Vote 1-2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 2, replicaId: 2, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
  deviation: broker.exact-vote
- step: A vote in an older epoch
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 1, replicaId: 2}]}]}
- step: A candidate with a negative id
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 3, replicaId: -1}]}]}
- step: A negative log end
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 3, replicaId: 2, lastOffset: -1}]}]}
- step: A negative last epoch
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 3, replicaId: 2, lastOffsetEpoch: -1}]}]}
- step: A log that has the election's epoch
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 3, replicaId: 2, lastOffsetEpoch: 3}]}]}
- step: A vote meant for another id
  Vote 1-2: {voterId: 3, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 3, replicaId: 2}]}]}
- step: A vote meant for another directory
  Vote 1-2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 4, replicaId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAw}]}]}
- step: A candidate that is no voter
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 5, replicaId: 9}]}]}
- step: A candidate with a directory
  Vote 1-2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 6, replicaId: 2, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: Its id with another directory
  Vote 1-2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 6, replicaId: 2, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAw}]}]}

- step: Fetch without a leader
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 6, fetchOffset: 0, lastFetchedEpoch: 0, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: FetchSnapshot without a leader
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 6, snapshotId: {endOffset: 5, epoch: 1}, position: 0}]}]}
  deviation: broker.snapshot-errors
- step: DescribeQuorum without a leader
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
- step: AddRaftVoter without a leader
  AddRaftVoter 0: {clusterId: null, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: RemoveRaftVoter without a leader
  RemoveRaftVoter 0: {clusterId: null, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
- step: UpdateRaftVoter without a leader
  UpdateRaftVoter 0: {clusterId: null, currentLeaderEpoch: 6, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: UnregisterBroker without a leader
  UnregisterBroker 0: {brokerId: 7}
- step: UpdateFeatures without a leader
  UpdateFeatures 2: {featureUpdates: [{feature: kraft.version, maxVersionLevel: 1}]}

- step: An older epoch begins
  BeginQuorumEpoch all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 5, leaderId: 2}]}]}
- step: A leader with a negative id
  BeginQuorumEpoch all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 7, leaderId: -1}]}]}
- step: Another candidate has won
  BeginQuorumEpoch all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 6, leaderId: 3}]}]}
- step: A newer epoch begins
  BeginQuorumEpoch all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 7, leaderId: 2}]}]}
- step: A follower refuses a vote in its epoch
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 7, replicaId: 3}]}]}
- step: A follower that has not fetched yet grants a pre-vote
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 7, replicaId: 3, preVote: true}]}]}

- step: Fetch at a follower
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 7, fetchOffset: 0, lastFetchedEpoch: 0, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: FetchSnapshot at a follower
  FetchSnapshot all: {replicaId: 2, maxBytes: 10, topics: [{name: __cluster_metadata, partitions: [{currentLeaderEpoch: 7, snapshotId: {endOffset: 5, epoch: 1}, position: 0}]}]}
  deviation: broker.snapshot-errors
- step: DescribeQuorum at a follower
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
- step: AddRaftVoter at a follower
  AddRaftVoter 0: {clusterId: null, timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}]}
- step: RemoveRaftVoter at a follower
  RemoveRaftVoter 0: {clusterId: null, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}
- step: UpdateRaftVoter at a follower
  UpdateRaftVoter 0: {clusterId: null, currentLeaderEpoch: 7, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}],
    kRaftVersionFeature: {minSupportedVersion: 0, maxSupportedVersion: 1}}
- step: UnregisterBroker at a follower
  UnregisterBroker 0: {brokerId: 7}
- step: UpdateFeatures at a follower
  UpdateFeatures 2: {featureUpdates: [{feature: kraft.version, maxVersionLevel: 1}]}

- step: An epoch meant for another id
  BeginQuorumEpoch 1: {voterId: 3, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 8, leaderId: 2}]}]}
- step: An epoch meant for another directory
  BeginQuorumEpoch 1: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 9, leaderId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAAAw}]}]}
- step: A leader that is no voter gives its address
  BeginQuorumEpoch 1: {voterId: 1, leaderEndpoints: [{name: CONTROLLER, host: 127.0.0.1, port: $silent}], topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 10, leaderId: 9}]}]}
- step: An older epoch ends
  EndQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 9, leaderId: 2}]}]}
- step: An epoch ends whose leader has a negative id
  EndQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 11, leaderId: -1}]}]}
- step: A newer epoch ends
  EndQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 1$v1, leaderId: 2, preferredSuccessors: [3, 1], preferredCandidates: [{candidateId: 3}, {candidateId: 1}]}]}]}
- step: The successor gets the vote
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 200, replicaId: 3}]}]}
- kill: 1
- start: 1
- step: The vote survives a kill
  Vote all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 200, replicaId: 2}]}]}
  on: again
