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
- step: The record of a good batch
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
- step: A record that is longer than the batch
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record that is much longer than the batch
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record that ends before its headers
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record without any bytes
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record with a negative length
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A record with a byte behind its headers
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A byte behind the last record
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Attributes of a record, which mean nothing"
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
- step: A key that is longer than the record
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A key that is much longer than the batch
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A key of the length -2, which is none"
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
- step: An empty key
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
- step: A value of the length -2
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
- step: A value that is longer than the record
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: No value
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
- step: A negative number of headers
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: More headers than there are
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Many more headers than there are
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A header with a name and no value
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
- step: A header without a name
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A header with an empty name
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
- step: A header whose name is longer than the record
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A header whose value is longer than the record
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A header whose name is no text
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
- step: The second header is cut off
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: An offset that is not the record's place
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
- step: A negative offset in the batch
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
- step: The largest offset in the batch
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
- step: An offset with more bits than it has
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
- step: An offset of six bytes
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A time of ten bytes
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
- step: A time of eleven bytes
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: A length of two bytes where one would do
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
- step: A length of five bytes with more bits than it has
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
- step: A length that does not end
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: Only zeros
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: Two records with the same offset
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 176}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 178}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 180, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 182, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 184, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 186, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 188, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 190, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 192, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 194, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 196, logStartOffset: 0}]}]}
- step: "Two records, the offsets turned round"
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 198}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 200}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 202, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 204, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 206, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 208, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 210, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 212, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 214, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 216, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 218, logStartOffset: 0}]}]}
- step: A gap between the offsets
  3: {responses: [{name: t, partitionResponses: [{baseOffset: 220}]}]}
  4: {responses: [{name: t, partitionResponses: [{baseOffset: 222}]}]}
  5: {responses: [{name: t, partitionResponses: [{baseOffset: 224, logStartOffset: 0}]}]}
  6: {responses: [{name: t, partitionResponses: [{baseOffset: 226, logStartOffset: 0}]}]}
  7: {responses: [{name: t, partitionResponses: [{baseOffset: 228, logStartOffset: 0}]}]}
  8: {responses: [{name: t, partitionResponses: [{baseOffset: 230, logStartOffset: 0}]}]}
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 232, logStartOffset: 0}]}]}
  10: {responses: [{name: t, partitionResponses: [{baseOffset: 234, logStartOffset: 0}]}]}
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 236, logStartOffset: 0}]}]}
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 238, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{baseOffset: 240, logStartOffset: 0}]}]}
- step: "A good record, and one that is cut off"
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A good record, and one with a negative number of headers"
  3-4: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $id, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A topic, packed"
  4: {topics: [{name: packed, errorMessage: null}]}
- step: The id of packed
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: packed, topicId: $packed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: packed is led
  7: {topics: [{name: packed, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: "A good record, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: "A record that is longer than the batch, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 3}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: "A record that is much longer than the batch, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A record that ends before its headers, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 6}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: "A record without any bytes, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 9}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 11, logStartOffset: 0}]}]}
