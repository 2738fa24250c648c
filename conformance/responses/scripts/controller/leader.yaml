# The only voter leads epoch 1: what it tells tools (KIP-919) and other controllers (KIP-595, KIP-996).
- step: The controller is active
  DescribeCluster 1: {endpointType: 2}
  until: {controllerId: 1}
  keep: {cluster: clusterId}
- step: The controllers, with the allowed operations
  DescribeCluster 1-2: {endpointType: 2, includeClusterAuthorizedOperations: true, includeFencedBrokers: true}
- step: It does not describe brokers
  DescribeCluster all: {}
- step: An unknown type of endpoint
  DescribeCluster 1-2: {endpointType: 3}
- step: Metadata is for brokers
  Metadata all: {topics: []}
- step: The quorum
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  keep: {end: topics.0.partitions.0.currentVoters.0.logEndOffset, committed: topics.0.partitions.0.highWatermark}

- step: Vote from another cluster
  Vote all: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
- step: Vote for another topic
  Vote all: {topics: [{topicName: t, partitions: [{partitionIndex: 0}]}]}
- step: Vote for another partition
  Vote all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1}]}]}
- step: Vote for two partitions
  Vote all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}
- step: Vote without topics
  Vote all: {topics: []}

- step: BeginQuorumEpoch from another cluster
  BeginQuorumEpoch all: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
- step: BeginQuorumEpoch for another topic
  BeginQuorumEpoch all: {topics: [{topicName: t, partitions: [{partitionIndex: 0}]}]}
- step: BeginQuorumEpoch for another partition
  BeginQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1}]}]}
- step: BeginQuorumEpoch for two partitions
  BeginQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}
- step: BeginQuorumEpoch without topics
  BeginQuorumEpoch all: {topics: []}

- step: EndQuorumEpoch from another cluster
  EndQuorumEpoch all: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
- step: EndQuorumEpoch for another topic
  EndQuorumEpoch all: {topics: [{topicName: t, partitions: [{partitionIndex: 0}]}]}
- step: EndQuorumEpoch for another partition
  EndQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1}]}]}
- step: EndQuorumEpoch for two partitions
  EndQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}
- step: EndQuorumEpoch without topics
  EndQuorumEpoch all: {topics: []}

- step: Fetch from another cluster
  Fetch 12-18: {clusterId: other, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 0}]}]}
- step: Fetch for another topic
  Fetch 13-18: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAg, partitions: [{partition: 0}]}]}
- step: Fetch for another partition
  Fetch 13-18: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 1}]}]}
- step: Fetch for two partitions
  Fetch 13-18: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 0}, {partition: 1}]}]}
- step: Fetch without topics
  Fetch 13-18: {topics: []}

- step: FetchSnapshot from another cluster
  FetchSnapshot all: {clusterId: other, topics: [{name: __cluster_metadata, partitions: [{partition: 0}]}]}
- step: FetchSnapshot for another topic
  FetchSnapshot all: {topics: [{name: t, partitions: [{partition: 0}]}]}
  deviation: broker.snapshot-errors
- step: FetchSnapshot for another partition
  FetchSnapshot all: {topics: [{name: __cluster_metadata, partitions: [{partition: 1}]}]}
  deviation: broker.snapshot-errors
- step: FetchSnapshot for two partitions
  FetchSnapshot all: {topics: [{name: __cluster_metadata, partitions: [{partition: 0}, {partition: 1}]}]}
  deviation: broker.snapshot-errors
# There is no FetchSnapshot without topics: the controller of Kafka 4.1.2 exits.

- step: DescribeQuorum for another topic
  DescribeQuorum all: {topics: [{topicName: t, partitions: [{partitionIndex: 0}]}]}
- step: DescribeQuorum for another partition
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1}]}]}
- step: DescribeQuorum for two partitions
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}
- step: DescribeQuorum without topics
  DescribeQuorum all: {topics: []}

- step: A leader refuses a vote in its epoch
  Vote all: {clusterId: $cluster, voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 1, replicaId: 2}]}]}
- step: A leader refuses a pre-vote
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 1, replicaId: 2, lastOffsetEpoch: 1, lastOffset: 999, preVote: true}]}]}
- step: A pre-vote in an older epoch
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 0, replicaId: 2, preVote: true}]}]}
- step: An older epoch begins
  BeginQuorumEpoch all: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 0, leaderId: 2}]}]}
- step: An older epoch ends
  EndQuorumEpoch all: {topics: [{topicName: __cluster_metadata, partitions: [{leaderEpoch: 0, leaderId: 2}]}]}

- step: A fetch that names the topic
  Fetch 4-12: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topic: __cluster_metadata, topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch from the start
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: 0, lastFetchedEpoch: 0, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
  keep: {records: responses.0.partitions.0.records}
  until: {responses.0.partitions.0.records.0.offset: 0}
- step: A fetch at the end
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch at the end waits
  Fetch 18: {replicaId: 2, replicaState: {replicaId: 2}, maxWaitMs: 1000, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, highWatermark: $committed}]}]}
- step: A newer high watermark ends the wait
  Fetch 18: {replicaId: 2, replicaState: {replicaId: 2}, maxWaitMs: 5000, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg, highWatermark: 0}]}]}
- step: A fetch beyond the end diverges
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: 999, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
  keep: {diverges: responses.0.partitions.0.divergingEpoch.endOffset}
- step: A fetch after an epoch that the log does not have
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: 1, lastFetchedEpoch: 0, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch in an older epoch
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 0, fetchOffset: 0, lastFetchedEpoch: 0, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch in a newer epoch
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 2, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch without an epoch
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: -1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
  deviation: broker.no-metadata-copy
- step: A fetch at a negative offset
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: -1, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch without a last epoch
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: -1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch whose last epoch is after its current one
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 2, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}
- step: A fetch with a negative wait
  Fetch 13-18: {replicaId: 2, replicaState: {replicaId: 2}, maxWaitMs: -1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{currentLeaderEpoch: 1, fetchOffset: $end, lastFetchedEpoch: 1, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAAAg}]}]}

- step: The only voter hears of a newer election
  Vote 2: {voterId: 1, topics: [{topicName: __cluster_metadata, partitions: [{replicaEpoch: 5, replicaId: 2}]}]}
  deviation: broker.foreign-elections
