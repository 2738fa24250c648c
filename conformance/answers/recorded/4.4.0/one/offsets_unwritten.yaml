# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: A newer member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The newer member cannot change its topics
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: So is the newer member
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
