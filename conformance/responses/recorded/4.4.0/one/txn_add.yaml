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
        {partitionIndex: 3, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 4, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 5, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: Another topic
  4: {topics: [{name: u, errorMessage: null}]}
- step: Producers
  0: {producerId: $a0}
  1: {producerId: $a1}
  2: {producerId: $a2}
  3: {producerId: $a3}
  4: {producerId: $a4}
  5: {producerId: $a5}
- step: They move to epoch 1
  0: {producerId: $a0, producerEpoch: 1}
  1: {producerId: $a1, producerEpoch: 1}
  2: {producerId: $a2, producerEpoch: 1}
  3: {producerId: $a3, producerEpoch: 1}
  4: {producerId: $a4, producerEpoch: 1}
  5: {producerId: $a5, producerEpoch: 1}
- step: A producer of offsets
  5: {producerId: $early}
- step: It adds a group before the topic of offsets exists
  4: {}
- step: Its transaction has a partition of that topic
  0: {transactionStates: [{
    transactionalId: early, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $early,
    topics: [{topic: __consumer_offsets, partitions: [1]}],
  }]}
- step: The topic of offsets is created
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It is loaded
  9: {groups: [{groupId: x}, {groupId: y}, {groupId: z}]}
- step: A partition is added with an empty transactional id
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_REQUEST}]}]}
  4-5: {resultsByTransaction: [{topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_REQUEST}]}]}]}
- step: A partition is verified with an empty transactional id
  4-5: {resultsByTransaction: [{topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_REQUEST}]}]}]}
- step: A group is added with an empty transactional id
  0-4: {errorCode: INVALID_REQUEST}
- step: A partition is added with an unknown transactional id
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}
  4-5: {resultsByTransaction: [{
    transactionalId: nobody, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}],
  }]}
- step: A partition is verified with an unknown transactional id
  4-5: {resultsByTransaction: [{
    transactionalId: nobody, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}],
  }]}
- step: A group is added with an unknown transactional id
  0-4: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: A partition is added with another producer id
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
- step: A partition is verified with another producer id
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
- step: A group is added with another producer id
  0-4: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: A partition is added with no producer id
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
- step: A partition is verified with no producer id
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
- step: A group is added with no producer id
  0-4: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: A partition is added with an earlier epoch
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A partition is verified with an earlier epoch
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A group is added with an earlier epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
- step: A partition is added with a later epoch
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A partition is verified with a later epoch
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: A group is added with a later epoch
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
- step: An unknown topic keeps the others out
  0-3: {resultsByTopicV3AndBelow: [
    {name: nothing, resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {name: t, resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}]},
  ]}
  4: {resultsByTransaction: [{
    transactionalId: a4,
    topicResults: [
      {name: nothing, resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
      {name: t, resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}]},
    ],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5,
    topicResults: [
      {name: nothing, resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
      {name: t, resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}]},
    ],
  }]}
- step: So do unknown partitions
  0-3: {resultsByTopicV3AndBelow: [{
    name: t,
    resultsByPartition: [
      {partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: -1, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION},
      {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION},
    ],
  }]}
  4: {resultsByTransaction: [{
    transactionalId: a4,
    topicResults: [{
      name: t,
      resultsByPartition: [
        {partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: -1, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION},
        {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION},
      ],
    }],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5,
    topicResults: [{
      name: t,
      resultsByPartition: [
        {partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: -1, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION},
        {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION},
      ],
    }],
  }]}
- step: Partitions are checked before the producer
  0-3: {resultsByTopicV3AndBelow: [{
    name: t, resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}],
  }]}
  4-5: {resultsByTransaction: [{
    transactionalId: nobody,
    topicResults: [{
      name: t,
      resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}],
    }],
  }]}
