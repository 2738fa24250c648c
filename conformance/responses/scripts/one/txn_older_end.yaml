# Commits, aborts and fencing, with only the requests that a producer sends to a cluster without KIP-890.
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 2: {keyType: 1, key: a}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 1: {transactionalId: null}
- step: Producers in each version
  InitProducerId 0-4: {transactionalId: a$v, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {a$v: producerId}
- step: They open transactions
  AddPartitionsToTxn 0-3: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: The producer of version 4 opens one
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a4, v3AndBelowProducerId: $a4, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: They commit
  EndTxn 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: true}
  until: {errorCode: 0}
- step: Each commit writes a marker
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 5}
- step: A commit whose response was lost is repeated
  EndTxn 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: true}
  until: {errorCode: 0}
- step: The next transactions have the same epoch
  AddPartitionsToTxn 0-3: {v3AndBelowTransactionalId: a$v, v3AndBelowProducerId: $a$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: So has that of version 4
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: a4, v3AndBelowProducerId: $a4, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: They abort
  EndTxn 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: false}
  until: {errorCode: 0}
- step: Each abort writes a marker, and the repeated commits wrote none
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 10}
- step: An abort whose response was lost is repeated
  EndTxn 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: false}
  until: {errorCode: 0}

# A new producer fences the old one.
- step: The old producer
  InitProducerId 1: {transactionalId: b, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {b: producerId}
- step: It opens a transaction
  AddPartitionsToTxn 1: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [1]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: It writes a record
  Produce 7: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [old], producer: [$b, 0, 0], attributes: 16}}]}]}
- step: The new producer starts
  InitProducerId 1: {transactionalId: b, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {epoch: producerEpoch}
- step: That aborts the open transaction
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 2}
- step: The old producer cannot write
  Produce 3-11: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [zombie], producer: [$b, 0, 1], attributes: 16}}]}]}
- step: It cannot add a partition
  AddPartitionsToTxn 0-3: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}]}
- step: It cannot commit
  EndTxn 0-4: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: true}
- step: It cannot abort
  EndTxn 0-4: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: false}
- step: The new producer opens a transaction
  AddPartitionsToTxn 1: {v3AndBelowTransactionalId: b, v3AndBelowProducerId: $b, v3AndBelowProducerEpoch: $epoch, v3AndBelowTopics: [{name: t, partitions: [1]}]}
  until: {resultsByTopicV3AndBelow.0.resultsByPartition.0.partitionErrorCode: 0}
- step: Its sequence numbers start at 0
  Produce 7: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [new], producer: [$b, $epoch, 0], attributes: 16}}]}]}
- step: The new producer commits
  EndTxn 1: {transactionalId: b, producerId: $b, producerEpoch: $epoch, committed: true}
  until: {errorCode: 0}
- step: Its commit completes
  ListOffsets 4: {replicaId: -1, isolationLevel: 1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.0.offset: 4}
- step: A consumer gets only the new producer's record
  Fetch 4-12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 1, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
