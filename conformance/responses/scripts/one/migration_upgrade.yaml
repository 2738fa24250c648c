# Groups may change to the consumer protocol, but not back.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}
- step: A classic member
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {a: memberId}
- step: Its assignment
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 1, assignments: [{memberId: $a, assignment: {ConsumerProtocolAssignment 1: {assignedPartitions: [{topic: t, partitions: [0]}]}}}]}
- step: A newer member joins it
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], topicPartitions: []}
- step: A newer member
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: new, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], topicPartitions: []}
- step: A classic member joins it
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: The newer one leaves
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: new, memberEpoch: -1}
- step: The types of the groups
  ListGroups 5: {}
