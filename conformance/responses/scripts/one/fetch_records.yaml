# The offset at which a fetch begins, and the records that it returns.
- step: A topic with two partitions
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Its id
  Metadata 12: {topics: [{name: t}]}
  until: {topics.name=t.errorCode: 0}
  keep: {id: topics.name=t.topicId}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=t.partitions.partitionIndex=1.errorCode: 0}
- step: A batch of two records
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: A compressed batch
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [c, {key: k, value: d, headers: {h: x}, time: 5}], codec: zstd}}]}]}
- step: The last batch
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [e]}}]}]}
- step: All of it, with zstd in every version
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: From within a batch, which comes whole
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
- step: Only committed transactions, of which there are none open
  Fetch all: {isolationLevel: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}]}
- step: At the end there is nothing
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
- step: A partition without records beside one with some
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 1, partitionMaxBytes: 10000}, {partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}]}
- step: Without topics
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: []}
- step: A topic without partitions
  Fetch 4,12,13,18: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: []}]}
- step: The leader epoch that the leader has
  Fetch 9-18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 0, fetchOffset: 4, lastFetchedEpoch: 0, partitionMaxBytes: 10000}]}]}
- step: The same partition twice, the later one counts
  Fetch 4,11-13,17: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}, {partition: 0, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
- step: The same topic twice
  Fetch 4,11-13,17: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}, {topic: t, topicId: $id, partitions: [{partition: 1, partitionMaxBytes: 10000}]}]}
- step: A cluster and a rack that are not ours
  Fetch 11-18: {clusterId: elsewhere, rackId: far, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}]}
- step: Directories and high watermarks that only replicas have
  Fetch 17-18: {topics: [{topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000, replicaDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, highWatermark: 3}]}]}
- step: A fetch for debugging sees what a replica sees
  Fetch 4,12-14: {replicaId: -2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 10000}]}]}
- step: The first records are deleted
  DeleteRecords 2: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 3}]}]}
- step: From the start of the log, within a batch
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
- step: Below the start of the log
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 10000}]}]}
