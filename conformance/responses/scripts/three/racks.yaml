# Each broker is in a rack of its own, r1 to r3, and consumers are sent to the replica in theirs (KIP-392).
- step: A topic that node 1 leads, with a replica on node 2
  CreateTopics 4: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2]}]}], timeoutMs: 10000}
- step: Racks are told with the brokers
  Metadata all: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 1}
- step: Racks are told with the cluster, too
  DescribeCluster all: {}
- step: The topic's id
  Metadata 12: {topics: [{name: t}]}
  keep: {id: topics.0.topicId}
- step: The leader is ready
  ListOffsets 9: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Records that both replicas have
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: The follower knows that they are committed
  Fetch 12: {maxWaitMs: 10, rackId: r2, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
  until: {responses.0.partitions.0.highWatermark: 2}
- step: A consumer in the follower's rack is sent to it
  Fetch all: {maxWaitMs: 10, rackId: r2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
- step: A consumer at the end of the log is sent there, too
  Fetch 11-18: {maxWaitMs: 10, rackId: r2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1000}]}]}
- step: The follower serves it
  Fetch all: {maxWaitMs: 10, rackId: r2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: The follower serves others, too
  Fetch 11-18: {maxWaitMs: 10, rackId: r1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A consumer in the leader's rack stays
  Fetch 11-18: {maxWaitMs: 10, rackId: r1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
- step: A consumer in a rack without a replica stays
  Fetch 11-18: {maxWaitMs: 10, rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
- step: A consumer in no rack stays
  Fetch 11-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
- step: A consumer behind the end of the log is told so, whatever its rack
  Fetch 11-18: {maxWaitMs: 10, rackId: r2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 9, partitionMaxBytes: 1000}]}]}
- kill: 2
- step: The follower is not in sync
  DescribeTopicPartitions 0: {topics: [{name: t}]}
  until: {topics.0.partitions.0.isrNodes: [1]}
- step: Nobody is sent to a follower that is away
  Fetch 11-18: {maxWaitMs: 10, rackId: r2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
