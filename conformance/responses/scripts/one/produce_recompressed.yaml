# Topics that store all records with their own compression type, whichever type the producer used.
- step: A topic, uncompressed
  CreateTopics 4: {topics: [{name: uncompressed, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "uncompressed"}]}], timeoutMs: 900}
- step: The id of uncompressed
  Metadata 12: {topics: [{name: uncompressed}]}
  keep: {uncompressed: topics.0.topicId}
- step: uncompressed is led
  ListOffsets 7: {replicaId: -1, topics: [{name: uncompressed, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Records come as none and are kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: none, producer: [7, 0, 0]}}]}]}
- step: Records come as gzip and are kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: gzip, producer: [7, 0, 2]}}]}]}
- step: Records come as snappy and are kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: snappy, producer: [7, 0, 4]}}]}]}
- step: Records come as lz4 and are kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: lz4, producer: [7, 0, 6]}}]}]}
- step: Records come as zstd and are kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: zstd, producer: [7, 0, 8]}}]}]}
- step: Offsets with a gap, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: gzip, lastOffsetDelta: 1}}]}]}
- step: Plain offsets with a gap, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], lastOffsetDelta: 1}}]}]}
- step: The first record is not the base of the times, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [{value: a, time: 5}, {value: b, time: 3}]}}]}]}
- step: A wrong largest time, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], maxTime: 5}}]}]}
- step: No time at all, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: A time before 1970, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], time: -5}}]}]}
- step: A delete horizon, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: Attributes that mean nothing, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], attributes: 1152}}]}]}
- step: A producer without an epoch, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], producer: [8, -1, 0]}}]}]}
- step: A negative producer, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: A sequence without a producer, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: An epoch without a producer, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], producer: [-1, 5, -1]}}]}]}
- step: LZ4 with linked blocks, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], codec: lz4-linked}}]}]}
- step: A wrong number of records, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2, lastOffsetDelta: 1}}]}]}
- step: No record with a codec, kept as uncompressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: uncompressed, topicId: $uncompressed, partitionData: [{index: 0, records: {records: [], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: What is kept as uncompressed
  Fetch 12: {maxWaitMs: 10, topics: [{topic: uncompressed, topicId: $uncompressed, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: A topic, gzip
  CreateTopics 4: {topics: [{name: gzip, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "gzip"}]}], timeoutMs: 900}
- step: The id of gzip
  Metadata 12: {topics: [{name: gzip}]}
  keep: {gzip: topics.0.topicId}
- step: gzip is led
  ListOffsets 7: {replicaId: -1, topics: [{name: gzip, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Records come as none and are kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: none, producer: [7, 0, 0]}}]}]}
- step: Records come as gzip and are kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: gzip, producer: [7, 0, 2]}}]}]}
- step: Records come as snappy and are kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: snappy, producer: [7, 0, 4]}}]}]}
- step: Records come as lz4 and are kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: lz4, producer: [7, 0, 6]}}]}]}
- step: Records come as zstd and are kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: zstd, producer: [7, 0, 8]}}]}]}
- step: Offsets with a gap, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: zstd, lastOffsetDelta: 1}}]}]}
- step: Plain offsets with a gap, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], lastOffsetDelta: 1}}]}]}
- step: The first record is not the base of the times, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [{value: a, time: 5}, {value: b, time: 3}]}}]}]}
- step: A wrong largest time, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], maxTime: 5}}]}]}
- step: No time at all, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: A time before 1970, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], time: -5}}]}]}
- step: A delete horizon, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: Attributes that mean nothing, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], attributes: 1152}}]}]}
- step: A producer without an epoch, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], producer: [8, -1, 0]}}]}]}
- step: A negative producer, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: A sequence without a producer, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: An epoch without a producer, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], producer: [-1, 5, -1]}}]}]}
- step: LZ4 with linked blocks, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], codec: lz4-linked}}]}]}
- step: A wrong number of records, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2, lastOffsetDelta: 1}}]}]}
- step: No record with a codec, kept as gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: gzip, topicId: $gzip, partitionData: [{index: 0, records: {records: [], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: What is kept as gzip
  Fetch 12: {maxWaitMs: 10, topics: [{topic: gzip, topicId: $gzip, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: A topic, snappy
  CreateTopics 4: {topics: [{name: snappy, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "snappy"}]}], timeoutMs: 900}
- step: The id of snappy
  Metadata 12: {topics: [{name: snappy}]}
  keep: {snappy: topics.0.topicId}
- step: snappy is led
  ListOffsets 7: {replicaId: -1, topics: [{name: snappy, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Records come as none and are kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: none, producer: [7, 0, 0]}}]}]}
- step: Records come as gzip and are kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: gzip, producer: [7, 0, 2]}}]}]}
- step: Records come as snappy and are kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: snappy, producer: [7, 0, 4]}}]}]}
- step: Records come as lz4 and are kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: lz4, producer: [7, 0, 6]}}]}]}
- step: Records come as zstd and are kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: zstd, producer: [7, 0, 8]}}]}]}
- step: Offsets with a gap, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: gzip, lastOffsetDelta: 1}}]}]}
- step: Plain offsets with a gap, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], lastOffsetDelta: 1}}]}]}
- step: The first record is not the base of the times, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [{value: a, time: 5}, {value: b, time: 3}]}}]}]}
- step: A wrong largest time, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], maxTime: 5}}]}]}
- step: No time at all, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: A time before 1970, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], time: -5}}]}]}
- step: A delete horizon, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: Attributes that mean nothing, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], attributes: 1152}}]}]}
- step: A producer without an epoch, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], producer: [8, -1, 0]}}]}]}
- step: A negative producer, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: A sequence without a producer, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: An epoch without a producer, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], producer: [-1, 5, -1]}}]}]}
- step: LZ4 with linked blocks, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], codec: lz4-linked}}]}]}
- step: A wrong number of records, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2, lastOffsetDelta: 1}}]}]}
- step: No record with a codec, kept as snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: snappy, topicId: $snappy, partitionData: [{index: 0, records: {records: [], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: What is kept as snappy
  Fetch 12: {maxWaitMs: 10, topics: [{topic: snappy, topicId: $snappy, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: A topic, lz4
  CreateTopics 4: {topics: [{name: lz4, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "lz4"}]}], timeoutMs: 900}
- step: The id of lz4
  Metadata 12: {topics: [{name: lz4}]}
  keep: {lz4: topics.0.topicId}
- step: lz4 is led
  ListOffsets 7: {replicaId: -1, topics: [{name: lz4, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Records come as none and are kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: none, producer: [7, 0, 0]}}]}]}
- step: Records come as gzip and are kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: gzip, producer: [7, 0, 2]}}]}]}
- step: Records come as snappy and are kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: snappy, producer: [7, 0, 4]}}]}]}
- step: Records come as lz4 and are kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: lz4, producer: [7, 0, 6]}}]}]}
- step: Records come as zstd and are kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: zstd, producer: [7, 0, 8]}}]}]}
- step: Offsets with a gap, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: gzip, lastOffsetDelta: 1}}]}]}
- step: Plain offsets with a gap, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], lastOffsetDelta: 1}}]}]}
- step: The first record is not the base of the times, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [{value: a, time: 5}, {value: b, time: 3}]}}]}]}
- step: A wrong largest time, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], maxTime: 5}}]}]}
- step: No time at all, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: A time before 1970, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], time: -5}}]}]}
- step: A delete horizon, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: Attributes that mean nothing, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], attributes: 1152}}]}]}
- step: A producer without an epoch, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], producer: [8, -1, 0]}}]}]}
- step: A negative producer, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: A sequence without a producer, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: An epoch without a producer, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], producer: [-1, 5, -1]}}]}]}
- step: LZ4 with linked blocks, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], codec: lz4-linked}}]}]}
- step: A wrong number of records, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2, lastOffsetDelta: 1}}]}]}
- step: No record with a codec, kept as lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: lz4, topicId: $lz4, partitionData: [{index: 0, records: {records: [], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: What is kept as lz4
  Fetch 12: {maxWaitMs: 10, topics: [{topic: lz4, topicId: $lz4, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: A topic, zstd
  CreateTopics 4: {topics: [{name: zstd, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "zstd"}]}], timeoutMs: 900}
- step: The id of zstd
  Metadata 12: {topics: [{name: zstd}]}
  keep: {zstd: topics.0.topicId}
- step: zstd is led
  ListOffsets 7: {replicaId: -1, topics: [{name: zstd, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Records come as none and are kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: none, producer: [7, 0, 0]}}]}]}
- step: Records come as gzip and are kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: gzip, producer: [7, 0, 2]}}]}]}
- step: Records come as snappy and are kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: snappy, producer: [7, 0, 4]}}]}]}
- step: Records come as lz4 and are kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: lz4, producer: [7, 0, 6]}}]}]}
- step: Records come as zstd and are kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: zstd, producer: [7, 0, 8]}}]}]}
- step: Offsets with a gap, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: gzip, lastOffsetDelta: 1}}]}]}
- step: Plain offsets with a gap, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], lastOffsetDelta: 1}}]}]}
- step: The first record is not the base of the times, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [{value: a, time: 5}, {value: b, time: 3}]}}]}]}
- step: A wrong largest time, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], maxTime: 5}}]}]}
- step: No time at all, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: A time before 1970, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], time: -5}}]}]}
- step: A delete horizon, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: Attributes that mean nothing, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], attributes: 1152}}]}]}
- step: A producer without an epoch, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], producer: [8, -1, 0]}}]}]}
- step: A negative producer, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: A sequence without a producer, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: An epoch without a producer, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], producer: [-1, 5, -1]}}]}]}
- step: LZ4 with linked blocks, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], codec: lz4-linked}}]}]}
- step: A wrong number of records, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2, lastOffsetDelta: 1}}]}]}
- step: No record with a codec, kept as zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: zstd, topicId: $zstd, partitionData: [{index: 0, records: {records: [], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: What is kept as zstd
  Fetch 12: {maxWaitMs: 10, topics: [{topic: zstd, topicId: $zstd, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: A topic, grows
  CreateTopics 4: {topics: [{name: grows, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "uncompressed"}, {name: max.message.bytes, value: "200"}]}], timeoutMs: 900}
- step: The id of grows
  Metadata 12: {topics: [{name: grows}]}
  keep: {grows: topics.0.topicId}
- step: grows is led
  ListOffsets 7: {replicaId: -1, topics: [{name: grows, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A batch that is too large once it is opened
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: grows, topicId: $grows, partitionData: [{index: 0, records: {records: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa], codec: gzip}}]}]}
- step: A batch that is small enough once it is opened
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: grows, topicId: $grows, partitionData: [{index: 0, records: {records: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa], codec: gzip}}]}]}
- step: A topic, shrinks
  CreateTopics 4: {topics: [{name: shrinks, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "gzip"}, {name: max.message.bytes, value: "200"}]}], timeoutMs: 900}
- step: The id of shrinks
  Metadata 12: {topics: [{name: shrinks}]}
  keep: {shrinks: topics.0.topicId}
- step: shrinks is led
  ListOffsets 7: {replicaId: -1, topics: [{name: shrinks, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A batch that would be small enough once it is compressed
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: shrinks, topicId: $shrinks, partitionData: [{index: 0, records: {records: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa]}}]}]}
