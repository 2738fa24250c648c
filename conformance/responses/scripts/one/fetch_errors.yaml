# The errors of a fetch for partitions that it cannot read.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Its id
  Metadata 12: {topics: [{name: t}]}
  until: {topics.name=t.errorCode: 0}
  keep: {id: topics.name=t.topicId}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0}
- step: Two records
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: An offset above the end
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
- step: An offset below zero
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: -1, partitionMaxBytes: 10000}]}]}
- step: A topic that does not exist
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: missing, topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: The id that stands for no topic
  Fetch 13-18: {maxWaitMs: 5000, minBytes: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAA, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: The id of the cluster's metadata
  Fetch 13-18: {maxWaitMs: 5000, minBytes: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: The name of the cluster's metadata
  Fetch 4-12: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: __cluster_metadata, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: An empty name and one that no topic may have
  Fetch 4,12: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: "", partitions: [{partition: 0, partitionMaxBytes: 10000}]}, {topic: "a b", partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: Partitions that the topic does not have
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 1, partitionMaxBytes: 10000}, {partition: -1, partitionMaxBytes: 10000}]}]}
- step: A partition that is missing beside one that is there
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}, {partition: 1, partitionMaxBytes: 10000}]}]}
- step: A leader epoch that is yet to come
  Fetch 9-18: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, partitionMaxBytes: 10000}]}]}
- step: A leader epoch below all others
  Fetch 9-18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: -2, partitionMaxBytes: 10000}]}]}
- step: A leader epoch that is yet to come, and an offset above the end
  Fetch 9-18: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 9, partitionMaxBytes: 10000}]}]}
- step: What was read last has an epoch that is yet to come
  Fetch 12-18: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 1, lastFetchedEpoch: 4, partitionMaxBytes: 10000}]}]}
- step: What was read last goes further than its epoch
  Fetch 12-18: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 3, lastFetchedEpoch: 0, partitionMaxBytes: 10000}]}]}
- step: An isolation level that does not exist
  Fetch all: {isolationLevel: 2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
  on: level$v
- step: A replica that is not assigned
  Fetch 4-14: {replicaId: 7, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: A replica that is not assigned, with its epoch
  Fetch 15-18: {replicaState: {replicaId: 7, replicaEpoch: 0}, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: A replica that is not assigned, and knows who leads
  Fetch 9-14: {replicaId: 7, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 0, partitionMaxBytes: 10000}]}]}
- step: A replica that is not assigned and asks for a topic that does not exist
  Fetch 12-14: {replicaId: 7, topics: [{topic: missing, topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
- step: Its topic is deleted
  DeleteTopics 5: {topicNames: [t], timeoutMs: 10000}
- step: It is unknown from then on
  Fetch all: {maxWaitMs: 5000, minBytes: 1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
