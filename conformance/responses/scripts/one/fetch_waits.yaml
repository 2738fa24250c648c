# What a fetch waits for.
- step: Two topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: gone, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: gone}]}
  until: {topics.name=t.errorCode: 0, topics.name=gone.errorCode: 0}
  keep: {id: topics.name=t.topicId, gone: topics.name=gone.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}, {name: gone, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=t.partitions.partitionIndex=1.errorCode: 0, topics.name=gone.partitions.partitionIndex=0.errorCode: 0}
- step: Without records it takes all the time that it has
  Fetch 4,12,13,18: {maxWaitMs: 1000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: It need not wait for zero bytes
  Fetch 4,12,13,18: {maxWaitMs: 5000, minBytes: 0, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: Nor for less than zero
  Fetch 4,18: {maxWaitMs: 5000, minBytes: -1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: Less than no time is none
  Fetch 4,18: {maxWaitMs: -1, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: A partition that does not exist does not end the wait for others
  Fetch 4,12,13,18: {maxWaitMs: 1000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}, {partition: 7, partitionMaxBytes: 10000}]}]}
- step: Nor does a topic that does not exist
  Fetch 4,12,13,18: {maxWaitMs: 1000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}, {topic: missing, topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: An offset out of range ends it
  Fetch 4,12,13,18: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}, {partition: 1, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
- step: A fetch waits for a record
  Fetch 18: {maxWaitMs: 20000, minBytes: 1, topics: [{topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}, {partition: 1, partitionMaxBytes: 10000}]}]}
  on: reader
  later: true
- step: Another one waits for two batches
  Fetch 12: {maxWaitMs: 20000, minBytes: 100, topics: [{topic: t, partitions: [{partition: 0, partitionMaxBytes: 10000}, {partition: 1, partitionMaxBytes: 10000}]}]}
  on: patient
  later: true
- step: The record comes
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- collect: reader
- step: Another record comes to the other partition
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 1, records: {records: [b]}}]}]}
- collect: patient
- step: There are not as many bytes as it wants
  Fetch 4,12,13,18: {maxWaitMs: 1000, minBytes: 200, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}, {partition: 1, partitionMaxBytes: 10000}]}]}
- step: It wants more than its limits allow
  Fetch 4,12,13,18: {maxWaitMs: 5000, minBytes: 1000, maxBytes: 60, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: It wants more than its partition's limit allows
  Fetch 4,18: {maxWaitMs: 1000, minBytes: 60, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 50}]}]}
- step: From within a batch, whose bytes all count
  Fetch 4,18: {maxWaitMs: 5000, minBytes: 69, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: Bytes wait for a topic by its name
  Fetch 12: {maxWaitMs: 20000, minBytes: 1, topics: [{topic: gone, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
  on: by name
  later: true
- step: Bytes wait for a topic by its id
  Fetch 18: {maxWaitMs: 20000, minBytes: 1, topics: [{topicId: $gone, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
  on: by id
  later: true
- step: The topic is deleted
  DeleteTopics 5: {topicNames: [gone], timeoutMs: 10000}
- collect: by name
- collect: by id
