# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: A member joins
  3: {
    generationId: 1, protocolName: p, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, metadata: a}, {memberId: <member>, metadata: b}, {memberId: <member>, metadata: c}],
  }
- step: A member joins another group
  3: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, metadata: m}]}
- step: A member with a short rebalance timeout joins a third
  3: {
    generationId: 1, protocolName: p, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, metadata: a}, {memberId: <member>, metadata: b}],
  }
- step: All groups wait
  5: {groups: [
    {groupId: alone, protocolType: test, groupState: PreparingRebalance, groupType: classic},
    {groupId: g, protocolType: test, groupState: PreparingRebalance, groupType: classic},
    {groupId: short, protocolType: test, groupState: PreparingRebalance, groupType: classic},
  ]}
- step: A second member joins the first group
  3: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>}
- step: A second member joins the third
  3: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>}
- step: Only the first group waits again
  5: {groups: [
    {groupId: alone, protocolType: test, groupState: CompletingRebalance, groupType: classic},
    {groupId: g, protocolType: test, groupState: PreparingRebalance, groupType: classic},
    {groupId: short, protocolType: test, groupState: CompletingRebalance, groupType: classic},
  ]}
- step: A third member joins it
  3: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>}
- step: It waits a third time
  5: {groups: [
    {groupId: alone, protocolType: test, groupState: CompletingRebalance, groupType: classic},
    {groupId: g, protocolType: test, groupState: PreparingRebalance, groupType: classic},
    {groupId: short, protocolType: test, groupState: Empty, groupType: classic},
  ]}
- step: "Without a new member, the wait is over"
  5: {groups: [{
    groupId: g, groupState: CompletingRebalance, protocolType: test,
    members: [
      {memberId: <member>, clientId: answers, clientHost: <host>}, {memberId: <member>, clientId: answers, clientHost: <host>},
      {memberId: <member>, clientId: answers, clientHost: <host>},
    ],
  }]}
