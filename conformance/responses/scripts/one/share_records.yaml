# Records are locked for members, who accept, release, reject and renew them.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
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
- step: Three records
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b, c]}}]}]}
- step: Two more
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [d, e]}}]}]}
- step: Another three
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [f, g, h]}}]}]}
- step: The last two
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [i, j]}}]}]}
- step: A group starts at the first
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A fetch finishes its last batch
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 4, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Unless it has a strict limit
  ShareFetch 2: {groupId: g, memberId: b, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 2, batchSize: 100, shareAcquireMode: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: The rest of that batch comes next
  ShareFetch 2: {groupId: g, memberId: b, shareSessionEpoch: 1, maxWaitMs: 5000, minBytes: 1, maxRecords: 1, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Only the holder acknowledges
  ShareAcknowledge 2: {groupId: g, memberId: b, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: A record that nobody has had cannot be acknowledged
  ShareAcknowledge 2: {groupId: g, memberId: b, shareSessionEpoch: 3, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 7, lastOffset: 8, acknowledgeTypes: [1]}]}]}]}
- step: The offsets ascend
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 1, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: So do the batches
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 2, lastOffset: 3, acknowledgeTypes: [1]}, {firstOffset: 0, lastOffset: 1, acknowledgeTypes: [1]}]}]}]}
- step: A batch has a type
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 3, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 1, acknowledgeTypes: []}]}]}]}
- step: Or one for each offset
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 4, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 2, acknowledgeTypes: [1, 1]}]}]}]}
- step: The type is a known one
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 5, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [5]}]}]}]}
- step: A renewal must be announced
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 6, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [4]}]}]}]}
- step: Version 1 has no renewals
  ShareAcknowledge 1: {groupId: g, memberId: a, shareSessionEpoch: 7, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [4]}]}]}]}
- step: A partition may have nothing to acknowledge
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 8, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: All acknowledgements of a partition fail together
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 9, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}, {firstOffset: 5, lastOffset: 5, acknowledgeTypes: [1]}]}]}]}
- step: Each record gets its own
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 10, isRenewAck: true, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 4, acknowledgeTypes: [1, 2, 3, 0, 4]}]}]}]}
- step: The share coordinator has the states
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: The lag leaves out finished records
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
- step: A finished record is not acknowledged again
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 11, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 2, lastOffset: 2, acknowledgeTypes: [1]}]}]}]}
- step: Unless the start offset has passed it
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 12, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
- step: That stores the start offset
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
  deviation: broker.share-stored
- step: A fetch that renews must not ask for records
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 13, maxBytes: 1, isRenewAck: true, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 4, lastOffset: 4, acknowledgeTypes: [4]}]}]}]}
- step: It gets none
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 13, maxBytes: 0, isRenewAck: true, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 4, lastOffset: 4, acknowledgeTypes: [4]}]}]}]}
- step: A released record is delivered again
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 14, maxWaitMs: 5000, minBytes: 1, maxRecords: 1, batchSize: 100, shareAcquireMode: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: A fetch acknowledges, and gets the next records
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 15, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 1, lastOffset: 1, acknowledgeTypes: [1]}, {firstOffset: 4, lastOffset: 4, acknowledgeTypes: [1]}]}]}]}
- step: It reports a failed acknowledgement
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 16, maxWaitMs: 10, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 5, lastOffset: 5, acknowledgeTypes: [1]}]}]}]}
- step: The second member accepts its records
  ShareAcknowledge 2: {groupId: g, memberId: b, shareSessionEpoch: 4, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 5, lastOffset: 7, acknowledgeTypes: [1]}]}]}]}
- step: The first accepts one, and closes its session
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 8, lastOffset: 8, acknowledgeTypes: [1]}]}]}]}
- step: The other one is released
  ShareFetch 2: {groupId: g, memberId: b, shareSessionEpoch: 5, maxWaitMs: 900, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It is accepted
  ShareAcknowledge 2: {groupId: g, memberId: b, shareSessionEpoch: 6, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 9, lastOffset: 9, acknowledgeTypes: [1]}]}]}]}
- step: Nothing is left
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
- step: Another group starts within a batch
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 1}]}]}
- step: Its ranges have the size that it asks for
  ShareFetch 1: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 3, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It accepts some in the middle
  ShareAcknowledge 1: {groupId: h, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 3, lastOffset: 5, acknowledgeTypes: [1]}]}]}]}
- kill: 1
- start: 1
- step: The share coordinator is back
  ReadShareGroupStateSummary 0: {groupId: x, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.errorCode: 0}
- step: No session survives a restart
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 2, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: What was not accepted is delivered again
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
