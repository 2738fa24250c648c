# How many bytes a fetch gets. Each batch has 69 bytes.
- step: Two topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  until: {topics.name=t.errorCode: 0, topics.name=u.errorCode: 0}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=u.partitions.partitionIndex=0.errorCode: 0, topics.name=u.partitions.partitionIndex=1.errorCode: 0}
- step: A batch for each partition
  Produce 9-11: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}, {name: u, partitionData: [{index: 0, records: {records: [b]}}, {index: 1, records: {records: [c]}}]}]}
- step: The last batch is cut off at the partition's limit
  Fetch all: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
- step: It is cut off within its header
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 70}]}]}
- step: Two batches fit exactly
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 138}]}]}
- step: The first batch comes whole, however large it is
  Fetch all: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10}]}]}
- step: Also with a limit of zero
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 0}]}]}
- step: And with one below zero
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: -5}]}]}
- step: Only the first partition is so lucky
  Fetch all: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 10}]}, {topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 10}, {partition: 1, partitionMaxBytes: 69}]}]}
- step: An empty partition leaves its luck to the next one
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10}]}, {topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 10}]}]}
- step: The limit of the whole fetch holds for what comes last
  Fetch all: {maxBytes: 300, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 1000}]}, {topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 1000}, {partition: 1, partitionMaxBytes: 1000}]}]}
- step: Less than a batch in all
  Fetch 4,11-13,18: {maxBytes: 10, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 1000}]}, {topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
- step: Nothing in all
  Fetch 4,11-13,18: {maxBytes: 0, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
- step: Less than nothing in all
  Fetch 4,11-13,18: {maxBytes: -1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
- step: A limit from within a batch counts from its beginning
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [x, y, z]}}]}]}
- step: The batch of three records, from its last
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 60}]}]}
