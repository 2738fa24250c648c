# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A mechanism that Kafka knows
  0-1: {errorCode: ILLEGAL_SASL_STATE}
- step: One that nobody knows
  0-1: {errorCode: ILLEGAL_SASL_STATE}
- step: An empty one
  0-1: {errorCode: ILLEGAL_SASL_STATE}
- step: Null closes the connection
  0-1: closed
