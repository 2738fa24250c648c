# Transactional records. Up to version 11 the leader verifies that the partition was added; from 12 it adds it (KIP-890).
- step: A topic before there is a coordinator
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: It has a leader
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record cannot be verified without a coordinator
  Produce 3-12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [a], producer: [999, 0, 0], attributes: 16}}]}]}
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 14, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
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
- step: A producer
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
- step: It moves to epoch 1
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
- step: Another producer
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
  keep: {b: producerId}
- step: No transactional id
  Produce all: {acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: An empty transactional id
  Produce all: {transactionalId: "", acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: An unknown transactional id
  Produce all: {transactionalId: nobody, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: The transactional id of another producer
  Produce all: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: An unknown producer id
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [999, 1, 0], attributes: 16}}]}]}
- step: An earlier epoch
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16}}]}]}
- step: A later epoch
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 2, 0], attributes: 16}}]}]}
- step: Two producers in one request
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}, {index: 1, records: {records: [a], producer: [$b, 0, 0], attributes: 16}}]}]}
- step: Two epochs in one request
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}, {index: 1, records: {records: [a], producer: [$a, 2, 0], attributes: 16}}]}]}
- step: A transactional batch without a producer
  Produce 3,11-13: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a], attributes: 16}}]}]}
- step: An unknown partition
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 14, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: None of this has opened a transaction
  DescribeTransactions 0: {transactionalIds: [a, b]}

# Each version writes to the partition with its number.
- step: The partition was not added
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: The newer versions have added theirs
  DescribeTransactions 0: {transactionalIds: [a]}
- step: The others are added
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [3, 4, 5, 6, 7, 8, 9, 10, 11]}]}
- step: The first record, which the newer versions repeat
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: A compressed batch follows
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [b, c], producer: [$a, 1, 1], attributes: 16, codec: lz4}}]}]}
- step: A gap in the sequence
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 5], attributes: 16}}]}]}
- step: A batch of the producer that is not transactional
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 3]}}]}]}
- step: The same without a transactional id
  Produce all: {acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 3]}}]}]}
- step: The same in a later epoch
  Produce all: {acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 2, 0]}}]}]}
- step: A batch without a producer during the transaction
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [plain]}}]}]}
- step: No transactional id during the transaction
  Produce all: {acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 3], attributes: 16}}]}]}
- step: An open transaction is not verified again
  Produce all: {transactionalId: nobody, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 3], attributes: 16}}]}]}
- step: An earlier epoch during the transaction
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 0, 4], attributes: 16}}]}]}
- step: A later epoch during the transaction
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 2, 4], attributes: 16}}]}]}
- step: A record with acks=1
  Produce all: {transactionalId: a, acks: 1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 4], attributes: 16}}]}]}
- step: A record with acks=0
  Produce all: {transactionalId: a, acks: 0, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 5], attributes: 16}}]}]}
- step: A marker from a client
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [{key: "hex:00000001", value: "hex:000000000000"}], producer: [$a, 1, 6], attributes: 48}}]}]}
- step: The partitions know where the transaction begins
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0, 3, 11, 13]}]}
- step: A commit that keeps the epoch
  EndTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 1, committed: true}
- step: It completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: What was written
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 3, fetchOffset: 0, partitionMaxBytes: 10000}, {partition: 13, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: A late record
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 6], attributes: 16}}]}]}
- step: The newer versions have opened another transaction
  DescribeTransactions 0: {transactionalIds: [a]}
- step: The others join it
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 1, v3AndBelowTopics: [{name: t, partitions: [3, 4, 5, 6, 7, 8, 9, 10, 11]}]}
- step: The sequence continues in the same epoch
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 6], attributes: 16}}]}]}
- step: An abort that raises the epoch
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 1, committed: false}
- step: The abort completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The partitions know the new epoch
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [3, 13]}]}
- step: A late copy from the last epoch
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 6], attributes: 16}}]}]}
- step: A late record from the last epoch
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 1, 7], attributes: 16}}]}]}
- step: Neither has opened a transaction
  DescribeTransactions 0: {transactionalIds: [a]}
- step: Partitions for the third transaction
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 2, v3AndBelowTopics: [{name: t, partitions: [3, 4, 5, 6, 7, 8, 9, 10, 11]}]}
- step: The sequence does not continue in a new epoch
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 2, 7], attributes: 16}}]}]}
- step: It starts at 0
  Produce all: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$a, 2, 0], attributes: 16}}]}]}

# The first record of a producer in a partition.
- step: The other producer adds partitions
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [3, 4, 5, 6, 7, 8, 9, 10, 11]}]}
- step: Its first sequence number is not 0
  Produce all: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$b, 0, 5], attributes: 16}}]}]}
- step: The newer versions have added their partitions anyway
  DescribeTransactions 0: {transactionalIds: [b]}
- step: A third producer
  InitProducerId 5: {transactionalId: c, transactionTimeoutMs: 600000}
  keep: {c: producerId}
- step: Its first record is refused
  Produce 11: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}]}]}
- step: It adds the partition
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: c, v3AndBelowProducerId: $c, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: Its second record must not overtake the first
  Produce 11: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$c, 0, 1], attributes: 16}}]}]}
- step: One partition was added, one was not, and one is unknown
  Produce 3,10-13: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}, {index: 1, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}, {index: 14, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}]}]}
- step: A transactional and a plain batch in one request
  Produce 10-12: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 3, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}, {index: 1, records: {records: [plain]}}]}]}
- step: A damaged batch
  Produce 11-12: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 4, records: {records: [a], producer: [$c, 0, 0], attributes: 16, damage: {-2: "62"}}}]}]}
- step: The partitions of the third producer
  DescribeTransactions 0: {transactionalIds: [c]}
- step: A refusal with acks=0 closes the connection
  Produce 11: {transactionalId: c, acks: 0, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 5, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}]}]}
- step: The third producer commits
  EndTxn 4: {transactionalId: c, producerId: $c, producerEpoch: 0, committed: true}
- step: Its commit completes
  DescribeTransactions 0: {transactionalIds: [c]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: Between transactions it may write a batch that is not transactional
  Produce 12: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$c, 0, 1]}}]}]}
- step: A late copy of a committed record
  Produce all: {transactionalId: c, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 1, records: {records: [a], producer: [$c, 0, 0], attributes: 16}}]}]}

# Without verification.
- step: Verification is switched off
  IncrementalAlterConfigs 1: {resources: [{resourceType: 4, resourceName: "", configs: [{name: transaction.partition.verification.enable, value: "false"}]}]}
- step: A fourth producer
  InitProducerId 5: {transactionalId: d, transactionTimeoutMs: 600000}
  keep: {d: producerId}
- step: It writes without adding partitions
  Produce all: {transactionalId: d, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [$d, 0, 0], attributes: 16}}]}]}
- step: The coordinator knows only those of the newer versions
  DescribeTransactions 0: {transactionalIds: [d]}
- step: An unknown producer writes
  Produce all: {transactionalId: nobody, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: $v, records: {records: [a], producer: [999, 0, 0], attributes: 16}}]}]}
- step: The fourth producer commits
  EndTxn 4: {transactionalId: d, producerId: $d, producerEpoch: 0, committed: true}
- step: That commit completes
  DescribeTransactions 0: {transactionalIds: [d]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: Its transaction hangs where the coordinator did not know of it
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [11, 12]}]}
