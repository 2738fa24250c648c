# AddPartitionsToTxn from clients (up to version 3) and from brokers, AddOffsetsToTxn, and how tools see the result.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 6, replicationFactor: 1}], timeoutMs: 10000}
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
- step: Another topic
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Producers
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
  keep: {a$v: producerId}
- step: They move to epoch 1
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
- step: A producer of offsets
  InitProducerId 5: {transactionalId: early, transactionTimeoutMs: 600000}
  keep: {early: producerId}
- step: It adds a group before the topic of offsets exists
  AddOffsetsToTxn 4: {transactionalId: early, producerId: $early, producerEpoch: 0, groupId: g}
- step: Its transaction has a partition of that topic
  DescribeTransactions 0: {transactionalIds: [early]}
- step: The topic of offsets is created
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It is loaded
  OffsetFetch 9: {groups: [{groupId: x, topics: null}, {groupId: y, topics: null}, {groupId: z, topics: null}]}
- step: A partition is added with an empty transactional id
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: "", v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: "", producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
- step: A partition is verified with an empty transactional id
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: "", producerId: $a$v, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: A group is added with an empty transactional id
  AddOffsetsToTxn all: {transactionalId: "", producerId: $a$v, producerEpoch: 1, groupId: g}
- step: A partition is added with an unknown transactional id
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: nobody, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: nobody, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
- step: A partition is verified with an unknown transactional id
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: nobody, producerId: $a$v, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: A group is added with an unknown transactional id
  AddOffsetsToTxn all: {transactionalId: nobody, producerId: $a$v, producerEpoch: 1, groupId: g}
- step: A partition is added with another producer id
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: 999, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: 999, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
- step: A partition is verified with another producer id
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: 999, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: A group is added with another producer id
  AddOffsetsToTxn all: {transactionalId: a$v, producerId: 999, producerEpoch: 1, groupId: g}
- step: A partition is added with no producer id
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: -1, v3AndBelowProducerEpoch: -1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: -1, producerEpoch: -1, topics: [{name: t, partitions: [0]}]}]}
- step: A partition is verified with no producer id
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: -1, producerEpoch: -1, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: A group is added with no producer id
  AddOffsetsToTxn all: {transactionalId: a$v, producerId: -1, producerEpoch: -1, groupId: g}
- step: A partition is added with an earlier epoch
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
- step: A partition is verified with an earlier epoch
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 0, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: A group is added with an earlier epoch
  AddOffsetsToTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, groupId: g}
- step: A partition is added with a later epoch
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 2, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 2, topics: [{name: t, partitions: [0]}]}]}
- step: A partition is verified with a later epoch
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 2, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: A group is added with a later epoch
  AddOffsetsToTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 2, groupId: g}
- step: An unknown topic keeps the others out
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: nothing, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}, {name: nothing, partitions: [0]}]}]}
- step: So do unknown partitions
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0, 6, -1]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0, 6, -1]}]}]}
- step: Partitions are checked before the producer
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: nobody, v3AndBelowProducerId: 999, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0, 6]}], transactions: [{transactionalId: nobody, producerId: 999, producerEpoch: 1, topics: [{name: t, partitions: [0, 6]}]}]}
- step: Topics with invalid names
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: "", partitions: [0]}, {name: "a b", partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: "", partitions: [0]}, {name: "a b", partitions: [0]}]}]}
- step: A partition is verified outside a transaction
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: None of this has opened a transaction
  DescribeTransactions 0: {transactionalIds: [a0, a5]}
- step: A partition is added
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
- step: It is added again
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0]}]}]}
- step: Several are added, one of them twice
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [0, 2, 1, 2]}, {name: u, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [0, 2, 1, 2]}, {name: u, partitions: [0]}]}]}
- step: Only brokers may add internal topics
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [3]}, {name: __consumer_offsets, partitions: [0]}], transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, topics: [{name: t, partitions: [3]}, {name: __consumer_offsets, partitions: [0]}]}]}
- step: The transactions are open
  DescribeTransactions 0: {transactionalIds: [a0, a3, a5]}
