# Partition reassignments in a cluster with one broker.
- step: Topics
  CreateTopics 4: {topics: [{name: a, numPartitions: 2, replicationFactor: 1}, {name: b, numPartitions: 1, replicationFactor: 1}]}
- step: The replicas that a partition has
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
- step: They are all there is to it
  ListPartitionReassignments 0: {topics: null}
- step: No topics
  AlterPartitionReassignments all: {topics: []}
- step: No list of topics
  AlterPartitionReassignments all: {topics: null}
- step: A topic without partitions
  AlterPartitionReassignments all: {topics: [{name: a, partitions: []}, {name: none, partitions: []}]}
- step: No replicas at all
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: []}]}]}
- step: Replicas on brokers that nobody knows
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [2]}, {partitionIndex: 1, replicas: [1, 2]}]}, {name: b, partitions: [{partitionIndex: 0, replicas: [-1]}]}]}
- step: The same broker twice
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1, 1]}]}]}
- step: A reassignment is taken back that never began
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: null}, {partitionIndex: 1, replicas: null}]}]}
- step: Topics and partitions that are not there
  AlterPartitionReassignments all: {topics: [{name: none, partitions: [{partitionIndex: 0, replicas: [1]}]}, {name: a, partitions: [{partitionIndex: 7, replicas: [1]}, {partitionIndex: -1, replicas: null}]}, {name: "", partitions: [{partitionIndex: 0, replicas: [1]}]}]}
- step: The same partition twice, and the same topic twice
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1]}, {partitionIndex: 0, replicas: [3]}]}, {name: a, partitions: [{partitionIndex: 0, replicas: null}]}]}
- step: The number of replicas may not change, and does not
  AlterPartitionReassignments 1: {allowReplicationFactorChange: false, topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
- step: The number of replicas may not change, and would
  AlterPartitionReassignments 1: {allowReplicationFactorChange: false, topics: [{name: a, partitions: [{partitionIndex: 0, replicas: []}, {partitionIndex: 1, replicas: [1, 2]}]}]}
- step: A good one and a bad one
  AlterPartitionReassignments all: {topics: [{name: a, partitions: [{partitionIndex: 0, replicas: [1]}, {partitionIndex: 1, replicas: [9]}]}, {name: b, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
- step: A topic without a name
  AlterPartitionReassignments all: {topics: [{name: null, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
- step: Nothing is being reassigned, whoever is asked for
  ListPartitionReassignments 0: {topics: [{name: a, partitionIndexes: [0, 1]}, {name: none, partitionIndexes: [0]}, {name: b, partitionIndexes: [5, -1]}]}
- step: Nothing is asked for
  ListPartitionReassignments 0: {topics: []}
- step: Topics without partitions are asked for
  ListPartitionReassignments 0: {topics: [{name: a, partitionIndexes: []}]}
- step: The partitions have the replicas that they had
  Metadata 12: {topics: [{name: a}, {name: b}]}
