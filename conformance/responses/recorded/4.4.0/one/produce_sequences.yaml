# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "A topic, t"
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: t is led
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: "The first batch, and its duplicates"
  3: {responses: [{name: t, partitionResponses: [{}]}]}
  4: {responses: [{name: t, partitionResponses: [{logAppendTimeMs: 1000}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{logAppendTimeMs: 1000, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: "The next one, and its duplicates"
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 1}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logAppendTimeMs: 1000}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 1, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: The first one again
  3: {responses: [{name: t, partitionResponses: [{logAppendTimeMs: 1000}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A gap
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: A batch that begins with a duplicate
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: Three records
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 2}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 2, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: The last two of them
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The first two of them
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The same numbers with other values
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: "The same numbers, compressed"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: Number 5
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: Number 6
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Number 7
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: Number 8
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: Number 9
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
- step: The oldest of the last five
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A duplicate that is older than the last five
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The very first one
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: A newer epoch that does not begin at 0
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: A newer epoch that begins at 0
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 10}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 10, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: The epoch before
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
- step: A duplicate of the epoch before
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
- step: The next one of the newer epoch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 11, logStartOffset: 0}]}]}
- step: An epoch that skips some
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: The largest epoch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
- step: An epoch below the largest
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
- step: Another partition knows nothing of it
  9: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: An unknown producer may begin anywhere
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 14}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 14, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: The record before its first
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The one after it
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
- step: An unknown producer begins at the largest number
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
- step: After the largest number comes 0
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "After 0 comes 1, not the largest number"
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: A batch over the largest number
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 18}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 18, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: "The one after it comes next, at 1"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: It does not come next at 0
  9: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 0}]}]}
- step: The largest id
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 22}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 22, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: A producer without an epoch
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 23}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 23, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: It goes on anywhere
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 24, logStartOffset: 0}]}]}
- step: It gets an epoch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 25, logStartOffset: 0}]}]}
- step: It loses its epoch
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
- step: An epoch below -1
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
- step: The smallest epoch
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1, logStartOffset: 0}]}]}
- step: "It is transactional, and has no transaction"
  9: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: A refused batch does not count
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "The same number again, and good"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 26, logStartOffset: 0}]}]}
- step: A wrong number and a wrong checksum
  9: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A wrong number and a wrong count
  9: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: What is known of the producers
  0: {topics: [{
    name: t,
    partitions: [
      {activeProducers: [
        {producerId: <producer>, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1},
        {producerId: <producer>, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1},
        {producerId: <producer>, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1},
        {producerId: <producer>, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1},
        {producerId: <producer>, lastSequence: 1, lastTimestamp: 1000, coordinatorEpoch: -1},
        {producerId: <producer>, producerEpoch: 3, lastSequence: 71, lastTimestamp: 1000, coordinatorEpoch: -1},
        {producerId: <producer>, producerEpoch: 32767, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1},
      ]},
      {partitionIndex: 1, activeProducers: [{producerId: <producer>, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1}]},
    ],
  }]}
- step: All that there is is deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 27}]}]}
- step: A duplicate of what was deleted
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 26, logAppendTimeMs: 1000}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 26, logAppendTimeMs: 1000, logStartOffset: 27}]}]}
- step: The next one after what was deleted
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 27}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{baseOffset: 27, logAppendTimeMs: 1000, logStartOffset: 27}]}]}
- step: A gap after what was deleted
  3: {responses: [{name: t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: OUT_OF_ORDER_SEQUENCE_NUMBER, baseOffset: -1, logStartOffset: 27}]}]}
- step: "A topic, dated"
  4: {topics: [{name: dated, errorMessage: null}]}
- step: The id of dated
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: dated, topicId: $dated, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: dated is led
  7: {topics: [{name: dated, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A batch and its duplicates with the broker's time
  3: {responses: [{name: dated, partitionResponses: [{logAppendTimeMs: <now>}]}]}
  13: {responses: [{topicId: $dated, partitionResponses: [{logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: "A topic, squeezed"
  4: {topics: [{name: squeezed, errorMessage: null}]}
- step: The id of squeezed
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: squeezed, topicId: $squeezed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: squeezed is led
  7: {topics: [{name: squeezed, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: "A batch that is compressed by the broker, and its duplicates"
  3: {responses: [{name: squeezed, partitionResponses: [{}]}]}
  13: {responses: [{topicId: $squeezed, partitionResponses: [{logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: The next one after a batch that the broker has compressed
  3: {responses: [{name: squeezed, partitionResponses: [{baseOffset: 2}]}]}
  13: {responses: [{topicId: $squeezed, partitionResponses: [{baseOffset: 2, logAppendTimeMs: 1000, logStartOffset: 0}]}]}
- step: It keeps its producer
  12: {responses: [{
    topic: squeezed,
    partitions: [{
      highWatermark: 4, lastStableOffset: 4, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, producerId: <producer>, producerEpoch: 0, baseSequence: 0, codec: zstd, records: [a, b]},
        {offset: 2, producerId: <producer>, producerEpoch: 0, baseSequence: 2, codec: zstd, records: [a, b]},
      ],
    }],
  }]}
