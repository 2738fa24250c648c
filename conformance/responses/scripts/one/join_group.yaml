# JoinGroup: the requests that are refused, and how a group with one member forms.
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: A group needs a name
  JoinGroup all: {groupId: "", sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: A session may not be too short
  JoinGroup all: {groupId: short, sessionTimeoutMs: 99, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: Nor too long
  JoinGroup all: {groupId: long, sessionTimeoutMs: 1800001, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: Nobody has a member id in a group that is not there
  JoinGroup all: {groupId: none, memberId: stranger, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: The first member needs a protocol
  JoinGroup all: {groupId: unwritten$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: []}
- step: And a type of protocol
  JoinGroup all: {groupId: untyped$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: "", protocols: [{name: p, metadata: m}]}
- step: A refused member leaves an empty group behind
  DescribeGroups 6: {groups: [unwritten5, untyped5, none, short]}
- step: A new member gets an id first, or joins at once in older versions
  JoinGroup all: {groupId: g$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}, {name: q, metadata: n}]}
  keep: {m$v: memberId}
- step: With its id it is the leader
  JoinGroup all: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}, {name: q, metadata: n}], reason: test}
- step: Asked again, the answer is the same
  JoinGroup all: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}, {name: q, metadata: n}]}
- step: An unknown member id is refused
  JoinGroup all: {groupId: g$v, memberId: stranger, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: Another type of protocol is refused
  JoinGroup all: {groupId: g$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: other, protocols: [{name: p, metadata: m}]}
- step: So is a member without a common protocol
  JoinGroup all: {groupId: g$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: r, metadata: m}]}
- step: The member itself cannot change its type
  JoinGroup all: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: other, protocols: [{name: p, metadata: m}]}
- step: With other metadata it begins another generation
  JoinGroup all: {groupId: g$v, memberId: $m$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: q, metadata: new}]}
- step: An instance of a static member joins at once
  JoinGroup 5-9: {groupId: static$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {s$v: memberId}
- step: An empty name of an instance
  JoinGroup 5-9: {groupId: nameless$v, groupInstanceId: "", sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: A name of an instance that no topic could have
  JoinGroup 5-9: {groupId: strange$v, groupInstanceId: "a b/ü", sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: An instance that is not there is unknown with a member id
  JoinGroup 5-9: {groupId: static$v, groupInstanceId: j, memberId: $s$v, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: An instance with another member id is fenced
  JoinGroup 5-9: {groupId: static$v, groupInstanceId: i, memberId: stranger, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: A group may have any name but the empty one
  JoinGroup 0-3: {groupId: " $v ", sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: It gets an id also for that
  JoinGroup 4-9: {groupId: "größe / %2F", sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: A consumer's metadata need not be readable
  JoinGroup 5-9: {groupId: unreadable$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: "hex:00"}]}
- step: Metadata may be empty
  JoinGroup 5-9: {groupId: empty$v, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: ""}]}
- step: Negative timeouts
  JoinGroup 5-9: {groupId: negative$v, groupInstanceId: i, sessionTimeoutMs: -1, rebalanceTimeoutMs: -1, protocolType: test, protocols: [{name: p, metadata: m}]}
- step: What the coordinator knows of them
  DescribeGroups 6: {groups: [g0, g9, static5, static9, unreadable5, empty5]}
