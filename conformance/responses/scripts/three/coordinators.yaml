# Groups on three brokers: only a group's coordinator serves its requests.
- step: The topic of the offsets has a leader for each partition
  CreateTopics 4: {topics: [{name: __consumer_offsets, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}, {partitionIndex: 1, brokerIds: [2, 3, 1]}, {partitionIndex: 2, brokerIds: [3, 1, 2]}], configs: [{name: cleanup.policy, value: compact}]}], timeoutMs: 5000}
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 3}], timeoutMs: 5000}
- step: Each group has its coordinator
  FindCoordinator all: {key: a, coordinatorKeys: [a, b, c]}
- step: Every broker says the same
  FindCoordinator all: {key: b, coordinatorKeys: [a, b, c]}
  at: 3
- step: A commit at the coordinator
  OffsetCommit 9: {groupId: a, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 2
- step: No other broker lets a member join
  JoinGroup all: {groupId: a, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: None gives an assignment
  SyncGroup all: {groupId: a, memberId: m, generationId: 1, protocolType: test, protocolName: p}
- step: None hears a heartbeat
  Heartbeat all: {groupId: a, memberId: m, generationId: 1}
- step: None lets a member leave
  LeaveGroup all: {groupId: a, memberId: m, members: [{memberId: m}]}
- step: None takes a commit
  OffsetCommit 2-9: {groupId: a, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 6}]}, {name: none, partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- step: None tells of offsets
  OffsetFetch 1-9: {groupId: a, topics: [{name: t, partitionIndexes: [0]}], groups: [{groupId: a, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: None tells of the offsets of all topics
  OffsetFetch 2-9: {groupId: a, topics: null, groups: [{groupId: a, topics: null}]}
- step: None deletes offsets
  OffsetDelete 0: {groupId: a, topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
- step: None describes the group
  DescribeGroups all: {groups: [a], includeAuthorizedOperations: true}
- step: None deletes it
  DeleteGroups all: {groupsNames: [a]}
- step: None lets a newer member join
  ConsumerGroupHeartbeat all: {groupId: a, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: None describes a newer group
  ConsumerGroupDescribe all: {groupIds: [a], includeAuthorizedOperations: true}
- step: None lists it
  ListGroups all: {}
- step: The coordinator lists it
  ListGroups all: {}
  at: 2
- kill: 2
- step: Another broker is the coordinator
  FindCoordinator 4: {coordinatorKeys: [a]}
  until: {coordinators.0.nodeId: 3}
- step: It knows what was committed
  OffsetFetch 9: {groups: [{groupId: a, topics: [{name: t, partitionIndexes: [0]}]}]}
  at: 3
  until: {groups.0.topics.0.partitions.0.committedOffset: 5}
