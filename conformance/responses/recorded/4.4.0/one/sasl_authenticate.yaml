# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The name and password of PLAIN
  0-2: {errorCode: ILLEGAL_SASL_STATE, errorMessage: <text>}
- step: Nothing at all
  0-2: {errorCode: ILLEGAL_SASL_STATE, errorMessage: <text>}
- step: Null closes the connection
  0-2: closed
- step: The client goes on as before
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>}
