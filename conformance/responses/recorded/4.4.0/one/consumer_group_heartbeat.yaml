# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 3, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: Another topic
  4: {topics: [{name: u, errorMessage: null}]}
- step: The id of u
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: A group needs a name
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: An instance needs a name
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A rack needs a name
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A new member says how long it may take
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A new member says that it has nothing
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A new member has nothing
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A new member subscribes
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: There is no such assignor
  0-1: {errorCode: UNSUPPORTED_ASSIGNOR, errorMessage: <text>}
- step: An assignor without a name
  0-1: {errorCode: UNSUPPORTED_ASSIGNOR, errorMessage: <text>}
- step: There is no such epoch
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A static member that leaves for a while has an instance
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Whoever has an epoch has an id
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: So has whoever leaves
  0-1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: "Without an id a member gets one, which it must make itself in version 1"
  0: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}}
  1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: There is no group to stay in
  0-1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: There is no group to leave
  0-1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: A pattern that nobody can read
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: An open bracket
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: "A quoted pattern, as Java quotes it"
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: "A hyphen in a class, a category and an octal number"
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: An empty pattern is no subscription
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: A member joins
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}}
- step: "It lives, and has nothing new to say"
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000}
- step: "It says what it has, and is told again"
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}}
- step: A stranger is unknown
  0-1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: A stranger cannot leave
  0-1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: A later epoch is fenced
  0-1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: "It joins again, which changes nothing"
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}}
- step: A second member waits for what the first has
  0-1: {memberId: <member>, memberEpoch: $second, heartbeatIntervalMs: 5000, assignment: {}}
- step: The first is told to give half of it up
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: As long as it has that it stays at its epoch
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000}
- step: The second still waits
  0-1: {memberId: <member>, memberEpoch: $second, heartbeatIntervalMs: 5000}
- step: A group that is under way
  0: {groups: [{
    groupId: g0, groupState: Reconciling, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform,
    members: [
      {
        memberId: <member>, memberEpoch: $first, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1, 2, 3]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      },
      {
        memberId: <member>, memberEpoch: $second, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [2, 3]}]},
      },
    ],
  }]}
  1: {groups: [{
    groupId: g1, groupState: Reconciling, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform,
    members: [
      {
        memberId: <member>, memberEpoch: $first, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1, 2, 3]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      },
      {
        memberId: <member>, memberEpoch: $second, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
        assignment: {}, targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [2, 3]}]}, memberType: 1,
      },
    ],
  }]}
- step: The first has given it up
  0-1: {memberId: <member>, memberEpoch: $second, heartbeatIntervalMs: 5000}
- step: The second gets it
  0-1: {memberId: <member>, memberEpoch: $second, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [2, 3]}]}}
- step: "Epochs behind are fenced, unless the answer was lost"
  0-1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: It has lost the answer
  0-1: {memberId: <member>, memberEpoch: $second, heartbeatIntervalMs: 5000}
- step: A subscription changes
  0-1: {
    memberId: <member>, memberEpoch: $third, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}, {topicId: $u, partitions: [0]}]},
  }
- step: The second leaves
  0-1: {memberId: <member>, memberEpoch: -1}
- step: The first gets all
  0-1: {
    memberId: <member>, memberEpoch: 5, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}, {topicId: $u, partitions: [0]}]},
  }
- step: A member without topics
  0-1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: The range assignor
  0-1: {
    memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}, {topicId: $u, partitions: [0]}]},
  }
- step: A static member joins
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: Its place is taken
  0-1: {errorCode: UNRELEASED_INSTANCE_ID, errorMessage: <text>}
- step: Somebody else has its instance
  0-1: {errorCode: FENCED_INSTANCE_ID, errorMessage: <text>}
- step: An instance that is not there
  0-1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: It leaves for a while
  0-1: {memberId: <member>, memberEpoch: -2}
- step: Its place is kept
  0: {groups: [{
    groupId: static0, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, instanceId: i, memberEpoch: -2, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
    }],
  }]}
  1: {groups: [{
    groupId: static1, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, instanceId: i, memberEpoch: -2, clientId: answers, clientHost: <host>, subscribedTopicNames: [u], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $u, topicName: u, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: Meanwhile it cannot go on
  0-1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: Another one takes its place
  0-1: {memberId: <member>, memberEpoch: $first, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: The first is fenced
  0-1: {errorCode: FENCED_INSTANCE_ID, errorMessage: <text>}
- step: It cannot leave either
  0-1: {errorCode: FENCED_INSTANCE_ID, errorMessage: <text>}
- step: A static member leaves for good
  0-1: {memberId: <member>, memberEpoch: -1}
- step: The group has nobody
  0: {groups: [{groupId: static0, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
  1: {groups: [{groupId: static1, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
