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
- step: The coordinator of groups is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partitions too
  9: {groups: [{groupId: x}, {groupId: y}, {groupId: z}]}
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
- step: A timeout above the configured maximum
  5: {errorCode: INVALID_TRANSACTION_TIMEOUT, producerEpoch: -1}
- step: An idle producer with a short timeout
  5: {producerId: $idle}
- step: A producer with a long timeout
  5: {producerId: $slow}
- step: It opens a transaction
  12: {responses: [{name: t, partitionResponses: [{index: 2, logStartOffset: 0}]}]}
- step: It adds an offset
  5: {topics: [{name: t, partitions: [{partitionIndex: 2}]}]}
- step: A producer at level 2
  5: {producerId: $a}
- step: It adds a partition at level 2
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: Its transaction times out at level 2
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 1, transactionStartTimeMs: <now>, producerId: $a, producerEpoch: 1,
  }]}
- step: The marker has the next epoch at level 2
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 1, lastStableOffset: 1, logStartOffset: 0,
      records: [{
        offset: 0, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}],
      }],
    }],
  }]}
- step: The producer writes a record at level 2
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: It adds another partition at level 2
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 2, partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 2, partitionErrorCode: PRODUCER_FENCED}]}]}
  4-5: {resultsByTransaction: [{
    transactionalId: a, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 2, partitionErrorCode: PRODUCER_FENCED}]}],
  }]}
- step: It adds a group at level 2
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
- step: It writes an offset at level 2
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: It commits at level 2
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: INVALID_TXN_STATE}
- step: It aborts at level 2
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {producerId: $a, producerEpoch: 1}
- step: It asks for a new epoch at level 2
  3-5: {producerId: $a, producerEpoch: 1}
- step: A new producer takes over at level 2
  5: {producerId: $a, producerEpoch: 2}
- step: The feature is downgraded
  2: {errorMessage: null}
- step: A producer at level 1
  5: {producerId: $b}
- step: It adds a partition at level 1
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
- step: Its transaction times out at level 1
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteAbort, transactionTimeoutMs: 1, transactionStartTimeMs: <now>, producerId: $b, producerEpoch: 1,
  }]}
- step: The marker has the next epoch at level 1
  12: {responses: [{
    topic: t,
    partitions: [{
      partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0,
      records: [{
        offset: 0, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}],
      }],
    }],
  }]}
- step: The producer writes a record at level 1
  3-12: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 1, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: It adds another partition at level 1
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 2, partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 2, partitionErrorCode: PRODUCER_FENCED}]}]}
  4-5: {resultsByTransaction: [{
    transactionalId: b, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 2, partitionErrorCode: PRODUCER_FENCED}]}],
  }]}
- step: It adds a group at level 1
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
- step: It writes an offset at level 1
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: It commits at level 1
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {errorCode: INVALID_TXN_STATE}
- step: It aborts at level 1
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
  5: {producerId: $b, producerEpoch: 1}
- step: It asks for a new epoch at level 1
  3: {errorCode: INVALID_PRODUCER_EPOCH, producerEpoch: -1}
  4-5: {errorCode: PRODUCER_FENCED, producerEpoch: -1}
- step: A new producer takes over at level 1
  5: {producerId: $b, producerEpoch: 2}
- step: The other two producers are untouched
  0: {transactionStates: [
    {transactionalId: idle, transactionState: Empty, transactionTimeoutMs: 1, transactionStartTimeMs: -1, producerId: $idle},
    {
      transactionalId: slow, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $slow,
      topics: [{topic: __consumer_offsets, partitions: [1]}, {topic: t, partitions: [2]}],
    },
  ]}
- step: The offset is still pending
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{partitionIndex: 2, committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
