# Records are deleted up to an offset.
- step: Topics, two of them compacted
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: compacted, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: compact}]}, {name: both, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact,delete"}]}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: compacted}, {name: both}]}
  until: {topics.name=t.errorCode: 0, topics.name=compacted.errorCode: 0, topics.name=both.errorCode: 0}
  keep: {id: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}, {name: compacted, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: both, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=t.partitions.partitionIndex=1.errorCode: 0, topics.name=compacted.partitions.partitionIndex=0.errorCode: 0, topics.name=both.partitions.partitionIndex=0.errorCode: 0}
- step: A batch of three records
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b, c]}}]}]}
- step: More records
  Produce 9-11: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [d, e]}}]}]}
- step: Records with keys
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: compacted, partitionData: [{index: 0, records: {records: [{key: k, value: a}, {key: k, value: b}]}}]}, {name: both, partitionData: [{index: 0, records: {records: [{key: k, value: a}, {key: k, value: b}]}}]}]}
- step: Up to the start, nothing goes
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 0}]}]}
- step: One more with each version
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: "$v"}]}]}
- step: What is left begins within a batch
  Fetch 12: {topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 70}]}]}
- step: Below the start, nothing comes back
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}]}
- step: More than there is
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 10}]}]}
- step: Less than minus one
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: -2}]}]}
- step: Partitions and topics that do not exist
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 2, offset: 0}, {partitionIndex: -1, offset: 0}]}, {name: missing, partitions: [{partitionIndex: 0, offset: 0}]}, {name: "", partitions: [{partitionIndex: 0, offset: 0}]}]}
- step: One that exists beside one that does not
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 3}, {partitionIndex: 2, offset: 0}]}]}
- step: A compacted topic keeps its records
  DeleteRecords all: {timeoutMs: 900, topics: [{name: compacted, partitions: [{partitionIndex: 0, offset: 1}]}]}
- step: One that is also deleted from does not
  DeleteRecords all: {timeoutMs: 900, topics: [{name: both, partitions: [{partitionIndex: 0, offset: 1}]}]}
- step: The same partition twice
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 4}, {partitionIndex: 0, offset: 5}]}]}
- step: The same topic twice
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 6}]}, {name: t, partitions: [{partitionIndex: 1, offset: 0}]}]}
- step: No topics
  DeleteRecords all: {timeoutMs: 900, topics: []}
- step: A topic without partitions
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: []}]}
- step: Without time for it
  DeleteRecords all: {timeoutMs: 0, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 7}]}]}
- step: All of them
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: -1}, {partitionIndex: 1, offset: -1}]}]}
- step: Nothing is left
  Fetch 12: {topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 9, partitionMaxBytes: 100}]}]}
- step: The start and the end are the same
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}, {partitionIndex: 1, timestamp: -1}]}]}
- step: A topic of the brokers themselves
  FindCoordinator 4: {keyType: 0, coordinatorKeys: [g]}
- step: It keeps its records
  DeleteRecords all: {timeoutMs: 900, topics: [{name: __consumer_offsets, partitions: [{partitionIndex: 0, offset: 0}]}]}
