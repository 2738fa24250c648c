# A coordinator that cannot write changes nothing.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}
- step: Offsets
  OffsetCommit 9: {groupId: simple, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A static member
  JoinGroup 5: {groupId: g, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {a: memberId}
- step: Its assignment
  SyncGroup 4: {groupId: g, memberId: $a, groupInstanceId: i, generationId: 1, assignments: [{memberId: $a, assignment: x}]}
- step: A newer member
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: The topic takes no batch any more
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: __consumer_offsets, configs: [{name: max.message.bytes, configOperation: 0, value: "70"}]}]}
- step: No group is created
  JoinGroup 3: {groupId: new, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: No offset is deleted
  OffsetDelete 0: {groupId: simple, topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
- step: No group is deleted
  DeleteGroups 2: {groupsNames: [simple]}
- step: The static member cannot return
  JoinGroup 5: {groupId: g, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: Its old id still counts
  Heartbeat 4: {groupId: g, memberId: $a, groupInstanceId: i, generationId: 1}
- step: The newer member cannot change its topics
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: a, memberEpoch: 2, subscribedTopicNames: [u]}
- step: It cannot leave
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: a, memberEpoch: -1}
- step: The topic takes batches again
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: __consumer_offsets, configs: [{name: max.message.bytes, configOperation: 0, value: "5000"}]}]}
- step: The groups are as before
  DescribeGroups 5: {groups: [g, new, simple]}
- step: So is the offset
  OffsetFetch 8: {groups: [{groupId: simple, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: So is the newer member
  ConsumerGroupHeartbeat 1: {groupId: n, memberId: a, memberEpoch: 2, topicPartitions: [{topicId: $t, partitions: [0]}]}
