# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {
        name: u, topicId: $u,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: u, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
- step: The coordinator of groups is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partitions
  1: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: x}, {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: y},
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: z},
  ]}
- step: The share coordinator is found
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partition
  0: {results: [{topicId: $t, partitions: [{startOffset: -1}]}]}
- step: A member id is needed
  1: {errorCode: INVALID_REQUEST}
- step: It has at most 36 characters
  1: {errorCode: INVALID_REQUEST}
- step: A group id is needed
  1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A rack is not empty
  1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A new member names its topics
  1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: It names at least one
  1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: No epoch is below -1
  1: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: A heartbeat does not create a group
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: Nor does leaving
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: "A member joins, and has no partition yet"
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: Its partition gets a state
  0: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: -1}]}]}]}
- step: Now it has the partition
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It has nothing new to learn
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000}
- step: "It names its topics, and is told again"
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: Its previous epoch is accepted
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000}
- step: An older one is not
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: Nor a later one
  1: {errorCode: FENCED_MEMBER_EPOCH, errorMessage: <text>}
- step: A stranger is unknown
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: It cannot leave
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The member joins again
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The group is described
  1: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 3, assignmentEpoch: 3, assignorName: simple,
    members: [{
      memberId: <member>, rackId: r, memberEpoch: 3, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
    }],
  }]}
- step: A second member shares the partition
  1: {memberId: <member>, memberEpoch: 4, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The first moves to the new epoch
  1: {memberId: <member>, memberEpoch: 4, heartbeatIntervalMs: 5000}
- step: The group is full
  1: {errorCode: GROUP_MAX_SIZE_REACHED, errorMessage: <text>}
- step: The group is described with what everybody may do
  1: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: missing}, {errorCode: INVALID_GROUP_ID},
    {
      groupId: g, groupState: Stable, groupEpoch: 4, assignmentEpoch: 4, assignorName: simple,
      members: [
        {
          memberId: <member>, memberEpoch: 4, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
          assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        },
        {
          memberId: <member>, rackId: r, memberEpoch: 4, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
          assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        },
      ],
      authorizedOperations: 3400,
    },
  ]}
- step: "The second wants another topic, and one that does not exist"
  1: {memberId: <member>, memberEpoch: 5, heartbeatIntervalMs: 5000, assignment: {}}
- step: Its partitions get a state
  0: {groups: [{
    groupId: g,
    topics: [
      {topicName: t, topicId: $t, partitions: [{startOffset: -1}]},
      {topicName: u, topicId: $u, partitions: [{partitionIndex: 1, startOffset: -1}, {startOffset: -1}]},
    ],
  }]}
- step: It gets both
  1: {memberId: <member>, memberEpoch: 6, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $u, partitions: [0, 1]}]}}
- step: The group is listed
  0: {groups: [{groupId: g, protocolType: share}]}
  4: {groups: [{groupId: g, protocolType: share, groupState: Stable}]}
  5: {groups: [{groupId: g, protocolType: share, groupState: Stable, groupType: share}]}
- step: It is listed by its type and state
  5: {groups: [{groupId: g, protocolType: share, groupState: Stable, groupType: share}]}
- step: It is no consumer group
  5: {}
- step: A classic member cannot join it
  5: {errorCode: INCONSISTENT_GROUP_PROTOCOL}
- step: Nor can a consumer
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: It takes no committed offsets
  8-9: {topics: [{name: t, partitions: [{errorCode: GROUP_ID_NOT_FOUND}]}]}
- step: It has none
  8: {groups: [{groupId: g}]}
- step: None can be deleted
  0: {errorCode: GROUP_ID_NOT_FOUND}
- step: It is not described as a classic group
  5: {groups: [{groupId: g, groupState: Dead}]}
  6: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: g, groupState: Dead}]}
- step: Nor as a consumer group
  1: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: g}]}
- step: It is not deleted while it has members
  2: {results: [{groupId: g, errorCode: NON_EMPTY_GROUP}]}
- step: A classic group
  8: {topics: [{name: t, partitions: [{}]}]}
- step: It does not become a share group
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: It is not described as one
  1: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: h}]}
- step: The second member leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: The assignment is behind the group
  1: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 7, assignmentEpoch: 6, assignorName: simple,
    members: [{
      memberId: <member>, rackId: r, memberEpoch: 4, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
    }],
  }]}
- step: The first member catches up
  1: {memberId: <member>, memberEpoch: 7, heartbeatIntervalMs: 5000}
- step: The group has survived a restart
  1: {groups: [{
    groupId: g, groupState: Stable, groupEpoch: 7, assignmentEpoch: 7, assignorName: simple,
    members: [{
      memberId: <member>, rackId: r, memberEpoch: 7, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
    }],
  }]}
- step: The last member leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: The group is empty
  1: {groups: [{groupId: g, groupState: Empty, groupEpoch: 8, assignmentEpoch: 8, assignorName: simple}]}
- step: The share coordinator is back
  0: {results: [{topicId: $t, partitions: [{startOffset: -1}]}]}
- step: Now it is deleted
  2: {results: [{groupId: g}]}
- step: It is gone
  1: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: g}]}
- step: So is its state
  0: {results: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}]}
