# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: A member with a short session
  3: {generationId: 1, protocolName: p, leader: $a, memberId: $a, members: [{memberId: $a, metadata: m}]}
- step: Its assignment renews the session
  4: {assignment: x}
- step: So does asking for it again
  4: {assignment: x}
- step: A heartbeat
  4: {}
- step: The heartbeat has renewed it
  4: {}
- step: So does a commit
  9: {topics: [{name: t, partitions: [{}]}]}
- step: The member is still there
  5: {groups: [{
    groupId: g, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $a, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: x}],
  }]}
- step: Its session is over
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: The group is empty
  5: {groups: [{groupId: g, groupState: Empty, protocolType: test}]}
- step: A member that never asks for its assignment
  3: {generationId: 1, protocolName: p, leader: $b, memberId: $b, members: [{memberId: $b, metadata: m}]}
- step: A member that falls silent after it has joined
  3: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, metadata: m}]}
- step: A member that asks in time
  3: {generationId: 1, protocolName: p, leader: $c, memberId: $c, members: [{memberId: $c, metadata: m}]}
- step: It gets its assignment
  4: {assignment: x}
- step: A member that only gets an id
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $d}
- step: Heartbeats do not replace the request
  4: {}
- step: Nobody has been removed yet
  5: {groups: [
    {groupId: eager, protocolType: test, groupState: Stable, groupType: classic},
    {groupId: g, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: lazy, protocolType: test, groupState: CompletingRebalance, groupType: classic},
    {groupId: pending, groupState: Empty, groupType: classic},
    {groupId: silent, protocolType: test, groupState: CompletingRebalance, groupType: classic},
  ]}
- step: Only the member with an assignment is left
  5: {groups: [
    {
      groupId: eager, groupState: Stable, protocolType: test, protocolData: p,
      members: [{memberId: $c, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: x}],
    },
    {groupId: lazy, groupState: Empty, protocolType: test}, {groupId: silent, groupState: Empty, protocolType: test},
  ]}
- step: The unused id is forgotten
  5: {errorCode: UNKNOWN_MEMBER_ID, memberId: $d}
- step: The leader of slow
  3: {generationId: 1, protocolName: p, leader: $e, memberId: $e, members: [{memberId: $e, metadata: a}]}
- step: It is alone in slow
  4: {assignment: x}
- step: A second member joins slow
  3: {generationId: 2, protocolName: p, leader: $f, memberId: $f, members: [{memberId: $f, metadata: b}]}
- step: The leader of slow learns of it
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader of static
  5: {generationId: 1, protocolName: p, leader: $h, memberId: $h, members: [{memberId: $h, groupInstanceId: one, metadata: a}]}
- step: It is alone in static
  4: {assignment: x}
- step: A second member joins static
  3: {generationId: 2, protocolName: p, leader: $i, memberId: $i, members: [{memberId: $h, metadata: a}, {memberId: $i, metadata: b}]}
- step: The leader of static learns of it
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader of dead
  3: {generationId: 1, protocolName: p, leader: $j, memberId: $j, members: [{memberId: $j, metadata: a}]}
- step: It is alone in dead
  4: {assignment: x}
- step: A second member joins dead
  3: {generationId: 2, protocolName: p, leader: $k, memberId: $k, members: [{memberId: $k, metadata: b}]}
- step: The leader of dead learns of it
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: Each group waits for its leader
  5: {groups: [
    {
      groupId: dead, groupState: PreparingRebalance, protocolType: test,
      members: [
        {memberId: $j, clientId: answers, clientHost: <host>, memberAssignment: x}, {memberId: <member>, clientId: answers, clientHost: <host>},
      ],
    },
    {
      groupId: slow, groupState: PreparingRebalance, protocolType: test,
      members: [
        {memberId: $e, clientId: answers, clientHost: <host>, memberAssignment: x}, {memberId: <member>, clientId: answers, clientHost: <host>},
      ],
    },
    {
      groupId: static, groupState: PreparingRebalance, protocolType: test,
      members: [
        {memberId: $h, groupInstanceId: one, clientId: answers, clientHost: <host>, memberAssignment: x},
        {memberId: <member>, clientId: answers, clientHost: <host>},
      ],
    },
  ]}
- step: Only the static leader is still a member
  5: {groups: [
    {groupId: dead, groupState: CompletingRebalance, protocolType: test, members: [{memberId: $k, clientId: answers, clientHost: <host>}]},
    {
      groupId: static, groupState: CompletingRebalance, protocolType: test,
      members: [
        {memberId: $h, groupInstanceId: one, clientId: answers, clientHost: <host>, memberAssignment: x},
        {memberId: $i, clientId: answers, clientHost: <host>},
      ],
    },
  ]}
- step: The leader of follower
  3: {generationId: 1, protocolName: p, leader: $l, memberId: $l, members: [{memberId: $l, metadata: a}]}
- step: It is alone in follower
  4: {assignment: x}
- step: A second member joins follower
  3: {generationId: 2, protocolName: p, leader: $l, memberId: $m}
- step: The leader of follower learns of it
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader joins again
  3: {generationId: 2, protocolName: p, leader: $l, memberId: $l, members: [{memberId: $l, metadata: a}, {memberId: <member>, metadata: b}]}
- step: Only the leader asks for its assignment
  4: {assignment: x}
- step: The group is stable
  4: {}
- step: The other member is removed
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: The leader must join again
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader of leader
  3: {generationId: 1, protocolName: p, leader: $n, memberId: $n, members: [{memberId: $n, metadata: a}]}
- step: It is alone in leader
  4: {assignment: x}
- step: A second member joins leader
  3: {generationId: 2, protocolName: p, leader: $n, memberId: $o}
- step: The leader of leader learns of it
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: This leader joins again too
  3: {generationId: 2, protocolName: p, leader: $n, memberId: $n, members: [{memberId: $n, metadata: a}, {memberId: <member>, metadata: b}]}
- step: "Only the follower asks, and waits for longer than its session"
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader is removed
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: A group with one member
  3: {generationId: 1, protocolName: p, leader: $p, memberId: $p, members: [{memberId: $p, metadata: m}]}
- step: "Another one gets an id, and does not use it"
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: <member>}
- step: The first changes its metadata
  3: {generationId: 2, protocolName: p, leader: $p, memberId: $p, members: [{memberId: $p, metadata: new}]}
- step: The group waits for the unused id
  5: {groups: [{groupId: waits, groupState: PreparingRebalance, protocolType: test, members: [{memberId: $p, clientId: answers, clientHost: <host>}]}]}
