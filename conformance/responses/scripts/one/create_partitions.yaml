# Topics get more partitions.
- step: Topics that are to grow
  CreateTopics 4:
    topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: g0, numPartitions: 1, replicationFactor: 1}, {name: g1, numPartitions: 1, replicationFactor: 1}, {name: g2, numPartitions: 1, replicationFactor: 1}, {name: g3, numPartitions: 1, replicationFactor: 1}]
- step: A topic grows
  CreatePartitions all: {topics: [{name: g$v, count: 3, assignments: null}], timeoutMs: 10000}
- step: The partitions are there, and old and new ones look the same
  Metadata 4: {topics: [{name: g0}, {name: g3}], allowAutoTopicCreation: false}
- step: The new partitions take records
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: g0, partitionData: [{index: 2, records: {records: [a]}}]}]}
- step: As many partitions as there are
  CreatePartitions all: {topics: [{name: t, count: 2, assignments: null}], timeoutMs: 10000}
- step: Fewer partitions
  CreatePartitions all: {topics: [{name: t, count: 1, assignments: null}], timeoutMs: 10000}
- step: No partitions, and less than none
  CreatePartitions all: {topics: [{name: t, count: 0, assignments: null}, {name: g0, count: -1, assignments: null}], timeoutMs: 10000}
- step: A topic that is not there
  CreatePartitions all: {topics: [{name: none, count: 3, assignments: null}, {name: "", count: 3, assignments: null}, {name: a b, count: 3, assignments: null}], timeoutMs: 10000}
- step: The metadata log
  CreatePartitions all: {topics: [{name: __cluster_metadata, count: 3, assignments: null}], timeoutMs: 10000}
- step: No topics
  CreatePartitions all: {topics: [], timeoutMs: 10000}
- step: No list of topics
  CreatePartitions all: {topics: null, timeoutMs: 10000}
- step: The same topic twice
  CreatePartitions all: {topics: [{name: t, count: 3, assignments: null}, {name: t, count: 3, assignments: null}], timeoutMs: 10000}
- step: The same topic three times, beside an unknown one
  CreatePartitions all: {topics: [{name: t, count: 3, assignments: null}, {name: none, count: 3, assignments: null}, {name: t, count: 4, assignments: null}, {name: t, count: 3, assignments: null}], timeoutMs: 10000}
- step: An unknown topic twice
  CreatePartitions all: {topics: [{name: none, count: 3, assignments: null}, {name: none, count: 3, assignments: null}], timeoutMs: 10000}
# With brokers for the new partitions.
- step: One new partition with its broker
  CreatePartitions all: {topics: [{name: g$v, count: 4, assignments: [{brokerIds: [1]}]}], timeoutMs: 10000}
- step: Two new partitions with their brokers
  CreatePartitions all: {topics: [{name: g$v, count: 6, assignments: [{brokerIds: [1]}, {brokerIds: [1]}]}], timeoutMs: 10000}
- step: Fewer brokers than new partitions, and more
  CreatePartitions all: {topics: [{name: t, count: 4, assignments: [{brokerIds: [1]}]}, {name: g0, count: 7, assignments: [{brokerIds: [1]}, {brokerIds: [1]}]}, {name: g1, count: 7, assignments: []}], timeoutMs: 10000}
- step: A broker that nobody knows
  CreatePartitions all: {topics: [{name: t, count: 3, assignments: [{brokerIds: [9]}]}, {name: g0, count: 7, assignments: [{brokerIds: [-1]}]}], timeoutMs: 10000}
- step: A partition without brokers
  CreatePartitions all: {topics: [{name: t, count: 3, assignments: [{brokerIds: []}]}], timeoutMs: 10000}
- step: The same broker twice
  CreatePartitions all: {topics: [{name: t, count: 3, assignments: [{brokerIds: [1, 1]}]}], timeoutMs: 10000}
- step: Brokers for no new partition
  CreatePartitions all: {topics: [{name: t, count: 2, assignments: []}, {name: g0, count: 5, assignments: [{brokerIds: [1]}]}], timeoutMs: 10000}
- step: One of two new partitions is wrong, and none is created
  CreatePartitions all: {topics: [{name: t, count: 4, assignments: [{brokerIds: [1]}, {brokerIds: [2]}]}], timeoutMs: 10000}
# With validateOnly.
- step: Growth that is only checked
  CreatePartitions all: {topics: [{name: t, count: 5, assignments: null}, {name: g1, count: 1, assignments: null}, {name: none, count: 1, assignments: null}], validateOnly: true, timeoutMs: 10000}
- step: Growth that was only checked did not happen
  Metadata 4: {topics: [{name: t}], allowAutoTopicCreation: false}
- step: One topic of two grows
  CreatePartitions all: {topics: [{name: g$v, count: 7, assignments: null}, {name: t, count: 1, assignments: null}], timeoutMs: 10000}
- step: The topics in the end
  Metadata 4: {topics: [{name: g0}, {name: g1}, {name: g2}, {name: g3}, {name: t}], allowAutoTopicCreation: false}
