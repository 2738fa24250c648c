# Answers of Apache Kafka 4.1.2, recorded by `cargo xtask responses --record`.
- step: The group is described
  0: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
    members: [{
      memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
      subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
    }],
  }]}
  1: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
    members: [{
      memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
      subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
    }],
  }]}
- step: With what everybody may do with it
  0: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none},
    {
      groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      }],
      authorizedOperations: 3400,
    },
  ]}
  1: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none},
    {
      groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      }],
      authorizedOperations: 3400,
    },
  ]}
- step: A group that is named twice
  0: {groups: [
    {
      groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      }],
    },
    {
      groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      }],
    },
  ]}
  1: {groups: [
    {
      groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      }],
    },
    {
      groupId: g, groupState: Stable, groupEpoch: 1, assignmentEpoch: 1, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      }],
    },
  ]}
- step: The group is empty
  0-1: {groups: [{groupId: g, groupState: Empty, groupEpoch: 2, assignmentEpoch: 1, assignorName: uniform}]}
