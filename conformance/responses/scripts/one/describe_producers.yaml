# DescribeProducers: the producer ids that write to a partition (KIP-664).
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}]}
- step: Nobody has written
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0, 1]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.1.errorCode: 0}
- step: A record without an id
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], time: now}}]}]}
- step: That makes no producer
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: Two records with an id
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b], producer: [0, 0, 0], time: 5}}]}]}
- step: That does
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0, 1]}]}
- step: Another one comes, and the first has a new epoch
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: [{records: [a], producer: [1, 3, 0], time: 7}]}]}]}
- step: A new epoch of the first
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: [{records: [c], producer: [0, 1, 0], time: 6}]}]}]}
- step: There are two
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: A partition that there is not
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [2, -1]}]}
- step: A topic that there is not
  DescribeProducers 0: {topics: [{name: nowhere, partitionIndexes: [0]}]}
- step: A topic that cannot be
  DescribeProducers 0: {topics: [{name: "a b", partitionIndexes: [0]}, {name: "", partitionIndexes: [0]}]}
- step: No partition
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: []}]}
- step: No topic
  DescribeProducers 0: {topics: []}
- step: The same partition twice
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [1, 1]}]}
  deviation: broker.answers-once
