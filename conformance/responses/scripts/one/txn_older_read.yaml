# Transactional records and both isolation levels, with only the requests that a client sends to a cluster without KIP-890.
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 2: {keyType: 1, key: a}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 1: {transactionalId: null}
- step: The partition has a leader
  ListOffsets 4: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 0}
- step: Producer a
  InitProducerId 1: {transactionalId: a, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {a: producerId}
- step: Producer b
  InitProducerId 1: {transactionalId: b, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {b: producerId}
- step: Offset 0 is outside any transaction
  Produce 7: {acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [plain]}}]}]}
- step: Producer a adds the partition
  AddPartitionsToTxn 1: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: Producer b adds it
  AddPartitionsToTxn 1: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: Offsets 1 and 2 are from a, and the other versions are duplicates
  Produce 3-11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a1, a2], producer: [$a, 0, 0], attributes: 16}}]}]}
- step: A batch that overtakes another is refused
  Produce 3-11: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [early], producer: [$a, 0, 5], attributes: 16}}]}]}
- step: Offset 3 is from b
  Produce 7: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b3], producer: [$b, 0, 0], attributes: 16}}]}]}
- step: Offset 4 is outside any transaction
  Produce 7: {acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [plain]}}]}]}
- step: A committed read stops at the first open transaction
  Fetch 4-12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: An uncommitted read gets everything
  Fetch 4-12: {isolationLevel: 0, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: The latest committed offset
  ListOffsets 2-7: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The latest uncommitted offset
  ListOffsets 2-7: {replicaId: -1, isolationLevel: 0, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: Offset 5 aborts a
  EndTxn 1: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: false}
  until: {errorCode: 0}
- step: The last stable offset moves to the transaction of b
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 3}
- step: The aborted transaction is listed
  Fetch 4-12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: Offset 6 commits b
  EndTxn 1: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: true}
  until: {errorCode: 0}
- step: Everything is stable
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 7}
- step: A committed read gets all but the aborted records
  Fetch 4-12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: A read from the middle of the aborted batch
  Fetch 4-12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 10000}]}]}
- step: Producer a opens its next transaction
  AddPartitionsToTxn 1: {v3AndBelowTransactionalId: a, v3AndBelowProducerId: $a, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: Its sequence numbers continue
  Produce 7: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a7], producer: [$a, 0, 2], attributes: 16}}]}]}
- step: Offset 8 commits a
  EndTxn 1: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
  until: {errorCode: 0}
- step: The second commit completes
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 9}
- step: The earlier abort does not hide the later transaction
  Fetch 4-12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
