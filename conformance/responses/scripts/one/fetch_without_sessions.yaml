# A broker that has no room for fetch sessions (KIP-227).
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0}
- step: A record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A fetch that asks for a session gets none
  Fetch 12: {sessionEpoch: 0, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: There is none to continue
  Fetch 12: {sessionEpoch: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
