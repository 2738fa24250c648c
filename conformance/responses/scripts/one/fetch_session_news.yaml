# What counts as a change in a fetch session (KIP-227), besides records and the high watermark.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 17, replicationFactor: 1}], timeoutMs: 10000}
- step: Its leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 16, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.1.errorCode: 0}
- step: A record for each partition
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}, {index: 1, records: {records: [a]}}, {index: 2, records: {records: [a]}}, {index: 3, records: {records: [a]}}, {index: 4, records: {records: [a]}}, {index: 5, records: {records: [a]}}, {index: 6, records: {records: [a]}}, {index: 7, records: {records: [a]}}, {index: 8, records: {records: [a]}}, {index: 9, records: {records: [a]}}, {index: 10, records: {records: [a]}}, {index: 11, records: {records: [a]}}, {index: 12, records: {records: [a]}}, {index: 13, records: {records: [a]}}, {index: 14, records: {records: [a]}}, {index: 15, records: {records: [a]}}, {index: 16, records: {records: [a]}}]}]}
- step: Of many partitions one is repeated, and its last batch counts
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}, {index: 1, records: {records: [a]}}, {index: 2, records: {records: [a]}}, {index: 3, records: {records: [a]}}, {index: 4, records: {records: [a]}}, {index: 5, records: {records: [a]}}, {index: 6, records: {records: [a]}}, {index: 7, records: {records: [a]}}, {index: 8, records: {records: [a]}}, {index: 9, records: {records: [a]}}, {index: 10, records: {records: [a]}}, {index: 11, records: {records: [a]}}, {index: 12, records: {records: [a]}}, {index: 13, records: {records: [a]}}, {index: 14, records: {records: [a]}}, {index: 15, records: {records: [a]}}, {index: 16, records: {records: [a]}}, {index: 0, records: {records: [b, c]}}]}]}
- step: A session at the end of two partitions
  Fetch 12: {sessionEpoch: 0, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 100}, {partition: 1, fetchOffset: 2, partitionMaxBytes: 100}]}]}
  keep: {s: sessionId}
- step: A record is deleted
  DeleteRecords 2: {topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}], timeoutMs: 900}
- step: The new log start is a change
  Fetch 12: {sessionId: $s, sessionEpoch: 1, topics: []}
- step: It is sent once
  Fetch 12: {sessionId: $s, sessionEpoch: 2, topics: []}
- step: A position beyond the end of its epoch is a change
  Fetch 12: {sessionId: $s, sessionEpoch: 3, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 9, lastFetchedEpoch: 0, partitionMaxBytes: 100}]}]}
- step: It is sent again
  Fetch 12: {sessionId: $s, sessionEpoch: 4, topics: []}
- step: A session of three partitions, whose responses have room for one batch
  Fetch 12: {sessionEpoch: 0, maxBytes: 1, topics: [{topic: t, partitions: [{partition: 2, partitionMaxBytes: 100}, {partition: 3, partitionMaxBytes: 100}, {partition: 4, partitionMaxBytes: 100}]}]}
  keep: {turns: sessionId}
- step: The first partition has its turn
  Fetch 12: {sessionId: $turns, sessionEpoch: 1, maxBytes: 1, topics: []}
- step: Then the second
  Fetch 12: {sessionId: $turns, sessionEpoch: 2, maxBytes: 1, topics: []}
- step: Then the third
  Fetch 12: {sessionId: $turns, sessionEpoch: 3, maxBytes: 1, topics: []}
- step: Then the first again
  Fetch 12: {sessionId: $turns, sessionEpoch: 4, maxBytes: 1, topics: []}
