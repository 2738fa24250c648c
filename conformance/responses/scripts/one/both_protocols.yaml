# Members of both protocols in one group (KIP-848): it is upgraded when the first newer one joins, and back when the last one leaves.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: A classic member joins
  JoinGroup 5-9: {groupId: g$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {m$v: memberId}
- step: It gets both partitions
  SyncGroup 5: {groupId: g5, memberId: $m5, generationId: 1, protocolType: consumer, protocolName: range, assignments: [{memberId: $m5, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0, 1]}]}}}]}
- step: A newer member joins, and the group is one of its kind
  ConsumerGroupHeartbeat 1: {groupId: g5, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: Both are described
  ConsumerGroupDescribe all: {groupIds: [g5]}
- step: The older one is told to join again
  Heartbeat all: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 1}
- step: It joins again, and keeps what it may keep
  JoinGroup 5-9: {groupId: g5, memberId: $m5, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: Another type of protocol is refused
  JoinGroup all: {groupId: g5, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: connect, protocols: [{name: range, metadata: m}]}
- step: So is another protocol
  JoinGroup all: {groupId: g5, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: other, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: And metadata that cannot be read
  JoinGroup all: {groupId: g5, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: "hex:00"}]}
- step: A stranger is unknown
  JoinGroup all: {groupId: g5, memberId: stranger, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: Its heartbeat as well
  Heartbeat all: {groupId: g5, memberId: stranger, generationId: 2}
- step: It asks for its assignment
  SyncGroup all: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 2, protocolType: consumer, protocolName: range}
- step: In another generation it does not get it
  SyncGroup all: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 1, protocolType: consumer, protocolName: range}
- step: Another protocol does not fit
  SyncGroup 5: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 2, protocolType: consumer, protocolName: other}
- step: It lives
  Heartbeat all: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 2}
- step: It commits as ever
  OffsetCommit 2-9: {groupId: g5, memberId: $m5, generationIdOrMemberEpoch: 2, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: In another generation it is refused
  OffsetCommit 2-9: {groupId: g5, memberId: $m5, generationIdOrMemberEpoch: 9, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The newer member has the rest
  ConsumerGroupHeartbeat all: {groupId: g5, memberId: new, memberEpoch: 2, topicPartitions: []}
- step: The group is no classic one
  DescribeGroups all: {groups: [g5]}
- step: The newer one leaves, and the group is classic again
  ConsumerGroupHeartbeat 1: {groupId: g5, memberId: new, memberEpoch: -1}
- step: It is described as such
  ConsumerGroupDescribe all: {groupIds: [g5]}
- step: Its member is to join again
  Heartbeat all: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 2}
- step: A group that is not made of consumers stays as it is
  JoinGroup 5: {groupId: connect, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: connect, protocols: [{name: p, metadata: m}]}
- step: No newer member can join it
  ConsumerGroupHeartbeat all: {groupId: connect, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: Nor stay in it
  ConsumerGroupHeartbeat all: {groupId: connect, memberId: new, memberEpoch: 1}
- step: A group of the newer protocol loses its only member
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: It leaves
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: new, memberEpoch: -1}
- step: A classic member makes it a classic group
  JoinGroup 5: {groupId: h, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: An empty classic group
  OffsetCommit 9: {groupId: e, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: The first newer member makes it a newer group
  ConsumerGroupHeartbeat 1: {groupId: e, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: It keeps its offsets
  OffsetFetch 9: {groups: [{groupId: e, memberId: new, memberEpoch: 2, topics: null}]}
- step: What there is in the end
  ListGroups 5: {}
