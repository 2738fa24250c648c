# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: "A member joins, or gets an id"
  3: {generationId: 1, protocolName: p, leader: $m3, memberId: $m3, members: [{memberId: $m3, metadata: m}]}
  4: {errorCode: MEMBER_ID_REQUIRED, memberId: $m4}
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $m5}
  6: {errorCode: MEMBER_ID_REQUIRED, memberId: $m6}
  7: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: $m7}
  8: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: $m8}
- step: It joins with its id
  3: {generationId: 1, protocolName: p, leader: $m3, memberId: $m3, members: [{memberId: $m3, metadata: m}]}
  4: {generationId: 1, protocolName: p, leader: $m4, memberId: $m4, members: [{memberId: $m4, metadata: m}]}
  5: {generationId: 1, protocolName: p, leader: $m5, memberId: $m5, members: [{memberId: $m5, metadata: m}]}
  6: {generationId: 1, protocolName: p, leader: $m6, memberId: $m6, members: [{memberId: $m6, metadata: m}]}
  7: {generationId: 1, protocolType: test, protocolName: p, leader: $m7, memberId: $m7, members: [{memberId: $m7, metadata: m}]}
  8: {generationId: 1, protocolType: test, protocolName: p, leader: $m8, memberId: $m8, members: [{memberId: $m8, metadata: m}]}
- step: A group needs a name
  0-5: {errorCode: INVALID_GROUP_ID}
- step: There is no such group
  0-2: {errorCode: UNKNOWN_MEMBER_ID}
  3-5: {members: [{memberId: $m3, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}]}
- step: A stranger cannot leave
  0-2: {errorCode: UNKNOWN_MEMBER_ID}
  3-5: {members: [{memberId: <member>, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}]}
- step: Nor can nobody
  0-2: {errorCode: UNKNOWN_MEMBER_ID}
  3-5: {members: [{groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}]}
- step: Nobody leaves if nobody is named
  3-5: {}
- step: An instance that is not there is unknown
  3-5: {members: [{groupInstanceId: i, errorCode: UNKNOWN_MEMBER_ID}, {memberId: $m3, groupInstanceId: i, errorCode: UNKNOWN_MEMBER_ID}]}
- step: A member leaves
  3: {members: [{memberId: $m3, groupInstanceId: null}]}
  4: {members: [{memberId: $m4, groupInstanceId: null}]}
  5: {members: [{memberId: $m5, groupInstanceId: null}]}
- step: In older versions as well
  2: {}
- step: And in the second
  1: {}
- step: And in the first
  0: {}
- step: "It is gone, and cannot leave again"
  3: {members: [
    {memberId: $m3, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}, {memberId: $m3, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID},
  ]}
  4: {members: [
    {memberId: $m4, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}, {memberId: $m4, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID},
  ]}
  5: {members: [
    {memberId: $m5, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}, {memberId: $m5, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID},
  ]}
- step: Its heartbeat is refused
  0-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: The group is empty
  0-6: {groups: [{groupId: g3, groupState: Empty, protocolType: test}]}
- step: Static members join one after the other
  5: {generationId: 1, protocolName: p, leader: $s5, memberId: $s5, members: [{memberId: $s5, groupInstanceId: i, metadata: m}]}
  6: {generationId: 1, protocolName: p, leader: $s6, memberId: $s6, members: [{memberId: $s6, groupInstanceId: i, metadata: m}]}
  7: {generationId: 1, protocolType: test, protocolName: p, leader: $s7, memberId: $s7, members: [{memberId: $s7, groupInstanceId: i, metadata: m}]}
- step: A static member is fenced by its present member id
  3-5: {members: [{memberId: <member>, groupInstanceId: i, errorCode: FENCED_INSTANCE_ID}]}
- step: A static member need not be named to leave without its instance
  4: {members: [{memberId: $s6, groupInstanceId: null}]}
- step: "An administrator takes out an instance, whatever its member id is"
  4: {members: [
    {groupInstanceId: i, errorCode: UNKNOWN_MEMBER_ID}, {groupInstanceId: i},
    {memberId: <member>, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID},
  ]}
- step: An id that never joined can be given back
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $pending}
- step: It is given back
  5: {members: [{memberId: $pending, groupInstanceId: null}]}
- step: And is unknown from then on
  5: {members: [{memberId: $pending, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}]}
- step: Nobody can join with it
  5: {errorCode: UNKNOWN_MEMBER_ID, memberId: $pending}
- step: What is left of all these groups
  0-3: {groups: [
    {groupId: g3, protocolType: test}, {groupId: g4, protocolType: test}, {groupId: g5, protocolType: test}, {groupId: g6, protocolType: test},
    {groupId: g7, protocolType: test}, {groupId: g8, protocolType: test}, {groupId: pending}, {groupId: static5, protocolType: test},
    {groupId: static6, protocolType: test}, {groupId: static7, protocolType: test},
  ]}
  4: {groups: [
    {groupId: g3, protocolType: test, groupState: Empty}, {groupId: g4, protocolType: test, groupState: Empty},
    {groupId: g5, protocolType: test, groupState: Empty}, {groupId: g6, protocolType: test, groupState: Empty},
    {groupId: g7, protocolType: test, groupState: Empty}, {groupId: g8, protocolType: test, groupState: Empty}, {groupId: pending, groupState: Empty},
    {groupId: static5, protocolType: test, groupState: Empty}, {groupId: static6, protocolType: test, groupState: Empty},
    {groupId: static7, protocolType: test, groupState: CompletingRebalance},
  ]}
  5: {groups: [
    {groupId: g3, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: g4, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: g5, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: g6, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: g7, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: g8, protocolType: test, groupState: Empty, groupType: classic}, {groupId: pending, groupState: Empty, groupType: classic},
    {groupId: static5, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: static6, protocolType: test, groupState: Empty, groupType: classic},
    {groupId: static7, protocolType: test, groupState: CompletingRebalance, groupType: classic},
  ]}
