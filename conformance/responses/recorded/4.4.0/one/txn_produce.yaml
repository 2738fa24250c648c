# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic before there is a coordinator
  4: {topics: [{name: u, errorMessage: null}]}
- step: It has a leader
  0: {topics: [{name: u, partitions: [{}]}]}
- step: A record cannot be verified without a coordinator
  3-7: {responses: [{name: u, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1}]}]}
  8-12: {responses: [{name: u, partitionResponses: [{errorCode: NOT_ENOUGH_REPLICAS, baseOffset: -1, errorMessage: <text>}]}]}
- step: A topic whose segments do not roll between old records and new markers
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
        {partitionIndex: 10, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 11, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 12, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 13, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 3, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 4, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 5, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 6, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 7, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 8, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 9, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $a}
- step: It moves to epoch 1
  5: {producerId: $a, producerEpoch: 1}
- step: Another producer
  5: {producerId: $b}
- step: No transactional id
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: An empty transactional id
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_REQUEST, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_REQUEST, baseOffset: -1}]}]}
- step: An unknown transactional id
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
- step: The transactional id of another producer
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
- step: An unknown producer id
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
- step: An earlier epoch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: A later epoch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: Two producers in one request
  3-7: {responses: [{
    name: t,
    partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}, {index: 1, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}],
  }]}
  8-12: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
      {index: 1, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
      {index: 1, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
    ],
  }]}
- step: Two epochs in one request
  3-7: {responses: [{
    name: t,
    partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}, {index: 1, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}],
  }]}
  8-12: {responses: [{
    name: t,
    partitionResponses: [
      {errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
      {index: 1, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
      {index: 1, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1, errorMessage: <text>},
    ],
  }]}
- step: A transactional batch without a producer
  3: {responses: [{name: t, partitionResponses: [{index: 2}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 2, baseOffset: 1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 2, baseOffset: 2, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 2, baseOffset: 3, logStartOffset: 0}]}]}
- step: An unknown partition
  3-12: {responses: [{name: t, partitionResponses: [{index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: None of this has opened a transaction
  0: {transactionStates: [
    {transactionalId: a, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a, producerEpoch: 1},
    {transactionalId: b, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $b},
  ]}
- step: The partition was not added
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, logStartOffset: 0}]}]}
- step: The newer versions have added theirs
  0: {transactionStates: [{
    transactionalId: a, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a, producerEpoch: 1,
    topics: [{topic: t, partitions: [12, 13]}],
  }]}
- step: The others are added
  3: {resultsByTopicV3AndBelow: [{
    name: t,
    resultsByPartition: [
      {partitionIndex: 10}, {partitionIndex: 11}, {partitionIndex: 3}, {partitionIndex: 4}, {partitionIndex: 5}, {partitionIndex: 6},
      {partitionIndex: 7}, {partitionIndex: 8}, {partitionIndex: 9},
    ],
  }]}
- step: "The first record, which the newer versions repeat"
  3: {responses: [{name: t, partitionResponses: [{index: 3}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A compressed batch follows
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 1, logStartOffset: 0}]}]}
- step: A gap in the sequence
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: A batch of the producer that is not transactional
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
- step: The same without a transactional id
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
- step: The same in a later epoch
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_TXN_STATE, baseOffset: -1, logStartOffset: 0}]}]}
- step: A batch without a producer during the transaction
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 3}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 3}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 3, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 3, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 3, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 3, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 3, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 3, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 3, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 3, logStartOffset: 0}]}]}
- step: No transactional id during the transaction
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: An open transaction is not verified again
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 4}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 4}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 4, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 4, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 4, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 4, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 4, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 4, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 4, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 4, logStartOffset: 0}]}]}
- step: An earlier epoch during the transaction
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: A later epoch during the transaction
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: A record with acks=1
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 5}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 5}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 5, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 5, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 5, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 5, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 5, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 5, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 5, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 5, logStartOffset: 0}]}]}
- step: A record with acks=0
  3-13: nothing
- step: A marker from a client
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: The partitions know where the transaction begins
  0: {topics: [{
    name: t,
    partitions: [
      {
        partitionIndex: 11,
        activeProducers: [{producerId: $a, producerEpoch: 1, lastSequence: 5, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0}],
      },
      {
        partitionIndex: 13,
        activeProducers: [{producerId: $a, producerEpoch: 1, lastSequence: 5, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0}],
      },
      {
        partitionIndex: 3,
        activeProducers: [{producerId: $a, producerEpoch: 1, lastSequence: 5, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0}],
      },
      {},
    ],
  }]}
