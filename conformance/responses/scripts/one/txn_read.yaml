# Fetch and ListOffsets with both isolation levels: the last stable offset, and the list of aborted transactions.
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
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
- step: Producer a
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
- step: Producer b
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
  keep: {b: producerId}
- step: Offset 0 is outside any transaction
  Produce 12: {acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [plain]}}]}]}
- step: Offsets 1 and 2 are from a
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a1, a2], producer: [$a, 0, 0], attributes: 16, time: 2000}}]}]}
- step: Offset 3 is from b
  Produce 12: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b3], producer: [$b, 0, 0], attributes: 16, time: 3000}}]}]}
- step: Offset 4 is outside any transaction
  Produce 12: {acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [plain]}}]}]}
- step: A committed read stops at the first open transaction
  Fetch all: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: An uncommitted read gets everything
  Fetch all: {isolationLevel: 0, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: A committed read at the last stable offset
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10000}]}]}
- step: A committed read above the last stable offset
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
- step: A committed read at the high watermark
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
- step: A committed read above the high watermark
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 6, partitionMaxBytes: 10000}]}]}
- step: The latest offset, committed
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The latest offset, uncommitted
  ListOffsets all: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The earliest offset, committed
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: The earliest offset, uncommitted
  ListOffsets all: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: A time before the transactions, committed
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1000}]}]}
- step: A time before the transactions, uncommitted
  ListOffsets all: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 1000}]}]}
- step: The time of the first open record, committed
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 2000}]}]}
- step: The time of the first open record, uncommitted
  ListOffsets all: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 2000}]}]}
- step: The time of a later open record, committed
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 3000}]}]}
- step: The time of a later open record, uncommitted
  ListOffsets all: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 3000}]}]}
- step: The latest time, committed
  ListOffsets 7-10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -3}]}]}
- step: The latest time, uncommitted
  ListOffsets 7-10: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -3}]}]}
- step: A debugging replica has no isolation level
  ListOffsets all: {replicaId: -2, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: Open records do not end the wait of a committed read
  Fetch 12: {isolationLevel: 1, minBytes: 1, maxWaitMs: 1000, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10000}]}]}
- step: A session begins
  Fetch 12: {isolationLevel: 1, sessionEpoch: 0, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10000}]}]}
  keep: {session: sessionId}
- step: It has no news
  Fetch 12: {isolationLevel: 1, sessionId: $session, sessionEpoch: 1}
- step: A committed read waits until its records are decided
  Fetch 12: {isolationLevel: 1, minBytes: 1, maxWaitMs: 20000, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 10000}]}]}
  on: waiting
  later: true
- step: Offset 5 aborts a
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: false}
- collect: waiting
- step: The abort of a completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The session reports the abort
  Fetch 12: {isolationLevel: 1, sessionId: $session, sessionEpoch: 2}
- step: The last stable offset moves to the transaction of b
  Fetch all: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: ListOffsets agrees
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: Offset 6 is from a
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a6], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: Offset 7 aborts a again
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 1, committed: false}
- step: The second abort completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: An abort above the last stable offset
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
  deviation: broker.exact-aborted-list
- step: Offset 8 commits b
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: true}
- step: The commit completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: Everything is stable
  Fetch all: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: An uncommitted read has no list of aborts
  Fetch all: {isolationLevel: 0, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
- step: A read from the middle of an aborted batch
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 10000}]}]}
- step: A read from an abort marker
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
- step: A read from just after an abort marker
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 6, partitionMaxBytes: 10000}]}]}
- step: A read from after all aborts
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 8, partitionMaxBytes: 10000}]}]}
- step: A read from the end
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 9, partitionMaxBytes: 10000}]}]}
- step: A read of one batch before all aborts
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1}]}]}
  deviation: broker.exact-aborted-list
- step: A read of one aborted batch
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1}]}]}
  deviation: broker.exact-aborted-list
- step: A marker is found by its time
  ListOffsets all: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 4000}]}]}
- step: The producers have no open transaction
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: A partition is added and gets no record
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [1]}]}
- step: That transaction is aborted
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 1, committed: false}
- step: Its abort completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: A marker without records, and an empty partition
  Fetch 4,12,18: {isolationLevel: 1, topics: [{topic: t, topicId: $t, partitions: [{partition: 1, fetchOffset: 0, partitionMaxBytes: 10000}, {partition: 2, fetchOffset: 0, partitionMaxBytes: 10000}]}]}

# Deleted records.
- step: The start of an aborted transaction is deleted
  DeleteRecords 2: {timeoutMs: 10000, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 3}]}]}
- step: The transaction is still listed
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
- step: Offset 9 opens a transaction
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a9], producer: [$a, 2, 0], attributes: 16}}]}]}
- step: Offset 10 continues it
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a10], producer: [$a, 2, 1], attributes: 16}}]}]}
- step: The start of the open transaction is deleted
  DeleteRecords 2: {timeoutMs: 10000, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 10}]}]}
- step: The last stable offset is the log start
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 10, partitionMaxBytes: 10000}]}]}
- step: ListOffsets says the same
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The producer keeps its first offset
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: Offset 11 aborts it
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 2, committed: false}
- step: The last abort completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: What is left of it is aborted
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 10, partitionMaxBytes: 10000}]}]}

# A transaction in two segments: its record is from 1970, so the marker starts a new one.
- step: A topic with the default segment.ms
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: It has a leader
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record in the first segment
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [a], producer: [$a, 3, 0], attributes: 16}}]}]}
- step: An abort in the second segment
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 3, committed: false}
- step: That abort completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: A read of the first segment lists the abort
  Fetch 12: {isolationLevel: 1, topics: [{topic: u, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
