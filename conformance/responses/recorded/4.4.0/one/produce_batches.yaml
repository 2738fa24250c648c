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
- step: A good batch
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
- step: Nothing of a batch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: One byte of a batch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Less than offset and length
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Offset and length alone
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A batch that ends before its magic
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A batch that ends behind its magic
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A batch that ends inside of its header
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A header without the record
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A batch whose last byte is missing
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Only a byte that is no batch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A length of 0
  3-7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  8-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
- step: A length below that of the smallest old message
  3-7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  8-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
- step: The length of the smallest old message
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A length that cuts the header
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A length that ends with the header
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A length that is one too short
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A length that is one too long
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A length of -1
  3-7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  8-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
- step: The largest length
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
- step: A length that overflows just not
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A byte behind the batch
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 11}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 12}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: Eleven bytes behind the batch
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 22}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 23}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 24, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 25, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 26, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 27, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 28, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 29, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 30, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 31, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 32, logStartOffset: 0}]}]}
- step: An impossible length behind the batch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: Two batches
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A second batch that is cut off
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 33}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 34}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 35, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 36, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 37, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 38, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 39, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 40, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 41, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 42, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 43, logStartOffset: 0}]}]}
- step: The front of a second batch
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 44}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 45}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 46, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 47, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 48, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 49, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 50, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 51, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 52, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 53, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 54, logStartOffset: 0}]}]}
- step: A second batch that ends before its magic
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 55}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 56}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 57, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 58, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 59, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 60, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 61, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 62, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 63, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 64, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 65, logStartOffset: 0}]}]}
- step: An old message behind the batch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: An unknown magic behind the batch
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A damaged batch behind a good one
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Three batches
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A message of format 0
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A message of format 1
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Several messages of format 0
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: Several messages of format 1
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A message of format 1 that is cut off
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A message of format 1 with a wrong checksum
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A batch that says it is of format 0
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A batch that says it is of format 1
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: A format that is not there yet
  3-7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  8-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
- step: The last possible format
  3-7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  8-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
- step: A negative format
  3-7: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  8-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1, errorMessage: <text>}]}]}
- step: A checksum of 0
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A codec that was damaged on the way
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A batch that became transactional on the way
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: A codec that became impossible on the way
  3-6: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A last offset that was damaged on the way
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A sequence that was damaged on the way
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A count that was damaged on the way
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A value that was damaged on the way
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A leader epoch of 0
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 66}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 67}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 68, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 69, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 70, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 71, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 72, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 73, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 74, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 75, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 76, logStartOffset: 0}]}]}
- step: A leader epoch ahead of the partition's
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
- step: A negative leader epoch
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 88}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 89}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 90, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 91, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 92, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 93, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 94, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 95, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 96, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 97, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 98, logStartOffset: 0}]}]}
- step: A base offset of 1
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A negative base offset
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: The largest base offset
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: The smallest base offset
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A producer that sets the time of the append
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 99}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 100}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 101, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 102, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 103, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 104, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 105, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 106, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 107, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 108, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 109, logStartOffset: 0}]}]}
- step: A transactional batch without a transactional id
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: A control batch
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A control batch of a transaction
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: A delete horizon
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 110}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 111}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 112, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 113, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 114, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 115, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 116, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 117, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 118, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 119, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 120, logStartOffset: 0}]}]}
- step: A bit of the attributes that means nothing
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 121}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 122}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 123, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 124, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 125, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 126, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 127, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 128, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 129, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 130, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 131, logStartOffset: 0}]}]}
- step: The sign of the attributes
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 132}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 133}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 134, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 135, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 136, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 137, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 138, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 139, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 140, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 141, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 142, logStartOffset: 0}]}]}
- step: All bits of the attributes that mean nothing
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 143}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 144}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 145, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 146, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 147, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 148, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 149, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 150, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 151, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 152, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 153, logStartOffset: 0}]}]}
- step: Codec 5
  3-6: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Codec 6
  3-6: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Codec 7
  3-6: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A last offset before the first
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A last offset far before the first
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: More offsets than records
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: The largest last offset
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: The smallest last offset
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No record, by the header"
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A negative number of records
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record more than there are offsets
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: The largest number of records
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too few
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Far too few records
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: As many records as a header can say
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record too many
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A batch without records
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A batch without records, by a header that is right"
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A batch without the record that it says
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A transactional batch of a producer
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]}]}
- step: A control batch of a producer
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A control batch of a producer without a sequence
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A producer without a sequence
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A producer with a negative sequence
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A negative producer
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
- step: The smallest producer
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 165}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 166}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 167, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 168, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 169, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 170, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 171, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 172, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 173, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 174, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 175, logStartOffset: 0}]}]}
- step: A sequence without a producer
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 176}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 177}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 178, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 179, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 180, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 181, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 182, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 183, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 184, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 185, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 186, logStartOffset: 0}]}]}
- step: An epoch without a producer
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 187}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 188}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 189, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 190, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 191, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 192, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 193, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 194, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 195, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 196, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 197, logStartOffset: 0}]}]}
- step: A plain batch in a request with a transactional id
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 198}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 199}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 200, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 201, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 202, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 203, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 204, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 205, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 206, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 207, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 208, logStartOffset: 0}]}]}
- step: "A topic, small"
  4: {topics: [{name: small, errorMessage: null}]}