- step: Topics with invalid names
  0-3: {resultsByTopicV3AndBelow: [
    {name: a b, resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
  4: {resultsByTransaction: [{
    transactionalId: a4,
    topicResults: [
      {name: a b, resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
      {resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    ],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5,
    topicResults: [
      {name: a b, resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
      {resultsByPartition: [{partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    ],
  }]}
- step: A partition is verified outside a transaction
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: TRANSACTION_ABORTABLE}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: TRANSACTION_ABORTABLE}]}]}]}
- step: None of this has opened a transaction
  0: {transactionStates: [
    {transactionalId: a0, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a0, producerEpoch: 1},
    {transactionalId: a5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a5, producerEpoch: 1},
  ]}
- step: A partition is added
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
- step: It is added again
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
  4: {resultsByTransaction: [{transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
  5: {resultsByTransaction: [{transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{}]}]}]}
- step: "Several are added, one of them twice"
  0-3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionIndex: 1}, {partitionIndex: 2}, {partitionIndex: 2}, {}]}, {name: u, resultsByPartition: [{}]},
  ]}
  4: {resultsByTransaction: [{
    transactionalId: a4,
    topicResults: [
      {name: t, resultsByPartition: [{partitionIndex: 1}, {partitionIndex: 2}, {partitionIndex: 2}, {}]}, {name: u, resultsByPartition: [{}]},
    ],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5,
    topicResults: [
      {name: t, resultsByPartition: [{partitionIndex: 1}, {partitionIndex: 2}, {partitionIndex: 2}, {}]}, {name: u, resultsByPartition: [{}]},
    ],
  }]}
- step: Only brokers may add internal topics
  0-3: {resultsByTopicV3AndBelow: [
    {name: __consumer_offsets, resultsByPartition: [{partitionErrorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: t, resultsByPartition: [{partitionIndex: 3, partitionErrorCode: OPERATION_NOT_ATTEMPTED}]},
  ]}
  4: {resultsByTransaction: [{
    transactionalId: a4, topicResults: [{name: __consumer_offsets, resultsByPartition: [{}]}, {name: t, resultsByPartition: [{partitionIndex: 3}]}],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5, topicResults: [{name: __consumer_offsets, resultsByPartition: [{}]}, {name: t, resultsByPartition: [{partitionIndex: 3}]}],
  }]}
- step: The transactions are open
  0: {transactionStates: [
    {
      transactionalId: a0, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a0, producerEpoch: 1,
      topics: [{topic: t, partitions: [0, 1, 2]}, {topic: u, partitions: [0]}],
    },
    {
      transactionalId: a3, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a3, producerEpoch: 1,
      topics: [{topic: t, partitions: [0, 1, 2]}, {topic: u, partitions: [0]}],
    },
    {
      transactionalId: a5, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a5, producerEpoch: 1,
      topics: [{topic: __consumer_offsets, partitions: [0]}, {topic: t, partitions: [0, 1, 2, 3]}, {topic: u, partitions: [0]}],
    },
  ]}
- step: The partition knows nothing of them
  0: {topics: [{name: t, partitions: [{}]}]}
- step: Each partition is verified by itself
  4: {resultsByTransaction: [{
    transactionalId: a4, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 4, partitionErrorCode: TRANSACTION_ABORTABLE}, {}]}],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 4, partitionErrorCode: TRANSACTION_ABORTABLE}, {}]}],
  }]}
- step: An unknown partition is verified
  4: {resultsByTransaction: [{
    transactionalId: a4,
    topicResults: [{
      name: t,
      resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}],
    }],
  }]}
  5: {resultsByTransaction: [{
    transactionalId: a5,
    topicResults: [{
      name: t,
      resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}, {partitionIndex: 6, partitionErrorCode: UNKNOWN_TOPIC_OR_PARTITION}],
    }],
  }]}
- step: No partition is verified
  4: {resultsByTransaction: [{transactionalId: a4}]}
  5: {resultsByTransaction: [{transactionalId: a5}]}
