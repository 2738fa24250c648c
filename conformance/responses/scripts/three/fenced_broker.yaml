# Node 3 dies, and is fenced when its session ends.
- step: Topics on node 3 and elsewhere
  CreateTopics 7:
    timeoutMs: 10000
    topics:
    - {name: led, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3, 1, 2]}]}
    - {name: followed, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}]}
    - {name: alone, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3]}, {partitionIndex: 1, brokerIds: [1]}]}
    - {name: two, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 3]}], configs: [{name: min.insync.replicas, value: 2}]}
    - {name: three, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}], configs: [{name: min.insync.replicas, value: 3}]}
- step: The topics have ids
  Metadata 12: {topics: [{name: alone}, {name: followed}, {name: led}, {name: three}, {name: two}]}
  keep: {alone: topics.name=alone.topicId, led: topics.name=led.topicId, followed: topics.name=followed.topicId, three: topics.name=three.topicId, two: topics.name=two.topicId}
- step: The topic of offsets, whose every partition node 1 leads
  CreateTopics 7: {topics: [{name: __consumer_offsets, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}, {partitionIndex: 1, brokerIds: [1, 2, 3]}, {partitionIndex: 2, brokerIds: [1, 2, 3]}], configs: [{name: cleanup.policy, value: compact}, {name: min.insync.replicas, value: 3}]}], timeoutMs: 10000}
