# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: The id of the topic
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: The coordinator is found in every version
  1-3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4-6: {coordinators: [
    {key: a, nodeId: 1, host: <host>, port: <port>}, {key: a, nodeId: 1, host: <host>, port: <port>}, {key: b, nodeId: 1, host: <host>, port: <port>},
  ]}
- step: The empty id has a coordinator
  1-3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4-6: {coordinators: [{nodeId: 1, host: <host>, port: <port>}]}
- step: No id is looked up
  4-6: {}
- step: The topic of transactions is internal
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [{
      name: __transaction_state, isInternal: true,
      partitions: [
        {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __transaction_state, topicId: <id>, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: Its configuration
  4: {results: [{
    resourceType: 2, resourceName: __transaction_state,
    configs: [
      {name: cleanup.policy, value: compact, configSource: 1, configType: 7, documentation: null},
      {name: compression.type, value: uncompressed, configSource: 1, configType: 2, documentation: null},
      {name: min.insync.replicas, value: "1", configSource: 1, configType: 3, documentation: null},
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null},
      {name: segment.bytes, value: "104857600", configSource: 1, configType: 3, documentation: null},
      {name: unclean.leader.election.enable, value: "false", configSource: 1, configType: 1, documentation: null},
    ],
  }]}
- step: Clients cannot write to it
  3,12: {responses: [{name: __transaction_state, partitionResponses: [{errorCode: INVALID_TOPIC_EXCEPTION, baseOffset: -1}]}]}
- step: Nor can they delete its records
  2: {topics: [{name: __transaction_state, partitions: [{lowWatermark: -1, errorCode: INVALID_TOPIC_EXCEPTION}]}]}
- step: A new id starts in epoch 0
  0: {producerId: $a0}
  1: {producerId: $a1}
  2: {producerId: $a2}
  3: {producerId: $a3}
  4: {producerId: $a4}
  5: {producerId: $a5}
- step: It is empty
  0: {transactionStates: [
    {transactionalId: a0, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a0},
    {transactionalId: a5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a5},
  ]}
- step: "The next producer gets the next epoch, and sets the timeout"
  0: {producerId: $a0, producerEpoch: 1}
  1: {producerId: $a1, producerEpoch: 1}
  2: {producerId: $a2, producerEpoch: 1}
  3: {producerId: $a3, producerEpoch: 1}
  4: {producerId: $a4, producerEpoch: 1}
  5: {producerId: $a5, producerEpoch: 1}
- step: A timeout above the maximum
  0-5: {errorCode: INVALID_TRANSACTION_TIMEOUT, producerEpoch: -1}
- step: A timeout of 0
  0-5: {errorCode: INVALID_TRANSACTION_TIMEOUT, producerEpoch: -1}
- step: A timeout below 0
  0-5: {errorCode: INVALID_TRANSACTION_TIMEOUT, producerEpoch: -1}
- step: A refused id is not kept
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: refused},
    {transactionalId: a5, transactionState: Empty, transactionTimeoutMs: 900000, transactionStartTimeMs: -1, producerId: $a5, producerEpoch: 1},
  ]}
- step: An id may have any characters
  0: {producerId: <producer>}
  1: {producerId: <producer>, producerEpoch: 1}
  2: {producerId: <producer>, producerEpoch: 2}
  3: {producerId: <producer>, producerEpoch: 3}
  4: {producerId: <producer>, producerEpoch: 4}
  5: {producerId: <producer>, producerEpoch: 5}
- step: An id whose hash code is the lowest integer
  5: {producerId: <producer>}
- step: A producer raises its own epoch
  3: {producerId: $a3, producerEpoch: 2}
  4: {producerId: $a4, producerEpoch: 2}
  5: {producerId: $a5, producerEpoch: 2}
- step: It repeats the request
  3: {producerId: $a3, producerEpoch: 2}
  4: {producerId: $a4, producerEpoch: 2}
  5: {producerId: $a5, producerEpoch: 2}
- step: An earlier epoch
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: A later epoch
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: Another producer id
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: A producer id without an epoch
  3-5: {errorCode: INVALID_REQUEST, producerEpoch: -1}
- step: An epoch without a producer id
  3-5: {errorCode: INVALID_REQUEST, producerEpoch: -1}
