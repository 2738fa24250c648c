# A transactional producer finds its coordinator, gets an epoch, and fences earlier producers (KIP-98, KIP-360).
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: It has loaded all its partitions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
- step: The id of the topic
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.0.topicId}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: The coordinator is found in every version
  FindCoordinator 1-6: {keyType: 1, key: a, coordinatorKeys: [a, b, a]}
- step: The empty id has a coordinator
  FindCoordinator 1-6: {keyType: 1, key: "", coordinatorKeys: [""]}
- step: No id is looked up
  FindCoordinator 4-6: {keyType: 1, coordinatorKeys: []}
- step: The topic of transactions is internal
  Metadata 1,12: {topics: [{name: __transaction_state}]}
- step: Its configuration
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: __transaction_state, configurationKeys: [cleanup.policy, compression.type, min.insync.replicas, retention.ms, segment.bytes, unclean.leader.election.enable]}]}
- step: Clients cannot write to it
  Produce 3,12: {acks: -1, timeoutMs: 10000, topicData: [{name: __transaction_state, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Nor can they delete its records
  DeleteRecords 2: {timeoutMs: 900, topics: [{name: __transaction_state, partitions: [{partitionIndex: 0, offset: 0}]}]}

# Without an open transaction.
- step: A new id starts in epoch 0
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
  keep: {a$v: producerId}
- step: It is empty
  DescribeTransactions 0: {transactionalIds: [a0, a5]}
- step: The next producer gets the next epoch, and sets the timeout
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 900000}
- step: A timeout above the maximum
  InitProducerId 0-5: {transactionalId: refused, transactionTimeoutMs: 900001}
- step: A timeout of 0
  InitProducerId 0-5: {transactionalId: refused, transactionTimeoutMs: 0}
- step: A timeout below 0
  InitProducerId 0-5: {transactionalId: refused, transactionTimeoutMs: -1}
- step: A refused id is not kept
  DescribeTransactions 0: {transactionalIds: [a5, refused]}
- step: An id may have any characters
  InitProducerId 0-5: {transactionalId: "größe / %2F\n", transactionTimeoutMs: 600000}
- step: An id whose hash code is the lowest integer
  InitProducerId 5: {transactionalId: polygenelubricants, transactionTimeoutMs: 600000}
- step: A producer raises its own epoch
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: 1}
- step: It repeats the request
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: 1}
- step: An earlier epoch
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: 0}
- step: A later epoch
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: 9}
- step: Another producer id
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: 999, producerEpoch: 2}
- step: A producer id without an epoch
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: -1}
- step: An epoch without a producer id
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: -1, producerEpoch: 2}
- step: Another producer takes over
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
- step: The earlier one cannot raise its epoch
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: 2}
- step: Nor can it repeat its request
  InitProducerId 3-5: {transactionalId: a$v, transactionTimeoutMs: 600000, producerId: $a$v, producerEpoch: 1}
- step: An unknown id with a producer id and an epoch
  InitProducerId 3-5: {transactionalId: b$v, transactionTimeoutMs: 600000, producerId: 999, producerEpoch: 7}
  keep: {b$v: producerId}
- step: That request is repeated
  InitProducerId 3-5: {transactionalId: b$v, transactionTimeoutMs: 600000, producerId: 999, producerEpoch: 7}

# With an open transaction, at transaction.version 2.
- step: New producers at level 2
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 600000}
  keep: {c$v: producerId}
- step: They open transactions at level 2
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: c$v, v3AndBelowProducerId: $c$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
- step: A wrong producer id aborts nothing at level 2
  InitProducerId 3-5: {transactionalId: c$v, transactionTimeoutMs: 600000, producerId: 999, producerEpoch: 0}
- step: Their successors must wait for the abort at level 2
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 500000}
- step: The aborts complete at level 2
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: The aborts have raised the epoch at level 2
  DescribeTransactions 0: {transactionalIds: [c0, c5]}
- step: The partition knows that epoch at level 2
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: The fenced producers commit at level 2
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: true}
- step: They abort at level 2
  EndTxn all: {transactionalId: c$v, producerId: $c$v, producerEpoch: 0, committed: false}
- step: The successors get their epoch at level 2
  InitProducerId 0-5: {transactionalId: c$v, transactionTimeoutMs: 500000}
- step: Their ids are empty at level 2
  DescribeTransactions 0: {transactionalIds: [c0, c5]}
- step: The successors open transactions at level 2
  AddPartitionsToTxn 3-5: {v3AndBelowTransactionalId: c$v, v3AndBelowProducerId: $c$v, v3AndBelowProducerEpoch: 2, v3AndBelowTopics: [{name: t, partitions: [1]}], transactions: [{transactionalId: c$v, producerId: $c$v, producerEpoch: 2, topics: [{name: t, partitions: [1]}]}]}
- step: Two raise their own epoch meanwhile at level 2
  InitProducerId 3-4: {transactionalId: c$v, transactionTimeoutMs: 600000, producerId: $c$v, producerEpoch: 2}
- step: The third is interrupted by the fenced producer at level 2
  InitProducerId 5: {transactionalId: c5, transactionTimeoutMs: 600000, producerId: $c5, producerEpoch: 0}
- step: These aborts complete too at level 2
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: All three ask with their last epoch at level 2
  InitProducerId 3-5: {transactionalId: c$v, transactionTimeoutMs: 600000, producerId: $c$v, producerEpoch: 2}
