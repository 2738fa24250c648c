# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: t, topicId: $t,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: The coordinator of groups is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partitions
  9: {groups: [{groupId: x}, {groupId: y}, {groupId: z}]}
- step: A first member without topics
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: A first member without topics that wants another assignor
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: A first member with a topic
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: It asks for the default assignor
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000}
- step: It asks for another one
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000}
- step: It commits with its earlier epoch
  10: {topics: [{topicId: $t, partitions: [{}]}]}
- step: It does so for a partition that it does not have
  10: {topics: [{topicId: $u, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: It joins again
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: A member of another group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: It drops its topic for a pattern
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
