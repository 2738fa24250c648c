# Static members (KIP-345) keep their place when they come back with a new member id.
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: A static member joins without being given an id first
  JoinGroup 5-9: {groupId: g$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {m$v: memberId}
- step: It gets its assignment
  SyncGroup 5: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 1, protocolType: consumer, protocolName: range, assignments: [{memberId: $m5, assignment: a}]}
- step: So do those in other groups
  SyncGroup 3: {groupId: g6, memberId: $m6, groupInstanceId: i, generationId: 1, assignments: [{memberId: $m6, assignment: a}]}
- step: In an older version too
  SyncGroup 4: {groupId: g9, memberId: $m9, groupInstanceId: i, generationId: 1, assignments: [{memberId: $m9, assignment: a}]}
- step: Its heartbeat names the instance, or not
  Heartbeat all: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 1}
- step: Another member id is fenced
  Heartbeat 3-4: {groupId: g5, memberId: stranger, groupInstanceId: i, generationId: 1}
- step: It comes back as somebody else, and nothing is to be assigned
  JoinGroup 5-6,9: {groupId: g$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {n$v: memberId}
- step: Its older self is fenced in a heartbeat
  Heartbeat 3-4: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 1}
- step: And when it asks for its assignment
  SyncGroup 3-5: {groupId: g5, memberId: $m5, groupInstanceId: i, generationId: 1, protocolType: consumer, protocolName: range}
- step: And when it commits
  OffsetCommit 7-9: {groupId: g5, memberId: $m5, groupInstanceId: i, generationIdOrMemberEpoch: 1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: And when it joins
  JoinGroup 5-9: {groupId: g5, memberId: $m5, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
- step: And when it leaves
  LeaveGroup 3-5: {groupId: g5, members: [{memberId: $m5, groupInstanceId: i}]}
- step: Without its instance it is unknown
  Heartbeat all: {groupId: g5, memberId: $m5, generationId: 1}
- step: Its newer self has the old assignment
  SyncGroup all: {groupId: g5, memberId: $n5, groupInstanceId: i, generationId: 1, protocolType: consumer, protocolName: range}
- step: The group is stable in the same generation
  DescribeGroups all: {groups: [g5], includeAuthorizedOperations: true}
- step: It comes back with another subscription, which is a new generation
  JoinGroup 5-6,9: {groupId: g$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: roundrobin, metadata: {ConsumerProtocolSubscription 1: {topics: [u]}}}]}
