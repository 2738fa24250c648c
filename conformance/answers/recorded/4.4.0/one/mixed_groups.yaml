# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: A newer member has the partition
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It gets that one
  4: {assignment: "hex:000100000000ffffffff"}
- step: The newer member wants the other topic
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: The classic one must join again
  4: {}
- step: It gets no assignment before that
  4: {assignment: "hex:000100000000ffffffff"}
- step: And to join again afterwards
  4: {}
- step: It has given it up
  5: {generationId: 2, protocolName: range, memberId: $a}
- step: The first partition is not free yet
  4: {errorCode: ILLEGAL_GENERATION}
- step: So there is no reason to join
  4: {errorCode: ILLEGAL_GENERATION}
- step: Both are on their way
  1: {groups: [{
    groupId: g, groupState: Assigning, groupEpoch: 4, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: $a, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "", assignment: {},
        targetAssignment: {}, memberType: 0,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
      },
    ],
  }]}
- step: The newer member gives it up
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: Now there is a reason
  4: {errorCode: ILLEGAL_GENERATION}
- step: It joins for the partition
  5: {generationId: 2, protocolName: range, memberId: $a}
- step: It gets it
  4: {errorCode: ILLEGAL_GENERATION}
- step: All is settled
  4: {errorCode: ILLEGAL_GENERATION}
- step: Both have arrived
  1: {groups: [{
    groupId: g, groupState: Assigning, groupEpoch: 4, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: $a, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "", assignment: {},
        targetAssignment: {}, memberType: 0,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
      },
    ],
  }]}
- step: The newer one is alone
  1: {groups: [{
    groupId: g, groupState: Assigning, groupEpoch: 5, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: A newer member of another group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It has its partition
  4: {assignment: "hex:000100000000ffffffff"}
- step: The instance returns with the newer protocol
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: It has taken over
  1: {groups: [{
    groupId: h, groupState: Assigning, groupEpoch: 3, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: <member>, instanceId: i, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {}, memberType: 1,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
      },
    ],
  }]}
- step: A newer member of a third group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: It has the partition
  4: {assignment: "hex:000100000000ffffffff"}
- step: "The group is classic, and rebalances"
  5: {groups: [{
    groupId: back, groupState: PreparingRebalance, protocolType: consumer,
    members: [{memberId: $e, clientId: answers, clientHost: <host>, memberAssignment: "hex:000100000000ffffffff"}],
  }]}
- step: Its member joins again
  3: {
    generationId: 4, protocolName: range, leader: $e, memberId: $e,
    members: [{memberId: $e, metadata: "hex:000100000001000174ffffffff000000010001740000000100000000"}],
  }
- step: It assigns for itself
  4: {errorCode: ILLEGAL_GENERATION}
- step: A member with the same pattern
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: The first keeps the topic
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000}
- step: It drops its pattern
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: What there is in the end
  5: {groups: [
    {groupId: back, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: custom, protocolType: consumer, groupState: Stable, groupType: classic},
    {groupId: g, protocolType: consumer, groupState: Assigning, groupType: consumer},
    {groupId: h, protocolType: consumer, groupState: Assigning, groupType: consumer},
  ]}
