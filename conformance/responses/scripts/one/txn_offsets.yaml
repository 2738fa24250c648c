# Offsets in transactions. Up to version 4 of TxnOffsetCommit the producer adds the group; version 5 does it itself.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}], timeoutMs: 10000}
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
- step: Producers
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
  keep: {a$v: producerId}
- step: They move to epoch 1
  InitProducerId 0-5: {transactionalId: a$v, transactionTimeoutMs: 600000}
- step: An offset with an empty transactional id
  TxnOffsetCommit 0-5: {transactionalId: "", producerId: $a$v, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: An offset with an unknown transactional id
  TxnOffsetCommit 0-5: {transactionalId: nobody, producerId: $a$v, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: An offset with another producer id
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: 999, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: An offset with no producer id
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: -1, producerEpoch: -1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: An offset with an earlier epoch
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: An offset with a later epoch
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 2, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: No topics
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g, topics: []}
- step: Only unknown partitions
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 3, committedOffset: 5}, {partitionIndex: -1, committedOffset: 5}]}, {name: nothing, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: None of this has opened a transaction
  DescribeTransactions 0: {transactionalIds: [a4, a5]}
- step: Nor has it created a group
  ListGroups 5: {}
- step: The group was not added
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Version 5 has added it
  DescribeTransactions 0: {transactionalIds: [a4, a5]}
- step: The others add it
  AddOffsetsToTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g$v}
- step: An offset with leader epoch and metadata
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 6, committedLeaderEpoch: 3, committedMetadata: note}]}]}
- step: A negative offset, beside unknown partitions
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 1, committedOffset: -5, committedMetadata: null}, {partitionIndex: 3, committedOffset: -5, committedMetadata: null}]}, {name: nothing, partitions: [{partitionIndex: 0, committedOffset: -5, committedMetadata: null}]}]}
- step: Too much metadata
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 2, committedOffset: 7, committedMetadata: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}]}]}
- step: An earlier epoch during the transaction
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 0, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A later epoch during the transaction
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 2, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The groups exist
  ListGroups 5: {}
- step: Pending offsets are not returned
  OffsetFetch 1-9: {groupId: g5, topics: [{name: t, partitionIndexes: [0, 2]}], groups: [{groupId: g5, topics: [{name: t, partitionIndexes: [0, 2]}]}]}
- step: They are unstable
  OffsetFetch 7-9: {requireStable: true, groupId: g5, topics: [{name: t, partitionIndexes: [0, 2]}], groups: [{groupId: g5, topics: [{name: t, partitionIndexes: [0, 2]}]}]}
- step: They are missing from the list of all offsets
  OffsetFetch 7-9: {requireStable: true, groupId: g5, topics: null, groups: [{groupId: g5, topics: null}]}
- step: The transactions commit
  EndTxn all: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, committed: true}
- step: The commits complete
  ListTransactions 0: {stateFilters: [PrepareCommit, PrepareAbort]}
  until: {transactionStates: []}
- step: The offsets count
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g0, topics: null}, {groupId: g1, topics: null}, {groupId: g2, topics: null}, {groupId: g3, topics: null}, {groupId: g4, topics: null}, {groupId: g5, topics: null}]}
- step: A late offset
  TxnOffsetCommit 0-5: {transactionalId: a$v, producerId: $a$v, producerEpoch: 1, groupId: g$v, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}

# Pending offsets beside committed ones.
- step: Producer b
  InitProducerId 5: {transactionalId: b, transactionTimeoutMs: 600000}
  keep: {b: producerId}
- step: Producer c
  InitProducerId 5: {transactionalId: c, transactionTimeoutMs: 600000}
  keep: {c: producerId}
- step: Two plain offsets
  OffsetCommit 9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 1}, {partitionIndex: 1, committedOffset: 1}]}]}
- step: One gets a pending successor
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 2}]}]}
- step: The earlier offset is returned
  OffsetFetch 1-9: {groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}]}]}
- step: Unless it must be stable
  OffsetFetch 7-9: {requireStable: true, groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}]}]}
- step: The same holds for the list of all offsets
  OffsetFetch 7-9: {requireStable: true, groupId: g, topics: null, groups: [{groupId: g, topics: null}]}
- step: The first transaction is aborted
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 0, committed: false}
- step: The first transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The earlier offset is stable again
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: Two pending offsets
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 1, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 3}, {partitionIndex: 1, committedOffset: 3}]}]}
- step: A plain commit overtakes one
  OffsetCommit 9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 4}]}]}
- step: That one is unstable all the same
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: The second transaction is committed
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 1, committed: true}
- step: The second transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The offset that was written last counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}]}]}
- step: Producer c writes an offset
  TxnOffsetCommit 5: {transactionalId: c, producerId: $c, producerEpoch: 0, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Producer b writes a later one
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 2, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: The third transaction is committed
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 2, committed: true}
- step: The third transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The offset of c keeps the partition unstable
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: Producer c commits
  EndTxn 5: {transactionalId: c, producerId: $c, producerEpoch: 0, committed: true}
- step: Its commit completes
  DescribeTransactions 0: {transactionalIds: [c]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The order of the offsets counts, not that of the markers
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}

# Deleting what is pending.
- step: Three pending offsets
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 3, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 7}, {partitionIndex: 1, committedOffset: 7}, {partitionIndex: 2, committedOffset: 7}]}]}
- step: Two are deleted, of which one had no earlier offset
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}, {partitionIndex: 2}]}]}
- step: Only the third is unstable
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1, 2]}]}]}
- step: The fourth transaction is committed
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 3, committed: true}
- step: The fourth transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The deleted offsets stay deleted
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1, 2]}]}]}
- step: Pending offsets in a group with offsets
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 4, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 8}, {partitionIndex: 1, committedOffset: 8}]}]}
- step: A pending offset in a new group
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 4, groupId: h, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 8}]}]}
- step: Both groups are deleted
  DeleteGroups 2: {groupsNames: [g, h]}
- step: Nothing is unstable
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}]}]}
- step: The fifth transaction is committed
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 4, committed: true}
- step: The fifth transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The first group has no offsets
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1]}]}]}
- step: Nor has the second
  OffsetFetch 9: {requireStable: true, groups: [{groupId: h, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: Both groups stay deleted
  DescribeGroups 6: {groups: [g, h]}
- step: Another topic
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: It has a leader
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Pending offsets of both topics
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 5, groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 9}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- step: The other topic is deleted
  DeleteTopics 5: {topicNames: [u], timeoutMs: 10000}
- step: Its pending offset goes with it
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: u, partitionIndexes: [0]}]}]}
  until: {groups.0.topics.0.partitions.0.errorCode: 0}
- step: The sixth transaction is committed
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 5, committed: true}
- step: The sixth transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: Only the offset of the first topic counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: null}]}
- step: An offset of the empty group
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 6, groupId: "", topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The only offset of a group
  TxnOffsetCommit 5: {transactionalId: b, producerId: $b, producerEpoch: 6, groupId: i, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The seventh transaction is aborted
  EndTxn 5: {transactionalId: b, producerId: $b, producerEpoch: 6, committed: false}
- step: The seventh transaction completes
  DescribeTransactions 0: {transactionalIds: [b]}
  until: {transactionStates.0.transactionState: CompleteAbort}
- step: The group outlives its aborted offset
  DescribeGroups 6: {groups: [i]}
