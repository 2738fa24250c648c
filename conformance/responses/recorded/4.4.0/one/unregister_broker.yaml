# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A broker that nobody knows
  0: {errorCode: BROKER_ID_NOT_REGISTERED, errorMessage: <text>}
- step: A broker with a negative id
  0: {errorCode: BROKER_ID_NOT_REGISTERED, errorMessage: <text>}
