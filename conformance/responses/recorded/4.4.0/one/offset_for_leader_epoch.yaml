# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: Two records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: The leader's epoch ends where the log does
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
- step: An epoch that is yet to come
  2-4: {topics: [{topic: t, partitions: [{}]}]}
- step: An epoch below all
  2-4: {topics: [{topic: t, partitions: [{}]}]}
- step: An epoch far below all
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: -9, endOffset: 0}]}]}
- step: An empty partition
  2-4: {topics: [{topic: t, partitions: [{partition: 1, leaderEpoch: 0, endOffset: 0}]}]}
- step: "An empty partition, and an epoch that is yet to come"
  2-4: {topics: [{topic: t, partitions: [{partition: 1}]}]}
- step: The client knows the leader's epoch
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
- step: The client knows one that is yet to come
  2-4: {topics: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: Topics and partitions that do not exist
  2-4: {topics: [
    {partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}, {topic: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, partition: -1}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, partition: 5}]},
  ]}
- step: One that exists beside one that does not
  2-4: {topics: [{topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, partition: 5}, {leaderEpoch: 0, endOffset: 2}]}]}
- step: The same partition twice
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}, {}]}]}
- step: A topic without partitions
  2-4: {topics: [{topic: t}]}
- step: No topics
  2-4: {}
- step: A replica asks
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
- step: For debugging
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
- step: All records are deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 2}]}]}
- step: Their epoch still ends there
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
