# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: All of them
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
- step: Those of a topic
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
- step: Those that match a name
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
- step: Those of an empty name
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
- step: An unknown type of resource
  1-3: closed
- step: A type of resource that is yet to come
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
- step: An unknown pattern
  1-3: closed
- step: An unknown operation
  1-3: closed
- step: An operation that is yet to come
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
- step: An unknown permission
  1-3: {errorCode: SECURITY_DISABLED, errorMessage: <text>}
