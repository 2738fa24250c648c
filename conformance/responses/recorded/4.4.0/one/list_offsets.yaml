# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with two partitions
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: "Records of 1000, 1005 and 1002"
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: "Records of 3000 and 3000, compressed"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: A record of 2000
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: The latest
  1-3: {topics: [{name: t, partitions: [{offset: 6}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: The earliest
  1-3: {topics: [{name: t, partitions: [{offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The one with the latest time
  1-6: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
  7-11: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: The earliest on the local disk
  1-7: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
  8-11: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The latest in remote storage
  1-8: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
  9-11: {topics: [{name: t, partitions: [{}]}]}
- step: The earliest that is yet to be uploaded
  1-10: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
  11: {topics: [{name: t, partitions: [{}]}]}
- step: Times without a meaning
  1,4,7,10: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
- step: The smallest time there is
  1,10: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
- step: The beginning of time
  1-3: {topics: [{name: t, partitions: [{timestamp: 1000, offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: 1000, offset: 0, leaderEpoch: 0}]}]}
- step: The time of a record in the middle of a batch
  1-3: {topics: [{name: t, partitions: [{timestamp: 1005, offset: 1}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: 1005, offset: 1, leaderEpoch: 0}]}]}
- step: "Between the times of two records, in the order of the log"
  1: {topics: [{name: t, partitions: [{timestamp: 1005, offset: 1}]}]}
  4,10: {topics: [{name: t, partitions: [{timestamp: 1005, offset: 1, leaderEpoch: 0}]}]}
- step: Between two batches
  1: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3}]}]}
  4,10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: The last time
  1: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3}]}]}
  4,10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: After the last time
  1-11: {topics: [{name: t, partitions: [{}]}]}
- step: "An empty partition, the latest"
  1-3: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: "An empty partition, the earliest"
  1: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0}]}]}
  4,10: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: "An empty partition, the latest time"
  7,10: {topics: [{name: t, partitions: [{partitionIndex: 1}]}]}
- step: "An empty partition, the earliest on disk"
  8,10: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: "An empty partition, the latest in remote storage"
  9-10: {topics: [{name: t, partitions: [{partitionIndex: 1}]}]}
- step: "An empty partition, a time"
  1-11: {topics: [{name: t, partitions: [{partitionIndex: 1}]}]}
- step: Only committed transactions
  2-3: {topics: [{name: t, partitions: [{offset: 6}]}]}
  4-10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: "Only committed transactions, by time"
  2: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3}]}]}
  10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: An isolation level that does not exist
  2,6,10: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR}]}]}
- step: The leader epoch that the leader has
  4-10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: A leader epoch that is yet to come
  4-10: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: "A leader epoch that is yet to come, by time"
  4,10: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: Topics and partitions that do not exist
  1-11: {topics: [
    {name: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {name: t, partitions: [{partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
- step: One that exists beside one that does not
  1: {topics: [{name: t, partitions: [{offset: 6}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
  10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: The same partition twice
  1-3: {topics: [{name: t, partitions: [{errorCode: INVALID_REQUEST}, {partitionIndex: 1, offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{errorCode: INVALID_REQUEST}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: The same topic twice
  1,10: {topics: [{name: t, partitions: [{errorCode: INVALID_REQUEST}]}]}
- step: No topics
  1,6,10: {}
- step: A topic without partitions
  1,6,10: {}
- step: A replica asks
  1: {topics: [{name: t, partitions: [{offset: 6}]}]}
  4,10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: A replica asks by time
  1: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3}]}]}
  4,10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: For debugging
  1: {topics: [{name: t, partitions: [{offset: 6}]}]}
  4,10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: With a time limit
  10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: The first records are deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 1}]}]}
- step: The earliest one left
  1-3: {topics: [{name: t, partitions: [{offset: 1}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 1, leaderEpoch: 0}]}]}
- step: By a time that only a deleted record has
  1: {topics: [{name: t, partitions: [{timestamp: 1005, offset: 1}]}]}
  4,10: {topics: [{name: t, partitions: [{timestamp: 1005, offset: 1, leaderEpoch: 0}]}]}
- step: All records are deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 6}]}]}
- step: The latest is the earliest
  1: {topics: [{name: t, partitions: [{offset: 6}]}]}
  4,10: {topics: [{name: t, partitions: [{offset: 6, leaderEpoch: 0}]}]}
- step: Nothing has a latest time
  7,10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: Nothing has any time
  1,4,10: {topics: [{name: t, partitions: [{}]}]}
