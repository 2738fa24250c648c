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
- step: A classic member
  3: {generationId: 1, protocolName: range, leader: $d, memberId: $d, members: [{memberId: $d, metadata: "hex:000100000001000174ffffffff00000000"}]}
- step: A second one
  3: {generationId: 2, protocolName: range, leader: $d, memberId: $e}
- step: The leader learns of that
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader joins again
  3: {
    generationId: 2, protocolName: range, leader: $d, memberId: $d,
    members: [
      {memberId: $d, metadata: "hex:000100000001000174ffffffff00000000"},
      {memberId: <member>, metadata: "hex:000100000002000174000175ffffffff00000000"},
    ],
  }
- step: There is no room before the assignment
  3: {errorCode: GROUP_MAX_SIZE_REACHED}
- step: The assignment
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: There is none afterwards
  0-6: {errorCode: GROUP_MAX_SIZE_REACHED}
  7-9: {errorCode: GROUP_MAX_SIZE_REACHED, protocolName: null}
- step: A member keeps its place
  3: {generationId: 2, protocolName: range, leader: $d, memberId: $e}
- step: The group is too large for the newer protocol
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: A member of the newer protocol
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A second is refused
  1: {errorCode: GROUP_MAX_SIZE_REACHED, errorMessage: <text>}
- step: So is a classic one
  3: {errorCode: GROUP_MAX_SIZE_REACHED}
- step: The first may join again
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The first assignor is the default
  1: {groups: [{
    groupId: n, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
    members: [{
      memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: The other can be chosen
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It is described
  1: {groups: [{
    groupId: o, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: The leader of the full group changes its topics
  3: {
    generationId: 3, protocolName: range, leader: $d, memberId: $d,
    members: [
      {memberId: $d, metadata: "hex:000100000002000174000176ffffffff00000000"},
      {memberId: <member>, metadata: "hex:000100000002000174000177ffffffff00000000"},
    ],
  }
- step: The other member learns of it
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: A new member takes its place
  3: {generationId: 3, protocolName: range, leader: $d, memberId: <member>}
- step: Another new one is refused
  3: {errorCode: GROUP_MAX_SIZE_REACHED}
- step: So is the old one
  3: {errorCode: GROUP_MAX_SIZE_REACHED}
- step: It is no member any more
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: A static member fills a group
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: It leaves for a while
  1: {memberId: <member>, memberEpoch: -2}
- step: Its successor may join
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: "A classic member with its instance is fenced, although the group is full"
  5: {errorCode: FENCED_INSTANCE_ID}
