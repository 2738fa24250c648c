# What begins an epoch of a consumer group, and what a member may do with an earlier one.
- step: Topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded its partitions
  OffsetFetch 9: {groups: [{groupId: x, topics: null}, {groupId: y, topics: null}, {groupId: z, topics: null}]}
- step: A first member without topics
  ConsumerGroupHeartbeat 1: {groupId: e, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [], topicPartitions: []}
- step: A first member without topics that wants another assignor
  ConsumerGroupHeartbeat 1: {groupId: f, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [], serverAssignor: range, topicPartitions: []}
- step: A first member with a topic
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: It asks for the default assignor
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2, serverAssignor: uniform}
- step: It asks for another one
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2, serverAssignor: range}
- step: It commits with its earlier epoch
  OffsetCommit 10: {groupId: g, memberId: a, generationIdOrMemberEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: It does so for a partition that it does not have
  OffsetCommit 10: {groupId: g, memberId: a, generationIdOrMemberEpoch: 2, topics: [{topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: It joins again
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A member of another group
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: It drops its topic for a pattern
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: a, memberEpoch: 2, subscribedTopicNames: [], subscribedTopicRegex: u}
