# Which bytes count towards the minimum of a fetch. Each batch here has 69.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.1.errorCode: 0}
- step: A batch
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A batch for the other partition
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 1, records: {records: [b]}}]}]}
- step: The first batch counts whole, despite its limit
  Fetch 12: {maxWaitMs: 5000, minBytes: 69, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 10}]}]}
- step: The batch of the second partition does not
  Fetch 12: {maxWaitMs: 1000, minBytes: 100, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 10}]}]}
- step: Both count within their limits
  Fetch 12: {maxWaitMs: 5000, minBytes: 138, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 69}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 69}]}]}
- step: One more byte is not there
  Fetch 12: {maxWaitMs: 1000, minBytes: 139, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 69}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 69}]}]}
- step: A fetch waits with small limits
  Fetch 12: {maxWaitMs: 1000, minBytes: 50, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10}, {partition: 1, fetchOffset: 1, partitionMaxBytes: 10}]}]}
  on: small
  later: true
- wait: 100
- step: A later batch counts only up to the limit
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [c]}}]}]}
- collect: small
