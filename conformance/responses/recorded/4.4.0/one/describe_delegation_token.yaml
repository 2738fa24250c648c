# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: All
  1-3: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED}
- step: Those of nobody
  1-3: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED}
- step: Those of a user
  1-3: {errorCode: DELEGATION_TOKEN_REQUEST_NOT_ALLOWED}
