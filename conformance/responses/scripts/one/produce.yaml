- step: A topic
  CreateTopics 7: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
  keep: {id: topics.0.topicId}
- step: A record is acknowledged with its offset
  Produce 3-13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: It is read
  Fetch 4-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