- step: A commit that keeps the epoch
  4: {}
- step: It completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 1,
  }]}
- step: What was written
  12: {responses: [{
    topic: t,
    partitions: [
      {
        partitionIndex: 13, highWatermark: 8, lastStableOffset: 8, logStartOffset: 0,
        records: [
          {offset: 0, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a]},
          {offset: 1, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 1, codec: lz4, records: [b, c]}, {offset: 3, records: [plain]},
          {offset: 4, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 3, records: [a]},
          {offset: 5, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 4, records: [a]},
          {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 5, records: [a]},
          {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        ],
      },
      {
        partitionIndex: 3, highWatermark: 8, lastStableOffset: 8, logStartOffset: 0,
        records: [
          {offset: 0, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a]},
          {offset: 1, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 1, codec: lz4, records: [b, c]}, {offset: 3, records: [plain]},
          {offset: 4, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 3, records: [a]},
          {offset: 5, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 4, records: [a]},
          {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 5, records: [a]},
          {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        ],
      },
    ],
  }]}
- step: A late record
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 8, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 8, logStartOffset: 0}]}]}
- step: The newer versions have opened another transaction
  0: {transactionStates: [{
    transactionalId: a, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a, producerEpoch: 1,
    topics: [{topic: t, partitions: [12, 13]}],
  }]}
- step: The others join it
  3: {resultsByTopicV3AndBelow: [{
    name: t,
    resultsByPartition: [
      {partitionIndex: 10}, {partitionIndex: 11}, {partitionIndex: 3}, {partitionIndex: 4}, {partitionIndex: 5}, {partitionIndex: 6},
      {partitionIndex: 7}, {partitionIndex: 8}, {partitionIndex: 9},
    ],
  }]}
- step: The sequence continues in the same epoch
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 8}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 8}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 8, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 8, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 8, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 8, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 8, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 8, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 8, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 8, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: An abort that raises the epoch
  5: {producerId: $a, producerEpoch: 2}
- step: The abort completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 2,
  }]}
- step: The partitions know the new epoch
  0: {topics: [{
    name: t,
    partitions: [
      {partitionIndex: 13, activeProducers: [{producerId: $a, producerEpoch: 2, lastTimestamp: <now>}]},
      {partitionIndex: 3, activeProducers: [{producerId: $a, producerEpoch: 2, lastTimestamp: <now>}]},
    ],
  }]}
- step: A late copy from the last epoch
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: A late record from the last epoch
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: Neither has opened a transaction
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 2,
  }]}
- step: Partitions for the third transaction
  3: {resultsByTopicV3AndBelow: [{
    name: t,
    resultsByPartition: [
      {partitionIndex: 10}, {partitionIndex: 11}, {partitionIndex: 3}, {partitionIndex: 4}, {partitionIndex: 5}, {partitionIndex: 6},
      {partitionIndex: 7}, {partitionIndex: 8}, {partitionIndex: 9},
    ],
  }]}
- step: The sequence does not continue in a new epoch
  3: {responses: [{name: t, partitionResponses: [{index: 3, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: It starts at 0
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 10}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 10}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 10, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 10, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 10, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 10, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 10, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 10, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 10, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 10, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 10, logStartOffset: 0}]}]}
- step: The other producer adds partitions
  3: {resultsByTopicV3AndBelow: [{
    name: t,
    resultsByPartition: [
      {partitionIndex: 10}, {partitionIndex: 11}, {partitionIndex: 3}, {partitionIndex: 4}, {partitionIndex: 5}, {partitionIndex: 6},
      {partitionIndex: 7}, {partitionIndex: 8}, {partitionIndex: 9},
    ],
  }]}
- step: Its first sequence number is not 0
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 11}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 11}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 11, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 11, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 11, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 11, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 11, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 11, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 11, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The newer versions have added their partitions anyway
  0: {transactionStates: [{
    transactionalId: b, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    topics: [{topic: t, partitions: [10, 11, 12, 13, 3, 4, 5, 6, 7, 8, 9]}],
  }]}
- step: A third producer
  5: {producerId: $c}
- step: Its first record is refused
  11: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
