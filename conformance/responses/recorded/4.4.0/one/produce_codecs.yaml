# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "A topic, t"
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: t is led
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record compressed with gzip
  3: {responses: [{name: t, partitionResponses: [{}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: Many records compressed with gzip
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 11}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 17}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 23, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 29, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 35, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 41, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 47, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 53, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 59, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 65, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 71, logStartOffset: 0}]}]}
- step: A record compressed with snappy
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 77}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 78}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 79, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 80, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 81, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 82, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 83, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 84, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 85, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 86, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 87, logStartOffset: 0}]}]}
- step: Many records compressed with snappy
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 88}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 94}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 100, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 106, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 112, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 118, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 124, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 130, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 136, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 142, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 148, logStartOffset: 0}]}]}
- step: A record compressed with lz4
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 154}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 155}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 156, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 157, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 158, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 159, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 160, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 161, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 162, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 163, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 164, logStartOffset: 0}]}]}
- step: Many records compressed with lz4
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 165}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 171}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 177, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 183, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 189, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 195, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 201, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 207, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 213, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 219, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 225, logStartOffset: 0}]}]}
- step: A record compressed with zstd
  3-6: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 231, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 232, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 233, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 234, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 235, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 236, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 237, logStartOffset: 0}]}]}
- step: Many records compressed with zstd
  3-6: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 238, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 244, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 250, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 256, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 262, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 268, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 274, logStartOffset: 0}]}]}
