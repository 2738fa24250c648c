# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: The id of the topic
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: The topic of transactions has the configured segment size
  4: {results: [{
    resourceType: 2, resourceName: __transaction_state,
    configs: [
      {name: cleanup.policy, value: compact, configSource: 1, configType: 7, documentation: null},
      {name: compression.type, value: uncompressed, configSource: 1, configType: 2, documentation: null},
      {name: min.insync.replicas, value: "1", configSource: 1, configType: 3, documentation: null},
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null},
      {name: segment.bytes, value: "2000000", configSource: 1, configType: 3, documentation: null},
      {name: unclean.leader.election.enable, value: "false", configSource: 1, configType: 1, documentation: null},
    ],
  }]}
- step: A producer
  5: {producerId: $open}
- step: It leaves a transaction open
  12: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A producer that never writes
  5: {producerId: $idle}
- step: A third producer
  5: {producerId: $done}
- step: It writes
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: It commits
  5: {producerId: $done, producerEpoch: 1}
- step: Only the id with the open transaction remains
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: done}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: idle},
    {
      transactionalId: open, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $open,
      topics: [{topic: t, partitions: [0]}],
    },
  ]}
- step: Only that id is listed
  2: {transactionStates: [{transactionalId: open, producerId: $open, transactionState: Ongoing}]}
- step: The forgotten producer repeats its commit
  0-5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: It writes again
  3-12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
  13: {responses: [{topicId: $t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]}]}
- step: It gets another producer id
  5: {producerId: <producer>}
- step: The partition still knows both producers
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $done, producerEpoch: 1, lastTimestamp: <now>},
      {producerId: $open, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0},
    ]}],
  }]}
- step: Producers expire sooner
  1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: Only the producer with the open transaction remains
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [{producerId: $open, lastSequence: 0, lastTimestamp: 1000, coordinatorEpoch: -1, currentTxnStartOffset: 0}]}],
  }]}
- step: Its transaction can be committed
  5: {producerId: $open, producerEpoch: 1}