- step: "One request adds, verifies and fails"
  4-5: {resultsByTransaction: [
    {transactionalId: a0, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 5}]}]},
    {transactionalId: a1, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 5, partitionErrorCode: TRANSACTION_ABORTABLE}, {}]}]},
    {transactionalId: a2, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 5, partitionErrorCode: PRODUCER_FENCED}]}]},
    {transactionalId: nobody, topicResults: [{name: t, resultsByPartition: [{partitionIndex: 5, partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]},
  ]}
- step: Only the first transaction has grown
  0: {transactionStates: [
    {
      transactionalId: a0, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a0, producerEpoch: 1,
      topics: [{topic: t, partitions: [0, 1, 2, 5]}, {topic: u, partitions: [0]}],
    },
    {
      transactionalId: a1, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a1, producerEpoch: 1,
      topics: [{topic: t, partitions: [0, 1, 2]}, {topic: u, partitions: [0]}],
    },
    {
      transactionalId: a2, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a2, producerEpoch: 1,
      topics: [{topic: t, partitions: [0, 1, 2]}, {topic: u, partitions: [0]}],
    },
  ]}
- step: More producers
  0: {producerId: $b0}
  1: {producerId: $b1}
  2: {producerId: $b2}
  3: {producerId: $b3}
  4: {producerId: $b4}
  5: {producerId: $b5}
- step: They add no topic
  0-3: {}
  4: {resultsByTransaction: [{transactionalId: b4}]}
  5: {resultsByTransaction: [{transactionalId: b5}]}
- step: They add a topic without partitions
  0-3: {resultsByTopicV3AndBelow: [{name: t}]}
  4: {resultsByTransaction: [{transactionalId: b4, topicResults: [{name: t}]}]}
  5: {resultsByTransaction: [{transactionalId: b5, topicResults: [{name: t}]}]}
- step: That opens a transaction
  0: {transactionStates: [
    {transactionalId: b0, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b0},
    {transactionalId: b5, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b5},
  ]}
- step: It can be committed
  0-4: {}
  5: {producerId: $b5, producerEpoch: 1}
- step: It completes without markers
  0: {}
- step: A partition is verified after the end
  4: {resultsByTransaction: [{transactionalId: b4, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: TRANSACTION_ABORTABLE}]}]}]}
  5: {resultsByTransaction: [{transactionalId: b5, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}]}
- step: Producers for groups
  0: {producerId: $c0}
  1: {producerId: $c1}
  2: {producerId: $c2}
  3: {producerId: $c3}
  4: {producerId: $c4}
  5: {producerId: $c5}
- step: A group is added
  0-4: {}
- step: The group is added again
  0-4: {}
- step: The empty group is added
  0-4: {}
- step: The transactions have the partitions of both groups
  0: {transactionStates: [
    {
      transactionalId: c0, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c0,
      topics: [{topic: __consumer_offsets, partitions: [0, 1]}],
    },
    {
      transactionalId: c4, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c4,
      topics: [{topic: __consumer_offsets, partitions: [0, 1]}],
    },
  ]}
- step: No group was created
  5: {}
- step: A topic in a transaction is deleted
  5: {responses: [{name: u}]}
- step: The transaction still has it
  0: {transactionStates: [{
    transactionalId: a0, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a0, producerEpoch: 1,
    topics: [{topic: t, partitions: [0, 1, 2, 5]}, {topic: u, partitions: [0]}],
  }]}
- step: The transaction is aborted
  4: {}
- step: It completes without that topic
  0: {transactionStates: [{
    transactionalId: a0, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a0,
    producerEpoch: 1,
  }]}
- step: "Known, unknown, empty and repeated ids are described"
  0: {transactionStates: [
    {errorCode: INVALID_REQUEST}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: nobody},
    {
      transactionalId: b5, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b5,
      producerEpoch: 1,
    },
    {transactionalId: c5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $c5},
    {transactionalId: c5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $c5},
  ]}
