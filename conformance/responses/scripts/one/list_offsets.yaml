# Offsets by timestamp. Negative timestamps have special meanings.
- step: A topic with two partitions
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=t.partitions.partitionIndex=1.errorCode: 0}
- step: Records of 1000, 1005 and 1002
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, {value: b, time: 5}, {value: c, time: 2}]}}]}]}
- step: Records of 3000 and 3000, compressed
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [d, e], time: 3000, codec: lz4}}]}]}
- step: A record of 2000
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [f], time: 2000}}]}]}
- step: The latest
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The earliest
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: The one with the latest time
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -3}]}]}
- step: The earliest on the local disk
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -4}]}]}
- step: The latest in remote storage
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -5}]}]}
- step: The earliest that is yet to be uploaded
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -6}]}]}
- step: Times without a meaning
  ListOffsets 1,4,7,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -7}]}]}
- step: The smallest time there is
  ListOffsets 1,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -9223372036854775808}]}]}
- step: The beginning of time
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 0}]}]}
- step: The time of a record in the middle of a batch
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1005}]}]}
- step: Between the times of two records, in the order of the log
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1001}]}]}
- step: Between two batches
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1006}]}]}
- step: The last time
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 3000}]}]}
- step: After the last time
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 3001}]}]}
- step: An empty partition, the latest
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
- step: An empty partition, the earliest
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -2}]}]}
- step: An empty partition, the latest time
  ListOffsets 7,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -3}]}]}
- step: An empty partition, the earliest on disk
  ListOffsets 8,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -4}]}]}
- step: An empty partition, the latest in remote storage
  ListOffsets 9,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -5}]}]}
- step: An empty partition, a time
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: 5}]}]}
- step: Only committed transactions
  ListOffsets 2-10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: Only committed transactions, by time
  ListOffsets 2,10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 2000}]}]}
- step: An isolation level that does not exist
  ListOffsets 2,6,10: {replicaId: -1, isolationLevel: 2, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  on: level$v
- step: The leader epoch that the leader has
  ListOffsets 4-10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 0, timestamp: -1}]}]}
- step: A leader epoch that is yet to come
  ListOffsets 4-10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 1, timestamp: -1}]}]}
- step: A leader epoch that is yet to come, by time
  ListOffsets 4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 1, timestamp: 5}]}]}
- step: Topics and partitions that do not exist
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 2, timestamp: -1}, {partitionIndex: -1, timestamp: -2}]}, {name: missing, partitions: [{partitionIndex: 0, timestamp: 5}]}, {name: "", partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: One that exists beside one that does not
  ListOffsets 1,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 2, timestamp: -1}, {partitionIndex: 0, timestamp: -1}]}]}
- step: The same partition twice
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 0, timestamp: -2}, {partitionIndex: 1, timestamp: -1}]}]}
- step: The same topic twice
  ListOffsets 1,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: No topics
  ListOffsets 1,6,10: {replicaId: -1, topics: []}
- step: A topic without partitions
  ListOffsets 1,6,10: {replicaId: -1, topics: [{name: t, partitions: []}]}
- step: A replica asks
  ListOffsets 1,4,10: {replicaId: 7, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: A replica asks by time
  ListOffsets 1,4,10: {replicaId: 7, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 2000}]}]}
- step: For debugging
  ListOffsets 1,4,10: {replicaId: -2, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: With a time limit
  ListOffsets 10: {replicaId: -1, timeoutMs: 500, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 2000}]}]}
- step: The first records are deleted
  DeleteRecords 2: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}]}
- step: The earliest one left
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: By a time that only a deleted record has
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1000}]}]}
- step: All records are deleted
  DeleteRecords 2: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: -1}]}]}
- step: The latest is the earliest
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: Nothing has a latest time
  ListOffsets 7,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -3}]}]}
  deviation: broker.latest-time-of-deleted
- step: Nothing has any time
  ListOffsets 1,4,10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 0}]}]}
