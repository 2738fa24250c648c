# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: A member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A static member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The first has its partition
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: The static member keeps its own
  1: {groups: [{
    groupId: static, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, instanceId: i, memberEpoch: -2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: The heartbeat has renewed the session
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The static member is gone
  1: {groups: [{groupId: static, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
- step: So has one that changed nothing
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The group is empty
  1: {groups: [{groupId: g, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
- step: A member of slow
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It must give up its partition in slow
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: A member of quick
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It must give up its partition in quick
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: One keeps it
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: The other gives it up
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: The first is removed
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: A member of that group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 900, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: "A classic member joins it, named nojoin"
  3: {generationId: $bEpoch, protocolName: range, memberId: $c}
- step: "A classic member joins it, named silent"
  3: {generationId: $bEpoch, protocolName: range, memberId: $d}
- step: "A classic member joins it, named alive"
  3: {generationId: $bEpoch, protocolName: range, memberId: $e}
- step: One is told to join again
  4: {}
- step: All are still there
  4: {}
- step: So is the one that did not join again
  4: {}
- step: The last one must join again
  4: {}
- step: The first member has outlived the usual session
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: A member before a restart
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It joins
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It is told to
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: The timers of loaded groups run again
  1: {groups: [
    {
      groupId: keeps, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
      members: [{
        memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
      }],
    },
    {groupId: loaded, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform},
  ]}
