# Transactions that are decided while a partition cannot take its marker, and a coordinator that moves meanwhile.
- step: The topic of transactions, led by node 2
  CreateTopics 4: {topics: [{name: __transaction_state, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 1]}, {partitionIndex: 1, brokerIds: [2, 1]}, {partitionIndex: 2, brokerIds: [2, 1]}], configs: [{name: cleanup.policy, value: compact}]}], timeoutMs: 10000}
- step: The topic of offsets, led by node 2
  CreateTopics 4: {topics: [{name: __consumer_offsets, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 1]}, {partitionIndex: 1, brokerIds: [2, 1]}, {partitionIndex: 2, brokerIds: [2, 1]}], configs: [{name: cleanup.policy, value: compact}]}], timeoutMs: 10000}
- step: A topic on nodes 1 and 2
  CreateTopics 4: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2]}, {partitionIndex: 1, brokerIds: [2, 1]}]}], timeoutMs: 10000}
- step: A topic that is only on node 3
  CreateTopics 4: {topics: [{name: v, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3]}]}], timeoutMs: 10000}
- step: A topic that needs nodes 3 and 1 for a write
  CreateTopics 4: {topics: [{name: u, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3, 1]}], configs: [{name: min.insync.replicas, value: "2"}]}], timeoutMs: 10000}
- step: Node 2 has loaded the transactions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
  at: 2
- step: It has loaded the groups
  OffsetFetch 9: {groups: [{groupId: x, topics: null}, {groupId: y, topics: null}, {groupId: z, topics: null}]}
  at: 2
  until: {groups.0.errorCode: 0, groups.1.errorCode: 0, groups.2.errorCode: 0}
- step: Node 1 leads partition 0
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Node 2 leads partition 1
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [1]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 2
- step: Node 3 leads its partition
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 3
- step: Node 2 is the coordinator
  FindCoordinator 1-6: {keyType: 1, key: a, coordinatorKeys: [a]}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
  at: 2
- step: A producer
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
  at: 2

# Requests to the wrong node.
- step: InitProducerId at node 1
  InitProducerId 0-5: {transactionalId: a, transactionTimeoutMs: 600000}
- step: AddPartitionsToTxn at node 1
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a, producerId: $a, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
- step: A verification at node 1
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a, producerId: $a, producerEpoch: 0, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: AddOffsetsToTxn at node 1
  AddOffsetsToTxn all: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g}
- step: EndTxn at node 1
  EndTxn all: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
- step: TxnOffsetCommit at node 1
  TxnOffsetCommit 0-5: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: DescribeTransactions at node 1
  DescribeTransactions 0: {transactionalIds: [a]}
- step: ListTransactions at node 1
  ListTransactions all: {}
- step: A record for a node without a replica
  Produce 3,11-12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: v, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16}}]}]}
- step: A producer with outdated metadata
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
  keep: {b: producerId}
  at: 2
- step: Its record for a follower
  Produce 3,11-12: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a], producer: [$b, 0, 0], attributes: 16}}]}]}
- step: Markers for followers and for a node without a replica
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [1]}, {name: v, partitionIndexes: [0]}, {name: __consumer_offsets, partitionIndexes: [1]}]}]}
- step: None of this has opened a transaction
  DescribeTransactions 0: {transactionalIds: [a, b]}
  at: 2

# Leaders ask a coordinator on another node.
- step: A wrong epoch
  Produce 3,10-12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: A wrong producer id
  Produce 3,10-12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [999, 0, 0], attributes: 16}}]}]}
- step: A partition that was not added
  Produce 3,10-12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16, time: now}}]}]}
- step: A record on node 2
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a], producer: [$a, 0, 0], attributes: 16, time: now}}]}]}
  at: 2
- step: The transaction is aborted
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: false}
  at: 2
- step: The abort completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
  at: 2
- step: The next transaction stays open on node 2
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a], producer: [$a, 1, 0], attributes: 16, time: now}}]}]}
  at: 2
- step: It has a record on node 3
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16, time: now}}]}]}
  at: 3
- step: It has an offset
  TxnOffsetCommit 5: {transactionalId: a, producerId: $a, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
  at: 2
- step: Producers that will commit
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 600000}
  keep: {c$v: producerId}
  at: 2
- step: They add the partition on node 3 before the commit
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: c$v, v3AndBelowProducerId: $c$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: u, partitions: [0]}], transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 0, topics: [{name: u, partitions: [0]}]}]}
  at: 2
- step: Producers that will abort
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 600000}
  keep: {d$v: producerId}
  at: 2
- step: They add the partition on node 3 before the abort
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: d$v, v3AndBelowProducerId: $d$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: u, partitions: [0]}], transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 0, topics: [{name: u, partitions: [0]}]}]}
  at: 2
