# Coordinators forget idle transactional ids, and partitions idle producers, but not during a transaction.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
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
- step: The topic of transactions has the configured segment size
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: __transaction_state, configurationKeys: [cleanup.policy, compression.type, min.insync.replicas, retention.ms, segment.bytes, unclean.leader.election.enable]}]}
- step: A producer
  InitProducerId 5: {transactionalId: open, transactionTimeoutMs: 600000}
  keep: {open: producerId}
- step: It leaves a transaction open
  Produce 12: {transactionalId: open, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$open, 0, 0], attributes: 16}}]}]}
- step: A producer that never writes
  InitProducerId 5: {transactionalId: idle, transactionTimeoutMs: 600000}
  keep: {idle: producerId}
- step: A third producer
  InitProducerId 5: {transactionalId: done, transactionTimeoutMs: 600000}
  keep: {done: producerId}
- step: It writes
  Produce 12: {transactionalId: done, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$done, 0, 0], attributes: 16}}]}]}
- step: It commits
  EndTxn 5: {transactionalId: done, producerId: $done, producerEpoch: 0, committed: true}
- step: Only the id with the open transaction remains
  DescribeTransactions 0: {transactionalIds: [idle, done, open]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105}
- step: Only that id is listed
  ListTransactions 2: {}
- step: The forgotten producer repeats its commit
  EndTxn all: {transactionalId: done, producerId: $done, producerEpoch: 0, committed: true}
- step: It writes again
  Produce all: {transactionalId: done, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [$done, 1, 0], attributes: 16}}]}]}
- step: It gets another producer id
  InitProducerId 5: {transactionalId: done, transactionTimeoutMs: 600000, producerId: $done, producerEpoch: 1}
- step: The partition still knows both producers
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: Producers expire sooner
  IncrementalAlterConfigs 1: {resources: [{resourceType: 4, resourceName: "", configs: [{name: producer.id.expiration.ms, value: "1"}]}]}
- step: Only the producer with the open transaction remains
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.activeProducers.1: null}
- step: Its transaction can be committed
  EndTxn 5: {transactionalId: open, producerId: $open, producerEpoch: 0, committed: true}
