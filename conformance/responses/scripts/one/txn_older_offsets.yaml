# Offsets in transactions, with only the requests that a client sends to a cluster without KIP-890.
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 2: {keyType: 1, key: a}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 1: {transactionalId: null}
- step: The coordinator of groups is found
  FindCoordinator 2: {key: g}
- step: Producers in each version
  InitProducerId 0-4: {transactionalId: a$v, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {a$v: producerId}
- step: Each adds its group
  AddOffsetsToTxn 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, groupId: g$v}
  until: {errorCode: 0}
- step: Each sends an offset
  TxnOffsetCommit 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A pending offset is not returned
  OffsetFetch 1-7: {groupId: g1, topics: [{name: t, partitionIndexes: [0]}]}
- step: It is unstable
  OffsetFetch 7: {requireStable: true, groupId: g1, topics: [{name: t, partitionIndexes: [0]}]}
- step: The transactions commit
  EndTxn 0-4: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, committed: true}
  until: {errorCode: 0}
- step: The offsets count
  OffsetFetch 1-4: {groupId: g$v, topics: [{name: t, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.committedOffset: 5}
- step: A producer adds its group again
  AddOffsetsToTxn 1: {transactionalId: a1, producerId: $a1, producerEpoch: 0, groupId: g1}
  until: {errorCode: 0}
- step: It sends a later offset
  TxnOffsetCommit 1: {transactionalId: a1, producerId: $a1, producerEpoch: 0, groupId: g1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The earlier offset is returned
  OffsetFetch 1-7: {groupId: g1, topics: [{name: t, partitionIndexes: [0]}]}
- step: The producer aborts
  EndTxn 1: {transactionalId: a1, producerId: $a1, producerEpoch: 0, committed: false}
  until: {errorCode: 0}
- step: The earlier offset is stable again
  OffsetFetch 7: {requireStable: true, groupId: g1, topics: [{name: t, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.committedOffset: 5}
- step: Another producer adds its group again
  AddOffsetsToTxn 2: {transactionalId: a2, producerId: $a2, producerEpoch: 0, groupId: g2}
  until: {errorCode: 0}
- step: It sends an offset before it is fenced
  TxnOffsetCommit 2: {transactionalId: a2, producerId: $a2, producerEpoch: 0, groupId: g2, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 7}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A new producer takes over
  InitProducerId 1: {transactionalId: a2, transactionTimeoutMs: 600000}
  until: {errorCode: 0}
  keep: {epoch: producerEpoch}
- step: The offset of the fenced producer does not count
  OffsetFetch 7: {requireStable: true, groupId: g2, topics: [{name: t, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.committedOffset: 5}
- step: The fenced producer cannot send another
  TxnOffsetCommit 0-4: {transactionalId: a2, producerId: $a2, producerEpoch: 0, groupId: g2, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 8}]}]}
- step: The committed offset stays
  OffsetFetch 7: {requireStable: true, groupId: g2, topics: [{name: t, partitionIndexes: [0]}]}
