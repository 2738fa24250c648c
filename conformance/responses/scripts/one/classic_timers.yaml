# The session and rebalance timeouts of the classic protocol.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}

- step: A member with a short session
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 2000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {a: memberId}
- wait: 1200
- step: Its assignment renews the session
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 1, assignments: [{memberId: $a, assignment: x}]}
- wait: 1200
- step: So does asking for it again
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 1}
- step: A heartbeat
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 1}
- wait: 1200
- step: The heartbeat has renewed it
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 1}
- wait: 1200
- step: So does a commit
  OffsetCommit 9: {groupId: g, memberId: $a, generationIdOrMemberEpoch: 1, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- wait: 1200
- step: The member is still there
  DescribeGroups 5: {groups: [g]}
- wait: 1800
- step: Its session is over
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 1}
- step: The group is empty
  DescribeGroups 5: {groups: [g]}

- step: A member that never asks for its assignment
  JoinGroup 3: {groupId: lazy, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {b: memberId}
- step: A member that falls silent after it has joined
  JoinGroup 3: {groupId: silent, sessionTimeoutMs: 2000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: A member that asks in time
  JoinGroup 3: {groupId: eager, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {c: memberId}
- step: It gets its assignment
  SyncGroup 4: {groupId: eager, memberId: $c, generationId: 1, assignments: [{memberId: $c, assignment: x}]}
- step: A member that only gets an id
  JoinGroup 5: {groupId: pending, sessionTimeoutMs: 2000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {d: memberId}
- wait: 1000
- step: Heartbeats do not replace the request
  Heartbeat 4: {groupId: lazy, memberId: $b, generationId: 1}
- step: Nobody has been removed yet
  ListGroups 5: {}
- wait: 2000
- step: Only the member with an assignment is left
  DescribeGroups 5: {groups: [lazy, silent, eager]}
- step: The unused id is forgotten
  JoinGroup 5: {groupId: pending, memberId: $d, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}

- step: The leader of slow
  JoinGroup 3: {groupId: slow, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 1000, protocolType: test, protocols: [{name: p, metadata: a}]}
  keep: {e: memberId}
- step: It is alone in slow
  SyncGroup 4: {groupId: slow, memberId: $e, generationId: 1, assignments: [{memberId: $e, assignment: x}]}
- step: A second member joins slow
  JoinGroup 3: {groupId: slow, sessionTimeoutMs: 1500, rebalanceTimeoutMs: 3000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: slow
  later: true
  keep: {f: memberId}
- step: The leader of slow learns of it
  Heartbeat 4: {groupId: slow, memberId: $e, generationId: 1}
  until: {errorCode: 27}
- step: The leader of static
  JoinGroup 5: {groupId: static, groupInstanceId: one, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 3000, protocolType: test, protocols: [{name: p, metadata: a}]}
  keep: {h: memberId}
- step: It is alone in static
  SyncGroup 4: {groupId: static, memberId: $h, groupInstanceId: one, generationId: 1, assignments: [{memberId: $h, assignment: x}]}
- step: A second member joins static
  JoinGroup 3: {groupId: static, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 3000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: static
  later: true
  keep: {i: memberId}
- step: The leader of static learns of it
  Heartbeat 4: {groupId: static, memberId: $h, groupInstanceId: one, generationId: 1}
  until: {errorCode: 27}
- step: The leader of dead
  JoinGroup 3: {groupId: dead, sessionTimeoutMs: 3000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: a}]}
  keep: {j: memberId}
- step: It is alone in dead
  SyncGroup 4: {groupId: dead, memberId: $j, generationId: 1, assignments: [{memberId: $j, assignment: x}]}
- step: A second member joins dead
  JoinGroup 3: {groupId: dead, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: dead
  later: true
  keep: {k: memberId}
- step: The leader of dead learns of it
  Heartbeat 4: {groupId: dead, memberId: $j, generationId: 1}
  until: {errorCode: 27}
- wait: 2000
- step: Each group waits for its leader
  DescribeGroups 5: {groups: [slow, static, dead]}
- collect: slow
- collect: static
- collect: dead
- step: Only the static leader is still a member
  DescribeGroups 5: {groups: [static, dead]}

- step: The leader of follower
  JoinGroup 3: {groupId: follower, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: a}]}
  keep: {l: memberId}
- step: It is alone in follower
  SyncGroup 4: {groupId: follower, memberId: $l, generationId: 1, assignments: [{memberId: $l, assignment: x}]}
- step: A second member joins follower
  JoinGroup 3: {groupId: follower, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: follower
  later: true
  keep: {m: memberId}
- step: The leader of follower learns of it
  Heartbeat 4: {groupId: follower, memberId: $l, generationId: 1}
  until: {errorCode: 27}
- step: The leader joins again
  JoinGroup 3: {groupId: follower, memberId: $l, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: a}]}
- collect: follower
- step: Only the leader asks for its assignment
  SyncGroup 4: {groupId: follower, memberId: $l, generationId: 2, assignments: [{memberId: $l, assignment: x}, {memberId: $m, assignment: y}]}
- wait: 1000
- step: The group is stable
  Heartbeat 4: {groupId: follower, memberId: $l, generationId: 2}
- wait: 1700
- step: The other member is removed
  Heartbeat 4: {groupId: follower, memberId: $m, generationId: 2}
- step: The leader must join again
  Heartbeat 4: {groupId: follower, memberId: $l, generationId: 2}

- step: The leader of leader
  JoinGroup 3: {groupId: leader, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: a}]}
  keep: {n: memberId}
- step: It is alone in leader
  SyncGroup 4: {groupId: leader, memberId: $n, generationId: 1, assignments: [{memberId: $n, assignment: x}]}
- step: A second member joins leader
  JoinGroup 3: {groupId: leader, sessionTimeoutMs: 1000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: leader
  later: true
  keep: {o: memberId}
- step: The leader of leader learns of it
  Heartbeat 4: {groupId: leader, memberId: $n, generationId: 1}
  until: {errorCode: 27}
- step: This leader joins again too
  JoinGroup 3: {groupId: leader, memberId: $n, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: a}]}
- collect: leader
- step: Only the follower asks, and waits for longer than its session
  SyncGroup 4: {groupId: leader, memberId: $o, generationId: 2}
- step: The leader is removed
  Heartbeat 4: {groupId: leader, memberId: $n, generationId: 2}

- step: A group with one member
  JoinGroup 3: {groupId: waits, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {p: memberId}
- step: Another one gets an id, and does not use it
  JoinGroup 5: {groupId: waits, sessionTimeoutMs: 2000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: The first changes its metadata
  JoinGroup 3: {groupId: waits, memberId: $p, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: new}]}
  on: waits
  later: true
- wait: 1000
- step: The group waits for the unused id
  DescribeGroups 5: {groups: [waits]}
- collect: waits