- step: "A record with a negative length, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A record with a byte behind its headers, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A byte behind the last record, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Attributes of a record, which mean nothing, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 12}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: "A key that is longer than the record, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A key that is much longer than the batch, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A key of the length -2, which is none, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 15}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
- step: "An empty key, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 18}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
- step: "A value of the length -2, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 21}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 23, logStartOffset: 0}]}]}
- step: "A value that is longer than the record, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "No value, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 24}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 25, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 26, logStartOffset: 0}]}]}
- step: "A negative number of headers, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "More headers than there are, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Many more headers than there are, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A header with a name and no value, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 27}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 28, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 29, logStartOffset: 0}]}]}
- step: "A header without a name, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A header with an empty name, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 30}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 31, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 32, logStartOffset: 0}]}]}
- step: "A header whose name is longer than the record, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A header whose value is longer than the record, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A header whose name is no text, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 33}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 34, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 35, logStartOffset: 0}]}]}
- step: "The second header is cut off, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "An offset that is not the record's place, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A negative offset in the batch, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "The largest offset in the batch, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: UNKNOWN_SERVER_ERROR, baseOffset: -1, logStartOffset: 0}]}]}
- step: "An offset with more bits than it has, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 36}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 37, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 38, logStartOffset: 0}]}]}
- step: "An offset of six bytes, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A time of ten bytes, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 39}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 40, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 41, logStartOffset: 0}]}]}
- step: "A time of eleven bytes, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A length of two bytes where one would do, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 42}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 43, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 44, logStartOffset: 0}]}]}
- step: "A length of five bytes with more bits than it has, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 45}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 46, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 47, logStartOffset: 0}]}]}
- step: "A length that does not end, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "Only zeros, under gzip"
  3: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  9: {responses: [{name: packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: "A topic, compact"
  4: {topics: [{name: compact, errorMessage: null}]}
- step: The id of compact
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: compact, topicId: $compact, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: compact is led
  7: {topics: [{name: compact, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A compacted topic takes a record with a key
  3: {responses: [{name: compact, partitionResponses: [{}]}]}
  4: {responses: [{name: compact, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: compact, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: compact, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: compact, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: compact, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: compact, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: compact, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: compact, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: compact, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $compact, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: It takes one without a value
  3: {responses: [{name: compact, partitionResponses: [{baseOffset: 11}]}]}
  4: {responses: [{name: compact, partitionResponses: [{baseOffset: 12}]}]}
  5: {responses: [{name: compact, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  6: {responses: [{name: compact, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  7: {responses: [{name: compact, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
  8: {responses: [{name: compact, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  9: {responses: [{name: compact, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  10: {responses: [{name: compact, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
  11: {responses: [{name: compact, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  12: {responses: [{name: compact, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $compact, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
- step: It takes an empty key
  3: {responses: [{name: compact, partitionResponses: [{baseOffset: 22}]}]}
  4: {responses: [{name: compact, partitionResponses: [{baseOffset: 23}]}]}
  5: {responses: [{name: compact, partitionResponses: [{baseOffset: 24, logStartOffset: 0}]}]}
  6: {responses: [{name: compact, partitionResponses: [{baseOffset: 25, logStartOffset: 0}]}]}
  7: {responses: [{name: compact, partitionResponses: [{baseOffset: 26, logStartOffset: 0}]}]}
  8: {responses: [{name: compact, partitionResponses: [{baseOffset: 27, logStartOffset: 0}]}]}
  9: {responses: [{name: compact, partitionResponses: [{baseOffset: 28, logStartOffset: 0}]}]}
  10: {responses: [{name: compact, partitionResponses: [{baseOffset: 29, logStartOffset: 0}]}]}
  11: {responses: [{name: compact, partitionResponses: [{baseOffset: 30, logStartOffset: 0}]}]}
  12: {responses: [{name: compact, partitionResponses: [{baseOffset: 31, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $compact, partitionResponses: [{baseOffset: 32, logStartOffset: 0}]}]}
- step: It takes none without a key
  3-4: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: One record of three has no key
  3-4: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}],
      errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}],
      errorMessage: <text>,
    }],
  }]}
- step: No record has a key
  3-4: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [
        {batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>},
        {batchIndex: 3, batchIndexErrorMessage: <text>}, {batchIndex: 4, batchIndexErrorMessage: <text>}, {batchIndexErrorMessage: <text>},
      ],
      errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [
        {batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>},
        {batchIndex: 3, batchIndexErrorMessage: <text>}, {batchIndex: 4, batchIndexErrorMessage: <text>}, {batchIndexErrorMessage: <text>},
      ],
      errorMessage: <text>,
    }],
  }]}
- step: "Records without a key, compressed with gzip"
  7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "Records without a key, compressed with snappy"
  7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "Records without a key, compressed with lz4"
  7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "Records without a key, compressed with zstd"
  7: {responses: [{name: compact, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $compact,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 2, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "A topic, kept"
  4: {topics: [{name: kept, errorMessage: null}]}
- step: The id of kept
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: kept, topicId: $kept, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: kept is led
  7: {topics: [{name: kept, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Odd offsets are stored as they are
  9: {responses: [{name: kept, partitionResponses: [{logStartOffset: 0}]}]}
- step: Attributes of a record are stored
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: A length of two bytes is stored
  9: {responses: [{name: kept, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: They are read as they were sent
  12: {responses: [{
    topic: kept,
    partitions: [{
      highWatermark: 4, lastStableOffset: 4, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [{key: null, value: a, offset: 1}, {key: null, value: a, offset: 0}]}, {offset: 2, records: [a]},
        {offset: 3, records: [a]},
      ],
    }],
  }]}
