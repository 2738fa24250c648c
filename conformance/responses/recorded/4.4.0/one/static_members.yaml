# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: A static member joins without being given an id first
  5: {
    generationId: 1, protocolName: range, leader: $m5, memberId: $m5,
    members: [{memberId: $m5, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
  6: {
    generationId: 1, protocolName: range, leader: $m6, memberId: $m6,
    members: [{memberId: $m6, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
  7: {
    generationId: 1, protocolType: consumer, protocolName: range, leader: $m7, memberId: $m7,
    members: [{memberId: $m7, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
  8: {
    generationId: 1, protocolType: consumer, protocolName: range, leader: $m8, memberId: $m8,
    members: [{memberId: $m8, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
  9: {
    generationId: 1, protocolType: consumer, protocolName: range, leader: $m9, memberId: $m9,
    members: [{memberId: $m9, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: It gets its assignment
  5: {protocolType: consumer, protocolName: range, assignment: a}
- step: So do those in other groups
  3: {assignment: a}
- step: In an older version too
  4: {assignment: a}
- step: "Its heartbeat names the instance, or not"
  0-4: {}
- step: Another member id is fenced
  3-4: {errorCode: FENCED_INSTANCE_ID}
- step: "It comes back as somebody else, and nothing is to be assigned"
  5: {generationId: 1, protocolName: range, leader: $m5, memberId: $n5}
  6: {generationId: 1, protocolName: range, leader: $m6, memberId: $n6}
  9: {
    generationId: 1, protocolType: consumer, protocolName: range, leader: $n9, skipAssignment: true, memberId: $n9,
    members: [{memberId: $n9, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: Its older self is fenced in a heartbeat
  3-4: {errorCode: FENCED_INSTANCE_ID}
- step: And when it asks for its assignment
  3-5: {errorCode: FENCED_INSTANCE_ID}
- step: And when it commits
  7-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: And when it joins
  5-6: {errorCode: FENCED_INSTANCE_ID, memberId: $m5}
  7-9: {errorCode: FENCED_INSTANCE_ID, protocolName: null, memberId: $m5}
- step: And when it leaves
  3-5: {members: [{memberId: $m5, groupInstanceId: i, errorCode: FENCED_INSTANCE_ID}]}
- step: Without its instance it is unknown
  0-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: Its newer self has the old assignment
  0-4: {assignment: a}
  5: {protocolType: consumer, protocolName: range, assignment: a}
- step: The group is stable in the same generation
  0-2: {groups: [{
    groupId: g5, groupState: Stable, protocolType: consumer, protocolData: range,
    members: [{memberId: $n5, clientId: answers, clientHost: <host>, memberMetadata: "hex:000100000001000174ffffffff00000000", memberAssignment: a}],
  }]}
  3: {groups: [{
    groupId: g5, groupState: Stable, protocolType: consumer, protocolData: range,
    members: [{memberId: $n5, clientId: answers, clientHost: <host>, memberMetadata: "hex:000100000001000174ffffffff00000000", memberAssignment: a}],
    authorizedOperations: 3400,
  }]}
  4-6: {groups: [{
    groupId: g5, groupState: Stable, protocolType: consumer, protocolData: range,
    members: [{
      memberId: $n5, groupInstanceId: i, clientId: answers, clientHost: <host>, memberMetadata: "hex:000100000001000174ffffffff00000000",
      memberAssignment: a,
    }],
    authorizedOperations: 3400,
  }]}
- step: "It comes back with another subscription, which is a new generation"
  5-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
