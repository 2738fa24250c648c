# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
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
  1: {
    memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $t, partitions: [0]}, {topicId: $u, partitions: [0]}]},
  }
- step: A member with the same pattern starts an epoch at once
  1: {memberId: <member>, memberEpoch: 4, heartbeatIntervalMs: 5000, assignment: {}}
- step: A member with only a pattern gets nothing at first
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Its pattern starts another epoch
  1: {groups: [{
    groupId: h, groupState: Assigning, groupEpoch: 2, assignmentEpoch: 1, assignorName: uniform,
    members: [{
      memberId: <member>, memberEpoch: 1, clientId: answers, clientHost: <host>, subscribedTopicRegex: u+, assignment: {}, targetAssignment: {},
      memberType: 1,
    }],
  }]}
- step: Then it gets its topic
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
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
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000}
- step: The second member gets its topic
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: A member whose pattern matches nothing
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It stays in its epoch
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000}
