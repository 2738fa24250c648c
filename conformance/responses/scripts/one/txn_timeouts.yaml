# The coordinator aborts a transaction that takes too long, and raises the epoch.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: It has loaded all its partitions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded its partitions too
  OffsetFetch 9: {groups: [{groupId: x, topics: null}, {groupId: y, topics: null}, {groupId: z, topics: null}]}
- step: The id of the topic
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.0.topicId}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A timeout above the configured maximum
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600001}
- step: An idle producer with a short timeout
  InitProducerId 5: {transactionalId: idle, transactionTimeoutMs: 1}
  keep: {idle: producerId}
- step: A producer with a long timeout
  InitProducerId 5: {transactionalId: slow, transactionTimeoutMs: 600000}
  keep: {slow: producerId}
- step: It opens a transaction
  Produce 12: {transactionalId: slow, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 2, records: {records: [a], producer: [$slow, 0, 0], attributes: 16}}]}]}
- step: It adds an offset
  TxnOffsetCommit 5: {transactionalId: slow, producerId: $slow, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 2, committedOffset: 5}]}]}

# With transaction.version 2.
- step: A producer at level 2
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 1}
  keep: {a: producerId}
- step: It adds a partition at level 2
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: Its transaction times out at level 2
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The marker has the next epoch at level 2
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: The producer writes a record at level 2
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16}}]}]}
- step: It adds another partition at level 2
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [2]}], transactions: [{transactionalId: a, producerId: $a, producerEpoch: 0, topics: [{name: t, partitions: [2]}]}]}
- step: It adds a group at level 2
  AddOffsetsToTxn all: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g}
- step: It writes an offset at level 2
  TxnOffsetCommit 0-5: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: It commits at level 2
  EndTxn all: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
- step: It aborts at level 2
  EndTxn all: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: false}
- step: It asks for a new epoch at level 2
  InitProducerId 3-5: {transactionalId: a, transactionTimeoutMs: 600000, producerId: $a, producerEpoch: 0}
- step: A new producer takes over at level 2
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}

# With transaction.version 1.
- step: The feature is downgraded
  UpdateFeatures 2: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 1, upgradeType: 2}]}
- step: A producer at level 1
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 1}
  keep: {b: producerId}
- step: It adds a partition at level 1
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [1]}]}
- step: Its transaction times out at level 1
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The marker has the next epoch at level 1
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: The producer writes a record at level 1
  Produce all: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 1, records: {records: [a], producer: [$b, 0, 0], attributes: 16}}]}]}
- step: It adds another partition at level 1
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [2]}], transactions: [{transactionalId: b, producerId: $b, producerEpoch: 0, topics: [{name: t, partitions: [2]}]}]}
- step: It adds a group at level 1
  AddOffsetsToTxn all: {transactionalId: b, producerId: $b, producerEpoch: 0, groupId: g}
- step: It writes an offset at level 1
  TxnOffsetCommit 0-5: {transactionalId: b, producerId: $b, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: It commits at level 1
  EndTxn all: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: true}
- step: It aborts at level 1
  EndTxn all: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: false}
- step: It asks for a new epoch at level 1
  InitProducerId 3-5: {transactionalId: b, transactionTimeoutMs: 600000, producerId: $b, producerEpoch: 0}
- step: A new producer takes over at level 1
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
- step: The other two producers are untouched
  DescribeTransactions 0: {transactionalIds: [idle, slow]}
- step: The offset is still pending
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [2]}]}]}
