# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: A group needs a name
  0-6: {errorCode: INVALID_GROUP_ID}
  7-9: {errorCode: INVALID_GROUP_ID, protocolName: null}
- step: A session may not be too short
  0-6: {errorCode: INVALID_SESSION_TIMEOUT}
  7-9: {errorCode: INVALID_SESSION_TIMEOUT, protocolName: null}
- step: Nor too long
  0-6: {errorCode: INVALID_SESSION_TIMEOUT}
  7-9: {errorCode: INVALID_SESSION_TIMEOUT, protocolName: null}
- step: Nobody has a member id in a group that is not there
  0-6: {errorCode: UNKNOWN_MEMBER_ID, memberId: <member>}
  7-9: {errorCode: UNKNOWN_MEMBER_ID, protocolName: null, memberId: <member>}
- step: The first member needs a protocol
  0-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  7-9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
- step: And a type of protocol
  0-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  7-9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
- step: A refused member leaves an empty group behind
  6: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none, groupState: Dead},
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: short, groupState: Dead}, {groupId: untyped5, groupState: Empty},
    {groupId: unwritten5, groupState: Empty},
  ]}
- step: "A new member gets an id first, or joins at once in older versions"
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
- step: With its id it is the leader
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
- step: "Asked again, the answer is the same"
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
- step: An unknown member id is refused
  0-6: {errorCode: UNKNOWN_MEMBER_ID, memberId: <member>}
  7-9: {errorCode: UNKNOWN_MEMBER_ID, protocolName: null, memberId: <member>}
- step: Another type of protocol is refused
  0-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  7-9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
- step: So is a member without a common protocol
  0-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  7-9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
- step: The member itself cannot change its type
  0: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m0}
  1: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m1}
  2: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m2}
  3: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m3}
  4: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m4}
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m5}
  6: {errorCode: INCONSISTENT_GROUP_PROTOCOL, memberId: $m6}
  7: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null, memberId: $m7}
  8: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null, memberId: $m8}
  9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null, memberId: $m9}
- step: With other metadata it begins another generation
  0: {generationId: 2, protocolName: q, leader: $m0, memberId: $m0, members: [{memberId: $m0, metadata: new}]}
  1: {generationId: 2, protocolName: q, leader: $m1, memberId: $m1, members: [{memberId: $m1, metadata: new}]}
  2: {generationId: 2, protocolName: q, leader: $m2, memberId: $m2, members: [{memberId: $m2, metadata: new}]}
  3: {generationId: 2, protocolName: q, leader: $m3, memberId: $m3, members: [{memberId: $m3, metadata: new}]}
  4: {generationId: 2, protocolName: q, leader: $m4, memberId: $m4, members: [{memberId: $m4, metadata: new}]}
  5: {generationId: 2, protocolName: q, leader: $m5, memberId: $m5, members: [{memberId: $m5, metadata: new}]}
  6: {generationId: 2, protocolName: q, leader: $m6, memberId: $m6, members: [{memberId: $m6, metadata: new}]}
  7: {generationId: 2, protocolType: test, protocolName: q, leader: $m7, memberId: $m7, members: [{memberId: $m7, metadata: new}]}
  8: {generationId: 2, protocolType: test, protocolName: q, leader: $m8, memberId: $m8, members: [{memberId: $m8, metadata: new}]}
  9: {generationId: 2, protocolType: test, protocolName: q, leader: $m9, memberId: $m9, members: [{memberId: $m9, metadata: new}]}