- step: Another producer takes over
  3: {producerId: $a3, producerEpoch: 3}
  4: {producerId: $a4, producerEpoch: 3}
  5: {producerId: $a5, producerEpoch: 3}
- step: The earlier one cannot raise its epoch
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: Nor can it repeat its request
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: An unknown id with a producer id and an epoch
  3: {producerId: $b3}
  4: {producerId: $b4}
  5: {producerId: $b5}
- step: That request is repeated
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: New producers at level 2
  0: {producerId: $c0}
  1: {producerId: $c1}
  2: {producerId: $c2}
  3: {producerId: $c3}
  4: {producerId: $c4}
  5: {producerId: $c5}
- step: They open transactions at level 2
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
- step: A wrong producer id aborts nothing at level 2
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: Their successors must wait for the abort at level 2
  0-5: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: The aborts complete at level 2
  0: {}
- step: The aborts have raised the epoch at level 2
  0: {transactionStates: [
    {
      transactionalId: c0, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c0,
      producerEpoch: 1,
    },
    {
      transactionalId: c5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c5,
      producerEpoch: 1,
    },
  ]}
- step: The partition knows that epoch at level 2
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $c0, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c1, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $c2, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c3, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $c4, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c5, producerEpoch: 1, lastTimestamp: <now>},
    ]}],
  }]}
- step: The fenced producers commit at level 2
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: INVALID_TXN_STATE}
- step: They abort at level 2
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {producerId: $c5, producerEpoch: 1}
- step: The successors get their epoch at level 2
  0: {producerId: $c0, producerEpoch: 2}
  1: {producerId: $c1, producerEpoch: 2}
  2: {producerId: $c2, producerEpoch: 2}
  3: {producerId: $c3, producerEpoch: 2}
  4: {producerId: $c4, producerEpoch: 2}
  5: {producerId: $c5, producerEpoch: 2}
- step: Their ids are empty at level 2
  0: {transactionStates: [
    {transactionalId: c0, transactionState: Empty, transactionTimeoutMs: 500000, transactionStartTimeMs: -1, producerId: $c0, producerEpoch: 2},
    {transactionalId: c5, transactionState: Empty, transactionTimeoutMs: 500000, transactionStartTimeMs: -1, producerId: $c5, producerEpoch: 2},
  ]}
- step: The successors open transactions at level 2
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
  4: {resultsByTransaction: [{transactionalId: c4, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}]}
  5: {resultsByTransaction: [{transactionalId: c5, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}]}
- step: Two raise their own epoch meanwhile at level 2
  3-4: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: The third is interrupted by the fenced producer at level 2
  5: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: These aborts complete too at level 2
  0: {}
- step: All three ask with their last epoch at level 2
  3: {producerId: $c3, producerEpoch: 3}
  4: {producerId: $c4, producerEpoch: 3}
  5: {producerId: $c5, producerEpoch: 3}
- step: Where they end up at level 2
  0: {transactionStates: [
    {transactionalId: c3, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $c3, producerEpoch: 3},
    {transactionalId: c4, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $c4, producerEpoch: 3},
    {transactionalId: c5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $c5, producerEpoch: 3},
  ]}
- step: The level that it has
  0-1: {errorMessage: null, results: [{feature: transaction.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: A level that does not exist
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A lower level as an upgrade
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A downgrade is only validated
  1: {errorMessage: null, results: [{feature: transaction.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: "The level is still 2, so 1 is no upgrade"
  2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A downgrade in version 0
  0: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A downgrade to 1
  1: {errorMessage: null, results: [{feature: transaction.version, errorMessage: <text>}]}
- step: A higher level as a downgrade
  1-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: New producers at level 1
  0: {producerId: $d0}
  1: {producerId: $d1}
  2: {producerId: $d2}
  3: {producerId: $d3}
  4: {producerId: $d4}
  5: {producerId: $d5}
- step: They open transactions at level 1
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
- step: A wrong producer id aborts nothing at level 1
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: Their successors must wait for the abort at level 1
  0-5: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: The aborts complete at level 1
  0: {}
- step: The aborts have raised the epoch at level 1
  0: {transactionStates: [
    {
      transactionalId: d0, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d0,
      producerEpoch: 1,
    },
    {
      transactionalId: d5, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d5,
      producerEpoch: 1,
    },
  ]}
- step: The partition knows that epoch at level 1
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $c0, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c1, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $c2, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c3, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $c4, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $c5, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $d0, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $d1, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $d2, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $d3, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $d4, producerEpoch: 1, lastTimestamp: <now>}, {producerId: $d5, producerEpoch: 1, lastTimestamp: <now>},
    ]}],
  }]}
