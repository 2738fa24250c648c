# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: A classic member joins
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
- step: It gets both partitions
  5: {protocolType: consumer, protocolName: range, assignment: "hex:000100000001000174000000020000000000000001ffffffff"}
- step: "A newer member joins, and the group is one of its kind"
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: Both are described
  0: {groups: [{
    groupId: g5, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: $m5, instanceId: i, memberEpoch: 1, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [1]}]},
      },
    ],
  }]}
  1: {groups: [{
    groupId: g5, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: $m5, instanceId: i, memberEpoch: 1, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 0,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [1]}]}, memberType: 1,
      },
    ],
  }]}
- step: The older one is told to join again
  0-4: {errorCode: REBALANCE_IN_PROGRESS}
- step: "It joins again, and keeps what it may keep"
  5-6: {generationId: 2, protocolName: range, memberId: $m5}
  7-9: {generationId: 2, protocolType: consumer, protocolName: range, memberId: $m5}
- step: Another type of protocol is refused
  0-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  7-9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
- step: So is another protocol
  0-6: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  7-9: {errorCode: INCONSISTENT_GROUP_PROTOCOL, protocolName: null}
- step: And metadata that cannot be read
  0-3: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
  4-6: {errorCode: MEMBER_ID_REQUIRED, memberId: <member>}
  7-9: {errorCode: MEMBER_ID_REQUIRED, protocolName: null, memberId: <member>}
- step: A stranger is unknown
  0-6: {generationId: 3, protocolName: range, memberId: <member>}
  7-9: {generationId: 3, protocolType: consumer, protocolName: range, memberId: <member>}
- step: Its heartbeat as well
  0-4: {errorCode: ILLEGAL_GENERATION}
- step: It asks for its assignment
  0-5: {errorCode: REBALANCE_IN_PROGRESS}
- step: In another generation it does not get it
  0-5: {errorCode: ILLEGAL_GENERATION}
- step: Another protocol does not fit
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
- step: It lives
  0-4: {errorCode: REBALANCE_IN_PROGRESS}
- step: It commits as ever
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: In another generation it is refused
  2-9: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: The newer member has the rest
  0: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [1]}]}}
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000}
- step: The group is no classic one
  0-5: {groups: [{groupId: g5, groupState: Dead}]}
  6: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: g5, groupState: Dead}]}
- step: "The newer one leaves, and the group is classic again"
  1: {memberId: <member>, memberEpoch: -1}
- step: It is described as such
  0-1: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: g5}]}
- step: Its member is to join again
  0-4: {errorCode: ILLEGAL_GENERATION}
- step: A group that is not made of consumers stays as it is
  5: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, groupInstanceId: i, metadata: m}]}
- step: No newer member can join it
  0-1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: Nor stay in it
  0-1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: A group of the newer protocol loses its only member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: It leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: A classic member makes it a classic group
  5: {
    generationId: 1, protocolName: range, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: An empty classic group
  9: {topics: [{name: t, partitions: [{}]}]}
- step: The first newer member makes it a newer group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: It keeps its offsets
  9: {groups: [{groupId: e, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: What there is in the end
  5: {groups: [
    {groupId: connect, protocolType: connect, groupState: CompletingRebalance, groupType: classic},
    {groupId: e, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: g5, protocolType: consumer, groupState: PreparingRebalance, groupType: classic},
    {groupId: g6, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: g7, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: g8, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: g9, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: h, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
  ]}
