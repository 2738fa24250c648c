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
- step: A newer member has the partition
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A classic member asks for an id
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $a}
- step: It joins for another topic
  5: {generationId: 3, protocolName: range, memberId: $a}
- step: It gets that one
  4: {assignment: "hex:0001000000010001750000000100000000ffffffff"}
- step: It need not join again
  4: {}
- step: The newer member has no classic heartbeat
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: Nor a classic assignment
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: The newer member wants the other topic
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: The classic one must join again
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: It gets no assignment before that
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: "It wants the first topic, and still has the other"
  5: {generationId: 3, protocolName: range, memberId: $a}
- step: It is told to give that up
  4: {assignment: "hex:000100000000ffffffff"}
- step: And to join again afterwards
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: It has given it up
  5: {generationId: 5, protocolName: range, memberId: $a}
- step: The first partition is not free yet
  4: {assignment: "hex:000100000000ffffffff"}
- step: So there is no reason to join
  4: {}
- step: Both are on their way
  1: {groups: [{
    groupId: g, groupState: Reconciling, groupEpoch: 5, assignmentEpoch: 5, assignorName: uniform,
    members: [
      {
        memberId: $a, memberEpoch: 5, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "", assignment: {},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 0,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]}, memberType: 1,
      },
    ],
  }]}
- step: The newer member gives it up
  1: {memberId: <member>, memberEpoch: 5, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: Now there is a reason
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: It joins for the partition
  5: {generationId: 5, protocolName: range, memberId: $a}
- step: It gets it
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: All is settled
  4: {}
- step: Both have arrived
  1: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 5, assignmentEpoch: 5, assignorName: uniform,
    members: [
      {
        memberId: $a, memberEpoch: 5, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 0,
      },
      {
        memberId: <member>, memberEpoch: 5, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]}, memberType: 1,
      },
    ],
  }]}
- step: The classic member leaves
  4: {members: [{memberId: $a, groupInstanceId: null}]}
- step: It cannot leave twice
  4: {members: [{memberId: $a, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}]}
- step: The newer one is alone
  1: {groups: [{
    groupId: g, groupState: Assigning, groupEpoch: 6, assignmentEpoch: 5, assignorName: uniform,
    members: [{
      memberId: <member>, memberEpoch: 5, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: A newer member of another group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A static classic member joins it
  5: {generationId: 3, protocolName: range, memberId: $b}
- step: It returns with another id
  5: {generationId: 3, protocolName: range, memberId: $c}
- step: It has its partition
  4: {assignment: "hex:0001000000010001750000000100000000ffffffff"}
- step: The old id is fenced
  4: {errorCode: FENCED_INSTANCE_ID}
- step: It gets no assignment
  4: {errorCode: FENCED_INSTANCE_ID}
- step: It cannot join
  5: {errorCode: FENCED_INSTANCE_ID}
- step: Another instance is unknown
  5: {errorCode: UNKNOWN_MEMBER_ID}
- step: The instance returns with the newer protocol
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: It has taken over
  1: {groups: [{
    groupId: h, groupState: Reconciling, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform,
    members: [
      {
        memberId: <member>, instanceId: i, memberEpoch: 3, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]}, memberType: 1,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
      },
    ],
  }]}
- step: A classic group with a custom assignor
  3: {generationId: 1, protocolName: range, leader: $d, memberId: $d, members: [{memberId: $d, metadata: "hex:000100000001000174ffffffff00000000"}]}
- step: Its assignment has data
  4: {assignment: "hex:00010000000100017400000001000000000000000178"}
- step: It cannot be upgraded
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: A newer member of a third group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: A classic member with a partition
  3: {generationId: 3, protocolName: range, memberId: $e}
- step: It has the partition
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: The newer member leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: "The group is classic, and rebalances"
  5: {groups: [{
    groupId: back, groupState: PreparingRebalance, protocolType: consumer,
    members: [{memberId: $e, clientId: answers, clientHost: <host>, memberAssignment: "hex:0001000000010001740000000100000000ffffffff"}],
  }]}
- step: Its member joins again
  3: {
    generationId: 4, protocolName: range, leader: $e, memberId: $e,
    members: [{memberId: $e, metadata: "hex:000100000001000174ffffffff000000010001740000000100000000"}],
  }
- step: It assigns for itself
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: A member with a pattern
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: The pattern is resolved
  1: {groups: [{
    groupId: p, groupState: Assigning, groupEpoch: 2, assignmentEpoch: 1, assignorName: uniform,
    members: [{
      memberId: <member>, memberEpoch: 1, clientId: answers, clientHost: <host>, subscribedTopicRegex: t, assignment: {}, targetAssignment: {},
      memberType: 1,
    }],
  }]}
- step: It gets the topic
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A member with the same pattern
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {}}
- step: The second leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: The first keeps the topic
  1: {memberId: <member>, memberEpoch: 4, heartbeatIntervalMs: 5000}
- step: It drops its pattern
  1: {memberId: <member>, memberEpoch: 4, heartbeatIntervalMs: 5000, assignment: {}}
- step: It leaves too
  1: {memberId: <member>, memberEpoch: -1}
- step: The empty group is deleted
  2: {results: [{groupId: p}]}
- step: What there is in the end
  5: {groups: [
    {groupId: back, protocolType: consumer, groupState: Stable, groupType: classic},
    {groupId: custom, protocolType: consumer, groupState: Stable, groupType: classic},
    {groupId: g, protocolType: consumer, groupState: Assigning, groupType: consumer},
    {groupId: h, protocolType: consumer, groupState: Reconciling, groupType: consumer},
  ]}
