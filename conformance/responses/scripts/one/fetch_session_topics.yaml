# Topics that go and come while a fetch session has them.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Its id
  Metadata 12: {topics: [{name: t}]}
  until: {topics.name=t.errorCode: 0}
  keep: {first: topics.name=t.topicId}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0}
- step: A session by its id
  Fetch 13-18: {sessionEpoch: 0, topics: [{topicId: $first, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  keep: {s$v: sessionId}
- step: A session by its name
  Fetch 7-12: {sessionEpoch: 0, topics: [{topic: t, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  keep: {s$v: sessionId}
- step: A session that also has a topic which does not exist
  Fetch 7,12,13,18: {sessionEpoch: 0, topics: [{topic: t, topicId: $first, partitions: [{partition: 0, partitionMaxBytes: 100}]}, {topic: later, topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  keep: {m$v: sessionId}
- step: The topic is deleted
  DeleteTopics 5: {topicNames: [t], timeoutMs: 10000}
- step: The session tells that it is gone
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 1, topics: []}
- step: The session tells it again
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 2, topics: []}
- step: Another topic has its name, and there is one more
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: later, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: The new id
  Metadata 12: {topics: [{name: t}, {name: later}]}
  until: {topics.name=t.errorCode: 0, topics.name=later.errorCode: 0}
  keep: {second: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: later, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=later.partitions.partitionIndex=0.errorCode: 0}
- step: The session tells the two topics apart by their ids
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 3, topics: []}
- step: The old id once more
  Fetch 13-18: {sessionId: $s$v, sessionEpoch: 4, topics: [{topicId: $first, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 100}]}]}
- step: The new id takes its place
  Fetch 13-18: {sessionId: $s$v, sessionEpoch: 5, topics: [{topicId: $second, partitions: [{partition: 0, partitionMaxBytes: 100}]}], forgottenTopicsData: [{topicId: $first, partitions: [0]}]}
- step: Nothing is new after that
  Fetch 13-18: {sessionId: $s$v, sessionEpoch: 6, topics: []}
- step: What did not exist comes by its name, but not by another id
  Fetch 7,12,13,18: {sessionId: $m$v, sessionEpoch: 1, topics: []}
- step: The old id without a session
  Fetch 13-18: {topics: [{topicId: $first, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
