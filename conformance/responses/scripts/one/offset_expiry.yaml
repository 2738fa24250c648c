# Which committed offsets expire, and when (KIP-211, KIP-496).
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}

- step: Offsets without a member
  OffsetCommit 9: {groupId: simple, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Offsets with a retention of their own
  OffsetCommit 4: {groupId: brief, retentionTimeMs: 3000, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Offsets with a longer one
  OffsetCommit 4: {groupId: lasting, retentionTimeMs: 600000, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A member of stable
  JoinGroup 3: {groupId: stable, sessionTimeoutMs: 600000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {a: memberId}
- step: Its assignment in stable
  SyncGroup 4: {groupId: stable, memberId: $a, generationId: 1, assignments: [{memberId: $a, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0]}]}}}]}
- step: Its offsets in stable
  OffsetCommit 9: {groupId: stable, memberId: $a, generationIdOrMemberEpoch: 1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A member of left
  JoinGroup 3: {groupId: left, sessionTimeoutMs: 600000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {b: memberId}
- step: Its assignment in left
  SyncGroup 4: {groupId: left, memberId: $b, generationId: 1, assignments: [{memberId: $b, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0]}]}}}]}
- step: Its offsets in left
  OffsetCommit 9: {groupId: left, memberId: $b, generationIdOrMemberEpoch: 1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A member of other
  JoinGroup 3: {groupId: other, sessionTimeoutMs: 600000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {c: memberId}
- step: Its assignment in other
  SyncGroup 4: {groupId: other, memberId: $c, generationId: 1, assignments: [{memberId: $c, assignment: x}]}
- step: Its offsets in other
  OffsetCommit 9: {groupId: other, memberId: $c, generationIdOrMemberEpoch: 1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A member of the newer protocol
  ConsumerGroupHeartbeat 1: {groupId: newer, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: Its offsets
  OffsetCommit 9: {groupId: newer, memberId: a, generationIdOrMemberEpoch: 2, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Offsets that a transaction will change
  OffsetCommit 9: {groupId: pending, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [a]}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A producer
  InitProducerId 5: {transactionalId: x, transactionTimeoutMs: 600000}
  keep: {producer: producerId}
- step: Its transaction stays open
  TxnOffsetCommit 5: {transactionalId: x, groupId: pending, producerId: $producer, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- wait: 1000
- step: Nothing has expired
  OffsetFetch 8: {groups: [{groupId: simple, topics: null}, {groupId: brief, topics: null}, {groupId: lasting, topics: null}, {groupId: stable, topics: null}, {groupId: left, topics: null}, {groupId: other, topics: null}, {groupId: newer, topics: null}, {groupId: pending, topics: null}]}
- wait: 9000
- step: A member leaves
  LeaveGroup 4: {groupId: left, members: [{memberId: $b}]}
- step: One offset is committed again
  OffsetCommit 9: {groupId: simple, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Only the brief one has expired
  OffsetFetch 8: {groups: [{groupId: simple, topics: null}, {groupId: brief, topics: null}, {groupId: lasting, topics: null}, {groupId: stable, topics: null}, {groupId: left, topics: null}, {groupId: other, topics: null}, {groupId: newer, topics: null}, {groupId: pending, topics: null}]}
- wait: 55000
- step: A minute after the commits
  OffsetFetch 8: {groups: [{groupId: simple, topics: null}, {groupId: brief, topics: null}, {groupId: lasting, topics: null}, {groupId: stable, topics: null}, {groupId: left, topics: null}, {groupId: other, topics: null}, {groupId: newer, topics: null}, {groupId: pending, topics: null}]}
- step: The groups at that time
  ListGroups 5: {}
- wait: 10000
- step: A minute after the member has left
  OffsetFetch 8: {groups: [{groupId: simple, topics: null}, {groupId: brief, topics: null}, {groupId: lasting, topics: null}, {groupId: stable, topics: null}, {groupId: left, topics: null}, {groupId: other, topics: null}, {groupId: newer, topics: null}, {groupId: pending, topics: null}]}
- step: The groups that are left
  ListGroups 5: {}
