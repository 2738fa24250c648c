# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A new id
  0-5: {producerId: <producer>}
  6: closed
- step: The timeout does not matter
  0-5: {producerId: <producer>}
  6: closed
- step: A negative timeout does not matter
  0-5: {producerId: <producer>}
  6: closed
- step: The largest timeout does not matter
  0-5: {producerId: <producer>}
  6: closed
- step: An empty transactional id
  0-5: {errorCode: INVALID_REQUEST, producerEpoch: -1}
  6: closed
- step: An id and an epoch that the producer has
  3-5: {producerId: <producer>}
  6: closed
- step: An id and the largest epoch
  3-5: {producerId: <producer>}
  6: closed
- step: An id without an epoch
  3-5: {errorCode: INVALID_REQUEST, producerEpoch: -1}
  6: closed
- step: An epoch without an id
  3-5: {errorCode: INVALID_REQUEST, producerEpoch: -1}
  6: closed
- step: A negative id
  3-5: {producerId: <producer>}
  6: closed
- step: A negative epoch
  3-5: {producerId: <producer>}
  6: closed
- step: Two-phase commit without transactions
  6: closed
- step: A prepared transaction to keep without transactions
  6: closed