- step: Where they end up at level 2
  DescribeTransactions 0: {transactionalIds: [c3, c4, c5]}

# The feature transaction.version.
- step: The level that it has
  UpdateFeatures all: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 2}]}
- step: A level that does not exist
  UpdateFeatures all: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 3}]}
- step: A lower level as an upgrade
  UpdateFeatures all: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 1}]}
- step: A downgrade is only validated
  UpdateFeatures 1-2: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 0, upgradeType: 2}], validateOnly: true}
- step: The level is still 2, so 1 is no upgrade
  UpdateFeatures 2: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 1}]}
- step: A downgrade in version 0
  UpdateFeatures 0: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 1, allowDowngrade: true}]}
- step: A downgrade to 1
  UpdateFeatures 1: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 1, upgradeType: 2}]}
- step: A higher level as a downgrade
  UpdateFeatures 1-2: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 2, upgradeType: 2}]}
- step: New producers at level 1
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 600000}
  keep: {d$v: producerId}
- step: They open transactions at level 1
  AddPartitionsToTxn all: {v3AndBelowTransactionalId: d$v, v3AndBelowProducerId: $d$v, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}], transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
- step: A wrong producer id aborts nothing at level 1
  InitProducerId 3-5: {transactionalId: d$v, transactionTimeoutMs: 600000, producerId: 999, producerEpoch: 0}
- step: Their successors must wait for the abort at level 1
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 500000}
- step: The aborts complete at level 1
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: The aborts have raised the epoch at level 1
  DescribeTransactions 0: {transactionalIds: [d0, d5]}
- step: The partition knows that epoch at level 1
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: The fenced producers commit at level 1
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: true}
- step: They abort at level 1
  EndTxn all: {transactionalId: d$v, producerId: $d$v, producerEpoch: 0, committed: false}
- step: The successors get their epoch at level 1
  InitProducerId 0-5: {transactionalId: d$v, transactionTimeoutMs: 500000}
- step: Their ids are empty at level 1
  DescribeTransactions 0: {transactionalIds: [d0, d5]}
- step: The successors open transactions at level 1
  AddPartitionsToTxn 3-5: {v3AndBelowTransactionalId: d$v, v3AndBelowProducerId: $d$v, v3AndBelowProducerEpoch: 2, v3AndBelowTopics: [{name: t, partitions: [1]}], transactions: [{transactionalId: d$v, producerId: $d$v, producerEpoch: 2, topics: [{name: t, partitions: [1]}]}]}
- step: Two raise their own epoch meanwhile at level 1
  InitProducerId 3-4: {transactionalId: d$v, transactionTimeoutMs: 600000, producerId: $d$v, producerEpoch: 2}
- step: The third is interrupted by the fenced producer at level 1
  InitProducerId 5: {transactionalId: d5, transactionTimeoutMs: 600000, producerId: $d5, producerEpoch: 0}
- step: These aborts complete too at level 1
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: All three ask with their last epoch at level 1
  InitProducerId 3-5: {transactionalId: d$v, transactionTimeoutMs: 600000, producerId: $d$v, producerEpoch: 2}
- step: Where they end up at level 1
  DescribeTransactions 0: {transactionalIds: [d3, d4, d5]}
- step: A producer of the newer protocol at level 1
  InitProducerId 5: {transactionalId: e, transactionTimeoutMs: 600000}
  keep: {e: producerId}
- step: It writes without adding the partition
  Produce 11-13: {transactionalId: e, acks: -1, timeoutMs: 10000, topicData: [{name: t, topicId: $t, partitionData: [{index: 2, records: {records: [a], producer: [$e, 0, 0], attributes: 16}}]}]}
- step: It commits with the newest version
  EndTxn 5: {transactionalId: e, producerId: $e, producerEpoch: 0, committed: true}
- step: The commit completes
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: Its state at level 1
  DescribeTransactions 0: {transactionalIds: [e]}
- step: A downgrade to 0
  UpdateFeatures 2: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 0, upgradeType: 2}]}
- step: A producer of the older protocol at level 0
  InitProducerId 5: {transactionalId: f, transactionTimeoutMs: 600000}
  keep: {f: producerId}
- step: It adds a partition at level 0
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: f, v3AndBelowProducerId: $f, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [2]}]}
- step: It writes at level 0
  Produce 11: {transactionalId: f, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 2, records: {records: [a], producer: [$f, 0, 0], attributes: 16}}]}]}
- step: It commits at level 0
  EndTxn 4: {transactionalId: f, producerId: $f, producerEpoch: 0, committed: true}
- step: The commit completes at level 0
  DescribeTransactions 0: {transactionalIds: [f]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: An upgrade to 2
  UpdateFeatures all: {featureUpdates: [{feature: transaction.version, maxVersionLevel: 2}]}
- step: The producer of the newer protocol writes at level 2
  Produce 12: {transactionalId: e, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 2, records: {records: [a], producer: [$e, 1, 0], attributes: 16}}]}]}
- step: It commits at level 2
  EndTxn 5: {transactionalId: e, producerId: $e, producerEpoch: 1, committed: true}
- step: That commit completes too
  DescribeTransactions 0: {transactionalIds: [e]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: It asks for an epoch with the one from before the commit
  InitProducerId 5: {transactionalId: e, transactionTimeoutMs: 600000, producerId: $e, producerEpoch: 1}
- step: Its state after that
  DescribeTransactions 0: {transactionalIds: [e]}
