# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: None
  0: {}
- step: One without a name
  0: {transactionStates: [{errorCode: INVALID_REQUEST}]}
- step: "Two that there are not, and one of them twice"
  0: {transactionStates: [
    {errorCode: NOT_COORDINATOR, transactionalId: a}, {errorCode: NOT_COORDINATOR, transactionalId: b},
    {errorCode: NOT_COORDINATOR, transactionalId: b},
  ]}
