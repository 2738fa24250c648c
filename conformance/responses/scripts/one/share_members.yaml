# Members of share groups join, get their partitions and leave.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0, topics.name=u.partitions.0.errorCode: 0}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
  until: {coordinators.0.errorCode: 0}
- step: It has loaded its partitions
  ShareGroupDescribe 1: {groupIds: [x, y, z]}
  until: {groups.0.errorCode: 69, groups.1.errorCode: 69, groups.2.errorCode: 69}
- step: The share coordinator is found
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
  until: {coordinators.0.errorCode: 0}
- step: It has loaded its partition
  ReadShareGroupStateSummary 0: {groupId: x, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.errorCode: 0}
- step: A member id is needed
  ShareGroupHeartbeat 1: {groupId: g, memberId: "", memberEpoch: 0, subscribedTopicNames: [t]}
- step: It has at most 36 characters
  ShareGroupHeartbeat 1: {groupId: g, memberId: mmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmmm, memberEpoch: 0, subscribedTopicNames: [t]}
- step: A group id is needed
  ShareGroupHeartbeat 1: {groupId: "", memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: A rack is not empty
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: [t], rackId: ""}
- step: A new member names its topics
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0}
- step: It names at least one
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: []}
- step: No epoch is below -1
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: -2, subscribedTopicNames: [t]}
- step: A heartbeat does not create a group
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: Nor does leaving
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: -1}
- step: A member joins, and has no partition yet
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: [t], rackId: r}
- step: Its partition gets a state
  DescribeShareGroupOffsets 0: {groups: [{groupId: g, topics: null}]}
  until: {groups.0.topics.0.partitions.0.errorCode: 0}
- step: Now it has the partition
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2}
- step: It has nothing new to learn
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 3}
- step: It names its topics, and is told again
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 3, subscribedTopicNames: [t]}
- step: Its previous epoch is accepted
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2}
- step: An older one is not
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 1}
- step: Nor a later one
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 4}
- step: A stranger is unknown
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 3}
- step: It cannot leave
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: -1}
- step: The member joins again
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: The group is described
  ShareGroupDescribe 1: {groupIds: [g]}
- step: A second member shares the partition
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, subscribedTopicNames: [t]}
- step: The first moves to the new epoch
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 3}
- step: The group is full
  ShareGroupHeartbeat 1: {groupId: g, memberId: c, memberEpoch: 0, subscribedTopicNames: [t]}
- step: The group is described with what everybody may do
  ShareGroupDescribe 1: {groupIds: [g, missing, ""], includeAuthorizedOperations: true}
- step: The second wants another topic, and one that does not exist
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 4, subscribedTopicNames: [u, missing]}
- step: Its partitions get a state
  DescribeShareGroupOffsets 0: {groups: [{groupId: g, topics: null}]}
  until: {groups.0.topics.1.partitions.0.errorCode: 0}
- step: It gets both
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 5}
- step: The group is listed
  ListGroups 0,4-5: {}
- step: It is listed by its type and state
  ListGroups 5: {typesFilter: [Share], statesFilter: [stable]}
- step: It is no consumer group
  ListGroups 5: {typesFilter: [consumer]}
- step: A classic member cannot join it
  JoinGroup 5: {groupId: g, sessionTimeoutMs: 10000, rebalanceTimeoutMs: 1000, protocolType: consumer, protocols: [{name: range}]}
- step: Nor can a consumer
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: c, rebalanceTimeoutMs: 1000, subscribedTopicNames: [t], topicPartitions: []}
- step: It takes no committed offsets
  OffsetCommit 8-9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: It has none
  OffsetFetch 8: {groups: [{groupId: g, topics: null}]}
- step: None can be deleted
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
- step: It is not described as a classic group
  DescribeGroups 5-6: {groups: [g]}
- step: Nor as a consumer group
  ConsumerGroupDescribe 1: {groupIds: [g]}
- step: It is not deleted while it has members
  DeleteGroups 2: {groupsNames: [g]}
- step: A classic group
  OffsetCommit 8: {groupId: h, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: It does not become a share group
  ShareGroupHeartbeat 1: {groupId: h, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: It is not described as one
  ShareGroupDescribe 1: {groupIds: [h]}
- step: The second member leaves
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: -1}
- step: The assignment is behind the group
  ShareGroupDescribe 1: {groupIds: [g]}
- step: The first member catches up
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 4}
- kill: 1
- start: 1
- step: The group has survived a restart
  ShareGroupDescribe 1: {groupIds: [g]}
  until: {groups.0.errorCode: 0}
- step: The last member leaves
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: -1}
- step: The group is empty
  ShareGroupDescribe 1: {groupIds: [g]}
- step: The share coordinator is back
  ReadShareGroupStateSummary 0: {groupId: x, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.errorCode: 0}
- step: Now it is deleted
  DeleteGroups 2: {groupsNames: [g]}
- step: It is gone
  ShareGroupDescribe 1: {groupIds: [g]}
- step: So is its state
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
