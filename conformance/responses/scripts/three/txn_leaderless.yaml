# A transaction commits while its partition has no leader. Kafka 4.4.0 never writes the marker (KAFKA-20734).
- step: The topic of transactions, led by node 2
  CreateTopics 4: {topics: [{name: __transaction_state, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 1]}, {partitionIndex: 1, brokerIds: [2, 1]}, {partitionIndex: 2, brokerIds: [2, 1]}], configs: [{name: cleanup.policy, value: compact}]}], timeoutMs: 10000}
- step: A topic that is only on node 3
  CreateTopics 4: {topics: [{name: u, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3]}]}], timeoutMs: 10000}
- step: Node 2 has loaded the transactions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
  at: 2
- step: Node 3 leads its partition
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 3
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
  at: 2
- step: A producer
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
  at: 2
- step: Its record
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [a], producer: [$a, 0, 0], attributes: 16}}]}]}
  at: 3
- step: A second producer
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
  keep: {b: producerId}
  at: 2
- step: Its transaction stays open
  Produce 12: {transactionalId: b, acks: -1, timeoutMs: 10000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [a], producer: [$b, 0, 0], attributes: 16}}]}]}
  at: 3
- stop: 3
- step: The partition has no leader
  DescribeTopicPartitions 0: {topics: [{name: u}]}
  at: 2
  until: {topics.0.partitions.0.leaderId: -1}
- step: The first one commits
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
  at: 2
- start: 3
- step: The commit completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteCommit}
  at: 2
- step: Only the open transaction should hold back the last stable offset
  ListOffsets 10: {replicaId: -1, isolationLevel: 1, topics: [{name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 3
  on: again
  deviation: broker.txn-markers-wait
