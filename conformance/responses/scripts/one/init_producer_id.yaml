# Ids for producers without transactions.
- step: A new id
  InitProducerId all: {transactionalId: null, transactionTimeoutMs: 60000}
- step: The timeout does not matter
  InitProducerId all: {transactionalId: null, transactionTimeoutMs: 0}
- step: A negative timeout does not matter
  InitProducerId all: {transactionalId: null, transactionTimeoutMs: -1}
- step: The largest timeout does not matter
  InitProducerId all: {transactionalId: null, transactionTimeoutMs: 2147483647}
- step: An empty transactional id
  InitProducerId all: {transactionalId: "", transactionTimeoutMs: 60000}
- step: An id and an epoch that the producer has
  InitProducerId 3-6: {transactionalId: null, transactionTimeoutMs: 60000, producerId: 5, producerEpoch: 0}
- step: An id and the largest epoch
  InitProducerId 3-6: {transactionalId: null, transactionTimeoutMs: 60000, producerId: 5, producerEpoch: 32767}
- step: An id without an epoch
  InitProducerId 3-6: {transactionalId: null, transactionTimeoutMs: 60000, producerId: 5, producerEpoch: -1}
- step: An epoch without an id
  InitProducerId 3-6: {transactionalId: null, transactionTimeoutMs: 60000, producerId: -1, producerEpoch: 0}
- step: A negative id
  InitProducerId 3-6: {transactionalId: null, transactionTimeoutMs: 60000, producerId: -2, producerEpoch: 0}
- step: A negative epoch
  InitProducerId 3-6: {transactionalId: null, transactionTimeoutMs: 60000, producerId: 5, producerEpoch: -2}
- step: Two-phase commit without transactions
  InitProducerId 6: {transactionalId: null, transactionTimeoutMs: 60000, enable2Pc: true}
- step: A prepared transaction to keep without transactions
  InitProducerId 6: {transactionalId: null, transactionTimeoutMs: 60000, keepPreparedTxn: true}