- step: LZ4 blocks that refer to those before them
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Plain records that are said to be gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Nothing, said to be gzip"
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record under gzip, and one is said"
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: No record under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too few under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too many under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two billion records are said under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Offsets with a gap under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: An offset that does not begin at 0 under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A damaged checksum over gzip
  3,7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A wrong largest time over gzip
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 280}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 281, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 282, logStartOffset: 0}]}]}
- step: A control batch under gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Plain records that are said to be snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Nothing, said to be snappy"
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record under snappy, and one is said"
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: No record under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too few under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too many under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two billion records are said under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Offsets with a gap under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: An offset that does not begin at 0 under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A damaged checksum over snappy
  3,7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A wrong largest time over snappy
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 283}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 284, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 285, logStartOffset: 0}]}]}
- step: A control batch under snappy
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Plain records that are said to be lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Nothing, said to be lz4"
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record under lz4, and one is said"
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: No record under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too few under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too many under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two billion records are said under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Offsets with a gap under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: An offset that does not begin at 0 under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A damaged checksum over lz4
  3,7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A wrong largest time over lz4
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 286}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 287, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 288, logStartOffset: 0}]}]}
- step: A control batch under lz4
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Plain records that are said to be zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Nothing, said to be zstd"
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record under zstd, and one is said"
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: No record under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too few under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too many under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two billion records are said under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Offsets with a gap under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: An offset that does not begin at 0 under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A damaged checksum over zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A wrong largest time over zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 289, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 290, logStartOffset: 0}]}]}
- step: A control batch under zstd
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNSUPPORTED_COMPRESSION_TYPE, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A gzip stream
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 291}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 292, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 293, logStartOffset: 0}]}]}
- step: Gzip without its last byte
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Gzip without its trailer
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Gzip that ends inside of the data
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Gzip that is only a header
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Gzip with a wrong checksum
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Gzip with a wrong size
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Bytes behind the gzip stream
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 294}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 295, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 296, logStartOffset: 0}]}]}
- step: Many bytes behind the gzip stream
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 297}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 298, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 299, logStartOffset: 0}]}]}
- step: A gzip stream in two parts
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 300}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 301, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 302, logStartOffset: 0}]}]}
- step: Two gzip streams with a record each
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 303}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 305, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 307, logStartOffset: 0}]}]}
- step: A second gzip stream that is cut off
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A gzip header with a name
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 309}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 310, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 311, logStartOffset: 0}]}]}
- step: A gzip header with a name that does not end
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A gzip header with more
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 312}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 313, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 314, logStartOffset: 0}]}]}
- step: A flag of gzip that means nothing
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 315}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 316, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 317, logStartOffset: 0}]}]}
- step: A method of gzip that is unknown
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Zlib in place of gzip
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A gzip stream that brings a broken block
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: An LZ4 frame with a stored block
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 318}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 319, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 320, logStartOffset: 0}]}]}
- step: An LZ4 frame with a compressed block
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 321}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 322, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 323, logStartOffset: 0}]}]}
- step: A frame of the legacy LZ4 format
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A skippable frame before the LZ4 frame
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "LZ4 with linked blocks, and one of them"
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a wrong checksum of the header
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 without its end mark
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with half of its end mark
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 that is cut off inside of a block
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 that is only a header
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 without a block
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 of version 0
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a reserved flag
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a dictionary
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with blocks of 256 KiB
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 324}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 325, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 326, logStartOffset: 0}]}]}
- step: LZ4 with blocks of 4 MiB
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 327}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 328, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 329, logStartOffset: 0}]}]}
- step: LZ4 with a size of blocks that there is not
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a reserved bit in the size of blocks
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with the size of its content
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 330}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 331, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 332, logStartOffset: 0}]}]}
- step: LZ4 with a wrong size of its content
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 333}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 334, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 335, logStartOffset: 0}]}]}
- step: LZ4 with a checksum of its content
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 336}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 337, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 338, logStartOffset: 0}]}]}
- step: LZ4 with a wrong checksum of its content
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 339}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 340, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 341, logStartOffset: 0}]}]}
- step: LZ4 without the checksum of its content
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a checksum of the block
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 342}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 343, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 344, logStartOffset: 0}]}]}
- step: LZ4 with a wrong checksum of the block
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a checksum of a compressed block
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 345}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 346, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 347, logStartOffset: 0}]}]}
- step: LZ4 with a block larger than it may be
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with a broken block
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: LZ4 with bytes behind the frame
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 348}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 349, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 350, logStartOffset: 0}]}]}
- step: Two LZ4 frames with a record each
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record in two blocks of LZ4
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 351}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 352, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 353, logStartOffset: 0}]}]}
- step: A raw block of snappy
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 354}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 355, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 356, logStartOffset: 0}]}]}
- step: A framed block of snappy
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 357}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 358, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 359, logStartOffset: 0}]}]}
- step: A record in two blocks of snappy
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 360}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 361, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 362, logStartOffset: 0}]}]}
- step: Snappy frames one after the other
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 363}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 364, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 365, logStartOffset: 0}]}]}
- step: Only the header of a snappy frame
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Half of the header of a snappy frame
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy frame of another version
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 366}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 367, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 368, logStartOffset: 0}]}]}
- step: A snappy frame that is cut off
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy frame with a byte behind it
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 369}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 370, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 371, logStartOffset: 0}]}]}
- step: A snappy frame with a negative length
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy block that is cut off
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy block with a byte behind it
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy block that says too little
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy block that says too much
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy block that says 4 GiB
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A snappy block that refers to what is before it
  3: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: An empty snappy block
  3: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A zstd frame
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 372, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 373, logStartOffset: 0}]}]}
- step: A record in two zstd frames
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 374, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 375, logStartOffset: 0}]}]}
- step: A zstd frame that is cut off
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Only the header of a zstd frame
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Half of the header of a zstd frame
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Bytes behind the zstd frame
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A second zstd frame that is cut off
  7: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A skippable frame before the zstd frame
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 376, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 377, logStartOffset: 0}]}]}
- step: A skippable frame behind the zstd frame
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 378, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 379, logStartOffset: 0}]}]}
- step: A zstd frame with a wrong size of its content
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A zstd frame with a reserved flag
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A zstd frame without its last block
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A zstd block of the reserved kind
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A zstd frame with its checksum
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 380, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 381, logStartOffset: 0}]}]}
- step: A zstd frame with a wrong checksum
  7: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A topic, kept"
  4: {topics: [{name: kept, errorMessage: null}]}
- step: The id of kept
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: kept, topicId: $kept, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: kept is led
  7: {topics: [{name: kept, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: It is kept under gzip
  9: {responses: [{name: kept, partitionResponses: [{logStartOffset: 0}]}]}
- step: It is kept under snappy
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: It is kept under lz4
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: It is kept under zstd
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Compressed batches are read as they were sent
  12: {responses: [{
    topic: kept,
    partitions: [{
      highWatermark: 8, lastStableOffset: 8, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, maxTime: 1005, codec: gzip, records: [a, {key: k, value: b, headers: {h: x}, time: 5}]},
        {offset: 2, maxTime: 1005, codec: snappy, records: [a, {key: k, value: b, headers: {h: x}, time: 5}]},
        {offset: 4, maxTime: 1005, codec: lz4, records: [a, {key: k, value: b, headers: {h: x}, time: 5}]},
        {offset: 6, maxTime: 1005, codec: zstd, records: [a, {key: k, value: b, headers: {h: x}, time: 5}]},
      ],
    }],
  }]}
