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
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $p}
- step: A record that stays
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A transaction that is replaced
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: The end of transaction 1
  5: {producerId: $p, producerEpoch: 1}
- step: Transaction 1 is complete
  0: {transactionStates: [{
    transactionalId: x, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $p,
    producerEpoch: 1,
  }]}
- step: A transaction that stays
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: The end of transaction 2
  5: {producerId: $p, producerEpoch: 2}
- step: Transaction 2 is complete
  0: {transactionStates: [{
    transactionalId: x, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $p,
    producerEpoch: 2,
  }]}
- step: A transaction that is aborted
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: The end of transaction 3
  5: {producerId: $p, producerEpoch: 3}
- step: Transaction 3 is complete
  0: {transactionStates: [{
    transactionalId: x, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $p,
    producerEpoch: 3,
  }]}
- step: A transaction that is the last
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: The end of transaction 4
  5: {producerId: $p, producerEpoch: 4}
- step: Transaction 4 is complete
  0: {transactionStates: [{
    transactionalId: x, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $p,
    producerEpoch: 4,
  }]}
- step: A new segment
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
- step: Compaction is switched on
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: Aborted and replaced records are gone
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 10, lastStableOffset: 10, logStartOffset: 0, abortedTransactions: [{producerId: $p, firstOffset: 5}],
      records: [
        {offset: 0, time: <now>, records: [{key: z, value: "1"}]},
        {offset: 2, attributes: 48, time: <now>, producerId: $p, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 3, attributes: 16, time: <now>, producerId: $p, producerEpoch: 1, baseSequence: 0, records: [{key: a, value: "2"}]},
        {offset: 4, attributes: 48, time: <now>, producerId: $p, producerEpoch: 2, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 6, attributes: 48, time: <now>, producerId: $p, producerEpoch: 3, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 7, attributes: 16, time: <now>, producerId: $p, producerEpoch: 3, baseSequence: 0, records: [{key: b, value: "1"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $p, producerEpoch: 4, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: "More work for the cleaner, for run 2"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: Their markers stay for another run
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 11, lastStableOffset: 11, logStartOffset: 0,
      records: [
        {offset: 0, time: <now>, records: [{key: z, value: "1"}]},
        {
          offset: 2, attributes: 112, time: <now>, maxTime: <now>, producerId: $p, producerEpoch: 1,
          records: [{key: "hex:00000001", value: "hex:000000000000", time: <now>}],
        },
        {offset: 3, attributes: 16, time: <now>, producerId: $p, producerEpoch: 1, baseSequence: 0, records: [{key: a, value: "2"}]},
        {offset: 4, attributes: 48, time: <now>, producerId: $p, producerEpoch: 2, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {
          offset: 6, attributes: 112, time: <now>, maxTime: <now>, producerId: $p, producerEpoch: 3,
          records: [{key: "hex:00000000", value: "hex:000000000000", time: <now>}],
        },
        {offset: 7, attributes: 16, time: <now>, producerId: $p, producerEpoch: 3, baseSequence: 0, records: [{key: b, value: "1"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $p, producerEpoch: 4, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 9, time: <now>, records: [{key: c, value: "1"}]},
      ],
    }],
  }]}
- step: "More work for the cleaner, for run 3"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 11, logStartOffset: 0}]}]}
- step: Then the markers go too
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 12, lastStableOffset: 12, logStartOffset: 0,
      records: [
        {offset: 0, time: <now>, records: [{key: z, value: "1"}]},
        {offset: 3, attributes: 16, time: <now>, producerId: $p, producerEpoch: 1, baseSequence: 0, records: [{key: a, value: "2"}]},
        {offset: 4, attributes: 48, time: <now>, producerId: $p, producerEpoch: 2, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 7, attributes: 16, time: <now>, producerId: $p, producerEpoch: 3, baseSequence: 0, records: [{key: b, value: "1"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $p, producerEpoch: 4, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 9, time: <now>, records: [{key: c, value: "1"}]}, {offset: 10, time: <now>, records: [{key: d, value: "1"}]},
      ],
    }],
  }]}
- step: "More work for the cleaner, for run 4"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
- step: A transaction stays open
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
- step: A later value
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
- step: The segment after it
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
- step: Nothing from the open transaction on replaces a record
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 16, lastStableOffset: 13, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, time: <now>, records: [{key: z, value: "1"}]},
        {offset: 3, attributes: 16, time: <now>, producerId: $p, producerEpoch: 1, baseSequence: 0, records: [{key: a, value: "2"}]},
        {offset: 4, attributes: 48, time: <now>, producerId: $p, producerEpoch: 2, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 7, attributes: 16, time: <now>, producerId: $p, producerEpoch: 3, baseSequence: 0, records: [{key: b, value: "1"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $p, producerEpoch: 4, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        {offset: 9, time: <now>, records: [{key: c, value: "1"}]}, {offset: 10, time: <now>, records: [{key: d, value: "1"}]},
        {offset: 11, time: <now>, records: [{key: e, value: "1"}]},
      ],
    }],
  }]}
