# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: The state is PrepareCommit
  0: {transactionStates: [
    {transactionalId: c4, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c4},
    {
      transactionalId: c5, transactionState: PrepareCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c5,
      producerEpoch: 1,
    },
  ]}
- step: A commit with the same epoch in PrepareCommit
  0-4: {}
  5: {producerId: $c5, producerEpoch: 1}
- step: An abort with the same epoch in PrepareCommit
  0-5: {errorCode: INVALID_TXN_STATE}
- step: A partition is added with the same epoch in PrepareCommit
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A partition is verified with the same epoch in PrepareCommit
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: TRANSACTION_ABORTABLE}]}]}]}
- step: A commit with the next epoch in PrepareCommit
  5: {errorCode: INVALID_TXN_STATE}
- step: An abort with the next epoch in PrepareCommit
  5: {producerId: $c5, producerEpoch: 2}
- step: A partition is added with the next epoch in PrepareCommit
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A partition is verified with the next epoch in PrepareCommit
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A group is added in PrepareCommit
  0-4: {}
- step: A new producer in PrepareCommit
  5: {producerId: $c5, producerEpoch: 3}
- step: A record of the next transaction in PrepareCommit
  3,10-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: An offset of the next transaction in PrepareCommit
  5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: The state is PrepareAbort
  0: {transactionStates: [
    {transactionalId: d4, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d4},
    {
      transactionalId: d5, transactionState: PrepareAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d5,
      producerEpoch: 1,
    },
  ]}
- step: A commit with the same epoch in PrepareAbort
  0-5: {errorCode: INVALID_TXN_STATE}
- step: An abort with the same epoch in PrepareAbort
  0-4: {}
  5: {producerId: $d5, producerEpoch: 1}
- step: A partition is added with the same epoch in PrepareAbort
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A partition is verified with the same epoch in PrepareAbort
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: TRANSACTION_ABORTABLE}]}]}]}
- step: A commit with the next epoch in PrepareAbort
  5: {errorCode: INVALID_TXN_STATE}
- step: An abort with the next epoch in PrepareAbort
  5: {producerId: $d5, producerEpoch: 2}
- step: A partition is added with the next epoch in PrepareAbort
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A partition is verified with the next epoch in PrepareAbort
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A group is added in PrepareAbort
  0-4: {}
- step: A new producer in PrepareAbort
  5: {producerId: $d5, producerEpoch: 3}
- step: A record of the next transaction in PrepareAbort
  3,10-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: An offset of the next transaction in PrepareAbort
  5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: The prepared commits are listed
  0-2: {}
- step: It knows the open and the prepared ones
  0: {transactionStates: [
    {
      transactionalId: a, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a, producerEpoch: 1,
      topics: [{topic: __consumer_offsets, partitions: [1]}, {topic: t, partitions: [1]}, {topic: u, partitions: [0]}],
    },
    {
      transactionalId: c4, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c4,
      producerEpoch: 1,
    },
    {transactionalId: c5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $c5, producerEpoch: 3},
    {
      transactionalId: d4, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d4,
      producerEpoch: 1,
    },
    {transactionalId: d5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $d5, producerEpoch: 3},
  ]}
- step: "Their markers have its epoch, and the open transaction has survived the restart"
  0: {topics: [{
    name: u,
    partitions: [{activeProducers: [
      {producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: <now>, coordinatorEpoch: -1, currentTxnStartOffset: 0},
      {producerId: $c5, lastSequence: 0, lastTimestamp: <now>, coordinatorEpoch: -1, currentTxnStartOffset: 1},
    ]}],
  }]}
- step: The commits are repeated
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: The aborts are repeated
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: Everything on node 3 is stable
  10: {topics: [{name: u, partitions: [{offset: 1, leaderEpoch: 2}]}]}