- step: All ids are listed
  0-2: {transactionStates: [
    {transactionalId: a0, producerId: $a0, transactionState: CompleteAbort}, {transactionalId: a1, producerId: $a1, transactionState: Ongoing},
    {transactionalId: a2, producerId: $a2, transactionState: Ongoing}, {transactionalId: a3, producerId: $a3, transactionState: Ongoing},
    {transactionalId: a4, producerId: $a4, transactionState: Ongoing}, {transactionalId: a5, producerId: $a5, transactionState: Ongoing},
    {transactionalId: b0, producerId: $b0, transactionState: CompleteCommit},
    {transactionalId: b1, producerId: $b1, transactionState: CompleteCommit},
    {transactionalId: b2, producerId: $b2, transactionState: CompleteCommit},
    {transactionalId: b3, producerId: $b3, transactionState: CompleteCommit},
    {transactionalId: b4, producerId: $b4, transactionState: CompleteCommit},
    {transactionalId: b5, producerId: $b5, transactionState: CompleteCommit}, {transactionalId: c0, producerId: $c0, transactionState: Ongoing},
    {transactionalId: c1, producerId: $c1, transactionState: Ongoing}, {transactionalId: c2, producerId: $c2, transactionState: Ongoing},
    {transactionalId: c3, producerId: $c3, transactionState: Ongoing}, {transactionalId: c4, producerId: $c4, transactionState: Ongoing},
    {transactionalId: c5, producerId: $c5, transactionState: Empty}, {transactionalId: early, producerId: $early, transactionState: Ongoing},
  ]}
- step: Those in two states
  0-2: {transactionStates: [
    {transactionalId: a0, producerId: $a0, transactionState: CompleteAbort}, {transactionalId: c5, producerId: $c5, transactionState: Empty},
  ]}
- step: Those in a known and an unknown state
  0-2: {unknownStateFilters: [ongoing], transactionStates: [{transactionalId: c5, producerId: $c5, transactionState: Empty}]}
- step: Those in an unknown state
  0-2: {unknownStateFilters: [Nonsense]}
- step: Those of some producers
  0-2: {transactionStates: [
    {transactionalId: a1, producerId: $a1, transactionState: Ongoing}, {transactionalId: b1, producerId: $b1, transactionState: CompleteCommit},
  ]}
- step: Both filters must match
  0-2: {transactionStates: [{transactionalId: a1, producerId: $a1, transactionState: Ongoing}]}
- step: Those that began over an hour ago
  1-2: {transactionStates: [{transactionalId: c5, producerId: $c5, transactionState: Empty}]}
- step: Those of any duration
  1-2: {transactionStates: [
    {transactionalId: a0, producerId: $a0, transactionState: CompleteAbort}, {transactionalId: a1, producerId: $a1, transactionState: Ongoing},
    {transactionalId: b1, producerId: $b1, transactionState: CompleteCommit}, {transactionalId: c5, producerId: $c5, transactionState: Empty},
  ]}
- step: A negative duration is no filter
  1-2: {transactionStates: [{transactionalId: a1, producerId: $a1, transactionState: Ongoing}]}
- step: A pattern
  2: {transactionStates: [
    {transactionalId: a0, producerId: $a0, transactionState: CompleteAbort}, {transactionalId: a1, producerId: $a1, transactionState: Ongoing},
    {transactionalId: b0, producerId: $b0, transactionState: CompleteCommit},
    {transactionalId: b1, producerId: $b1, transactionState: CompleteCommit},
  ]}
- step: A pattern must match the whole id
  2: {transactionStates: [{transactionalId: c2, producerId: $c2, transactionState: Ongoing}]}
- step: A pattern with a flag and a class
  2: {transactionStates: [
    {transactionalId: c0, producerId: $c0, transactionState: Ongoing}, {transactionalId: c1, producerId: $c1, transactionState: Ongoing},
    {transactionalId: c2, producerId: $c2, transactionState: Ongoing}, {transactionalId: c3, producerId: $c3, transactionState: Ongoing},
    {transactionalId: c4, producerId: $c4, transactionState: Ongoing}, {transactionalId: c5, producerId: $c5, transactionState: Empty},
  ]}
- step: An empty pattern is no filter
  2: {transactionStates: [{transactionalId: c5, producerId: $c5, transactionState: Empty}]}
- step: An invalid pattern
  2: {errorCode: INVALID_REGULAR_EXPRESSION}
