# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: FetchSnapshot for two partitions
  0-1: {errorCode: INVALID_REQUEST}
