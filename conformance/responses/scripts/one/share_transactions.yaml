# A share group with read_committed gets no record of an open or aborted transaction.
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
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [x]}
  until: {coordinators.0.errorCode: 0}
- step: A producer
  InitProducerId 4: {transactionalId: x, transactionTimeoutMs: 60000}
  until: {errorCode: 0}
  keep: {p: producerId}
- step: A group reads only what is committed
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: g, configs: [{name: share.isolation.level, value: "read_committed"}]}]}
- step: That is known
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: g, configurationKeys: [share.isolation.level]}]}
  until: {results.0.configs.0.value: "read_committed"}
- step: It begins
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: So does one that reads all
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A plain record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], time: now}}]}]}
- step: A transaction begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: $p, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: It has two records
  Produce 11: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b, c], time: now, attributes: 16, producer: [$p, 0, 0]}}]}]}
- step: Another plain record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [d], time: now}}]}]}
- step: The group stops at the open transaction
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: The other one does not
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It is aborted
  EndTxn 3: {transactionalId: x, producerId: $p, committed: false}
- step: The next one begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: $p, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: It has one record
  Produce 11: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [e], time: now, attributes: 16, producer: [$p, 0, 2]}}]}]}
- step: It is committed
  EndTxn 3: {transactionalId: x, producerId: $p, committed: true}
- step: Its marker is written
  ListOffsets 7: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.offset: 7}
- step: The aborted records are left out, and the markers are not
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 1, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: The markers are gaps
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}, {firstOffset: 3, lastOffset: 6, acknowledgeTypes: [1, 0, 1, 0]}]}]}]}
- step: One more record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [f], time: now}}]}]}
- step: It is delivered
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 3, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It is accepted
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 4, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 7, lastOffset: 7, acknowledgeTypes: [1]}]}]}]}
- step: The start offset has passed the aborted records
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