- step: A commit while all brokers live
  OffsetCommit 9: {groupId: g, topics: [{name: led, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The leaders are ready
  ListOffsets 9: {replicaId: -1, topics: [{name: followed, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: two, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: three, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=followed.partitions.0.errorCode: 0, topics.name=two.partitions.0.errorCode: 0, topics.name=three.partitions.0.errorCode: 0}
- step: Records while all brokers live
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: followed, partitionData: [{index: 0, records: {records: [a]}}]}, {name: two, partitionData: [{index: 0, records: {records: [a]}}]}, {name: three, partitionData: [{index: 0, records: {records: [a]}}]}]}
- kill: 3
- step: Node 1 leads what node 3 has led
  Metadata 12: {topics: [{name: led}]}
  until: {topics.0.partitions.0.leaderId: 1}
- step: All versions tell of leaders and replicas
  Metadata all: {topics: [{name: led}, {name: followed}, {name: alone}, {name: two}, {name: three}]}
- step: Another broker says the same
  Metadata all: {topics: [{name: led}, {name: followed}, {name: alone}, {name: two}, {name: three}]}
  at: 2
  until: {topics.name=led.partitions.0.leaderId: 1}
- step: Partitions with those who may lead them
  DescribeTopicPartitions 0: {topics: []}
- step: The cluster has two brokers
  DescribeCluster all: {}
- step: A fenced broker is told of to those who ask for it
  DescribeCluster 2: {includeFencedBrokers: true}
# Records.
- step: Too few replicas are in sync for records that all are to have
  Produce all: {acks: -1, timeoutMs: 900, topicData: [{name: two, topicId: $two, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: Two of three that must be in sync are too few
  Produce all: {acks: -1, timeoutMs: 900, topicData: [{name: three, topicId: $three, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: Two of three are enough where one must be
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: followed, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: The leader alone takes records whatever must be in sync
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: two, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: With too few in sync, consumers do not see them
  Fetch 4-18: {maxWaitMs: 10, topics: [{topic: two, topicId: $two, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
- step: With too few in sync, the end is where consumers see it
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: two, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: A partition without a leader takes no records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: alone, topicId: $alone, partitionData: [{index: 0, records: {records: [x]}}]}]}
- step: A partition without a leader gives no records
  Fetch all: {maxWaitMs: 10, topics: [{topic: alone, topicId: $alone, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
- step: A partition without a leader has no offsets
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: alone, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: A partition without a leader has no epochs
  OffsetForLeaderEpoch all: {topics: [{topic: alone, partitions: [{partition: 0, leaderEpoch: 0}]}]}
# Groups.
- step: The coordinator has too few replicas in sync to store a commit
  OffsetCommit 9: {groupId: g, topics: [{name: led, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: What was committed before is told
  OffsetFetch 8-9: {groups: [{groupId: g, topics: [{name: led, partitionIndexes: [0]}]}]}
- step: The coordinator of a group is the one that it was
  FindCoordinator all: {key: g, coordinatorKeys: [g, h]}
- step: Fewer replicas are to be enough for offsets
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: __consumer_offsets, configs: [{name: min.insync.replicas, configOperation: 0, value: 2}]}]}
- step: A commit is stored by two replicas
  OffsetCommit 9: {groupId: g, topics: [{name: led, partitions: [{partitionIndex: 0, committedOffset: 7}]}]}
# Elections.
- step: The preferred replica is not there
  ElectLeaders all: {topicPartitions: [{topic: led, partitions: [0]}, {topic: followed, partitions: [0]}], timeoutMs: 10000}
- step: Of a partition without a leader the preferred replica is not there
  ElectLeaders all: {topicPartitions: [{topic: alone, partitions: [0]}], timeoutMs: 10000}
- step: There is nobody to elect, even one that lacks records
  ElectLeaders 1-2: {electionType: 1, topicPartitions: [{topic: alone, partitions: [0, 1]}, {topic: led, partitions: [0]}], timeoutMs: 10000}
- step: All partitions are to have their preferred leaders
  ElectLeaders all: {topicPartitions: null, timeoutMs: 10000}
- step: All partitions are to have leaders, whoever it is
  ElectLeaders 1-2: {electionType: 1, topicPartitions: null, timeoutMs: 10000}
# Topics.
- step: As many replicas as there are brokers, whether they live or not
  CreateTopics all: {topics: [{name: n$v, numPartitions: 1, replicationFactor: 3}], timeoutMs: 10000, validateOnly: true}
- step: More replicas than brokers
  CreateTopics all: {topics: [{name: m, numPartitions: 1, replicationFactor: 4}], timeoutMs: 10000}
- step: A topic on the fenced broker alone
  CreateTopics all: {topics: [{name: m, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3]}]}], timeoutMs: 10000}
- step: A topic with one partition on the fenced broker alone
  CreateTopics 4: {topics: [{name: m, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}, {partitionIndex: 1, brokerIds: [3]}]}], timeoutMs: 10000}
- step: Partitions with different numbers of replicas
  CreateTopics 4: {topics: [{name: m, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}, {partitionIndex: 1, brokerIds: [1, 2]}]}], timeoutMs: 10000}
- step: A topic whose first replica is on the fenced broker
  CreateTopics 4: {topics: [{name: later, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3, 2, 1]}]}], timeoutMs: 10000}
- step: Another replica leads it
  Metadata 12: {topics: [{name: later}]}
- step: It grows by a partition on the fenced broker
  CreatePartitions all: {topics: [{name: followed, count: 2, assignments: [{brokerIds: [3]}]}], timeoutMs: 10000}
- step: It grows by a partition with other numbers of replicas
  CreatePartitions all: {topics: [{name: followed, count: 2, assignments: [{brokerIds: [1, 2]}]}], timeoutMs: 10000}
- step: It grows by a partition that is on the fenced broker, too
  CreatePartitions 3: {topics: [{name: followed, count: 2, assignments: [{brokerIds: [3, 1, 2]}]}], timeoutMs: 10000}
- step: The new partition has a leader
  Metadata 12: {topics: [{name: followed}]}
- step: A topic whose only replica is away is deleted
  DeleteTopics 5: {topicNames: [alone], timeoutMs: 10000}
- step: It is gone
  Metadata 12: {topics: [{name: alone}], allowAutoTopicCreation: false}
- start: 3
- step: Node 3 is in sync again
  DescribeTopicPartitions 0: {topics: [{name: led}]}
  until: {topics.0.partitions.0.isrNodes: [1, 2, 3]}
- step: All replicas of the others are in sync, too
  DescribeTopicPartitions 0: {topics: [{name: followed}, {name: later}, {name: three}, {name: two}]}
  until: {topics.0.partitions.0.isrNodes: [1, 2, 3], topics.0.partitions.1.isrNodes: [1, 2, 3], topics.1.partitions.0.isrNodes: [1, 2, 3], topics.2.partitions.0.isrNodes: [1, 2, 3], topics.3.partitions.0.isrNodes: [1, 3]}
- step: Enough replicas are in sync again
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: two, partitionData: [{index: 0, records: {records: [c]}}]}, {name: three, partitionData: [{index: 0, records: {records: [c]}}]}]}
- step: The preferred replica can lead again
  ElectLeaders 2: {topicPartitions: [{topic: led, partitions: [0]}, {topic: later, partitions: [0]}], timeoutMs: 10000}
- step: It leads
  Metadata 12: {topics: [{name: led}, {name: later}]}
  until: {topics.0.partitions.0.leaderId: 3, topics.1.partitions.0.leaderId: 3}
- step: It has no topic that was deleted meanwhile
  DescribeLogDirs 4: {topics: [{topic: alone, partitions: [0]}]}
  at: 3
  until: {results.0.topics: []}
