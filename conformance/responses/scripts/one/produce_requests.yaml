# What a request may ask for: acknowledgements, topics, partitions, and several of them at a time.
- step: A topic, t
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.0.topicId}
- step: t is led
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}, {partitionIndex: 2, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.1.errorCode: 0, topics.0.partitions.2.errorCode: 0}
- step: The leader acknowledges
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: All replicas acknowledge
  Produce all: {acks: -1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Two acknowledgements
  Produce all: {acks: 2, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A negative number of acknowledgements
  Produce all: {acks: -2, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: The largest number of acknowledgements
  Produce all: {acks: 32767, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Nobody acknowledges
  Produce all: {acks: 0, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Nobody acknowledges a damaged batch
  Produce 3,9,13: {acks: 0, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: Nobody acknowledges for a partition that does not exist
  Produce 3,9,13: {acks: 0, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 9, records: {records: [a]}}]}]}
- step: Nobody acknowledges a gap
  Produce 3: {acks: 0, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: Nobody acknowledges what is out of order
  Produce 3,9,13: {acks: 0, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 7]}}]}]}
- step: A partition that does not exist
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 3, records: {records: [a]}}]}]}
- step: A negative partition
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: -1, records: {records: [a]}}]}]}
- step: A partition that does not exist, with a bad number of acknowledgements
  Produce 3,9,13: {acks: 5, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 3, records: {records: [a]}}]}]}
- step: A damaged batch, with a bad number of acknowledgements
  Produce 3,9,13: {acks: 5, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: Two batches, with a bad number of acknowledgements
  Produce 3,9,13: {acks: 5, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: [{records: [a]}, {records: [b]}]}]}]}
- step: A topic that does not exist
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: missing, topicId: AAAAAAAAAAAAAAAAAAAAEQ, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: An empty name, or no id
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: "", partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A name that cannot be
  Produce 3,9,12: {acks: 1, timeoutMs: 900, topicData: [{name: "a/b", topicId: AAAAAAAAAAAAAAAAAAAAEQ, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: No topics
  Produce all: {acks: 1, timeoutMs: 900, topicData: []}
- step: No topics, and no acknowledgement
  Produce 3,9,13: {acks: 0, timeoutMs: 900, topicData: []}
- step: No topics, and a bad number of acknowledgements
  Produce 3,9,13: {acks: 3, timeoutMs: 900, topicData: []}
- step: A topic without partitions
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: []}]}
- step: Three partitions
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 0, records: {records: [b]}}, {index: 1, records: {records: [c]}}]}]}
- step: Three partitions, and one of them does not exist
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 9, records: {records: [b]}}, {index: 1, records: {records: [c]}}]}]}
- step: Three partitions, and one batch is damaged
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 0, records: {records: [b], damage: {17: "00000000"}}}, {index: 1, records: {records: [c]}}]}]}
- step: Three partitions, and one batch has an impossible magic
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 0, records: {records: [b], patch: {16: "05"}}}, {index: 1, records: {records: [c]}}]}]}
- step: Three partitions, and one batch is transactional
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 0, records: {records: [b], attributes: 16}}, {index: 1, records: {records: [c]}}]}]}
- step: Three partitions, and one batch has an unknown codec
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 0, records: {records: [b], attributes: 6}}, {index: 1, records: {records: [c]}}]}]}
- step: Three partitions, and one batch has zstd
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a]}}, {index: 0, records: {records: [b], codec: zstd}}, {index: 1, records: {records: [c]}}]}]}
- step: The same partition twice
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}, {index: 0, records: {records: [b]}}]}]}
- step: The same topic twice
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}, {name: t, topicId: $t, partitionData: [{index: 1, records: {records: [b]}}]}]}
- step: The same topic and partition twice
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}, {name: t, topicId: $t, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: No time to wait
  Produce 3,9,13: {acks: -1, timeoutMs: 0, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A negative time to wait
  Produce 3,9,13: {acks: -1, timeoutMs: -1, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A topic, careful
  CreateTopics 4: {topics: [{name: careful, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: "2"}]}], timeoutMs: 900}
- step: The id of careful
  Metadata 12: {topics: [{name: careful}]}
  keep: {careful: topics.0.topicId}
- step: careful is led
  ListOffsets 7: {replicaId: -1, topics: [{name: careful, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Too few replicas for all to acknowledge
  Produce all: {acks: -1, timeoutMs: 900, topicData: [{name: careful, topicId: $careful, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Enough for the leader to acknowledge
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: careful, topicId: $careful, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Too few replicas for a damaged batch
  Produce 3,9,13: {acks: -1, timeoutMs: 900, topicData: [{name: careful, topicId: $careful, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: Too few replicas for a control batch
  Produce 3,9,13: {acks: -1, timeoutMs: 900, topicData: [{name: careful, topicId: $careful, partitionData: [{index: 0, records: {records: [a], attributes: 32}}]}]}
- step: Too few replicas for two batches
  Produce 3,9,13: {acks: -1, timeoutMs: 900, topicData: [{name: careful, topicId: $careful, partitionData: [{index: 0, records: [{records: [a]}, {records: [b]}]}]}]}
- step: Too few replicas for a producer that is out of order
  Produce 3,9,13: {acks: -1, timeoutMs: 900, topicData: [{name: careful, topicId: $careful, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: A topic with a deleted start
  DeleteRecords 2: {topics: [{name: t, partitions: [{partitionIndex: 0, offset: 3}]}], timeoutMs: 900}
- step: The answer says where the log starts
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: It says so of a batch that is refused, too
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], attributes: 32}}]}]}
- step: It does not say so of a damaged batch
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: It says so of a batch that is out of order
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 77]}}]}]}
- step: A group has offsets, which are in a topic of the brokers
  FindCoordinator 4: {keyType: 0, coordinatorKeys: [g]}
  until: {coordinators.0.errorCode: 0}
- step: The id of the topic of offsets
  Metadata 12: {topics: [{name: __consumer_offsets}]}
  keep: {offsets: topics.0.topicId}
- step: The topic of offsets takes nothing from clients
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: __consumer_offsets, topicId: $offsets, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: The topic of offsets takes no damaged batch either
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: __consumer_offsets, topicId: $offsets, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: The topic of transactions, which does not exist
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: __transaction_state, topicId: AAAAAAAAAAAAAAAAAAAAEQ, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: The topic is deleted
  DeleteTopics 5: {topicNames: [t], timeoutMs: 900}
- step: It is gone
  Metadata 12: {topics: [{name: t}], allowAutoTopicCreation: false}
  until: {topics.0.errorCode: 3}
- step: A topic that was deleted
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}]}
