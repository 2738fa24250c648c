# A fetch reads one segment of a log at a time. A new one begins here with each jump in time.
- step: A topic with short segments
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}], timeoutMs: 10000}
- step: Its id
  Metadata 12: {topics: [{name: t}]}
  until: {topics.name=t.errorCode: 0}
  keep: {id: topics.name=t.topicId}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0}
- step: Two batches for the first segment
  Produce 9-10: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a$v]}}]}]}
- step: Two batches for the second
  Produce 9-10: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b$v], time: 5000}}]}]}
- step: One for the third
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [c], time: 9000}}]}]}
- step: The first segment, and nothing behind it
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: The end of the first segment
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10000}]}]}
- step: The second segment
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 10000}]}]}
- step: The last segment
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}]}
- step: Who reads an old segment need not wait for enough bytes
  Fetch 4,18: {maxWaitMs: 5000, minBytes: 5000, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10000}]}]}
- step: Who reads the last one waits
  Fetch 4,18: {maxWaitMs: 1000, minBytes: 5000, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}]}
- step: A time in the second segment
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1001}]}]}
- step: The first segment is deleted
  DeleteRecords 2: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 3}]}]}
- step: The log begins within the second
  Fetch 4,11-13,18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
