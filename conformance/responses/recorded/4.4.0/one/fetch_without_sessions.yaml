# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A fetch that asks for a session gets none
  12: {responses: [{
    topic: t,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
  }]}
- step: There is none to continue
  12: {errorCode: FETCH_SESSION_ID_NOT_FOUND}
