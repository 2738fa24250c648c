# Fetch sessions (KIP-227): a consumer is told only what has changed. Each version has a session of its own.
- step: Two topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  until: {topics.name=t.errorCode: 0, topics.name=u.errorCode: 0}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.partitionIndex=0.errorCode: 0, topics.name=t.partitions.partitionIndex=1.errorCode: 0, topics.name=u.partitions.partitionIndex=0.errorCode: 0}
- step: A session begins with all partitions
  Fetch 7-18: {sessionEpoch: 0, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, partitionMaxBytes: 100}, {partition: 1, partitionMaxBytes: 100}]}]}
  keep: {s$v: sessionId}
- step: Nothing has changed
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 1, topics: []}
- step: A record
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a]}}]}]}
- step: It comes without being asked for again
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 2, topics: []}
- step: It comes until the offset is another one
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 3, topics: []}
- step: From the next offset on there is nothing
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 4, topics: [{topic: t, topicId: $t, partitions: [{partition: 1, fetchOffset: 1, partitionMaxBytes: 100}]}]}
- step: Another topic comes in, and a partition goes
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 5, topics: [{topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 100}]}], forgottenTopicsData: [{topic: t, topicId: $t, partitions: [1]}]}
- step: Records for what is in the session and what is not
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b]}}, {index: 1, records: {records: [c]}}]}, {name: u, partitionData: [{index: 0, records: {records: [d]}}]}]}
- step: Only those of the session come
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 6, topics: []}
- step: What was never in it can be forgotten, too
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 7, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 100}]}, {topic: u, topicId: $u, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 100}]}], forgottenTopicsData: [{topic: missing, topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [0]}]}
- step: A missing partition is told each time
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 8, topics: [{topic: t, topicId: $t, partitions: [{partition: 9, partitionMaxBytes: 100}]}]}
- step: Again
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 9, topics: []}
- step: An epoch that was used already
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 9, topics: []}
- step: An epoch that is yet to come
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 12, topics: []}
- step: The right one still counts
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 10, topics: []}
- step: An epoch below the last one that a session may have
  Fetch 7,12,13,18: {sessionId: $s$v, sessionEpoch: -2, topics: []}
- step: The session ends with a last fetch
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: -1, topics: [{topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
- step: It is unknown from then on
  Fetch 7-18: {sessionId: $s$v, sessionEpoch: 11, topics: []}
- step: A session that never was
  Fetch 7,12,13,18: {sessionId: 5, sessionEpoch: 1, topics: [{topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
- step: No session, but an epoch
  Fetch 7,12,13,18: {sessionId: 0, sessionEpoch: 1, topics: [{topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
- step: A session without partitions does not begin
  Fetch 7,12,13,18: {sessionEpoch: 0, topics: []}
- step: A session by names
  Fetch 12: {sessionEpoch: 0, topics: [{topic: u, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  keep: {names: sessionId}
- step: It cannot go on with ids
  Fetch 13: {sessionId: $names, sessionEpoch: 1, topics: []}
- step: A session by ids
  Fetch 13: {sessionEpoch: 0, topics: [{topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 100}]}]}
  keep: {ids: sessionId}
- step: It cannot go on with names
  Fetch 12: {sessionId: $ids, sessionEpoch: 1, topics: []}
- step: A full fetch takes the place of a session
  Fetch 13: {sessionId: $ids, sessionEpoch: 0, topics: [{topicId: $u, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 100}]}]}
  keep: {second: sessionId}
- step: The first one is over
  Fetch 13: {sessionId: $ids, sessionEpoch: 1, topics: []}
- step: Forgetting all partitions ends a session
  Fetch 13: {sessionId: $second, sessionEpoch: 1, topics: [], forgottenTopicsData: [{topicId: $u, partitions: [0]}]}
- step: It is over, too
  Fetch 13: {sessionId: $second, sessionEpoch: 2, topics: []}
