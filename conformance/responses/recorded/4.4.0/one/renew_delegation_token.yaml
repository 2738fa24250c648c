# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A token that there is not
  1-2: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, expiryTimestampMs: -1}
- step: No token
  1-2: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, expiryTimestampMs: -1}
