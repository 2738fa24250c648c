# Waiting requests get their responses when their leader or coordinator moves.
- step: Two topics that node 1 leads
  CreateTopics 4:
    timeoutMs: 10000
    topics:
    - {name: __consumer_offsets, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}, {partitionIndex: 1, brokerIds: [1, 2, 3]}, {partitionIndex: 2, brokerIds: [1, 2, 3]}]}
    - {name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}]}
- step: The leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The coordinator has loaded its partitions
  DescribeGroups 5: {groups: [x, y, z]}
  until: {groups.0.errorCode: 0, groups.1.errorCode: 0, groups.2.errorCode: 0}
- step: A member
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: a}]}
  keep: {a: memberId}
- step: Its assignment
  SyncGroup 4: {groupId: g, memberId: $a, generationId: 1, assignments: [{memberId: $a, assignment: x}]}
- step: A second member waits for it
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: joins
  later: true
- step: The group rebalances
  Heartbeat 4: {groupId: g, memberId: $a, generationId: 1}
  until: {errorCode: 27}
- step: The leader of another group
  JoinGroup 3: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: c}]}
  keep: {c: memberId}
- step: It is alone
  SyncGroup 4: {groupId: h, memberId: $c, generationId: 1, assignments: [{memberId: $c, assignment: x}]}
- step: A second member gets its id
  JoinGroup 5: {groupId: h, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: d}]}
  keep: {d: memberId}
  on: syncs
- step: It joins
  JoinGroup 5: {groupId: h, memberId: $d, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: d}]}
  on: syncs
  later: true
- step: That group rebalances
  Heartbeat 4: {groupId: h, memberId: $c, generationId: 1}
  until: {errorCode: 27}
- step: Its leader joins again
  JoinGroup 3: {groupId: h, memberId: $c, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: c}]}
- collect: syncs
- step: The second member waits for its assignment
  SyncGroup 4: {groupId: h, memberId: $d, generationId: 2}
  on: syncs
  later: true
- step: A fetch waits
  Fetch 10: {maxWaitMs: 20000, minBytes: 1, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
  on: fetches
  later: true
- step: Node 2 is preferred
  AlterPartitionReassignments 0:
    timeoutMs: 10000
    topics:
    - {name: __consumer_offsets, partitions: [{partitionIndex: 0, replicas: [2, 1, 3]}, {partitionIndex: 1, replicas: [2, 1, 3]}, {partitionIndex: 2, replicas: [2, 1, 3]}]}
    - {name: t, partitions: [{partitionIndex: 0, replicas: [2, 1, 3]}]}
- step: Node 2 is to lead
  ElectLeaders 2: {topicPartitions: [{topic: __consumer_offsets, partitions: [0, 1, 2]}, {topic: t, partitions: [0]}], timeoutMs: 10000}
- collect: joins
- collect: syncs
- collect: fetches
- step: Node 2 knows the last generation that was stored
  Heartbeat 4: {groupId: h, memberId: $c, generationId: 1}
  at: 2
  until: {errorCode: 0}
