# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "A topic, uncompressed"
  4: {topics: [{name: uncompressed, errorMessage: null}]}
- step: The id of uncompressed
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: uncompressed, topicId: $uncompressed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: uncompressed is led
  7: {topics: [{name: uncompressed, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Records come as none and are kept as uncompressed
  9: {responses: [{name: uncompressed, partitionResponses: [{logStartOffset: 0}]}]}
- step: Records come as gzip and are kept as uncompressed
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Records come as snappy and are kept as uncompressed
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: Records come as lz4 and are kept as uncompressed
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Records come as zstd and are kept as uncompressed
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: "Offsets with a gap, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: "Plain offsets with a gap, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: "The first record is not the base of the times, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: "A wrong largest time, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
- step: "No time at all, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "A time before 1970, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
- step: "A delete horizon, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
- step: "Attributes that mean nothing, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
- step: "A producer without an epoch, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: "A negative producer, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
- step: "A sequence without a producer, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 23, logStartOffset: 0}]}]}
- step: "An epoch without a producer, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{baseOffset: 24, logStartOffset: 0}]}]}
- step: "LZ4 with linked blocks, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A wrong number of records, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record with a codec, kept as uncompressed"
  9: {responses: [{name: uncompressed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: What is kept as uncompressed
  12: {responses: [{
    topic: uncompressed,
    partitions: [{
      highWatermark: 25, lastStableOffset: 25, logStartOffset: 0, abortedTransactions: null,
      records: [
        {
          offset: 0, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 0,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 2, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 2,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 4, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 4,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 6, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 6,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 8, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 8,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {offset: 10, records: [a, b]}, {offset: 12, records: [a, {key: null, value: b, offset: 2}]},
        {offset: 14, maxTime: 1005, records: [{key: null, value: a, time: 5}, {key: null, value: b, time: 3}]}, {offset: 16, records: [a]},
        {offset: 17, time: -1, records: [a]}, {offset: 18, time: -5, maxTime: -1, records: [a]}, {offset: 19, attributes: 64, records: [a]},
        {offset: 20, attributes: 1152, records: [a]}, {offset: 21, producerId: <producer>, baseSequence: 0, records: [a]},
        {offset: 22, producerId: -2, producerEpoch: 0, baseSequence: 0, records: [a]}, {offset: 23, baseSequence: 5, records: [a]},
        {offset: 24, producerEpoch: 5, records: [a]},
      ],
    }],
  }]}
- step: "A topic, gzip"
  4: {topics: [{name: gzip, errorMessage: null}]}
- step: The id of gzip
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: gzip, topicId: $gzip, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: gzip is led
  7: {topics: [{name: gzip, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Records come as none and are kept as gzip
  9: {responses: [{name: gzip, partitionResponses: [{logStartOffset: 0}]}]}
- step: Records come as gzip and are kept as gzip
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Records come as snappy and are kept as gzip
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: Records come as lz4 and are kept as gzip
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Records come as zstd and are kept as gzip
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: "Offsets with a gap, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: "Plain offsets with a gap, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: "The first record is not the base of the times, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: "A wrong largest time, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
- step: "No time at all, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "A time before 1970, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A delete horizon, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
- step: "Attributes that mean nothing, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
- step: "A producer without an epoch, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A negative producer, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
- step: "A sequence without a producer, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: "An epoch without a producer, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
- step: "LZ4 with linked blocks, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A wrong number of records, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record with a codec, kept as gzip"
  9: {responses: [{name: gzip, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: What is kept as gzip
  12: {responses: [{
    topic: gzip,
    partitions: [{
      highWatermark: 23, lastStableOffset: 23, logStartOffset: 0, abortedTransactions: null,
      records: [
        {
          offset: 0, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 0, codec: gzip,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 2, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 2, codec: gzip,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 4, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 4, codec: gzip,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 6, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 6, codec: gzip,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 8, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 8, codec: gzip,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {offset: 10, codec: gzip, records: [a, b]}, {offset: 12, codec: gzip, records: [a, b]},
        {offset: 14, time: 1005, codec: gzip, records: [a, {key: null, value: b, time: -2}]}, {offset: 16, codec: gzip, records: [a]},
        {offset: 17, time: -1, codec: gzip, records: [a]}, {offset: 18, codec: gzip, records: [a]}, {offset: 19, codec: gzip, records: [a]},
        {offset: 20, producerId: -2, producerEpoch: 0, baseSequence: 0, codec: gzip, records: [a]},
        {offset: 21, baseSequence: 5, codec: gzip, records: [a]}, {offset: 22, producerEpoch: 5, codec: gzip, records: [a]},
      ],
    }],
  }]}
- step: "A topic, snappy"
  4: {topics: [{name: snappy, errorMessage: null}]}
- step: The id of snappy
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: snappy, topicId: $snappy, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: snappy is led
  7: {topics: [{name: snappy, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Records come as none and are kept as snappy
  9: {responses: [{name: snappy, partitionResponses: [{logStartOffset: 0}]}]}
- step: Records come as gzip and are kept as snappy
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Records come as snappy and are kept as snappy
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: Records come as lz4 and are kept as snappy
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Records come as zstd and are kept as snappy
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: "Offsets with a gap, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: "Plain offsets with a gap, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: "The first record is not the base of the times, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: "A wrong largest time, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
- step: "No time at all, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "A time before 1970, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A delete horizon, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
- step: "Attributes that mean nothing, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
- step: "A producer without an epoch, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A negative producer, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
- step: "A sequence without a producer, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: "An epoch without a producer, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
- step: "LZ4 with linked blocks, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A wrong number of records, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record with a codec, kept as snappy"
  9: {responses: [{name: snappy, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: What is kept as snappy
  12: {responses: [{
    topic: snappy,
    partitions: [{
      highWatermark: 23, lastStableOffset: 23, logStartOffset: 0, abortedTransactions: null,
      records: [
        {
          offset: 0, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 0, codec: snappy,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 2, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 2, codec: snappy,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 4, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 4, codec: snappy,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 6, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 6, codec: snappy,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 8, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 8, codec: snappy,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {offset: 10, codec: snappy, records: [a, b]}, {offset: 12, codec: snappy, records: [a, b]},
        {offset: 14, time: 1005, codec: snappy, records: [a, {key: null, value: b, time: -2}]}, {offset: 16, codec: snappy, records: [a]},
        {offset: 17, time: -1, codec: snappy, records: [a]}, {offset: 18, codec: snappy, records: [a]}, {offset: 19, codec: snappy, records: [a]},
        {offset: 20, producerId: -2, producerEpoch: 0, baseSequence: 0, codec: snappy, records: [a]},
        {offset: 21, baseSequence: 5, codec: snappy, records: [a]}, {offset: 22, producerEpoch: 5, codec: snappy, records: [a]},
      ],
    }],
  }]}
- step: "A topic, lz4"
  4: {topics: [{name: lz4, errorMessage: null}]}
- step: The id of lz4
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: lz4, topicId: $lz4, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: lz4 is led
  7: {topics: [{name: lz4, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Records come as none and are kept as lz4
  9: {responses: [{name: lz4, partitionResponses: [{logStartOffset: 0}]}]}
- step: Records come as gzip and are kept as lz4
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Records come as snappy and are kept as lz4
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: Records come as lz4 and are kept as lz4
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Records come as zstd and are kept as lz4
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: "Offsets with a gap, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: "Plain offsets with a gap, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: "The first record is not the base of the times, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: "A wrong largest time, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
- step: "No time at all, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "A time before 1970, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A delete horizon, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
- step: "Attributes that mean nothing, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
- step: "A producer without an epoch, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A negative producer, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
- step: "A sequence without a producer, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: "An epoch without a producer, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
- step: "LZ4 with linked blocks, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A wrong number of records, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record with a codec, kept as lz4"
  9: {responses: [{name: lz4, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: What is kept as lz4
  12: {responses: [{
    topic: lz4,
    partitions: [{
      highWatermark: 23, lastStableOffset: 23, logStartOffset: 0, abortedTransactions: null,
      records: [
        {
          offset: 0, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 0, codec: lz4,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 2, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 2, codec: lz4,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 4, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 4, codec: lz4,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 6, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 6, codec: lz4,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 8, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 8, codec: lz4,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {offset: 10, codec: lz4, records: [a, b]}, {offset: 12, codec: lz4, records: [a, b]},
        {offset: 14, time: 1005, codec: lz4, records: [a, {key: null, value: b, time: -2}]}, {offset: 16, codec: lz4, records: [a]},
        {offset: 17, time: -1, codec: lz4, records: [a]}, {offset: 18, codec: lz4, records: [a]}, {offset: 19, codec: lz4, records: [a]},
        {offset: 20, producerId: -2, producerEpoch: 0, baseSequence: 0, codec: lz4, records: [a]},
        {offset: 21, baseSequence: 5, codec: lz4, records: [a]}, {offset: 22, producerEpoch: 5, codec: lz4, records: [a]},
      ],
    }],
  }]}
- step: "A topic, zstd"
  4: {topics: [{name: zstd, errorMessage: null}]}
- step: The id of zstd
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: zstd, topicId: $zstd, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: zstd is led
  7: {topics: [{name: zstd, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Records come as none and are kept as zstd
  9: {responses: [{name: zstd, partitionResponses: [{logStartOffset: 0}]}]}
- step: Records come as gzip and are kept as zstd
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: Records come as snappy and are kept as zstd
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: Records come as lz4 and are kept as zstd
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Records come as zstd and are kept as zstd
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: "Offsets with a gap, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: "Plain offsets with a gap, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: "The first record is not the base of the times, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: "A wrong largest time, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
- step: "No time at all, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "A time before 1970, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A delete horizon, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
- step: "Attributes that mean nothing, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
- step: "A producer without an epoch, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A negative producer, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
- step: "A sequence without a producer, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: "An epoch without a producer, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
- step: "LZ4 with linked blocks, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A wrong number of records, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record with a codec, kept as zstd"
  9: {responses: [{name: zstd, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: What is kept as zstd
  12: {responses: [{
    topic: zstd,
    partitions: [{
      highWatermark: 23, lastStableOffset: 23, logStartOffset: 0, abortedTransactions: null,
      records: [
        {
          offset: 0, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 0, codec: zstd,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 2, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 2, codec: zstd,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 4, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 4, codec: zstd,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 6, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 6, codec: zstd,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {
          offset: 8, maxTime: 1005, producerId: <producer>, producerEpoch: 0, baseSequence: 8, codec: zstd,
          records: [a, {key: k, value: b, headers: {h: x}, time: 5}],
        },
        {offset: 10, codec: zstd, records: [a, b]}, {offset: 12, codec: zstd, records: [a, b]},
        {offset: 14, time: 1005, codec: zstd, records: [a, {key: null, value: b, time: -2}]}, {offset: 16, codec: zstd, records: [a]},
        {offset: 17, time: -1, codec: zstd, records: [a]}, {offset: 18, codec: zstd, records: [a]}, {offset: 19, codec: zstd, records: [a]},
        {offset: 20, producerId: -2, producerEpoch: 0, baseSequence: 0, codec: zstd, records: [a]},
        {offset: 21, baseSequence: 5, codec: zstd, records: [a]}, {offset: 22, producerEpoch: 5, codec: zstd, records: [a]},
      ],
    }],
  }]}
- step: "A topic, grows"
  4: {topics: [{name: grows, errorMessage: null}]}
- step: The id of grows
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: grows, topicId: $grows, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: grows is led
  7: {topics: [{name: grows, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A batch that is too large once it is opened
  3-12: {responses: [{name: grows, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $grows, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
- step: A batch that is small enough once it is opened
  3: {responses: [{name: grows, partitionResponses: [{}]}]}
  4: {responses: [{name: grows, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: grows, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: grows, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: grows, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: grows, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: grows, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: grows, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: grows, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: grows, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $grows, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: "A topic, shrinks"
  4: {topics: [{name: shrinks, errorMessage: null}]}
- step: The id of shrinks
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: shrinks, topicId: $shrinks, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: shrinks is led
  7: {topics: [{name: shrinks, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A batch that would be small enough once it is compressed
  3-12: {responses: [{name: shrinks, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $shrinks, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
