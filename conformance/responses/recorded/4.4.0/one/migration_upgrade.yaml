# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: A classic member
  3: {generationId: 1, protocolName: range, leader: $a, memberId: $a, members: [{memberId: $a, metadata: "hex:000100000001000174ffffffff00000000"}]}
- step: Its assignment
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: A newer member joins it
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: A newer member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: A classic member joins it
  3: {generationId: 3, protocolName: range, memberId: <member>}
- step: The newer one leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: The types of the groups
  5: {groups: [
    {groupId: g, protocolType: consumer, groupState: Reconciling, groupType: consumer},
    {groupId: h, protocolType: consumer, groupState: Assigning, groupType: consumer},
  ]}
