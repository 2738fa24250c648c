# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: The id of the topic
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: Producers
  0: {producerId: $a0}
  1: {producerId: $a1}
  2: {producerId: $a2}
  3: {producerId: $a3}
  4: {producerId: $a4}
  5: {producerId: $a5}
- step: They move to epoch 1
  0: {producerId: $a0, producerEpoch: 1}
  1: {producerId: $a1, producerEpoch: 1}
  2: {producerId: $a2, producerEpoch: 1}
  3: {producerId: $a3, producerEpoch: 1}
  4: {producerId: $a4, producerEpoch: 1}
  5: {producerId: $a5, producerEpoch: 1}
- step: A commit with an empty transactional id
  0-5: {errorCode: INVALID_REQUEST}
- step: An abort with an empty transactional id
  0-5: {errorCode: INVALID_REQUEST}
- step: A commit with an unknown transactional id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: An abort with an unknown transactional id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: A commit with another producer id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: An abort with another producer id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: A commit with no producer id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: An abort with no producer id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: A commit with an earlier epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: An abort with an earlier epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: A commit with a later epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: An abort with a later epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: A commit without a transaction
  0-5: {errorCode: INVALID_TXN_STATE}
- step: An abort without a transaction
  0-4: {errorCode: INVALID_TXN_STATE}
  5: {producerId: $a5, producerEpoch: 2}
- step: The empty abort of version 5 completes
  0: {transactionStates: [{
    transactionalId: a5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a5,
    producerEpoch: 2,
  }]}
- step: The empty abort is repeated
  0-4: {errorCode: INVALID_TXN_STATE}
  5: {producerId: $a5, producerEpoch: 2}
- step: Only version 5 has changed the state
  0: {transactionStates: [
    {transactionalId: a4, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a4, producerEpoch: 1},
    {
      transactionalId: a5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a5,
      producerEpoch: 2,
    },
  ]}
- step: Producers that will commit
  0: {producerId: $c0}
  1: {producerId: $c1}
  2: {producerId: $c2}
  3: {producerId: $c3}
  4: {producerId: $c4}
  5: {producerId: $c5}
- step: They move to epoch 1 before the commit
  0: {producerId: $c0, producerEpoch: 1}
  1: {producerId: $c1, producerEpoch: 1}
  2: {producerId: $c2, producerEpoch: 1}
  3: {producerId: $c3, producerEpoch: 1}
  4: {producerId: $c4, producerEpoch: 1}
  5: {producerId: $c5, producerEpoch: 1}
- step: They open a transaction to commit
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
- step: They commit with an earlier epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: They commit with a later epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: They commit with another producer id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: They commit
  0-4: {}
  5: {producerId: $c5, producerEpoch: 2}
- step: The commits complete
  0: {}
- step: The state after the commit
  0: {transactionStates: [
    {
      transactionalId: c0, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c0,
      producerEpoch: 1,
    },
    {
      transactionalId: c4, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c4,
      producerEpoch: 1,
    },
    {
      transactionalId: c5, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c5,
      producerEpoch: 2,
    },
  ]}
- step: The epochs of the commit markers
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $c0, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c1, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $c2, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c3, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $c4, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c5, producerEpoch: 2, lastTimestamp: <now>},
    ]}],
  }]}
- step: The commit is repeated
  0-4: {}
  5: {producerId: $c5, producerEpoch: 2}
- step: The commit is repeated with the other outcome
  0-5: {errorCode: INVALID_TXN_STATE}
- step: The commit of version 5 is repeated in version 4
  4: {errorCode: PRODUCER_FENCED}
- step: The commit of version 4 is repeated in version 5 with the epoch before
  5: {producerId: $c4, producerEpoch: 1}
- step: A commit with an earlier epoch after the commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: An abort with an earlier epoch after the commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: A commit with an epoch two ahead after the commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: An abort with an epoch two ahead after the commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: A commit with the next epoch after the commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: INVALID_TXN_STATE}
- step: An abort with the next epoch after the commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {producerId: $c5, producerEpoch: 3}
- step: The empty abort after the commit completes
  0: {transactionStates: [{
    transactionalId: c5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c5,
    producerEpoch: 3,
  }]}
