# TxnOffsetCommit names the member that read the input, so that its group can fence it (KIP-447).
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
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
- step: It adds group g
  AddOffsetsToTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g}
- step: It adds group h
  AddOffsetsToTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h}
- step: It adds group i
  AddOffsetsToTxn 4: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: i}
- step: A generation of an unknown group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: i, memberId: m, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: A member of an unknown group, without a generation
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: i, memberId: m, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 2}]}]}
- step: A generation of a group without members
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: i, memberId: m, generationIdOrMemberEpoch: 0, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 3}]}]}

# The classic protocol.
- step: A static member joins
  JoinGroup 5: {groupId: g, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {member: memberId}
- step: It commits before it has its assignment
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 4}]}]}
- step: It gets its assignment
  SyncGroup 3: {groupId: g, memberId: $member, generationId: 1, assignments: [{memberId: $member, assignment: a}]}
- step: The member, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The member with its instance, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 1, groupInstanceId: i, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: An earlier generation, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 0, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 7}]}]}
- step: A later generation, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 9, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 8}]}]}
- step: The member without a generation, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- step: A generation without a member, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 10}]}]}
- step: An unknown member, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: stranger, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 11}]}]}
- step: Another member with the instance, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: stranger, generationIdOrMemberEpoch: 1, groupInstanceId: i, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 12}]}]}
- step: The member with an unknown instance, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 1, groupInstanceId: j, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 13}]}]}
- step: Only an instance, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, groupInstanceId: i, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 14}]}]}
- step: Only a generation below -1, in a classic group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, generationIdOrMemberEpoch: -2, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 15}]}]}
- step: No member at all, in a classic group
  TxnOffsetCommit all: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 16}]}]}
- step: A second member joins
  JoinGroup 5: {groupId: g, groupInstanceId: k, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  on: second
  later: true
- step: The group rebalances
  Heartbeat 4: {groupId: g, memberId: $member, generationId: 1}
  until: {errorCode: 27}
- step: The first member commits during the rebalance
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 17}]}]}
- step: It leaves
  LeaveGroup 2: {groupId: g, memberId: $member}
- collect: second
- step: It commits after it has left
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: g, memberId: $member, generationIdOrMemberEpoch: 1, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 18}]}]}

# The consumer protocol (KIP-848), where the generation is the member epoch.
- step: A consumer joins
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: m, memberEpoch: 0, instanceId: i, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
  keep: {epoch: memberEpoch}
- step: The member, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, generationIdOrMemberEpoch: $epoch, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 19}]}]}
- step: The member with its instance, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, generationIdOrMemberEpoch: $epoch, groupInstanceId: i, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 20}]}]}
- step: An earlier generation, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, generationIdOrMemberEpoch: 0, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 21}]}]}
- step: A later generation, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, generationIdOrMemberEpoch: 9, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 22}]}]}
- step: The member without a generation, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 23}]}]}
- step: A generation without a member, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, generationIdOrMemberEpoch: $epoch, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 24}]}]}
- step: An unknown member, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: stranger, generationIdOrMemberEpoch: $epoch, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 25}]}]}
- step: Another member with the instance, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: stranger, generationIdOrMemberEpoch: $epoch, groupInstanceId: i, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 26}]}]}
- step: The member with an unknown instance, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, generationIdOrMemberEpoch: $epoch, groupInstanceId: j, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 27}]}]}
- step: Only an instance, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, groupInstanceId: i, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 28}]}]}
- step: Only a generation below -1, in a consumer group
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, generationIdOrMemberEpoch: -2, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 29}]}]}
- step: No member at all, in a consumer group
  TxnOffsetCommit all: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 30}]}]}
- step: The consumer finds its offset unstable
  OffsetFetch 9: {requireStable: true, groups: [{groupId: h, memberId: m, memberEpoch: $epoch, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: A classic member joins the consumer group
  JoinGroup 5: {groupId: h, groupInstanceId: k, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {classic: memberId, generation: generationId}
- step: The classic member commits
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: $classic, generationIdOrMemberEpoch: $generation, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 31}]}]}
- step: It commits with an earlier generation
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: $classic, generationIdOrMemberEpoch: 0, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 32}]}]}
- step: The consumer leaves
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: m, memberEpoch: -1}
- step: The consumer commits after it has left
  TxnOffsetCommit 3-6: {transactionalId: a, producerId: $a, producerEpoch: 0, groupId: h, memberId: m, generationIdOrMemberEpoch: $epoch, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 33}]}]}
- step: The transaction commits
  EndTxn 5: {transactionalId: a, producerId: $a, producerEpoch: 0, committed: true}
- step: The commit completes
  DescribeTransactions 0: {transactionalIds: [a]}
  until: {transactionStates.0.transactionState: CompleteCommit}
- step: The last accepted offset of g counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: The last accepted offset of h counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: h, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: The last accepted offset of i counts
  OffsetFetch 9: {requireStable: true, groups: [{groupId: i, topics: [{name: t, partitionIndexes: [0]}]}]}
