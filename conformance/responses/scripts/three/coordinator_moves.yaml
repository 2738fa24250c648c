# The coordinator of groups moves, with its members and offsets.
- step: The topic of offsets, whose every partition node 3 leads
  CreateTopics 7: {topics: [{name: __consumer_offsets, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3, 2, 1]}, {partitionIndex: 1, brokerIds: [3, 2, 1]}, {partitionIndex: 2, brokerIds: [3, 2, 1]}], configs: [{name: cleanup.policy, value: compact}]}], timeoutMs: 10000}
- step: A topic
  CreateTopics 7: {topics: [{name: t, numPartitions: 1, replicationFactor: 3}], timeoutMs: 10000}
- step: Node 3 is the coordinator
  FindCoordinator all: {key: g, coordinatorKeys: [g]}
- step: A commit
  OffsetCommit 9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5, committedMetadata: m}]}]}
  at: 3
- step: A member
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: p, metadata: m}]}
  at: 3
  keep: {member: memberId}
- step: Its assignment
  SyncGroup 3: {groupId: h, memberId: $member, generationId: 1, assignments: [{memberId: $member, assignment: a}]}
  at: 3
- stop: 3
- step: Node 2 leads all offsets
  DescribeTopicPartitions 0: {topics: [{name: __consumer_offsets}]}
  until: {topics.0.partitions.0.leaderId: 2, topics.0.partitions.1.leaderId: 2, topics.0.partitions.2.leaderId: 2}
- step: Node 2 is the coordinator
  FindCoordinator all: {key: g, coordinatorKeys: [g]}
- step: It knows what was committed
  OffsetFetch 1-9: {groupId: g, topics: [{name: t, partitionIndexes: [0]}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
  at: 2
- step: It knows the member
  Heartbeat all: {groupId: h, memberId: $member, generationId: 1}
  at: 2
- step: The member has its assignment
  SyncGroup all: {groupId: h, memberId: $member, generationId: 1, protocolType: consumer, protocolName: p}
  at: 2
- step: The member commits
  OffsetCommit 2-9: {groupId: h, memberId: $member, generationIdOrMemberEpoch: 1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 8}]}]}
  at: 2
- step: It tells of the groups
  DescribeGroups all: {groups: [g, h]}
  at: 2
- step: Node 1 is no coordinator
  Heartbeat all: {groupId: h, memberId: $member, generationId: 1}
- start: 3
- step: Node 3 is in sync again
  DescribeTopicPartitions 0: {topics: [{name: __consumer_offsets}]}
  until: {topics.0.partitions.0.isrNodes: [1, 2, 3], topics.0.partitions.1.isrNodes: [1, 2, 3], topics.0.partitions.2.isrNodes: [1, 2, 3]}
- step: Node 3 is to lead again
  ElectLeaders 2: {topicPartitions: [{topic: __consumer_offsets, partitions: [0, 1, 2]}], timeoutMs: 10000}
- step: Node 3 is the coordinator again
  FindCoordinator 4: {coordinatorKeys: [g, h]}
  until: {coordinators.0.nodeId: 3, coordinators.1.nodeId: 3}
- step: Node 2 is the coordinator no longer
  Heartbeat all: {groupId: h, memberId: $member, generationId: 1}
  at: 2
- step: Node 3 knows the member
  Heartbeat 4: {groupId: h, memberId: $member, generationId: 1}
  at: 3
  until: {errorCode: 0}
- step: Node 3 knows what the member committed at node 2
  OffsetFetch 9: {groups: [{groupId: h, topics: [{name: t, partitionIndexes: [0]}]}]}
  at: 3
  until: {groups.0.errorCode: 0}
