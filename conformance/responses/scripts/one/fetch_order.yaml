# The requests of one connection are executed one after the other.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Its id
  Metadata 12: {topics: [{name: t}]}
  until: {topics.name=t.errorCode: 0}
  keep: {id: topics.name=t.topicId}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0}
- step: A fetch waits
  Fetch 11: {maxWaitMs: 1000, minBytes: 1, topics: [{topic: t, partitions: [{partition: 0, partitionMaxBytes: 10000}]}]}
  later: true
- step: The record behind it comes too late for it
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Several records on their way together, the first
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b]}}]}]}
  later: true
- step: The second is refused
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: missing, partitionData: [{index: 0, records: {records: [c]}}]}]}
  later: true
- step: The third
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [d]}}]}]}
  later: true
- step: The end behind them
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: A fetch waits before a produce that fails
  Fetch 11: {maxWaitMs: 1000, minBytes: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
  on: silent
  later: true
- step: A produce without acknowledgement fails, and closes the connection
  Produce 9: {acks: 0, timeoutMs: 900, topicData: [{name: missing, partitionData: [{index: 0, records: {records: [e]}}]}]}
  on: silent
  later: true
- collect: silent
- step: Without acknowledgement a good one has no answer
  Produce 3-12: {acks: 0, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [f]}}]}]}
- step: They are all in the log
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
