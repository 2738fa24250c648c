# An empty group waits for more members before its first generation (KIP-134).
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}
- step: A member joins
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: a}]}
  on: a
  later: true
- step: A member joins another group
  JoinGroup 3: {groupId: alone, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  on: alone
  later: true
- step: A member with a short rebalance timeout joins a third
  JoinGroup 3: {groupId: short, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: a}]}
  on: c
  later: true
- wait: 1000
- step: All groups wait
  ListGroups 5: {}
- step: A second member joins the first group
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: b
  later: true
- step: A second member joins the third
  JoinGroup 3: {groupId: short, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: test, protocols: [{name: p, metadata: b}]}
  on: d
  later: true
- wait: 2000
- step: Only the first group waits again
  ListGroups 5: {}
- step: A third member joins it
  JoinGroup 3: {groupId: g, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: c}]}
  on: e
  later: true
- wait: 2000
- step: It waits a third time
  ListGroups 5: {}
- wait: 2000
- step: Without a new member, the wait is over
  DescribeGroups 5: {groups: [g]}
