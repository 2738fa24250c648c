# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: "A first member gets an id, or joins at once in older versions"
  0: {generationId: 1, protocolName: p, leader: $m0, memberId: $m0, members: [{memberId: $m0, metadata: m}]}
  1: {generationId: 1, protocolName: p, leader: $m1, memberId: $m1, members: [{memberId: $m1, metadata: m}]}
  2: {generationId: 1, protocolName: p, leader: $m2, memberId: $m2, members: [{memberId: $m2, metadata: m}]}
  3: {generationId: 1, protocolName: p, leader: $m3, memberId: $m3, members: [{memberId: $m3, metadata: m}]}
  4: {errorCode: MEMBER_ID_REQUIRED, memberId: $m4}
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $m5}
  6: {errorCode: MEMBER_ID_REQUIRED, memberId: $m6}
  7: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: $m7}
  8: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: $m8}
  9: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: $m9}
- step: It leads the first generation
  0: {generationId: 1, protocolName: p, leader: $m0, memberId: $m0, members: [{memberId: $m0, metadata: m}]}
  1: {generationId: 1, protocolName: p, leader: $m1, memberId: $m1, members: [{memberId: $m1, metadata: m}]}
  2: {generationId: 1, protocolName: p, leader: $m2, memberId: $m2, members: [{memberId: $m2, metadata: m}]}
  3: {generationId: 1, protocolName: p, leader: $m3, memberId: $m3, members: [{memberId: $m3, metadata: m}]}
  4: {generationId: 1, protocolName: p, leader: $m4, memberId: $m4, members: [{memberId: $m4, metadata: m}]}
  5: {generationId: 1, protocolName: p, leader: $m5, memberId: $m5, members: [{memberId: $m5, metadata: m}]}
  6: {generationId: 1, protocolName: p, leader: $m6, memberId: $m6, members: [{memberId: $m6, metadata: m}]}
  7: {generationId: 1, protocolType: test, protocolName: p, leader: $m7, memberId: $m7, members: [{memberId: $m7, metadata: m}]}
  8: {generationId: 1, protocolType: test, protocolName: p, leader: $m8, memberId: $m8, members: [{memberId: $m8, metadata: m}]}
  9: {generationId: 1, protocolType: test, protocolName: p, leader: $m9, memberId: $m9, members: [{memberId: $m9, metadata: m}]}
- step: It lives before there is an assignment
  0-4: {}
- step: A group needs a name to sync
  0-5: {errorCode: INVALID_GROUP_ID}
- step: There is no such group to sync
  0-5: {errorCode: UNKNOWN_MEMBER_ID}
- step: A stranger gets no assignment
  0-5: {errorCode: UNKNOWN_MEMBER_ID}
- step: Nor does a member of an older generation
  0-5: {errorCode: ILLEGAL_GENERATION}
- step: Nor one of a later generation
  0-5: {errorCode: ILLEGAL_GENERATION}
- step: Another type of protocol does not fit
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
- step: Another protocol does not fit
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
- step: Version 5 must name the protocol
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
- step: Version 5 must name the type of the protocol
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
- step: An instance that is not static is unknown
  3-5: {errorCode: UNKNOWN_MEMBER_ID}
- step: "The assignment of the leader comes back, whoever else is named in it"
  0-4: {assignment: a}
  5: {protocolType: test, protocolName: p, assignment: a}
- step: It is given again when asked for again
  0-4: {assignment: a}
  5: {protocolType: test, protocolName: p, assignment: a}
- step: The member lives
  0-4: {}
- step: A heartbeat needs a group
  0-4: {errorCode: INVALID_GROUP_ID}
- step: A heartbeat to no group
  0-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: A heartbeat of a stranger
  0-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: A heartbeat of nobody
  0-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: A heartbeat of an older generation
  0-4: {errorCode: ILLEGAL_GENERATION}
- step: A heartbeat of a later generation
  0-4: {errorCode: ILLEGAL_GENERATION}
- step: A heartbeat of no generation
  0-4: {errorCode: ILLEGAL_GENERATION}