- step: The fenced producers commit at level 1
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: INVALID_TXN_STATE}
- step: They abort at level 1
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {producerId: $d5, producerEpoch: 1}
- step: The successors get their epoch at level 1
  0: {producerId: $d0, producerEpoch: 2}
  1: {producerId: $d1, producerEpoch: 2}
  2: {producerId: $d2, producerEpoch: 2}
  3: {producerId: $d3, producerEpoch: 2}
  4: {producerId: $d4, producerEpoch: 2}
  5: {producerId: $d5, producerEpoch: 2}
- step: Their ids are empty at level 1
  0: {transactionStates: [
    {transactionalId: d0, transactionState: Empty, transactionTimeoutMs: 500000, transactionStartTimeMs: -1, producerId: $d0, producerEpoch: 2},
    {transactionalId: d5, transactionState: Empty, transactionTimeoutMs: 500000, transactionStartTimeMs: -1, producerId: $d5, producerEpoch: 2},
  ]}
- step: The successors open transactions at level 1
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
  4: {resultsByTransaction: [{transactionalId: d4, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}]}
  5: {resultsByTransaction: [{transactionalId: d5, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}]}
- step: Two raise their own epoch meanwhile at level 1
  3-4: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: The third is interrupted by the fenced producer at level 1
  5: {errorCode: CONCURRENT_TRANSACTIONS, producerEpoch: -1}
- step: These aborts complete too at level 1
  0: {}
- step: All three ask with their last epoch at level 1
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: Where they end up at level 1
  0: {transactionStates: [
    {
      transactionalId: d3, transactionState: CompleteAbort, transactionTimeoutMs: 500000, transactionStartTimeMs: <now>, producerId: $d3,
      producerEpoch: 3,
    },
    {
      transactionalId: d4, transactionState: CompleteAbort, transactionTimeoutMs: 500000, transactionStartTimeMs: <now>, producerId: $d4,
      producerEpoch: 3,
    },
    {
      transactionalId: d5, transactionState: CompleteAbort, transactionTimeoutMs: 500000, transactionStartTimeMs: <now>, producerId: $d5,
      producerEpoch: 3,
    },
  ]}
- step: A producer of the newer protocol at level 1
  5: {producerId: $e}
- step: It writes without adding the partition
  11: {responses: [{name: t, partitionResponses: [{index: 2, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 2, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 2, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: It commits with the newest version
  5: {producerId: $e, producerEpoch: 1}
- step: The commit completes
  0: {}
- step: Its state at level 1
  0: {transactionStates: [{
    transactionalId: e, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $e,
    producerEpoch: 1,
  }]}
- step: A downgrade to 0
  2: {errorMessage: null}
- step: A producer of the older protocol at level 0
  5: {producerId: $f}
- step: It adds a partition at level 0
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 2}]}]}
- step: It writes at level 0
  11: {responses: [{name: t, partitionResponses: [{index: 2, baseOffset: 2, logStartOffset: 0}]}]}
- step: It commits at level 0
  4: {}
- step: The commit completes at level 0
  0: {transactionStates: [{
    transactionalId: f, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $f,
  }]}
- step: An upgrade to 2
  0-1: {errorMessage: null, results: [{feature: transaction.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: The producer of the newer protocol writes at level 2
  12: {responses: [{name: t, partitionResponses: [{index: 2, baseOffset: 4, logStartOffset: 0}]}]}
- step: It commits at level 2
  5: {producerId: $e, producerEpoch: 2}
- step: That commit completes too
  0: {transactionStates: [{
    transactionalId: e, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $e,
    producerEpoch: 2,
  }]}
- step: It asks for an epoch with the one from before the commit
  5: {producerId: $e, producerEpoch: 2}
- step: Its state after that
  0: {transactionStates: [{
    transactionalId: e, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $e, producerEpoch: 2,
  }]}