- step: It has written no marker after those of the commits
  10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: Producers that will abort
  0: {producerId: $d0}
  1: {producerId: $d1}
  2: {producerId: $d2}
  3: {producerId: $d3}
  4: {producerId: $d4}
  5: {producerId: $d5}
- step: They move to epoch 1 before the abort
  0: {producerId: $d0, producerEpoch: 1}
  1: {producerId: $d1, producerEpoch: 1}
  2: {producerId: $d2, producerEpoch: 1}
  3: {producerId: $d3, producerEpoch: 1}
  4: {producerId: $d4, producerEpoch: 1}
  5: {producerId: $d5, producerEpoch: 1}
- step: They open a transaction to abort
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}]}
- step: They abort with an earlier epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: They abort with a later epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: They abort with another producer id
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: They abort
  0-4: {}
  5: {producerId: $d5, producerEpoch: 2}
- step: The aborts complete
  0: {}
- step: The state after the abort
  0: {transactionStates: [
    {
      transactionalId: d0, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d0,
      producerEpoch: 1,
    },
    {
      transactionalId: d4, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d4,
      producerEpoch: 1,
    },
    {
      transactionalId: d5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d5,
      producerEpoch: 2,
    },
  ]}
- step: The epochs of the abort markers
  0: {topics: [{
    name: t,
    partitions: [{
      partitionIndex: 1,
      activeProducers: [
        {producerId: $d0, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $d1, producerEpoch: 1, lastTimestamp: <now>},
        {producerId: $d2, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $d3, producerEpoch: 1, lastTimestamp: <now>},
        {producerId: $d4, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $d5, producerEpoch: 2, lastTimestamp: <now>},
      ],
    }],
  }]}
- step: The abort is repeated
  0-4: {}
  5: {producerId: $d5, producerEpoch: 2}
- step: The abort is repeated with the other outcome
  0-5: {errorCode: INVALID_TXN_STATE}
- step: The abort of version 5 is repeated in version 4
  4: {errorCode: PRODUCER_FENCED}
- step: The abort of version 4 is repeated in version 5 with the epoch before
  5: {producerId: $d4, producerEpoch: 1}
- step: A commit with an earlier epoch after the abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: An abort with an earlier epoch after the abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: A commit with an epoch two ahead after the abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: An abort with an epoch two ahead after the abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-5: {errorCode: PRODUCER_FENCED}
- step: A commit with the next epoch after the abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: INVALID_TXN_STATE}
- step: An abort with the next epoch after the abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {producerId: $d5, producerEpoch: 3}
- step: The empty abort after the abort completes
  0: {transactionStates: [{
    transactionalId: d5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d5,
    producerEpoch: 3,
  }]}
- step: It has written no marker after those of the aborts
  10: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 6, leaderEpoch: 0}]}]}
- step: Two producers
  4: {producerId: $e4}
  5: {producerId: $e5}
- step: Their first transactions
  4: {resultsByTransaction: [{transactionalId: e4, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 2}]}]}]}
  5: {resultsByTransaction: [{transactionalId: e5, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 2}]}]}]}
- step: Both commit
  4: {}
  5: {producerId: $e5, producerEpoch: 1}
- step: Both commits complete
  0: {}
- step: The second transaction in the same epoch
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 2}]}]}
- step: The second transaction in the next epoch
  5: {resultsByTransaction: [{transactionalId: e5, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 2}]}]}]}
- step: Copies of the first commits arrive
  4: {}
  5: {errorCode: PRODUCER_FENCED}
- step: The older protocol has committed the second transaction
  0: {transactionStates: [{
    transactionalId: e4, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $e4,
  }]}
- step: The newer one has not
  0: {transactionStates: [{
    transactionalId: e5, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $e5, producerEpoch: 1,
    topics: [{topic: t, partitions: [2]}],
  }]}
