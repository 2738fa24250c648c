# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "The topic of transactions, led by node 2"
  4: {topics: [{name: __transaction_state, errorMessage: null}]}
- step: A topic that is only on node 3
  4: {topics: [{name: u, errorMessage: null}]}
- step: Node 2 has loaded the transactions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: Node 3 leads its partition
  0: {topics: [{name: u, partitions: [{}]}]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $a}
- step: Its record
  12: {responses: [{name: u, partitionResponses: [{logStartOffset: 0}]}]}
- step: A second producer
  5: {producerId: $b}
- step: Its transaction stays open
  12: {responses: [{name: u, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The partition has no leader
  0: {topics: [{
    name: u, topicId: <id>,
    partitions: [{leaderId: -1, leaderEpoch: 1, replicaNodes: [3], eligibleLeaderReplicas: [3], lastKnownElr: [3], offlineReplicas: [3]}],
    topicAuthorizedOperations: 3576,
  }]}
- step: The first one commits
  5: {producerId: $a, producerEpoch: 1}
- step: The commit completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 1,
  }]}
- step: Only the open transaction should hold back the last stable offset
  10: {topics: [{name: u, partitions: [{offset: 0, leaderEpoch: 2}]}]}
