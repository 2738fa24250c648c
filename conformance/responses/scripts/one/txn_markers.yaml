# WriteTxnMarkers, as coordinators send it and as kafka-transactions.sh does to abort a transaction (KIP-664).
- step: A topic whose segments do not roll between old records and new markers
  CreateTopics 4: {topics: [{name: t, numPartitions: 4, replicationFactor: 1, configs: [{name: segment.ms, value: "9000000000000"}]}], timeoutMs: 10000}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: It has loaded all its partitions
  DescribeTransactions 0: {transactionalIds: [x, y, z]}
  until: {transactionStates.0.errorCode: 105, transactionStates.1.errorCode: 105, transactionStates.2.errorCode: 105}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded its partitions too
  OffsetFetch 9: {groups: [{groupId: x, topics: null}, {groupId: y, topics: null}, {groupId: z, topics: null}]}
- step: The id of the topic
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.0.topicId}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A producer
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
- step: It moves to epoch 1
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
- step: Another producer
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
  keep: {b: producerId}
- step: No markers
  WriteTxnMarkers 1: {markers: []}
- step: A marker without topics
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 0, topics: []}]}
- step: A marker without partitions
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: []}]}]}
- step: Unknown topics and partitions
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [4, -1]}, {name: nothing, partitionIndexes: [0]}]}]}
- step: A transaction in two partitions
  Produce 12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}, {index: 1, records: {records: [a], producer: [$a, 1, 0], attributes: 16}}]}]}
- step: A marker of an earlier epoch
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: A marker of another producer
  WriteTxnMarkers 1: {markers: [{producerId: $b, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: The transaction is still open
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
- step: An abort in the same epoch
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 5, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: It has ended the transaction in one partition
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0, 1]}]}
- step: The coordinator does not know
  DescribeTransactions 0: {transactionalIds: [a]}
- step: The marker is repeated
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 5, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: It is repeated with the other outcome
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: true, coordinatorEpoch: 5, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: An earlier coordinator
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 4, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: No coordinator epoch
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: -1, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: An earlier coordinator with a later epoch
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 2, transactionResult: false, coordinatorEpoch: 4, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: An earlier coordinator with an earlier epoch
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 4, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: One partition refuses a commit, one accepts it, and one is unknown
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 3, transactionResult: true, coordinatorEpoch: -1, topics: [{name: t, partitionIndexes: [0, 1, 4]}]}]}
- step: What was written
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: What the partitions know
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0, 1]}]}
- step: A record below the epoch of the marker
  Produce 11-12: {transactionalId: a, acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [a], producer: [$a, 1, 1], attributes: 16}}]}]}
- step: Several markers, two of them for one producer
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: true, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [2]}]}, {producerId: $b, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [2]}]}, {producerId: $a, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [3]}]}]}
- step: The highest epoch
  WriteTxnMarkers 1: {markers: [{producerId: $b, producerEpoch: 32767, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [3]}]}]}
- step: A negative epoch
  WriteTxnMarkers 1: {markers: [{producerId: 999, producerEpoch: -1, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [3]}]}]}
- step: No producer id
  WriteTxnMarkers 1: {markers: [{producerId: -1, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: t, partitionIndexes: [3]}]}]}
- step: What these markers wrote
  Fetch 12: {isolationLevel: 1, topics: [{topic: t, partitions: [{partition: 2, fetchOffset: 0, partitionMaxBytes: 10000}, {partition: 3, fetchOffset: 0, partitionMaxBytes: 10000}]}]}

# Markers in the topic of offsets. Group g is in partition 1.
- step: An offset is pending
  TxnOffsetCommit 5: {transactionalId: a, producerId: $a, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The partition has an open transaction
  DescribeProducers 0: {topics: [{name: __consumer_offsets, partitionIndexes: [1]}]}
- step: A marker of an earlier epoch for the offset
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 0, transactionResult: true, coordinatorEpoch: 0, topics: [{name: __consumer_offsets, partitionIndexes: [1]}]}]}
- step: Markers in other partitions
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: true, coordinatorEpoch: 0, topics: [{name: __consumer_offsets, partitionIndexes: [0, 3]}]}]}
- step: The offset is still pending
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: A commit marker
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: true, coordinatorEpoch: 5, topics: [{name: __consumer_offsets, partitionIndexes: [1]}]}]}
- step: The offset counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: Another offset is pending
  TxnOffsetCommit 5: {transactionalId: a, producerId: $a, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: A marker of an earlier coordinator for the offset
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 1, transactionResult: true, coordinatorEpoch: 4, topics: [{name: __consumer_offsets, partitionIndexes: [1]}]}]}
- step: The second offset is still pending
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: An abort marker
  WriteTxnMarkers 1: {markers: [{producerId: $a, producerEpoch: 2, transactionResult: false, coordinatorEpoch: 5, topics: [{name: __consumer_offsets, partitionIndexes: [1]}]}]}
- step: The first offset remains
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: An offset below the epoch of the marker
  TxnOffsetCommit 0-5: {transactionalId: a, producerId: $a, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 7}]}]}
- step: The partition has no open transaction
  DescribeProducers 0: {topics: [{name: __consumer_offsets, partitionIndexes: [1]}]}

# Version 2 names the protocol of the transaction (KIP-1228).
- step: A topic for version 2
  CreateTopics 4: {topics: [{name: v, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: A producer for version 2
  InitProducerId 5: {transactionalId: late, transactionTimeoutMs: 600000}
  keep: {late: producerId}
- step: It writes to both partitions
  Produce 12: {transactionalId: late, acks: -1, timeoutMs: 10000, topicData: [{name: v, partitionData: [{index: 0, records: {records: [a], producer: [$late, 0, 0], attributes: 16}}, {index: 1, records: {records: [a], producer: [$late, 0, 0], attributes: 16}}]}]}
- step: The older protocol ends a transaction in its own epoch
  WriteTxnMarkers 2: {markers: [{producerId: $late, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, transactionVersion: 1, topics: [{name: v, partitionIndexes: [1]}]}]}
- step: The newer one does not
  WriteTxnMarkers 2: {markers: [{producerId: $late, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, transactionVersion: 2, topics: [{name: v, partitionIndexes: [0]}]}]}
- step: Nor does a later one
  WriteTxnMarkers 2: {markers: [{producerId: $late, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, transactionVersion: 3, topics: [{name: v, partitionIndexes: [0]}]}]}
- step: It does in the next epoch
  WriteTxnMarkers 2: {markers: [{producerId: $late, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 0, transactionVersion: 2, topics: [{name: v, partitionIndexes: [0]}]}]}
- step: That marker may be repeated
  WriteTxnMarkers 2: {markers: [{producerId: $late, producerEpoch: 1, transactionResult: false, coordinatorEpoch: 0, transactionVersion: 2, topics: [{name: v, partitionIndexes: [0]}]}]}
- step: Both have ended
  DescribeProducers 0: {topics: [{name: v, partitionIndexes: [0, 1]}]}
