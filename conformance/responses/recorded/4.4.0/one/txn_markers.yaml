# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose segments do not roll between old records and new markers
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
        {partitionIndex: 3, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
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
- step: No markers
  1: {}
- step: A marker without topics
  1: {}
- step: A marker without partitions
  1: {}
- step: Unknown topics and partitions
  1: {markers: [{
    producerId: $a,
    topics: [
      {name: nothing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
      {name: t, partitions: [{partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 4, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    ],
  }]}
- step: A transaction in two partitions
  12: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}, {logStartOffset: 0}]}]}
- step: A marker of an earlier epoch
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}]}
- step: A marker of another producer
  1: {markers: [{producerId: $b, topics: [{name: t, partitions: [{}]}]}]}
- step: The transaction is still open
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0},
      {producerId: $b, lastTimestamp: <now>},
    ]}],
  }]}
- step: An abort in the same epoch
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{}]}]}]}
- step: It has ended the transaction in one partition
  0: {topics: [{
    name: t,
    partitions: [
      {activeProducers: [
        {producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: <now>, coordinatorEpoch: 5}, {producerId: $b, lastTimestamp: <now>},
      ]},
      {
        partitionIndex: 1,
        activeProducers: [{producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0}],
      },
    ],
  }]}
- step: The coordinator does not know
  0: {transactionStates: [{
    transactionalId: a, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a, producerEpoch: 1,
    topics: [{topic: t, partitions: [0, 1]}],
  }]}
- step: The marker is repeated
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{}]}]}]}
- step: It is repeated with the other outcome
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{}]}]}]}
- step: An earlier coordinator
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{errorCode: TRANSACTION_COORDINATOR_FENCED}]}]}]}
- step: No coordinator epoch
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{errorCode: TRANSACTION_COORDINATOR_FENCED}]}]}]}
- step: An earlier coordinator with a later epoch
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{errorCode: TRANSACTION_COORDINATOR_FENCED}]}]}]}
- step: An earlier coordinator with an earlier epoch
  1: {markers: [{producerId: $a, topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}]}
- step: "One partition refuses a commit, one accepts it, and one is unknown"
  1: {markers: [{
    producerId: $a,
    topics: [{
      name: t,
      partitions: [{errorCode: TRANSACTION_COORDINATOR_FENCED}, {partitionIndex: 1}, {partitionIndex: 4, errorCode: UNKNOWN_TOPIC_OR_PARTITION}],
    }],
  }]}
