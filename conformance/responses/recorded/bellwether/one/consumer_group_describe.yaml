# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: A group that is named twice
  0: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
    members: [{
      memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
      subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
    }],
  }]}
  1: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
    members: [{
      memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
      subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
    }],
  }]}
