# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose segments do not roll between old records and new markers
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $a}
- step: The first transaction begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: Its batch
  11: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: The first transaction commits
  4: {}
- step: The first transaction is complete
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
  }]}
- step: A late copy of that batch is refused
  11: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
- step: The next sequence number is refused outside a transaction
  11: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The second transaction begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: The next sequence number is refused in it
  11: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The second transaction aborts
  4: {}
- step: The second transaction is complete
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
  }]}
- step: The third transaction begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: After a marker the sequence number is accepted
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: The third transaction commits
  4: {}
- step: The third transaction is complete
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
  }]}
- step: The fourth transaction begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: A late copy in it is a duplicate
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: The duplicate holds back the next sequence number too
  11: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The fourth transaction aborts
  4: {}
- step: The fourth transaction is complete
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
  }]}
- step: Another late copy is refused
  11: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
- step: The producer moves to epoch 1
  5: {producerId: $a, producerEpoch: 1}
- step: The fifth transaction begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}, {}]}]}
- step: A new epoch is not held back
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Nor is its second batch
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: A batch of three records
  11: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: Two of them are deleted
  2: {topics: [{name: t, partitions: [{partitionIndex: 1, lowWatermark: 2}]}]}
- step: The last stable offset in a fetch
  12: {responses: [{topic: t, partitions: [{partitionIndex: 1, highWatermark: 3, lastStableOffset: 0, logStartOffset: 2, records: []}]}]}
- step: The latest offset for a consumer of committed records
  10: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: The start of the batch cannot be read
  12: {responses: [{
    topic: t, partitions: [{partitionIndex: 1, errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}],
  }]}
