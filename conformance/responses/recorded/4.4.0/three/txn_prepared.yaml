# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "The topic of transactions, led by node 2"
  4: {topics: [{name: __transaction_state, errorMessage: null}]}
- step: "The topic of offsets, led by node 2"
  4: {topics: [{name: __consumer_offsets, errorMessage: null}]}
- step: A topic on nodes 1 and 2
  4: {topics: [{name: t, errorMessage: null}]}
- step: A topic that is only on node 3
  4: {topics: [{name: v, errorMessage: null}]}
- step: A topic that needs nodes 3 and 1 for a write
  4: {topics: [{name: u, errorMessage: null}]}
- step: Node 2 has loaded the transactions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: It has loaded the groups
  9: {groups: [{groupId: x}, {groupId: y}, {groupId: z}]}
- step: Node 1 leads partition 0
  0: {topics: [{name: t, partitions: [{}]}]}
- step: Node 2 leads partition 1
  0: {topics: [{name: t, partitions: [{partitionIndex: 1}]}]}
- step: Node 3 leads its partition
  0: {topics: [{name: u, partitions: [{}]}]}
- step: Node 2 is the coordinator
  1-3: {errorMessage: <text>, nodeId: 2, host: <host>, port: <port>}
  4-6: {coordinators: [{key: a, nodeId: 2, host: <host>, port: <port>}]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $a}
- step: InitProducerId at node 1
  0-5: {errorCode: NOT_COORDINATOR, producerEpoch: -1}
- step: AddPartitionsToTxn at node 1
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: NOT_COORDINATOR}]}]}
  4-5: {resultsByTransaction: [{transactionalId: a, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: NOT_COORDINATOR}]}]}]}
- step: A verification at node 1
  4-5: {resultsByTransaction: [{transactionalId: a, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: NOT_COORDINATOR}]}]}]}
- step: AddOffsetsToTxn at node 1
  0-4: {errorCode: NOT_COORDINATOR}
- step: EndTxn at node 1
  0-5: {errorCode: NOT_COORDINATOR}
- step: TxnOffsetCommit at node 1
  0-5: {topics: [{name: t, partitions: [{errorCode: NOT_COORDINATOR}]}]}
- step: DescribeTransactions at node 1
  0: {transactionStates: [{errorCode: NOT_COORDINATOR, transactionalId: a}]}
- step: ListTransactions at node 1
  0-2: {}
- step: A record for a node without a replica
  3: {responses: [{name: v, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  11-12: {
    responses: [{name: v, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 3, leaderEpoch: 0}}]}],
    nodeEndpoints: [{nodeId: 3, host: <host>, port: <port>, rack: r3}],
  }
- step: A producer with outdated metadata
  5: {producerId: $b}
- step: Its record for a follower
  3: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  11-12: {
    responses: [{
      name: t, partitionResponses: [{index: 1, errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: Markers for followers and for a node without a replica
  1: {markers: [{
    producerId: $a,
    topics: [
      {name: __consumer_offsets, partitions: [{partitionIndex: 1, errorCode: NOT_LEADER_OR_FOLLOWER}]},
      {name: t, partitions: [{partitionIndex: 1, errorCode: NOT_LEADER_OR_FOLLOWER}]},
      {name: v, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    ],
  }]}
- step: None of this has opened a transaction
  0: {transactionStates: [
    {transactionalId: a, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a},
    {transactionalId: b, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $b},
  ]}
- step: A wrong epoch
  3,10-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: A wrong producer id
  3,10-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
- step: A partition that was not added
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  10: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  11: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A record on node 2
  12: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: The transaction is aborted
  5: {producerId: $a, producerEpoch: 1}
- step: The abort completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 1,
  }]}
- step: The next transaction stays open on node 2
  12: {responses: [{name: t, partitionResponses: [{index: 1, baseOffset: 2, logStartOffset: 0}]}]}
- step: It has a record on node 3
  12: {responses: [{name: u, partitionResponses: [{logStartOffset: 0}]}]}
- step: It has an offset
  5: {topics: [{name: t, partitions: [{}]}]}
- step: Producers that will commit
  0: {producerId: $c0}
  1: {producerId: $c1}
  2: {producerId: $c2}
  3: {producerId: $c3}
  4: {producerId: $c4}
  5: {producerId: $c5}
- step: They add the partition on node 3 before the commit
  0-3: {resultsByTopicV3AndBelow: [{name: u, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: u, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: u, resultsByPartition: [{}]}]}]}
- step: Producers that will abort
  0: {producerId: $d0}
  1: {producerId: $d1}
  2: {producerId: $d2}
  3: {producerId: $d3}
  4: {producerId: $d4}
  5: {producerId: $d5}
- step: They add the partition on node 3 before the abort
  0-3: {resultsByTopicV3AndBelow: [{name: u, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: u, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: u, resultsByPartition: [{}]}]}]}
