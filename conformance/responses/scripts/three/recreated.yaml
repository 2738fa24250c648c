# A topic is created again on another broker, while fetch sessions have its first id.
- step: A topic that node 2 leads
  CreateTopics 4: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2]}]}], timeoutMs: 10000}
- step: Its id
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.errorCode: 0}
  keep: {id: topics.0.topicId}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 2
  until: {topics.0.partitions.0.errorCode: 0}
- step: A session by its id
  Fetch 13-18: {sessionEpoch: 0, topics: [{topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  at: 2
  keep: {s$v: sessionId}
- step: A session by its name
  Fetch 12: {sessionEpoch: 0, topics: [{topic: t, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  at: 2
  keep: {s$v: sessionId}
- step: The topic is deleted
  DeleteTopics 5: {topicNames: [t], timeoutMs: 10000}
- step: Another topic has its name, and another broker has that
  CreateTopics 4: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3]}]}], timeoutMs: 10000}
- step: The first broker has heard of it
  Metadata 12: {topics: [{name: t}]}
  at: 2
  until: {topics.0.partitions.0.leaderId: 3}
- step: Sessions by its first id
  Fetch 13-18: {sessionId: $s$v, sessionEpoch: 1, topics: []}
  at: 2
  deviation: broker.recreated-elsewhere
- step: Who goes by the name learns that the partition is elsewhere
  Fetch 12: {sessionId: $s$v, sessionEpoch: 1, topics: []}
  at: 2
