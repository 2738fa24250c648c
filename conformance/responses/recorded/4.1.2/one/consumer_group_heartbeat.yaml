# Answers of Apache Kafka 4.1.2, recorded by `cargo xtask responses --record`.
- step: "Without an id a member gets one, which it must make itself in version 1"
  0: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}}
- step: A group that is under way
  0: {groups: [{
    groupId: g0, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: <member>, memberEpoch: $first, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      },
      {
        memberId: <member>, memberEpoch: $second, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [2, 3]}]},
      },
    ],
  }]}
  1: {groups: [{
    groupId: g1, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [
      {
        memberId: <member>, memberEpoch: $first, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      },
      {
        memberId: <member>, memberEpoch: $second, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [2, 3]}]}, memberType: 1,
      },
    ],
  }]}
- step: The first gets all
  0-1: {
    memberId: <member>, memberEpoch: 4, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}, {topicId: $u, partitions: [0]}]},
  }
- step: A member without topics
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {}}
- step: Its place is kept
  0: {groups: [{
    groupId: static0, groupState: Reconciling, groupEpoch: 1, assignmentEpoch: 1, assignorName: uniform,
    members: [{
      memberId: <member>, instanceId: i, memberEpoch: -2, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
    }],
  }]}
  1: {groups: [{
    groupId: static1, groupState: Reconciling, groupEpoch: 1, assignmentEpoch: 1, assignorName: uniform,
    members: [{
      memberId: <member>, instanceId: i, memberEpoch: -2, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: The group has nobody
  0: {groups: [{groupId: static0, groupState: Empty, groupEpoch: 2, assignmentEpoch: 1, assignorName: uniform}]}
  1: {groups: [{groupId: static1, groupState: Empty, groupEpoch: 2, assignmentEpoch: 1, assignorName: uniform}]}
