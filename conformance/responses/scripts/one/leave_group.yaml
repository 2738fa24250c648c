# LeaveGroup: sent by the member itself, or by another client that removes it.
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: A member joins, or gets an id
  JoinGroup 3-8: {groupId: g$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {m$v: memberId}
- step: It joins with its id
  JoinGroup 3-8: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: A group needs a name
  LeaveGroup all: {groupId: "", memberId: $m3, members: [{memberId: $m3}]}
- step: There is no such group
  LeaveGroup all: {groupId: none, memberId: $m3, members: [{memberId: $m3}]}
- step: A stranger cannot leave
  LeaveGroup all: {groupId: g3, memberId: stranger, members: [{memberId: stranger}]}
- step: Nor can nobody
  LeaveGroup all: {groupId: g3, memberId: "", members: [{memberId: ""}]}
- step: Nobody leaves if nobody is named
  LeaveGroup 3-5: {groupId: g3, members: []}
- step: An instance that is not there is unknown
  LeaveGroup 3-5: {groupId: g3, members: [{memberId: $m3, groupInstanceId: i}, {memberId: "", groupInstanceId: i}]}
- step: A member leaves
  LeaveGroup 3-5: {groupId: g$v, members: [{memberId: $m$v, reason: enough}]}
- step: In older versions as well
  LeaveGroup 2: {groupId: g6, memberId: $m6}
- step: And in the second
  LeaveGroup 1: {groupId: g7, memberId: $m7}
- step: And in the first
  LeaveGroup 0: {groupId: g8, memberId: $m8}
- step: It is gone, and cannot leave again
  LeaveGroup 3-5: {groupId: g$v, members: [{memberId: $m$v}, {memberId: $m$v}]}
- step: Its heartbeat is refused
  Heartbeat all: {groupId: g3, memberId: $m3, generationId: 1}
- step: The group is empty
  DescribeGroups all: {groups: [g3]}
- step: Static members join one after the other
  JoinGroup 5-7: {groupId: static$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {s$v: memberId}
- step: A static member is fenced by its present member id
  LeaveGroup 3-5: {groupId: static5, members: [{memberId: stranger, groupInstanceId: i}]}
- step: A static member need not be named to leave without its instance
  LeaveGroup 4: {groupId: static6, members: [{memberId: $s6}]}
- step: An administrator takes out an instance, whatever its member id is
  LeaveGroup 4: {groupId: static5, members: [{memberId: "", groupInstanceId: i}, {memberId: "", groupInstanceId: i}, {memberId: stranger}]}
- step: An id that never joined can be given back
  JoinGroup 5: {groupId: pending, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {pending: memberId}
- step: It is given back
  LeaveGroup 5: {groupId: pending, members: [{memberId: $pending}]}
- step: And is unknown from then on
  LeaveGroup 5: {groupId: pending, members: [{memberId: $pending}]}
- step: Nobody can join with it
  JoinGroup 5: {groupId: pending, memberId: $pending, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: What is left of all these groups
  ListGroups all: {}
