# A partition moves between a classic member and a newer one, in a group of the consumer protocol.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}

- step: A newer member has the partition
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A classic member asks for an id
  JoinGroup 5: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
  keep: {a: memberId}
- step: It joins for another topic
  JoinGroup 5: {groupId: g, memberId: $a, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
- step: It gets that one
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 3}
- step: It need not join again
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 3}
- step: The newer member has no classic heartbeat
  Heartbeat 4: {groupId: g, memberId: new, generationId: 2}
- step: Nor a classic assignment
  SyncGroup 4: {groupId: g, memberId: new, generationId: 2}
- step: The newer member wants the other topic
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: new, memberEpoch: 2, subscribedTopicNames: [u], topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: The classic one must join again
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 3}
- step: It gets no assignment before that
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 3}
- step: It wants the first topic, and still has the other
  JoinGroup 5: {groupId: g, memberId: $a, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t], ownedPartitions: [{topic: u, partitions: [0]}]}}}]}
- step: It is told to give that up
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 3}
- step: And to join again afterwards
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 3}
- step: It has given it up
  JoinGroup 5: {groupId: g, memberId: $a, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: The first partition is not free yet
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 5}
- step: So there is no reason to join
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 5}
- step: Both are on their way
  ConsumerGroupDescribe 1: {groupIds: [g]}
- step: The newer member gives it up
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: new, memberEpoch: 2, topicPartitions: []}
- step: Now there is a reason
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 5}
- step: It joins for the partition
  JoinGroup 5: {groupId: g, memberId: $a, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: It gets it
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 5}
- step: All is settled
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 5}
- step: Both have arrived
  ConsumerGroupDescribe 1: {groupIds: [g]}
- step: The classic member leaves
  LeaveGroup 4: {groupId: g, members: [{memberId: $a}]}
- step: It cannot leave twice
  LeaveGroup 4: {groupId: g, members: [{memberId: $a}]}
- step: The newer one is alone
  ConsumerGroupDescribe 1: {groupIds: [g]}

- step: A newer member of another group
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A static classic member joins it
  JoinGroup 5: {groupId: h, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
  keep: {b: memberId}
- step: It returns with another id
  JoinGroup 5: {groupId: h, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
  keep: {c: memberId}
- step: It has its partition
  SyncGroup 4: {groupId: h, memberId: $c, groupInstanceId: i, generationId: 3}
- step: The old id is fenced
  Heartbeat 4: {groupId: h, memberId: $b, groupInstanceId: i, generationId: 3}
- step: It gets no assignment
  SyncGroup 4: {groupId: h, memberId: $b, groupInstanceId: i, generationId: 3}
- step: It cannot join
  JoinGroup 5: {groupId: h, memberId: $b, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
- step: Another instance is unknown
  JoinGroup 5: {groupId: h, memberId: $c, groupInstanceId: other, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
- step: The instance returns with the newer protocol
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: newer, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], instanceId: i, topicPartitions: []}
- step: It has taken over
  ConsumerGroupDescribe 1: {groupIds: [h]}

- step: A classic group with a custom assignor
  JoinGroup 3: {groupId: custom, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {d: memberId}
- step: Its assignment has data
  SyncGroup 4: {groupId: custom, memberId: $d, generationId: 1, assignments: [{memberId: $d, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0]}], userData: x}}}]}
- step: It cannot be upgraded
  ConsumerGroupHeartbeat 1: {groupId: custom, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}

- step: A newer member of a third group
  ConsumerGroupHeartbeat 1: {groupId: back, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], topicPartitions: []}
- step: A classic member with a partition
  JoinGroup 3: {groupId: back, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {e: memberId}
- step: It has the partition
  SyncGroup 4: {groupId: back, memberId: $e, generationId: 3}
- step: The newer member leaves
  ConsumerGroupHeartbeat 1: {groupId: back, memberId: new, memberEpoch: -1}
- step: The group is classic, and rebalances
  DescribeGroups 5: {groups: [back]}
- step: Its member joins again
  JoinGroup 3: {groupId: back, memberId: $e, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t], ownedPartitions: [{topic: t, partitions: [0]}]}}}]}
- step: It assigns for itself
  SyncGroup 4: {groupId: back, memberId: $e, generationId: 4, assignments: [{memberId: $e, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0]}]}}}]}

- step: A member with a pattern
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "t", topicPartitions: []}
- step: The pattern is resolved
  ConsumerGroupDescribe 1: {groupIds: [p]}
  until: {groups.0.groupState: Assigning}
- step: It gets the topic
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: a, memberEpoch: 1}
- step: A member with the same pattern
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: b, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "t", topicPartitions: []}
- step: The second leaves
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: b, memberEpoch: -1}
- step: The first keeps the topic
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: a, memberEpoch: 2, topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: It drops its pattern
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: a, memberEpoch: 4, subscribedTopicRegex: "", subscribedTopicNames: [u], topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: It leaves too
  ConsumerGroupHeartbeat 1: {groupId: p, memberId: a, memberEpoch: -1}
- step: The empty group is deleted
  DeleteGroups 2: {groupsNames: [p]}
- step: What there is in the end
  ListGroups 5: {}