- step: One of the transactions to commit has a record there
  12: {responses: [{name: u, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The partition has too few replicas for a marker
  0: {topics: [{
    name: u, topicId: <id>,
    partitions: [{
      leaderId: 1, leaderEpoch: 1, replicaNodes: [3, 1], isrNodes: [1], eligibleLeaderReplicas: [3], lastKnownElr: [], offlineReplicas: [3],
    }],
    topicAuthorizedOperations: 3576,
  }]}
- step: The commit is answered without its marker
  0-4: {}
  5: {producerId: $c5, producerEpoch: 1}
- step: The state is PrepareCommit
  0: {transactionStates: [
    {
      transactionalId: c4, transactionState: PrepareCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c4,
      topics: [{topic: u, partitions: [0]}],
    },
    {
      transactionalId: c5, transactionState: PrepareCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c5,
      producerEpoch: 1, topics: [{topic: u, partitions: [0]}],
    },
  ]}
- step: A commit with the same epoch in PrepareCommit
  0-5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: An abort with the same epoch in PrepareCommit
  0-5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: A partition is added with the same epoch in PrepareCommit
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
- step: A partition is verified with the same epoch in PrepareCommit
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A commit with the next epoch in PrepareCommit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: An abort with the next epoch in PrepareCommit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: A partition is added with the next epoch in PrepareCommit
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
- step: A partition is verified with the next epoch in PrepareCommit
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
- step: A group is added in PrepareCommit
  0-4: {errorCode: CONCURRENT_TRANSACTIONS}
- step: A new producer in PrepareCommit
  0-5: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: A record of the next transaction in PrepareCommit
  3: {responses: [{name: t, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1}]}]}
  10-11: {responses: [{name: t, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, errorMessage: <text>}]}]}
  12: {responses: [{name: t, partitionResponses: [{errorCode: CONCURRENT_TRANSACTIONS, baseOffset: -1}]}]}
- step: An offset of the next transaction in PrepareCommit
  5: {topics: [{name: t, partitions: [{errorCode: CONCURRENT_TRANSACTIONS}]}]}
- step: The abort is answered without its marker
  0-4: {}
  5: {producerId: $d5, producerEpoch: 1}
- step: The state is PrepareAbort
  0: {transactionStates: [
    {
      transactionalId: d4, transactionState: PrepareAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d4,
      topics: [{topic: u, partitions: [0]}],
    },
    {
      transactionalId: d5, transactionState: PrepareAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d5,
      producerEpoch: 1, topics: [{topic: u, partitions: [0]}],
    },
  ]}
- step: A commit with the same epoch in PrepareAbort
  0-5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: An abort with the same epoch in PrepareAbort
  0-5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: A partition is added with the same epoch in PrepareAbort
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
- step: A partition is verified with the same epoch in PrepareAbort
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A commit with the next epoch in PrepareAbort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: An abort with the next epoch in PrepareAbort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: CONCURRENT_TRANSACTIONS}
- step: A partition is added with the next epoch in PrepareAbort
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
- step: A partition is verified with the next epoch in PrepareAbort
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: u, resultsByPartition: [{partitionErrorCode: CONCURRENT_TRANSACTIONS}]}]}]}
- step: A group is added in PrepareAbort
  0-4: {errorCode: CONCURRENT_TRANSACTIONS}
- step: A new producer in PrepareAbort
  0-5: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: A record of the next transaction in PrepareAbort
  3: {responses: [{name: t, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1}]}]}
  10-11: {responses: [{name: t, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, errorMessage: <text>}]}]}
  12: {responses: [{name: t, partitionResponses: [{errorCode: CONCURRENT_TRANSACTIONS, baseOffset: -1}]}]}
- step: An offset of the next transaction in PrepareAbort
  5: {topics: [{name: t, partitions: [{errorCode: CONCURRENT_TRANSACTIONS}]}]}