- step: An instance of a static member joins at once
  5: {generationId: 1, protocolName: p, leader: $s5, memberId: $s5, members: [{memberId: $s5, groupInstanceId: i, metadata: m}]}
  6: {generationId: 1, protocolName: p, leader: $s6, memberId: $s6, members: [{memberId: $s6, groupInstanceId: i, metadata: m}]}
  7: {generationId: 1, protocolType: test, protocolName: p, leader: $s7, memberId: $s7, members: [{memberId: $s7, groupInstanceId: i, metadata: m}]}
  8: {generationId: 1, protocolType: test, protocolName: p, leader: $s8, memberId: $s8, members: [{memberId: $s8, groupInstanceId: i, metadata: m}]}
  9: {generationId: 1, protocolType: test, protocolName: p, leader: $s9, memberId: $s9, members: [{memberId: $s9, groupInstanceId: i, metadata: m}]}
- step: An empty name of an instance
  5-6: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, groupInstanceId: "", metadata: m}]}
  7-9: {
    generationId: 1, protocolType: test, protocolName: p, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: "", metadata: m}],
  }
- step: A name of an instance that no topic could have
  5-6: {
    generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, groupInstanceId: "a b/ü", metadata: m}],
  }
  7-9: {
    generationId: 1, protocolType: test, protocolName: p, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: "a b/ü", metadata: m}],
  }
- step: An instance that is not there is unknown with a member id
  5: {errorCode: UNKNOWN_MEMBER_ID, memberId: $s5}
  6: {errorCode: UNKNOWN_MEMBER_ID, memberId: $s6}
  7: {errorCode: UNKNOWN_MEMBER_ID, protocolName: null, memberId: $s7}
  8: {errorCode: UNKNOWN_MEMBER_ID, protocolName: null, memberId: $s8}
  9: {errorCode: UNKNOWN_MEMBER_ID, protocolName: null, memberId: $s9}
- step: An instance with another member id is fenced
  5-6: {errorCode: FENCED_INSTANCE_ID, memberId: <member>}
  7-9: {errorCode: FENCED_INSTANCE_ID, protocolName: null, memberId: <member>}
- step: A group may have any name but the empty one
  0-3: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, metadata: m}]}
- step: It gets an id also for that
  4-6: {errorCode: MEMBER_ID_REQUIRED, memberId: <member>}
  7-9: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: <member>}
- step: A consumer's metadata need not be readable
  5-6: {
    generationId: 1, protocolName: range, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: i, metadata: "hex:00"}],
  }
  7-9: {
    generationId: 1, protocolType: consumer, protocolName: range, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: i, metadata: "hex:00"}],
  }
- step: Metadata may be empty
  5-6: {generationId: 1, protocolName: range, leader: <member>, memberId: <member>, members: [{memberId: <member>, groupInstanceId: i}]}
  7-9: {
    generationId: 1, protocolType: consumer, protocolName: range, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: i}],
  }
- step: Negative timeouts
  5-6: {errorCode: INVALID_SESSION_TIMEOUT}
  7-9: {errorCode: INVALID_SESSION_TIMEOUT, protocolName: null}
- step: What the coordinator knows of them
  6: {groups: [
    {
      groupId: empty5, groupState: CompletingRebalance, protocolType: consumer,
      members: [{memberId: <member>, groupInstanceId: i, clientId: answers, clientHost: <host>}],
    },
    {groupId: g0, groupState: CompletingRebalance, protocolType: test, members: [{memberId: $m0, clientId: answers, clientHost: <host>}]},
    {groupId: g9, groupState: CompletingRebalance, protocolType: test, members: [{memberId: $m9, clientId: answers, clientHost: <host>}]},
    {
      groupId: static5, groupState: CompletingRebalance, protocolType: test,
      members: [{memberId: $s5, groupInstanceId: i, clientId: answers, clientHost: <host>}],
    },
    {
      groupId: static9, groupState: CompletingRebalance, protocolType: test,
      members: [{memberId: $s9, groupInstanceId: i, clientId: answers, clientHost: <host>}],
    },
    {
      groupId: unreadable5, groupState: CompletingRebalance, protocolType: consumer,
      members: [{memberId: <member>, groupInstanceId: i, clientId: answers, clientHost: <host>}],
    },
  ]}
