# OffsetCommit 10, OffsetFetch 10 and TxnOffsetCommit 6 name topics by their ids (KIP-848, KIP-1319).
- step: Topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded its partitions
  OffsetFetch 9: {groups: [{groupId: x, topics: null}, {groupId: y, topics: null}, {groupId: z, topics: null}]}
- step: A commit
  OffsetCommit 10: {groupId: g, topics: [{topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 5}, {partitionIndex: 1, committedOffset: 5}]}, {topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Nothing to commit
  OffsetCommit 10: {groupId: g, topics: []}
- step: Only unknown ids
  OffsetCommit 10: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, committedOffset: 6}]}, {topicId: AAAAAAAAAAAAAAAAAAAACA, partitions: [{partitionIndex: 0, committedOffset: 6}, {partitionIndex: 1, committedOffset: 6}]}, {topicId: AAAAAAAAAAAAAAAAAAAAAA, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: Known and unknown ones
  OffsetCommit 10: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, committedOffset: 7}]}, {topicId: $t, partitions: [{partitionIndex: 1, committedOffset: 7}, {partitionIndex: 2, committedOffset: 7}]}]}
- step: A stranger commits
  OffsetCommit 10: {groupId: g, memberId: m, generationIdOrMemberEpoch: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, committedOffset: 8}]}, {topicId: $t, partitions: [{partitionIndex: 1, committedOffset: 8}]}]}
- step: Some offsets
  OffsetFetch 10: {groups: [{groupId: g, topics: [{topicId: $t, partitionIndexes: [0, 1, 2]}]}]}
- step: All offsets
  OffsetFetch 10: {groups: [{groupId: g, topics: null}]}
- step: They have names too
  OffsetFetch 9: {groups: [{groupId: g, topics: null}]}
- step: Offsets of unknown ids
  OffsetFetch 10: {groups: [{groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionIndexes: [0]}, {topicId: $u, partitionIndexes: [0]}, {topicId: AAAAAAAAAAAAAAAAAAAACA, partitionIndexes: [0, 1]}, {topicId: AAAAAAAAAAAAAAAAAAAAAA, partitionIndexes: [0]}]}]}
- step: Those of an unknown group
  OffsetFetch 10: {groups: [{groupId: none, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionIndexes: [0]}, {topicId: $u, partitionIndexes: [0]}]}]}
- step: A member of another group
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: An error of the group replaces those of its topics
  OffsetFetch 10: {groups: [{groupId: h, memberId: a, memberEpoch: 9, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionIndexes: [0]}, {topicId: $t, partitionIndexes: [0]}]}]}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A producer
  InitProducerId 5: {transactionalId: a, transactionTimeoutMs: 600000}
  keep: {a: producerId}
- step: Only an unknown id in a transaction
  TxnOffsetCommit 6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- step: Known and unknown ones in a transaction
  TxnOffsetCommit 6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, committedOffset: 10}]}, {topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 10}, {partitionIndex: 2, committedOffset: 10}]}, {topicId: AAAAAAAAAAAAAAAAAAAAAA, partitions: [{partitionIndex: 0, committedOffset: 10}]}]}
- step: A wrong epoch
  TxnOffsetCommit 6: {transactionalId: a, producerId: $a, producerEpoch: 7, groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitions: [{partitionIndex: 0, committedOffset: 11}]}, {topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 11}]}]}
- step: The offset is pending
  OffsetFetch 10: {requireStable: true, groups: [{groupId: g, topics: [{topicId: $t, partitionIndexes: [0, 1]}]}]}
- step: The transaction commits
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
- step: Its offset counts
  OffsetFetch 10: {requireStable: true, groups: [{groupId: g, topics: [{topicId: $t, partitionIndexes: [0]}]}]}
  until: {groups.0.topics.0.partitions.0.committedOffset: 10}
- step: A topic is deleted
  DeleteTopics 5: {topicNames: [u], timeoutMs: 10000}
- step: It is created again
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Its new id
  Metadata 12: {topics: [{name: u}]}
  keep: {new: topics.name=u.topicId}
- step: A commit for the old one
  OffsetCommit 10: {groupId: g, topics: [{topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 12}]}]}
- step: Neither has an offset
  OffsetFetch 10: {groups: [{groupId: g, topics: [{topicId: $u, partitionIndexes: [0]}, {topicId: $new, partitionIndexes: [0]}]}]}