- step: A heartbeat with an instance of a dynamic member
  3-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: The group is stable
  0: {groups: [{
    groupId: g0, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $m0, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  1: {groups: [{
    groupId: g1, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $m1, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  2: {groups: [{
    groupId: g2, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $m2, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  3: {groups: [{
    groupId: g3, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $m3, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  4: {groups: [{
    groupId: g4, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $m4, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  5: {groups: [{
    groupId: g5, groupState: Stable, protocolType: test, protocolData: p,
    members: [{memberId: $m5, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  6: {groups: [{groupId: g6, groupState: CompletingRebalance, protocolType: test, members: [{memberId: $m6, clientId: answers, clientHost: <host>}]}]}
- step: A second member asks for an id
  4: {errorCode: MEMBER_ID_REQUIRED, memberId: $n4}
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $n5}
- step: "The second member joins, and waits for the first"
  4: {generationId: 2, protocolName: p, leader: $m4, memberId: $n4}
  5: {generationId: 2, protocolName: p, leader: $m5, memberId: $n5}
- step: The first is told by its heartbeat
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: In every version
  0-4: {errorCode: REBALANCE_IN_PROGRESS}
- step: No assignment is given meanwhile
  0-5: {errorCode: REBALANCE_IN_PROGRESS}
- step: The group prepares its rebalance
  0-6: {groups: [{
    groupId: g5, groupState: PreparingRebalance, protocolType: test,
    members: [{memberId: $m5, clientId: answers, clientHost: <host>, memberAssignment: a}, {memberId: $n5, clientId: answers, clientHost: <host>}],
  }]}
- step: It is listed so
  0-3: {groups: [
    {groupId: g0, protocolType: test}, {groupId: g1, protocolType: test}, {groupId: g2, protocolType: test}, {groupId: g3, protocolType: test},
    {groupId: g4, protocolType: test}, {groupId: g5, protocolType: test}, {groupId: g6, protocolType: test}, {groupId: g7, protocolType: test},
    {groupId: g8, protocolType: test}, {groupId: g9, protocolType: test},
  ]}
  4: {groups: [{groupId: g4, protocolType: test, groupState: PreparingRebalance}, {groupId: g5, protocolType: test, groupState: PreparingRebalance}]}
  5: {groups: [
    {groupId: g4, protocolType: test, groupState: PreparingRebalance, groupType: classic},
    {groupId: g5, protocolType: test, groupState: PreparingRebalance, groupType: classic},
  ]}
- step: "The first joins again, and learns of both"
  4: {generationId: 2, protocolName: p, leader: $m4, memberId: $m4, members: [{memberId: $m4, metadata: m}, {memberId: $n4, metadata: m2}]}
  5: {generationId: 2, protocolName: p, leader: $m5, memberId: $m5, members: [{memberId: $m5, metadata: m}, {memberId: $n5, metadata: m2}]}
- step: The group waits for the assignment
  0-6: {groups: [{
    groupId: g5, groupState: CompletingRebalance, protocolType: test,
    members: [{memberId: $m5, clientId: answers, clientHost: <host>, memberAssignment: a}, {memberId: $n5, clientId: answers, clientHost: <host>}],
  }]}
- step: "The second asks for its assignment, and waits for the leader"
  4: {assignment: b}
  5: {protocolType: test, protocolName: p, assignment: b}
- step: The leader gives work to both
  4: {assignment: a}
  5: {protocolType: test, protocolName: p, assignment: a}
- step: A member that says the same again changes nothing
  4: {generationId: 2, protocolName: p, leader: $m4, memberId: $n4}
  5: {generationId: 2, protocolName: p, leader: $m5, memberId: $n5}
- step: Both are described
  0-6: {groups: [{
    groupId: g5, groupState: Stable, protocolType: test, protocolData: p,
    members: [
      {memberId: $m5, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a},
      {memberId: $n5, clientId: answers, clientHost: <host>, memberMetadata: m2, memberAssignment: b},
    ],
  }]}
