# A late copy of a batch in the older protocol, and an open transaction whose first batch is partly deleted.
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: It has loaded all its partitions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A producer
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
- step: The first transaction begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: Its batch
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16}}]}]}
- step: The first transaction commits
  EndTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
- step: The first transaction is complete
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: A late copy of that batch is refused
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16}}]}]}
- step: The next sequence number is refused outside a transaction
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 1]}}]}]}
- step: The second transaction begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: The next sequence number is refused in it
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 1], attributes: 16}}]}]}
- step: The second transaction aborts
  EndTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: false}
- step: The second transaction is complete
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The third transaction begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: After a marker the sequence number is accepted
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 1], attributes: 16}}]}]}
- step: The third transaction commits
  EndTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
- step: The third transaction is complete
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The fourth transaction begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: A late copy in it is a duplicate
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 1], attributes: 16}}]}]}
- step: The duplicate holds back the next sequence number too
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 2], attributes: 16}}]}]}
- step: The fourth transaction aborts
  EndTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: false}
- step: The fourth transaction is complete
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: Another late copy is refused
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 1], attributes: 16}}]}]}
- step: The producer moves to epoch 1
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
- step: The fifth transaction begins
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0, 1]}]}
- step: A new epoch is not held back
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: Nor is its second batch
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 1], attributes: 16}}]}]}

# Deleted records.
- step: A batch of three records
  Produce 11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a, b, c], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: Two of them are deleted
  DeleteRecords 2: {timeoutMs: 10000, topics: [{name: t, partitions: [{partitionIndex: 1, offset: 2}]}]}
- step: The last stable offset in a fetch
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 2, partitionMaxBytes: 10000}]}]}
  deviation: broker.stable-from-log-start
- step: The latest offset for a consumer of committed records
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
  deviation: broker.stable-from-log-start
- step: The start of the batch cannot be read
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
