# Answers of Apache Kafka 4.1.2, recorded by `cargo xtask responses --record`.
- step: A consumer of the newer protocol joins
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: <id>, partitions: [0, 1, 2]}]}}
