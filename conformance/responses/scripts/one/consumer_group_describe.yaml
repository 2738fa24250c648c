# ConsumerGroupDescribe, and offsets of groups of the newer protocol.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: There is no such group
  ConsumerGroupDescribe all: {groupIds: [none], includeAuthorizedOperations: true}
- step: A group needs a name
  ConsumerGroupDescribe all: {groupIds: [""]}
- step: Nothing is described
  ConsumerGroupDescribe all: {groupIds: []}
- step: A member joins
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, instanceId: i, rackId: r, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t, z], topicPartitions: [], serverAssignor: range}
  keep: {epoch: memberEpoch}
- step: The group is described
  ConsumerGroupDescribe all: {groupIds: [g]}
- step: With what everybody may do with it
  ConsumerGroupDescribe all: {groupIds: [g, none], includeAuthorizedOperations: true}
- step: A group that is named twice
  ConsumerGroupDescribe all: {groupIds: [g, g]}
  deviation: broker.answers-once
- step: A classic group
  OffsetCommit 9: {groupId: classic, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: It is none of the newer protocol
  ConsumerGroupDescribe all: {groupIds: [classic], includeAuthorizedOperations: true}
- step: The member commits from version 9 on
  OffsetCommit 2-9: {groupId: g, memberId: a, generationIdOrMemberEpoch: $epoch, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: With another epoch it is told so
  OffsetCommit 9: {groupId: g, memberId: a, generationIdOrMemberEpoch: 9, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: An epoch behind
  OffsetCommit 9: {groupId: g, memberId: a, generationIdOrMemberEpoch: 0, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A stranger cannot commit
  OffsetCommit 2-9: {groupId: g, memberId: stranger, generationIdOrMemberEpoch: $epoch, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Nor can anybody else while there are members
  OffsetCommit 2-9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: Anybody may read the offsets
  OffsetFetch 1-9: {groupId: g, topics: [{name: t, partitionIndexes: [0]}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: The member reads them
  OffsetFetch 9: {groups: [{groupId: g, memberId: a, memberEpoch: $epoch, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: With another epoch it is told so as well
  OffsetFetch 9: {groups: [{groupId: g, memberId: a, memberEpoch: 9, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: A stranger cannot read with an epoch
  OffsetFetch 9: {groups: [{groupId: g, memberId: stranger, memberEpoch: $epoch, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: An epoch without a member
  OffsetFetch 9: {groups: [{groupId: g, memberEpoch: $epoch, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: A member without an epoch
  OffsetFetch 9: {groups: [{groupId: g, memberId: a, topics: null}]}
- step: The classic protocol's heartbeat does not know the member
  Heartbeat all: {groupId: g, memberId: a, generationId: $epoch}
- step: Nor does its SyncGroup
  SyncGroup all: {groupId: g, memberId: a, generationId: $epoch, protocolType: consumer, protocolName: range}
- step: An administrator takes it out
  LeaveGroup 3-5: {groupId: g, members: [{memberId: "", groupInstanceId: i}]}
- step: The group is empty
  ConsumerGroupDescribe all: {groupIds: [g]}
- step: Anybody may commit
  OffsetCommit 2-9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: Offsets are deleted
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
