# Groups that are full (KIP-389), and assignors that are named by their class.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}

- step: A classic member
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 30000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {d: memberId}
- step: A second one
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 5000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t, u]}}}]}
  on: e
  later: true
  keep: {e: memberId}
- step: The leader learns of that
  Heartbeat 4: {groupId: h, memberId: $d, generationId: 1}
  until: {errorCode: 27}
- step: The leader joins again
  JoinGroup 3: {groupId: h, memberId: $d, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- collect: e
- step: There is no room before the assignment
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: The assignment
  SyncGroup 4: {groupId: h, memberId: $d, generationId: 2, assignments: [{memberId: $d, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0]}]}}}, {memberId: $e, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: []}}}]}
- step: There is none afterwards
  JoinGroup 0-9: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: A member keeps its place
  JoinGroup 3: {groupId: h, memberId: $e, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t, u]}}}]}
- step: The group is too large for the newer protocol
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}

- step: A member of the newer protocol
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A second is refused
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: b, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: So is a classic one
  JoinGroup 3: {groupId: n, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: The first may join again
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: The first assignor is the default
  ConsumerGroupDescribe 1: {groupIds: [n]}
- step: The other can be chosen
  ConsumerGroupHeartbeat 1: {groupId: o, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], serverAssignor: uniform, topicPartitions: []}
- step: It is described
  ConsumerGroupDescribe 1: {groupIds: [o]}

- step: The leader of the full group changes its topics
  JoinGroup 3: {groupId: h, memberId: $d, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 3000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t, v]}}}]}
  on: d
  later: true
- step: The other member learns of it
  Heartbeat 4: {groupId: h, memberId: $e, generationId: 2}
  until: {errorCode: 27}
- step: A new member takes its place
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 3000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t, w]}}}]}
  on: f
  later: true
- wait: 1000
- step: Another new one is refused
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: So is the old one
  JoinGroup 3: {groupId: h, memberId: $e, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t, u]}}}]}
- step: It is no member any more
  Heartbeat 4: {groupId: h, memberId: $e, generationId: 2}

- step: A static member fills a group
  ConsumerGroupHeartbeat 1: {groupId: s, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, instanceId: i, subscribedTopicNames: [], topicPartitions: []}
- step: It leaves for a while
  ConsumerGroupHeartbeat 1: {groupId: s, memberId: a, memberEpoch: -2, instanceId: i}
- step: Its successor may join
  ConsumerGroupHeartbeat 1: {groupId: s, memberId: b, memberEpoch: 0, rebalanceTimeoutMs: 60000, instanceId: i, subscribedTopicNames: [], topicPartitions: []}
- step: A classic member with its instance is fenced, although the group is full
  JoinGroup 5: {groupId: s, memberId: stranger, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
