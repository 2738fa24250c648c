# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: A member with a name and a pattern gets the named topic
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The pattern starts another epoch
  1: {groups: [{
    groupId: g, groupState: Assigning, groupEpoch: 3, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: u+,
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: The next answer has the topic of the pattern
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: A member with the same pattern starts an epoch at once
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: A member with a name
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A second member with a new pattern joins in the same epoch
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: The new epoch follows
  1: {groups: [{
    groupId: i, groupState: Assigning, groupEpoch: 3, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
      },
      {
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicRegex: u+, assignment: {}, targetAssignment: {},
        memberType: 1,
      },
    ],
  }]}
- step: The first member moves to it
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: The second member gets its topic
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: A member whose pattern matches nothing
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It stays in its epoch
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
