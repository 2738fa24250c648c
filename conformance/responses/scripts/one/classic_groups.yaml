# A group of the classic protocol: members join, share work, leave, in order and out of it.
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: A first member gets an id, or joins at once in older versions
  JoinGroup all: {groupId: g$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {m$v: memberId}
- step: It leads the first generation
  JoinGroup all: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: It lives before there is an assignment
  Heartbeat all: {groupId: g$v, memberId: $m$v, generationId: 1}
- step: A group needs a name to sync
  SyncGroup all: {groupId: "", memberId: $m$v, generationId: 1, protocolType: test, protocolName: p}
- step: There is no such group to sync
  SyncGroup all: {groupId: none, memberId: $m$v, generationId: 1, protocolType: test, protocolName: p}
- step: A stranger gets no assignment
  SyncGroup all: {groupId: g$v, memberId: stranger, generationId: 1, protocolType: test, protocolName: p}
- step: Nor does a member of an older generation
  SyncGroup all: {groupId: g$v, memberId: $m$v, generationId: 0, protocolType: test, protocolName: p}
- step: Nor one of a later generation
  SyncGroup all: {groupId: g$v, memberId: $m$v, generationId: 2, protocolType: test, protocolName: p}
- step: Another type of protocol does not fit
  SyncGroup 5: {groupId: g$v, memberId: $m$v, generationId: 1, protocolType: other, protocolName: p}
- step: Another protocol does not fit
  SyncGroup 5: {groupId: g$v, memberId: $m$v, generationId: 1, protocolType: test, protocolName: q}
- step: Version 5 must name the protocol
  SyncGroup 5: {groupId: g$v, memberId: $m$v, generationId: 1, protocolType: test}
- step: Version 5 must name the type of the protocol
  SyncGroup 5: {groupId: g$v, memberId: $m$v, generationId: 1, protocolName: p}
- step: An instance that is not static is unknown
  SyncGroup 3-5: {groupId: g$v, memberId: $m$v, groupInstanceId: i, generationId: 1, protocolType: test, protocolName: p}
- step: The assignment of the leader comes back, whoever else is named in it
  SyncGroup all: {groupId: g$v, memberId: $m$v, generationId: 1, protocolType: test, protocolName: p, assignments: [{memberId: $m$v, assignment: a}, {memberId: stranger, assignment: b}]}
- step: It is given again when asked for again
  SyncGroup all: {groupId: g$v, memberId: $m$v, generationId: 1, protocolType: test, protocolName: p, assignments: [{memberId: $m$v, assignment: other}]}
- step: The member lives
  Heartbeat all: {groupId: g$v, memberId: $m$v, generationId: 1}
- step: A heartbeat needs a group
  Heartbeat all: {groupId: "", memberId: $m$v, generationId: 1}
- step: A heartbeat to no group
  Heartbeat all: {groupId: none, memberId: $m$v, generationId: 1}
- step: A heartbeat of a stranger
  Heartbeat all: {groupId: g$v, memberId: stranger, generationId: 1}
- step: A heartbeat of nobody
  Heartbeat all: {groupId: g$v, memberId: "", generationId: 1}
- step: A heartbeat of an older generation
  Heartbeat all: {groupId: g$v, memberId: $m$v, generationId: 0}
- step: A heartbeat of a later generation
  Heartbeat all: {groupId: g$v, memberId: $m$v, generationId: 2}
- step: A heartbeat of no generation
  Heartbeat all: {groupId: g$v, memberId: $m$v, generationId: -1}
- step: A heartbeat with an instance of a dynamic member
  Heartbeat 3-4: {groupId: g$v, memberId: $m$v, groupInstanceId: i, generationId: 1}
- step: The group is stable
  DescribeGroups all: {groups: [g$v]}
- step: A second member asks for an id
  JoinGroup 4-5: {groupId: g$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m2}]}
  keep: {n$v: memberId}
- step: The second member joins, and waits for the first
  JoinGroup 4-5: {groupId: g$v, memberId: $n$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m2}]}
  on: second$v
  later: true
- step: The first is told by its heartbeat
  Heartbeat 4: {groupId: g4, memberId: $m4, generationId: 1}
  until: {errorCode: 27}
- step: In every version
  Heartbeat all: {groupId: g5, memberId: $m5, generationId: 1}
  until: {errorCode: 27}
- step: No assignment is given meanwhile
  SyncGroup all: {groupId: g5, memberId: $m5, generationId: 1, protocolType: test, protocolName: p}
- step: The group prepares its rebalance
  DescribeGroups all: {groups: [g5]}
- step: It is listed so
  ListGroups all: {statesFilter: [PreparingRebalance]}
- step: The first joins again, and learns of both
  JoinGroup 4-5: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- collect: second4
- collect: second5
- step: The group waits for the assignment
  DescribeGroups all: {groups: [g5]}
- step: The second asks for its assignment, and waits for the leader
  SyncGroup 4-5: {groupId: g$v, memberId: $n$v, generationId: 2, protocolType: test, protocolName: p}
  on: second$v
  later: true
- step: The leader gives work to both
  SyncGroup 4-5: {groupId: g$v, memberId: $m$v, generationId: 2, protocolType: test, protocolName: p, assignments: [{memberId: $m$v, assignment: a}, {memberId: $n$v, assignment: b}]}
- collect: second4
- collect: second5
- step: A member that says the same again changes nothing
  JoinGroup 4-5: {groupId: g$v, memberId: $n$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m2}]}
- step: Both are described
  DescribeGroups all: {groups: [g5]}
