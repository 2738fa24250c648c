# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: A newer member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
