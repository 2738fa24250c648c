# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Its leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A fetch waits
  11: {waited: true, responses: [{topic: t, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: The record behind it comes too late for it
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: "Several records on their way together, the first"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The second is refused
  9: {responses: [{name: missing, partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: The third
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: The end behind them
  7: {topics: [{name: t, partitions: [{offset: 3, leaderEpoch: 0}]}]}
- step: A fetch waits before a produce that fails
  11: {
    waited: true,
    responses: [{topic: t, partitions: [{highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
- step: "A produce without acknowledgement fails, and closes the connection"
  9: closed
- step: Without acknowledgement a good one has no answer
  3-12: nothing
- step: They are all in the log
  7: {topics: [{name: t, partitions: [{offset: 13, leaderEpoch: 0}]}]}