- step: What was written
  12: {responses: [{
    topic: t,
    partitions: [
      {
        highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: [{producerId: $a}],
        records: [
          {offset: 0, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a]},
          {offset: 1, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
          {offset: 2, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000005"}]},
          {offset: 3, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000005"}]},
          {offset: 4, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000005"}]},
        ],
      },
      {
        partitionIndex: 1, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0,
        records: [
          {offset: 0, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a]},
          {offset: 1, attributes: 48, time: <now>, producerId: $a, producerEpoch: 3, records: [{key: "hex:00000001", value: "hex:0000ffffffff"}]},
        ],
      },
    ],
  }]}
- step: What the partitions know
  0: {topics: [{
    name: t,
    partitions: [
      {activeProducers: [
        {producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: <now>, coordinatorEpoch: 5}, {producerId: $b, lastTimestamp: <now>},
      ]},
      {partitionIndex: 1, activeProducers: [{producerId: $a, producerEpoch: 3, lastTimestamp: <now>, coordinatorEpoch: -1}]},
    ],
  }]}
- step: A record below the epoch of the marker
  11-12: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: "Several markers, two of them for one producer"
  1: {markers: [
    {producerId: $a, topics: [{name: t, partitions: [{partitionIndex: 2}, {partitionIndex: 3}]}]},
    {producerId: $b, topics: [{name: t, partitions: [{partitionIndex: 2}]}]},
  ]}
- step: The highest epoch
  1: {markers: [{producerId: $b, topics: [{name: t, partitions: [{partitionIndex: 3}]}]}]}
- step: A negative epoch
  1: {markers: [{producerId: <producer>, topics: [{name: t, partitions: [{partitionIndex: 3, errorCode: UNKNOWN_SERVER_ERROR}]}]}]}
- step: No producer id
  1: {markers: [{producerId: -1, topics: [{name: t, partitions: [{partitionIndex: 3, errorCode: UNKNOWN_SERVER_ERROR}]}]}]}
- step: What these markers wrote
  12: {responses: [{
    topic: t,
    partitions: [
      {
        partitionIndex: 2, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0,
        records: [
          {offset: 0, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
          {offset: 1, attributes: 48, time: <now>, producerId: $b, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        ],
      },
      {
        partitionIndex: 3, highWatermark: 2, lastStableOffset: 2, logStartOffset: 0,
        records: [
          {offset: 0, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
          {offset: 1, attributes: 48, time: <now>, producerId: $b, producerEpoch: 32767, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        ],
      },
    ],
  }]}
- step: An offset is pending
  5: {topics: [{name: t, partitions: [{}]}]}
- step: The partition has an open transaction
  0: {topics: [{
    name: __consumer_offsets,
    partitions: [{
      partitionIndex: 1,
      activeProducers: [{producerId: $a, producerEpoch: 1, lastSequence: 0, lastTimestamp: <now>, coordinatorEpoch: -1, currentTxnStartOffset: 0}],
    }],
  }]}
- step: A marker of an earlier epoch for the offset
  1: {markers: [{producerId: $a, topics: [{name: __consumer_offsets, partitions: [{partitionIndex: 1, errorCode: INVALID_PRODUCER_EPOCH}]}]}]}
- step: Markers in other partitions
  1: {markers: [{producerId: $a, topics: [{name: __consumer_offsets, partitions: [{partitionIndex: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {}]}]}]}
- step: The offset is still pending
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
- step: A commit marker
  1: {markers: [{producerId: $a, topics: [{name: __consumer_offsets, partitions: [{partitionIndex: 1}]}]}]}
- step: The offset counts
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: Another offset is pending
  5: {topics: [{name: t, partitions: [{}]}]}
- step: A marker of an earlier coordinator for the offset
  1: {markers: [{producerId: $a, topics: [{name: __consumer_offsets, partitions: [{partitionIndex: 1, errorCode: TRANSACTION_COORDINATOR_FENCED}]}]}]}
- step: The second offset is still pending
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
- step: An abort marker
  1: {markers: [{producerId: $a, topics: [{name: __consumer_offsets, partitions: [{partitionIndex: 1}]}]}]}
- step: The first offset remains
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: An offset below the epoch of the marker
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: The partition has no open transaction
  0: {topics: [{
    name: __consumer_offsets,
    partitions: [{partitionIndex: 1, activeProducers: [{producerId: $a, producerEpoch: 2, lastTimestamp: <now>, coordinatorEpoch: 5}]}],
  }]}
- step: A topic for version 2
  4: {topics: [{name: v, errorMessage: null}]}
- step: A producer for version 2
  5: {producerId: $late}
- step: It writes to both partitions
  12: {responses: [{name: v, partitionResponses: [{index: 1, logStartOffset: 0}, {logStartOffset: 0}]}]}
- step: The older protocol ends a transaction in its own epoch
  2: {markers: [{producerId: $late, topics: [{name: v, partitions: [{partitionIndex: 1}]}]}]}
- step: The newer one does not
  2: {markers: [{producerId: $late, topics: [{name: v, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}]}
- step: Nor does a later one
  2: {markers: [{producerId: $late, topics: [{name: v, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}]}
- step: It does in the next epoch
  2: {markers: [{producerId: $late, topics: [{name: v, partitions: [{}]}]}]}
- step: That marker may be repeated
  2: {markers: [{producerId: $late, topics: [{name: v, partitions: [{}]}]}]}
- step: Both have ended
  0: {topics: [{
    name: v,
    partitions: [
      {activeProducers: [{producerId: $late, producerEpoch: 1, lastTimestamp: <now>}]},
      {partitionIndex: 1, activeProducers: [{producerId: $late, lastSequence: 0, lastTimestamp: <now>}]},
    ],
  }]}
