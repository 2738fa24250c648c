# Share sessions, and the partitions that their responses list.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
  until: {coordinators.0.errorCode: 0}
- step: It has loaded its partitions
  ShareGroupDescribe 1: {groupIds: [x, y, z]}
  until: {groups.0.errorCode: 69, groups.1.errorCode: 69, groups.2.errorCode: 69}
- step: The share coordinator is found
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
  until: {coordinators.0.errorCode: 0}
- step: It has loaded its partition
  ReadShareGroupStateSummary 0: {groupId: x, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.errorCode: 0}
- step: A group
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}, {partitionIndex: 1, startOffset: 0}]}]}
- step: A fetch needs a group
  ShareFetch 1-2: {groupId: null, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It needs a member
  ShareFetch 1-2: {groupId: g, memberId: "", shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Whose id has at most 36 characters
  ShareFetch 2: {groupId: g, memberId: mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: An acknowledgement needs a group
  ShareAcknowledge 1-2: {groupId: null, memberId: a, shareSessionEpoch: 1, topics: []}
- step: It needs a member too
  ShareAcknowledge 1-2: {groupId: g, memberId: null, shareSessionEpoch: 1, topics: []}
- step: There is no session to go on with
  ShareFetch 1-2: {groupId: g, memberId: a, shareSessionEpoch: 1, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Nor one to close
  ShareFetch 1-2: {groupId: g, memberId: a, shareSessionEpoch: -1, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Nor one to acknowledge in
  ShareAcknowledge 1-2: {groupId: g, memberId: a, shareSessionEpoch: 1, topics: []}
- step: An acknowledgement opens none
  ShareAcknowledge 1-2: {groupId: g, memberId: a, shareSessionEpoch: 0, topics: []}
- step: The first fetch acknowledges nothing
  ShareFetch 1-2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: A session is opened, and lists its partition
  ShareFetch 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: An idle partition is not listed again
  ShareFetch 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 1, maxWaitMs: 10, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: An epoch is not repeated
  ShareFetch 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 1, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: None is left out
  ShareFetch 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 3, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: That holds for acknowledgements too
  ShareAcknowledge 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 3, topics: []}
- step: They take the next epoch
  ShareAcknowledge 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 2, topics: []}
- step: A partition that is added is listed once
  ShareFetch 1-2: {groupId: g, memberId: m$v, shareSessionEpoch: 3, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 1}]}]}
- step: An empty fetch waits
  ShareFetch 2: {groupId: g, memberId: m2, shareSessionEpoch: 4, maxWaitMs: 1000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: A partition is forgotten
  ShareFetch 2: {groupId: g, memberId: m2, shareSessionEpoch: 5, maxWaitMs: 10, minBytes: 1, maxRecords: 100, batchSize: 100, forgottenTopicsData: [{topicId: $t, partitions: [1]}], topics: []}
- step: It gets a record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [x]}}]}]}
- step: The member does not
  ShareFetch 2: {groupId: g, memberId: m2, shareSessionEpoch: 6, maxWaitMs: 100, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: The other member does
  ShareFetch 1: {groupId: g, memberId: m1, shareSessionEpoch: 4, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: A fetch waits for a record
  ShareFetch 2: {groupId: g, memberId: m2, shareSessionEpoch: 7, maxWaitMs: 20000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
  later: true
  on: waiting
- step: The record comes
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [y]}}]}]}
- collect: waiting
- step: A fetch closes its session
  ShareFetch 1: {groupId: g, memberId: m1, shareSessionEpoch: -1, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: The session is gone
  ShareFetch 1: {groupId: g, memberId: m1, shareSessionEpoch: 5, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: An acknowledgement closes its session
  ShareAcknowledge 2: {groupId: g, memberId: m2, shareSessionEpoch: -1, topics: []}
- step: That is gone too
  ShareAcknowledge 2: {groupId: g, memberId: m2, shareSessionEpoch: 8, topics: []}
- step: Their records are released
  ShareFetch 2: {groupId: g, memberId: n, shareSessionEpoch: 0, maxWaitMs: 900, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 1}]}]}
- step: An unknown topic
  ShareFetch 2: {groupId: g, memberId: u, shareSessionEpoch: 0, maxWaitMs: 10, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partitionIndex: 0}]}]}
- step: It is listed again
  ShareFetch 2: {groupId: g, memberId: u, shareSessionEpoch: 1, maxWaitMs: 10, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: An unknown partition
  ShareFetch 2: {groupId: g, memberId: w, shareSessionEpoch: 0, maxWaitMs: 10, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 7}]}]}
- step: An acknowledgement for an unknown topic
  ShareAcknowledge 2: {groupId: g, memberId: w, shareSessionEpoch: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: One for an unknown partition
  ShareAcknowledge 2: {groupId: g, memberId: w, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 7, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: A group without a state
  ShareFetch 2: {groupId: missing, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It takes no acknowledgement
  ShareAcknowledge 2: {groupId: missing, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: A session without partitions does not wait
  ShareFetch 2: {groupId: g, memberId: e, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