- step: The partition knows nothing of them
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: Each partition is verified by itself
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0, 4]}]}]}
- step: An unknown partition is verified
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0, 6]}]}]}
- step: No partition is verified
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a$v, producerId: $a$v, producerEpoch: 1, verifyOnly: true, topics: []}]}
- step: One request adds, verifies and fails
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: a0, producerId: $a0, producerEpoch: 1, topics: [{name: t, partitions: [5]}]}, {transactionalId: a1, producerId: $a1, producerEpoch: 1, verifyOnly: true, topics: [{name: t, partitions: [0, 5]}]}, {transactionalId: a2, producerId: $a2, producerEpoch: 0, topics: [{name: t, partitions: [5]}]}, {transactionalId: nobody, producerId: 999, producerEpoch: 0, topics: [{name: t, partitions: [5]}]}]}
- step: Only the first transaction has grown
  DescribeTransactions 0: {transactionalIds: [a0, a1, a2]}
- step: More producers
  InitProducerId 0-5: {transactionalId: b$v, transactionTimeoutMs: 600000}
  keep: {b$v: producerId}
- step: They add no topic
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: b$v, v3AndBelowProducerId: $b$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [], transactions: [{transactionalId: b$v, producerId: $b$v, producerEpoch: 0, topics: []}]}
- step: They add a topic without partitions
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: b$v, v3AndBelowProducerId: $b$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: []}], transactions: [{transactionalId: b$v, producerId: $b$v, producerEpoch: 0, topics: [{name: t, partitions: []}]}]}
- step: That opens a transaction
  DescribeTransactions 0: {transactionalIds: [b0, b5]}
- step: It can be committed
  EndTxn all: {transactionalId: b$v, producerId: $b$v, producerEpoch: 0, committed: true}
- step: It completes without markers
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: A partition is verified after the end
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: b$v, producerId: $b$v, producerEpoch: 0, verifyOnly: true, topics: [{name: t, partitions: [0]}]}]}
- step: Producers for groups
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 600000}
  keep: {c$v: producerId}
- step: A group is added
  AddOffsetsToTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, groupId: g}
- step: The group is added again
  AddOffsetsToTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, groupId: g}
- step: The empty group is added
  AddOffsetsToTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, groupId: ""}
- step: The transactions have the partitions of both groups
  DescribeTransactions 0: {transactionalIds: [c0, c4]}
- step: No group was created
  ListGroups 5: {}
- step: A topic in a transaction is deleted
  DeleteTopics 5: {topicNames: [u], timeoutMs: 10000}
- step: The transaction still has it
  DescribeTransactions 0: {transactionalIds: [a0]}
- step: The transaction is aborted
  EndTxn 4: {transactionalId: a0, producerId: $a0, producerEpoch: 1, committed: false}
- step: It completes without that topic
  DescribeTransactions 0: {transactionalIds: [a0]}
  until: {transactionStates.0.transactionState: CompleteAbort}

# DescribeTransactions and ListTransactions (KIP-664, KIP-994, KIP-1152).
- step: Known, unknown, empty and repeated ids are described
  DescribeTransactions 0: {transactionalIds: [b5, nobody, "", c5, c5]}
- step: All ids are listed
  ListTransactions all: {}
- step: Those in two states
  ListTransactions all: {stateFilters: [Empty, CompleteAbort]}
- step: Those in a known and an unknown state
  ListTransactions all: {stateFilters: [Empty, ongoing]}
- step: Those in an unknown state
  ListTransactions all: {stateFilters: [Nonsense, Nonsense]}
- step: Those of some producers
  ListTransactions all: {producerIdFilters: [$a1, $b1, 999]}
- step: Both filters must match
  ListTransactions all: {stateFilters: [Ongoing], producerIdFilters: [$a1, $b1]}
- step: Those that began over an hour ago
  ListTransactions 1-2: {durationFilter: 3600000}
- step: Those of any duration
  ListTransactions 1-2: {durationFilter: 0, producerIdFilters: [$a0, $a1, $b1, $c5]}
- step: A negative duration is no filter
  ListTransactions 1-2: {durationFilter: -5, producerIdFilters: [$a1]}
- step: A pattern
  ListTransactions 2: {transactionalIdPattern: "[ab][01]"}
- step: A pattern must match the whole id
  ListTransactions 2: {transactionalIdPattern: "a|1|c2"}
- step: A pattern with a flag and a class
  ListTransactions 2: {transactionalIdPattern: "(?i)C\\d"}
- step: An empty pattern is no filter
  ListTransactions 2: {transactionalIdPattern: "", stateFilters: [Empty]}
- step: An invalid pattern
  ListTransactions 2: {transactionalIdPattern: "(", stateFilters: [Nonsense]}
