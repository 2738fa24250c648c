# A replica misses records, and is the only one left.
- step: Topics on nodes 2 and 3
  CreateTopics 7:
    timeoutMs: 10000
    topics:
    - {name: one, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3]}]}
    - {name: two, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3]}], configs: [{name: min.insync.replicas, value: 2}]}
    - {name: unclean, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3]}], configs: [{name: unclean.leader.election.enable, value: "true"}]}
- step: The topics have ids
  Metadata 12: {topics: [{name: one}, {name: two}, {name: unclean}]}
  keep: {one: topics.0.topicId, two: topics.1.topicId}
- step: The leaders are ready
  ListOffsets 9: {replicaId: -1, topics: [{name: one, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: two, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: unclean, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 2
  until: {topics.name=one.partitions.0.errorCode: 0, topics.name=two.partitions.0.errorCode: 0, topics.name=unclean.partitions.0.errorCode: 0}
- step: Records that both replicas have
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: one, partitionData: [{index: 0, records: {records: [a, b]}}]}, {name: two, partitionData: [{index: 0, records: {records: [a, b]}}]}, {name: unclean, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
  at: 2
- step: The follower knows that they are committed
  Fetch 12: {maxWaitMs: 10, topics: [{topic: one, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 3
  on: before
  until: {responses.0.partitions.0.highWatermark: 2}
- stop: 3
- step: Only node 2 is in sync
  DescribeTopicPartitions 0: {topics: []}
  until: {topics.0.partitions.0.isrNodes: [2], topics.1.partitions.0.isrNodes: [2], topics.2.partitions.0.isrNodes: [2]}
- step: Records that node 3 misses
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: one, partitionData: [{index: 0, records: {records: [c, d, e]}}]}, {name: two, partitionData: [{index: 0, records: {records: [c]}}]}, {name: unclean, partitionData: [{index: 0, records: {records: [c, d]}}]}]}
  at: 2
- step: One replica is enough for the high watermark where one must be in sync
  Fetch 12: {maxWaitMs: 10, topics: [{topic: one, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1000}]}, {topic: two, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1000}]}]}
  at: 2
- stop: 2
- step: Nobody is left
  DescribeTopicPartitions 0: {topics: []}
  until: {topics.0.partitions.0.leaderId: -1, topics.1.partitions.0.leaderId: -1, topics.2.partitions.0.leaderId: -1}
- start: 3
- step: Where it may, the replica that misses records leads
  DescribeTopicPartitions 0: {topics: []}
  until: {topics.2.partitions.0.leaderId: 3}
- step: All versions tell who leads
  Metadata all: {topics: [{name: one}, {name: two}, {name: unclean}]}
- step: No leader is elected cleanly
  ElectLeaders all: {topicPartitions: [{topic: one, partitions: [0]}], timeoutMs: 10000}
- step: The replica that misses records gives nothing without a leader
  Fetch 4-18: {maxWaitMs: 10, topics: [{topic: one, topicId: $one, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 3
  deviation: broker.follower-in-step
- step: It takes nothing without a leader
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: one, topicId: $one, partitionData: [{index: 0, records: {records: [x]}}]}]}
  at: 3
- step: It tells no offsets without a leader
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: one, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 3
- step: It is elected although it misses records
  ElectLeaders 2: {electionType: 1, topicPartitions: [{topic: one, partitions: [0]}], timeoutMs: 10000}
- step: It leads
  DescribeTopicPartitions 0: {topics: [{name: one}]}
  until: {topics.0.partitions.0.leaderId: 3}
- step: The records that it missed are lost
  ListOffsets 9: {replicaId: -1, timeoutMs: 900, topics: [{name: one, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: unclean, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 3
- step: A consumer that has read them is told where the logs part
  Fetch 12-18: {maxWaitMs: 10, topics: [{topic: one, topicId: $one, partitions: [{partition: 0, fetchOffset: 5, lastFetchedEpoch: 0, partitionMaxBytes: 1000}]}]}
  at: 3
- step: A consumer that has read them and does not say the epoch is out of range
  Fetch 4-18: {maxWaitMs: 10, topics: [{topic: one, topicId: $one, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1000}]}]}
  at: 3
- step: Where the epoch ends in which they were written
  OffsetForLeaderEpoch all: {topics: [{topic: one, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 3
- step: Others are written in their place
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: one, partitionData: [{index: 0, records: {records: [f]}}]}]}
  at: 3
- start: 2
- step: Both replicas are in sync again
  DescribeTopicPartitions 0: {topics: []}
  until: {topics.0.partitions.0.isrNodes: [2, 3], topics.1.partitions.0.isrNodes: [2, 3], topics.2.partitions.0.isrNodes: [2, 3]}
- step: The old leader has what the new one has
  Fetch 11-18: {maxWaitMs: 10, topics: [{topic: one, topicId: $one, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 2
  until: {responses.0.partitions.0.highWatermark: 3}
- step: Where two had to be in sync, nothing is lost
  Fetch 12: {maxWaitMs: 10, topics: [{topic: two, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 2
  until: {responses.0.partitions.0.highWatermark: 2}