- step: It adds the partition
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: Its second record must not overtake the first
  11: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: "One partition was added, one was not, and one is unknown"
  3: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, errorCode: INVALID_TXN_STATE, baseOffset: -1}, {index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}, {},
    ],
  }]}
  10: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>},
      {index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}, {logAppendTimeMs: 1000, logStartOffset: 0},
    ],
  }]}
  11: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}, {index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
      {logAppendTimeMs: 1000, logStartOffset: 0},
    ],
  }]}
  12: {responses: [{
    name: t,
    partitionResponses: [
      {index: 1, logStartOffset: 0}, {index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}, {logAppendTimeMs: 1000, logStartOffset: 0},
    ],
  }]}
  13: {responses: [{
    topicId: $t,
    partitionResponses: [
      {index: 1, logAppendTimeMs: 1000, logStartOffset: 0}, {index: 14, errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1},
      {logAppendTimeMs: 1000, logStartOffset: 0},
    ],
  }]}
- step: A transactional and a plain batch in one request
  10: {responses: [{
    name: t,
    partitionResponses: [{index: 1, baseOffset: 1, logStartOffset: 0}, {index: 3, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}],
  }]}
  11: {responses: [{
    name: t, partitionResponses: [{index: 1, baseOffset: 2, logStartOffset: 0}, {index: 3, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}],
  }]}
  12: {responses: [{name: t, partitionResponses: [{index: 1, baseOffset: 3, logStartOffset: 0}, {index: 3, baseOffset: 12, logStartOffset: 0}]}]}
- step: A damaged batch
  11: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 4, errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: The partitions of the third producer
  0: {transactionStates: [{
    transactionalId: c, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c,
    topics: [{topic: t, partitions: [0, 1, 3, 4]}],
  }]}
- step: A refusal with acks=0 closes the connection
  11: closed
- step: The third producer commits
  4: {}
- step: Its commit completes
  0: {transactionStates: [{
    transactionalId: c, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c,
  }]}
- step: Between transactions it may write a batch that is not transactional
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: A late copy of a committed record
  3-7: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: INVALID_TXN_STATE, baseOffset: -1}]}]}
  8-10: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: INVALID_TXN_STATE, baseOffset: -1, errorMessage: <text>}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: TRANSACTION_ABORTABLE, baseOffset: -1}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 1, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 1, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: Verification is switched off
  1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: A fourth producer
  5: {producerId: $d}
- step: It writes without adding partitions
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 14}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 13}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 12, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 12, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 12, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 12, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 12, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 12, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 12, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, baseOffset: 11, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, baseOffset: 11, logStartOffset: 0}]}]}
- step: The coordinator knows only those of the newer versions
  0: {transactionStates: [{
    transactionalId: d, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d,
    topics: [{topic: t, partitions: [12, 13]}],
  }]}
- step: An unknown producer writes
  3: {responses: [{name: t, partitionResponses: [{index: 3, baseOffset: 15}]}]}
  4: {responses: [{name: t, partitionResponses: [{index: 4, baseOffset: 14}]}]}
  5: {responses: [{name: t, partitionResponses: [{index: 5, baseOffset: 13, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{index: 6, baseOffset: 13, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{index: 7, baseOffset: 13, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{index: 8, baseOffset: 13, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{index: 9, baseOffset: 13, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{index: 10, baseOffset: 13, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{index: 11, baseOffset: 13, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{index: 12, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{index: 13, errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
- step: The fourth producer commits
  4: {}
- step: That commit completes
  0: {transactionStates: [{
    transactionalId: d, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $d,
  }]}
- step: Its transaction hangs where the coordinator did not know of it
  0: {topics: [{
    name: t,
    partitions: [
      {
        partitionIndex: 11,
        activeProducers: [
          {producerId: $a, producerEpoch: 2, lastSequence: 0, lastTimestamp: 1000, currentTxnStartOffset: 10},
          {producerId: $b, lastSequence: 5, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 11},
          {producerId: $d, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 12},
          {producerId: <producer>, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 13},
        ],
      },
      {
        partitionIndex: 12,
        activeProducers: [
          {producerId: $a, producerEpoch: 2, lastSequence: 0, lastTimestamp: 1000, currentTxnStartOffset: 10},
          {producerId: $d, lastSequence: 0, lastTimestamp: <now>},
        ],
      },
    ],
  }]}