- step: The id of small
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: small, topicId: $small, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: small is led
  7: {topics: [{name: small, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A batch as large as is allowed
  3: {responses: [{name: small, partitionResponses: [{}]}]}
  4: {responses: [{name: small, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: small, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: small, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: small, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: small, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: small, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: small, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: small, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: small, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: A batch one byte larger
  3-12: {responses: [{name: small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
- step: A batch much larger
  3-12: {responses: [{name: small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
- step: "Too large, and damaged"
  3-12: {responses: [{name: small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
- step: "Too large, and not at offset 0"
  3-4: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Too large, and a control batch"
  3-12: {responses: [{name: small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: MESSAGE_TOO_LARGE, baseOffset: -1}]}]}
- step: "Too large, and one of two"
  3-12: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: "As large as is allowed, with bytes behind it"
  3: {responses: [{name: small, partitionResponses: [{baseOffset: 11}]}]}
  4: {responses: [{name: small, partitionResponses: [{baseOffset: 12}]}]}
  5: {responses: [{name: small, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  6: {responses: [{name: small, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  7: {responses: [{name: small, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
  8: {responses: [{name: small, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  9: {responses: [{name: small, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  10: {responses: [{name: small, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
  11: {responses: [{name: small, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  12: {responses: [{name: small, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: "Damaged, and not at offset 0"
  3-4: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Damaged, and of an unknown codec"
  3-6: {responses: [{name: small, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: small, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: "Not at offset 0, and of an unknown codec"
  3-6: {responses: [{name: small, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "An unknown codec, and a wrong number of records"
  3-6: {responses: [{name: small, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  7-12: {responses: [{name: small, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: A message of format 1 that is too large
  3-12: {responses: [{name: small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  13: {responses: [{topicId: $small, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
- step: "A topic, kept"
  4: {topics: [{name: kept, errorMessage: null}]}
- step: The id of kept
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: kept, topicId: $kept, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: kept is led
  7: {topics: [{name: kept, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: "Two records, which are kept as they are"
  9: {responses: [{name: kept, partitionResponses: [{logStartOffset: 0}]}]}
- step: "A leader epoch, which is overwritten"
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: "Attributes that mean nothing, which are kept"
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: "A delete horizon, which is kept"
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: Attributes that mean nothing under a wrong largest time
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: A delete horizon under a wrong largest time
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: "A sequence without a producer, which is kept"
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: "A negative producer, which is kept"
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: What the log has of them
  12: {responses: [{
    topic: kept,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, maxTime: 1007, records: [a, {key: k, value: null, headers: {h: x, i: null}, time: 7}]}, {offset: 2, records: [a]},
        {offset: 3, attributes: 1152, records: [a]}, {offset: 4, attributes: 64, records: [a]}, {offset: 5, records: [a]},
        {offset: 6, attributes: 64, records: [a]}, {offset: 7, baseSequence: 5, records: [a]},
        {offset: 8, producerId: -2, producerEpoch: 0, baseSequence: 0, records: [a]},
      ],
    }],
  }]}
- step: The log starts at 3
  2: {topics: [{name: kept, partitions: [{lowWatermark: 3}]}]}
- step: A refused batch is told where the log starts
  3-4: {responses: [{name: kept, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: kept, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 3}]}]}
  13: {responses: [{topicId: $kept, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 3}]}]}
- step: A damaged batch is not told where the log starts
  3-12: {responses: [{name: kept, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
  13: {responses: [{topicId: $kept, partitionResponses: [{errorCode: CORRUPT_MESSAGE, baseOffset: -1}]}]}
- step: A good batch is told where the log starts
  3: {responses: [{name: kept, partitionResponses: [{baseOffset: 9}]}]}
  4: {responses: [{name: kept, partitionResponses: [{baseOffset: 10}]}]}
  5: {responses: [{name: kept, partitionResponses: [{baseOffset: 11, logStartOffset: 3}]}]}
  6: {responses: [{name: kept, partitionResponses: [{baseOffset: 12, logStartOffset: 3}]}]}
  7: {responses: [{name: kept, partitionResponses: [{baseOffset: 13, logStartOffset: 3}]}]}
  8: {responses: [{name: kept, partitionResponses: [{baseOffset: 14, logStartOffset: 3}]}]}
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 15, logStartOffset: 3}]}]}
  10: {responses: [{name: kept, partitionResponses: [{baseOffset: 16, logStartOffset: 3}]}]}
  11: {responses: [{name: kept, partitionResponses: [{baseOffset: 17, logStartOffset: 3}]}]}
  12: {responses: [{name: kept, partitionResponses: [{baseOffset: 18, logStartOffset: 3}]}]}
  13: {responses: [{topicId: $kept, partitionResponses: [{baseOffset: 19, logStartOffset: 3}]}]}