- step: One of the transactions to commit has a record there
  Produce 12: {transactionalId: c5, acks: -1, timeoutMs: 10000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [a], producer: [$c5, 0, 0], attributes: 16, time: now}}]}]}
  at: 3
- stop: 3
- step: The partition has too few replicas for a marker
  DescribeTopicPartitions 0: {topics: [{name: u}]}
  at: 2
  until: {topics.0.partitions.0.leaderId: 1}

# PrepareCommit.
- step: The commit is answered without its marker
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: true}
  at: 2
- step: The state is PrepareCommit
  DescribeTransactions 0: {transactionalIds: [c4, c5]}
  at: 2
- step: A commit with the same epoch in PrepareCommit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: true}
  at: 2
- step: An abort with the same epoch in PrepareCommit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: false}
  at: 2
- step: A partition is added with the same epoch in PrepareCommit
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: c$v, v3AndBelowProducerId: $c$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
  at: 2
- step: A partition is verified with the same epoch in PrepareCommit
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 0, verifyOnly: true, topics: [{name: u, partitions: [0]}]}]}
  at: 2
- step: A commit with the next epoch in PrepareCommit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 1, committed: true}
  at: 2
- step: An abort with the next epoch in PrepareCommit
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 1, committed: false}
  at: 2
- step: A partition is added with the next epoch in PrepareCommit
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: c$v, v3AndBelowProducerId: $c$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
  at: 2
- step: A partition is verified with the next epoch in PrepareCommit
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 1, verifyOnly: true, topics: [{name: u, partitions: [0]}]}]}
  at: 2
- step: A group is added in PrepareCommit
  AddOffsetsToTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, groupId: g}
  at: 2
- step: A new producer in PrepareCommit
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 600000}
  at: 2
- step: A record of the next transaction in PrepareCommit
  Produce 3,10-12: {transactionalId: c5, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$c5, 1, 0], attributes: 16}}]}]}
- step: An offset of the next transaction in PrepareCommit
  TxnOffsetCommit 5: {transactionalId: c5, producerId: $c5, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
  at: 2

# PrepareAbort.
- step: The abort is answered without its marker
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: false}
  at: 2
- step: The state is PrepareAbort
  DescribeTransactions 0: {transactionalIds: [d4, d5]}
  at: 2
- step: A commit with the same epoch in PrepareAbort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: true}
  at: 2
- step: An abort with the same epoch in PrepareAbort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: false}
  at: 2
- step: A partition is added with the same epoch in PrepareAbort
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: d$v, v3AndBelowProducerId: $d$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
  at: 2
- step: A partition is verified with the same epoch in PrepareAbort
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 0, verifyOnly: true, topics: [{name: u, partitions: [0]}]}]}
  at: 2
- step: A commit with the next epoch in PrepareAbort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 1, committed: true}
  at: 2
- step: An abort with the next epoch in PrepareAbort
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 1, committed: false}
  at: 2
- step: A partition is added with the next epoch in PrepareAbort
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: d$v, v3AndBelowProducerId: $d$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
  at: 2
- step: A partition is verified with the next epoch in PrepareAbort
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 1, verifyOnly: true, topics: [{name: u, partitions: [0]}]}]}
  at: 2
- step: A group is added in PrepareAbort
  AddOffsetsToTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, groupId: g}
  at: 2
- step: A new producer in PrepareAbort
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 600000}
  at: 2
- step: A record of the next transaction in PrepareAbort
  Produce 3,10-12: {transactionalId: d5, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$d5, 1, 0], attributes: 16}}]}]}
- step: An offset of the next transaction in PrepareAbort
  TxnOffsetCommit 5: {transactionalId: d5, producerId: $d5, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
  at: 2
- step: The prepared commits are listed
  ListTransactions all: {stateFilters: [PrepareCommit]}
  at: 2

# The coordinator moves.
- stop: 2
- step: Node 1 has loaded the transactions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
- step: It knows the open and the prepared ones
  DescribeTransactions 0: {transactionalIds: [a, c4, c5, d4, d5]}
- step: It knows the pending offset
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: It knows the aborted and the open records
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
  until: {responses.0.partitions.0.highWatermark: 3}
- start: 3
- step: The new coordinator completes the prepared transactions
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: Their markers have its epoch, and the other transaction is still open
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
- step: It holds back the last stable offset
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The commits are repeated
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: true}
- step: The aborts are repeated
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: false}
- step: The open transaction continues
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a], producer: [$a, 1, 1], attributes: 16, time: now}}]}]}
- step: It commits
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 1, committed: true}
- step: Its commit completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: Its records count
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 2, partitionMaxBytes: 10000}]}]}
- step: Its offset counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: Everything in that partition is stable
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
