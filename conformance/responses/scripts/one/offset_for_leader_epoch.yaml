# Where the records of a leader epoch end.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=t.partitions.partitionIndex=1.errorCode: 0}
- step: Two records
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: The leader's epoch ends where the log does
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
- step: An epoch that is yet to come
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 1}]}]}
- step: An epoch below all
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: -1}]}]}
- step: An epoch far below all
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: -9}]}]}
- step: An empty partition
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 1, leaderEpoch: 0}]}]}
- step: An empty partition, and an epoch that is yet to come
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 1, leaderEpoch: 3}]}]}
- step: The client knows the leader's epoch
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 0, leaderEpoch: 0}]}]}
- step: The client knows one that is yet to come
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 1, leaderEpoch: 0}]}]}
- step: Topics and partitions that do not exist
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 5, leaderEpoch: 0}, {partition: -1, leaderEpoch: 0}]}, {topic: missing, partitions: [{partition: 0, leaderEpoch: 0}]}, {topic: "", partitions: [{partition: 0, leaderEpoch: 0}]}]}
- step: One that exists beside one that does not
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}, {partition: 5, leaderEpoch: 0}]}]}
- step: The same partition twice
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}, {partition: 0, leaderEpoch: 1}]}]}
- step: A topic without partitions
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: []}]}
- step: No topics
  OffsetForLeaderEpoch all: {replicaId: -1, topics: []}
- step: A replica asks
  OffsetForLeaderEpoch all: {replicaId: 7, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
- step: For debugging
  OffsetForLeaderEpoch all: {replicaId: -2, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
- step: All records are deleted
  DeleteRecords 2: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: -1}]}]}
- step: Their epoch still ends there
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