- step: The prepared commits are listed
  0-2: {transactionStates: [
    {transactionalId: c0, producerId: $c0, transactionState: PrepareCommit}, {transactionalId: c1, producerId: $c1, transactionState: PrepareCommit},
    {transactionalId: c2, producerId: $c2, transactionState: PrepareCommit}, {transactionalId: c3, producerId: $c3, transactionState: PrepareCommit},
    {transactionalId: c4, producerId: $c4, transactionState: PrepareCommit}, {transactionalId: c5, producerId: $c5, transactionState: PrepareCommit},
  ]}
- step: Node 1 has loaded the transactions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: It knows the open and the prepared ones
  0: {transactionStates: [
    {
      transactionalId: a, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a, producerEpoch: 1,
      topics: [{topic: __consumer_offsets, partitions: [1]}, {topic: t, partitions: [1]}, {topic: u, partitions: [0]}],
    },
    {
      transactionalId: c4, transactionState: PrepareCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c4,
      topics: [{topic: u, partitions: [0]}],
    },
    {
      transactionalId: c5, transactionState: PrepareCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c5,
      producerEpoch: 1, topics: [{topic: u, partitions: [0]}],
    },
    {
      transactionalId: d4, transactionState: PrepareAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d4,
      topics: [{topic: u, partitions: [0]}],
    },
    {
      transactionalId: d5, transactionState: PrepareAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d5,
      producerEpoch: 1, topics: [{topic: u, partitions: [0]}],
    },
  ]}
- step: It knows the pending offset
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
- step: It knows the aborted and the open records
  12: {responses: [{
    topic: t,
    partitions: [{
      partitionIndex: 1, highWatermark: 3, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: [{producerId: $a}],
      records: [
        {offset: 0, attributes: 16, time: <now>, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a]},
        {offset: 1, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: The new coordinator completes the prepared transactions
  0: {}
- step: "Their markers have its epoch, and the other transaction is still open"
  0: {topics: [{
    name: u,
    partitions: [{activeProducers: [
      {producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: <now>, coordinatorEpoch: -1, currentTxnStartOffset: 0},
      {producerId: $c0, lastTimestamp: <now>, coordinatorEpoch: 1}, {producerId: $c1, lastTimestamp: <now>, coordinatorEpoch: 1},
      {producerId: $c2, lastTimestamp: <now>, coordinatorEpoch: 1}, {producerId: $c3, lastTimestamp: <now>, coordinatorEpoch: 1},
      {producerId: $c4, lastTimestamp: <now>, coordinatorEpoch: 1}, {producerId: $c5, producerEpoch: 1, lastTimestamp: <now>, coordinatorEpoch: 1},
      {producerId: $d0, lastTimestamp: <now>, coordinatorEpoch: 1}, {producerId: $d1, lastTimestamp: <now>, coordinatorEpoch: 1},
      {producerId: $d2, lastTimestamp: <now>, coordinatorEpoch: 1}, {producerId: $d3, lastTimestamp: <now>, coordinatorEpoch: 1},
      {producerId: $d4, lastTimestamp: <now>, coordinatorEpoch: 1}, {producerId: $d5, producerEpoch: 1, lastTimestamp: <now>, coordinatorEpoch: 1},
    ]}],
  }]}
- step: It holds back the last stable offset
  10: {topics: [{name: u, partitions: [{offset: 0, leaderEpoch: 1}]}]}
- step: The commits are repeated
  0-4: {}
  5: {producerId: $c5, producerEpoch: 1}
- step: The aborts are repeated
  0-4: {}
  5: {producerId: $d5, producerEpoch: 1}
- step: The open transaction continues
  12: {responses: [{name: t, partitionResponses: [{index: 1, baseOffset: 3, logStartOffset: 0}]}]}
- step: It commits
  5: {producerId: $a, producerEpoch: 2}
- step: Its commit completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 2,
  }]}
- step: Its records count
  12: {responses: [{
    topic: t,
    partitions: [{
      partitionIndex: 1, highWatermark: 5, lastStableOffset: 5, logStartOffset: 0,
      records: [
        {offset: 2, attributes: 16, time: <now>, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a]},
        {offset: 3, leaderEpoch: 1, attributes: 16, time: <now>, producerId: $a, producerEpoch: 1, baseSequence: 1, records: [a]},
        {
          offset: 4, leaderEpoch: 1, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2,
          records: [{key: "hex:00000001", value: "hex:000000000001"}],
        },
      ],
    }],
  }]}
- step: Its offset counts
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: Everything in that partition is stable
  10: {topics: [{name: u, partitions: [{offset: 15, leaderEpoch: 1}]}]}
