# EndTxn in each stable state; three/txn_prepared has the other states. Version 5 raises the epoch (KIP-890).
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: It has loaded all its partitions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
- step: The id of the topic
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.0.topicId}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: Producers
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
  keep: {a$v: producerId}
- step: They move to epoch 1
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}

# Empty.
- step: A commit with an empty transactional id
  EndTxn all: {transactionalId: "", producerId: $a$v, producerEpoch: 1, committed: true}
- step: An abort with an empty transactional id
  EndTxn all: {transactionalId: "", producerId: $a$v, producerEpoch: 1, committed: false}
- step: A commit with an unknown transactional id
  EndTxn all: {transactionalId: nobody, producerId: $a$v, producerEpoch: 1, committed: true}
- step: An abort with an unknown transactional id
  EndTxn all: {transactionalId: nobody, producerId: $a$v, producerEpoch: 1, committed: false}
- step: A commit with another producer id
  EndTxn all: {transactionalId: a$v, producerId: 999, producerEpoch: 1, committed: true}
- step: An abort with another producer id
  EndTxn all: {transactionalId: a$v, producerId: 999, producerEpoch: 1, committed: false}
- step: A commit with no producer id
  EndTxn all: {transactionalId: a$v, producerId: -1, producerEpoch: -1, committed: true}
- step: An abort with no producer id
  EndTxn all: {transactionalId: a$v, producerId: -1, producerEpoch: -1, committed: false}
- step: A commit with an earlier epoch
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: true}
- step: An abort with an earlier epoch
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: false}
- step: A commit with a later epoch
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 2, committed: true}
- step: An abort with a later epoch
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 2, committed: false}
- step: A commit without a transaction
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, committed: true}
- step: An abort without a transaction
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, committed: false}
- step: The empty abort of version 5 completes
  DescribeTransactions 0: {transactionalIds: [a5]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The empty abort is repeated
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, committed: false}
- step: Only version 5 has changed the state
  DescribeTransactions 0: {transactionalIds: [a4, a5]}

# Ongoing, then CompleteCommit.
- step: Producers that will commit
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 600000}
  keep: {c$v: producerId}
- step: They move to epoch 1 before the commit
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 600000}
- step: They open a transaction to commit
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: c$v, v3AndBelowProducerId: $c$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
- step: They commit with an earlier epoch
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: true}
- step: They commit with a later epoch
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 2, committed: true}
- step: They commit with another producer id
  EndTxn all: {transactionalId: c$v, producerId: 999, producerEpoch: 1, committed: true}
- step: They commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 1, committed: true}
- step: The commits complete
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: The state after the commit
  DescribeTransactions 0: {transactionalIds: [c0, c4, c5]}
- step: The epochs of the commit markers
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: The commit is repeated
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 1, committed: true}
- step: The commit is repeated with the other outcome
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 1, committed: false}
- step: The commit of version 5 is repeated in version 4
  EndTxn 4: {transactionalId: c5, producerId: $c5, producerEpoch: 1, committed: true}
- step: The commit of version 4 is repeated in version 5 with the epoch before
  EndTxn 5: {transactionalId: c4, producerId: $c4, producerEpoch: 0, committed: true}
  deviation: broker.txn-zombie-retry
- step: A commit with an earlier epoch after the commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: true}
- step: An abort with an earlier epoch after the commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: false}
- step: A commit with an epoch two ahead after the commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 3, committed: true}
- step: An abort with an epoch two ahead after the commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 3, committed: false}
- step: A commit with the next epoch after the commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 2, committed: true}
- step: An abort with the next epoch after the commit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 2, committed: false}
- step: The empty abort after the commit completes
  DescribeTransactions 0: {transactionalIds: [c5]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: It has written no marker after those of the commits
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}

# Ongoing, then CompleteAbort.
- step: Producers that will abort
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 600000}
  keep: {d$v: producerId}
- step: They move to epoch 1 before the abort
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 600000}
- step: They open a transaction to abort
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: d$v, v3AndBelowProducerId: $d$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [1]}], transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 1, topics: [{name: t, partitions: [1]}]}]}
- step: They abort with an earlier epoch
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: false}
- step: They abort with a later epoch
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 2, committed: false}
- step: They abort with another producer id
  EndTxn all: {transactionalId: d$v, producerId: 999, producerEpoch: 1, committed: false}
- step: They abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 1, committed: false}
- step: The aborts complete
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: The state after the abort
  DescribeTransactions 0: {transactionalIds: [d0, d4, d5]}
- step: The epochs of the abort markers
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [1]}]}
- step: The abort is repeated
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 1, committed: false}
- step: The abort is repeated with the other outcome
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 1, committed: true}
- step: The abort of version 5 is repeated in version 4
  EndTxn 4: {transactionalId: d5, producerId: $d5, producerEpoch: 1, committed: false}
- step: The abort of version 4 is repeated in version 5 with the epoch before
  EndTxn 5: {transactionalId: d4, producerId: $d4, producerEpoch: 0, committed: false}
  deviation: broker.txn-zombie-retry
- step: A commit with an earlier epoch after the abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: true}
- step: An abort with an earlier epoch after the abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: false}
- step: A commit with an epoch two ahead after the abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 3, committed: true}
- step: An abort with an epoch two ahead after the abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 3, committed: false}
- step: A commit with the next epoch after the abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 2, committed: true}
- step: An abort with the next epoch after the abort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 2, committed: false}
- step: The empty abort after the abort completes
  DescribeTransactions 0: {transactionalIds: [d5]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: It has written no marker after those of the aborts
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}

# A late EndTxn ends the next transaction, unless each has its own epoch (KAFKA-17754).
- step: Two producers
  InitProducerId 4-5: {transactionalId: e$v, transactionTimeoutMs: 600000}
  keep: {e$v: producerId}
- step: Their first transactions
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: e$v, producerId: $e$v, producerEpoch: 0, topics: [{name: t, partitions: [2]}]}]}
- step: Both commit
  EndTxn 4-5: {transactionalId: e$v, producerId: $e$v, producerEpoch: 0, committed: true}
- step: Both commits complete
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: The second transaction in the same epoch
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: e4, v3AndBelowProducerId: $e4, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [2]}]}
- step: The second transaction in the next epoch
  AddPartitionsToTxn 5: {transactions: [{transactionalId: e5, producerId: $e5, producerEpoch: 1, topics: [{name: t, partitions: [2]}]}]}
- step: Copies of the first commits arrive
  EndTxn 4-5: {transactionalId: e$v, producerId: $e$v, producerEpoch: 0, committed: true}
- step: The older protocol has committed the second transaction
  DescribeTransactions 0: {transactionalIds: [e4]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The newer one has not
  DescribeTransactions 0: {transactionalIds: [e5]}
