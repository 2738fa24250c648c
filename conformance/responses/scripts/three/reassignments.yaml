# Partitions move to other brokers, and wait for one that is away.
- step: Topics on nodes 1 and 2
  CreateTopics 7:
    timeoutMs: 10000
    topics:
    - {name: a, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2]}, {partitionIndex: 1, brokerIds: [2, 1]}]}
    - {name: b, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2]}]}
    - {name: c, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}]}
- step: The leaders are ready
  ListOffsets 9: {replicaId: -1, topics: [{name: a, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: b, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: c, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=a.partitions.0.errorCode: 0, topics.name=b.partitions.0.errorCode: 0, topics.name=c.partitions.0.errorCode: 0}
- step: A record for each
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: a, partitionData: [{index: 0, records: {records: [x]}}]}, {name: b, partitionData: [{index: 0, records: {records: [x]}}]}, {name: c, partitionData: [{index: 0, records: {records: [x]}}]}]}
- step: A partition moves
  AlterPartitionReassignments 0: {topics: [{name: c, partitions: [{partitionIndex: 0, replicas: [3]}]}], timeoutMs: 10000}
- step: It has moved
  DescribeTopicPartitions 0: {topics: [{name: c}]}
  until: {topics.0.partitions.0.replicaNodes: [3], topics.0.partitions.0.leaderId: 3}
- step: Its new leader has its record
  Fetch 12: {maxWaitMs: 10, topics: [{topic: c, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 3
  until: {responses.0.partitions.0.errorCode: 0}
- step: A partition that has moved is not being reassigned
  ListPartitionReassignments 0: {topics: [{name: c, partitionIndexes: [0]}]}
- stop: 3
- step: Node 3 is away
  DescribeCluster 2: {includeFencedBrokers: true}
  until: {brokers.brokerId=3.isFenced: true}
- step: Two partitions are to move to a broker that is away
  AlterPartitionReassignments 1: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1, 3]}, {partitionIndex: 1, replicas: [3, 2, 1]}]}], timeoutMs: 10000}
- step: All reassignments
  ListPartitionReassignments 0: {topics: null}
- step: Some reassignments
  ListPartitionReassignments 0: {topics: [{name: a, partitionIndexes: [1, 5]}, {name: b, partitionIndexes: [0]}, {name: none, partitionIndexes: [0]}]}
- step: The same reassignment asked for twice
  ListPartitionReassignments 0: {topics: [{name: a, partitionIndexes: [1, 1]}]}
- step: Another broker lists the same
  ListPartitionReassignments 0: {topics: null}
  at: 2
- step: What is being added counts as a replica
  Metadata all: {topics: [{name: a}]}
- step: The partitions with all of their replicas
  DescribeTopicPartitions 0: {topics: [{name: a}]}
- step: A partition that is being reassigned takes records
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: a, partitionData: [{index: 0, records: {records: [y]}}]}]}
- step: The same again changes nothing
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1, 3]}]}], timeoutMs: 10000}
- step: The number of replicas may not change
  AlterPartitionReassignments 1: {allowReplicationFactorChange: false, topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1]}, {partitionIndex: 1, replicas: [1, 2]}]}, {name: b, partitions: [{partitionIndex: 0, replicas: [1, 2, 3]}]}], timeoutMs: 10000}
- step: Reassignments that were refused changed nothing
  ListPartitionReassignments 0: {topics: null}
- step: One is taken back, and one that never was
  AlterPartitionReassignments 0: {topics: [{name: a, partitions: [{partitionIndex: 1, replicas: null}]}, {name: b, partitions: [{partitionIndex: 0, replicas: null}]}], timeoutMs: 10000}
- step: Reassignments that are left
  ListPartitionReassignments 0: {topics: null}
- step: Only replicas that are away would be left
  AlterPartitionReassignments 0: {topics: [{name: b, partitions: [{partitionIndex: 0, replicas: [3]}]}], timeoutMs: 10000}
- step: It waits with its old replicas
  DescribeTopicPartitions 0: {topics: [{name: b}]}
- step: It is to stay where it is instead
  AlterPartitionReassignments 0: {topics: [{name: b, partitions: [{partitionIndex: 0, replicas: [1, 2]}]}], timeoutMs: 10000}
- step: With all replicas in sync that it is to have, it is done at once
  ListPartitionReassignments 0: {topics: [{name: b, partitionIndexes: [0]}]}
  deviation: broker.reassignment-lists
- step: What is done cannot be taken back
  AlterPartitionReassignments 0: {topics: [{name: b, partitions: [{partitionIndex: 0, replicas: null}]}], timeoutMs: 10000}
  deviation: broker.reassignment-lists
- step: It is to move somewhere else
  AlterPartitionReassignments 0: {topics: [{name: b, partitions: [{partitionIndex: 0, replicas: [2]}]}], timeoutMs: 10000}
- step: It has moved there
  DescribeTopicPartitions 0: {topics: [{name: b}]}
  until: {topics.0.partitions.0.replicaNodes: [2], topics.0.partitions.0.leaderId: 2}
- step: The broker that it has left knows nothing of its offsets
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: b, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: A partition grows by a replica that is away
  AlterPartitionReassignments 0: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [3, 1]}]}], timeoutMs: 10000}
- start: 3
- step: The reassignments end when it is back
  DescribeTopicPartitions 0: {topics: [{name: a}]}
  until: {topics.0.partitions.0.replicaNodes: [3, 1], topics.0.partitions.0.isrNodes: [1, 3]}
- step: Nothing is being reassigned
  ListPartitionReassignments 0: {topics: null}
