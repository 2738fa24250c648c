# The cleaner removes aborted records, and later the markers that nothing needs.
- step: The topics
  CreateTopics 4:
    timeoutMs: 10000
    topics:
    - {name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "500"}, {name: min.cleanable.dirty.ratio, value: "0.001"}, {name: delete.retention.ms, value: "0"}]}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A producer
  InitProducerId 5: {transactionalId: x, transactionTimeoutMs: 600000}
  keep: {p: producerId}
- step: A record that stays
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: z, value: 1}], time: now}}]}]}
- step: A transaction that is replaced
  Produce 12: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: a, value: 1}], time: now, producer: [$p, 0, 0], attributes: 16}}]}]}
- step: The end of transaction 1
  EndTxn 5: {transactionalId: x, producerId: $p, producerEpoch: 0, committed: true}
- step: Transaction 1 is complete
  DescribeTransactions 0: {transactionalIds: [x]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: A transaction that stays
  Produce 12: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], time: now, producer: [$p, 1, 0], attributes: 16}}]}]}
- step: The end of transaction 2
  EndTxn 5: {transactionalId: x, producerId: $p, producerEpoch: 1, committed: true}
- step: Transaction 2 is complete
  DescribeTransactions 0: {transactionalIds: [x]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: A transaction that is aborted
  Produce 12: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: a, value: 3}], time: now, producer: [$p, 2, 0], attributes: 16}}]}]}
- step: The end of transaction 3
  EndTxn 5: {transactionalId: x, producerId: $p, producerEpoch: 2, committed: false}
- step: Transaction 3 is complete
  DescribeTransactions 0: {transactionalIds: [x]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: A transaction that is the last
  Produce 12: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: b, value: 1}], time: now, producer: [$p, 3, 0], attributes: 16}}]}]}
- step: The end of transaction 4
  EndTxn 5: {transactionalId: x, producerId: $p, producerEpoch: 3, committed: true}
- step: Transaction 4 is complete
  DescribeTransactions 0: {transactionalIds: [x]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- wait: 1000
- step: A new segment
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: c, value: 1}], time: now}}]}]}
- step: Compaction is switched on
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}]}
- wait: 2000
- step: Aborted and replaced records are gone
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: More work for the cleaner, for run 2
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: d, value: 1}], time: now}}]}]}
- wait: 2000
- step: Their markers stay for another run
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: More work for the cleaner, for run 3
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: e, value: 1}], time: now}}]}]}
- wait: 2000
- step: Then the markers go too
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: More work for the cleaner, for run 4
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: f, value: 1}], time: now}}]}]}
- step: A transaction stays open
  Produce 12: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: a, value: 4}], time: now, producer: [$p, 4, 0], attributes: 16}}]}]}
- wait: 1000
- step: A later value
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: b, value: 2}], time: now}}]}]}
- wait: 1000
- step: The segment after it
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: g, value: 1}], time: now}}]}]}
- wait: 2000
- step: Nothing from the open transaction on replaces a record
  Fetch 12: {topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
