# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The id of t
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: There is no such group
  0-1: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none}]}
- step: A group needs a name
  0-1: {groups: [{errorCode: INVALID_GROUP_ID}]}
- step: Nothing is described
  0-1: {}
- step: A member joins
  1: {memberId: <member>, memberEpoch: $epoch, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: The group is described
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
- step: With what everybody may do with it
  0: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none},
    {
      groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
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
      groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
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
      groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      }],
    },
    {
      groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
      }],
    },
  ]}
  1: {groups: [
    {
      groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      }],
    },
    {
      groupId: g, groupState: Stable, groupEpoch: 2, assignmentEpoch: 2, assignorName: range,
      members: [{
        memberId: <member>, instanceId: i, rackId: r, memberEpoch: $epoch, clientId: answers, clientHost: <host>, subscribedTopicNames: [t, z],
        subscribedTopicRegex: "", assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]},
        targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0, 1]}]}, memberType: 1,
      }],
    },
  ]}
- step: A classic group
  9: {topics: [{name: t, partitions: [{}]}]}
- step: It is none of the newer protocol
  0-1: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: classic}]}
- step: The member commits from version 9 on
  2-8: {topics: [{name: t, partitions: [{errorCode: UNSUPPORTED_VERSION}]}]}
  9: {topics: [{name: t, partitions: [{}]}]}
- step: With another epoch it is told so
  9: {topics: [{name: t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: An epoch behind
  9: {topics: [{name: t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: A stranger cannot commit
  2-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: Nor can anybody else while there are members
  2-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: Anybody may read the offsets
  1-7: {topics: [{name: t, partitions: [{committedOffset: 5}]}]}
  8-9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: The member reads them
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: With another epoch it is told so as well
  9: {groups: [{groupId: g, errorCode: STALE_MEMBER_EPOCH}]}
- step: A stranger cannot read with an epoch
  9: {groups: [{groupId: g, errorCode: UNKNOWN_MEMBER_ID}]}
- step: An epoch without a member
  9: {groups: [{groupId: g, errorCode: UNKNOWN_SERVER_ERROR}]}
- step: A member without an epoch
  9: {groups: [{groupId: g, errorCode: STALE_MEMBER_EPOCH}]}
- step: The classic protocol's heartbeat does not know the member
  0-4: {errorCode: UNKNOWN_MEMBER_ID}
- step: Nor does its SyncGroup
  0-5: {errorCode: UNKNOWN_MEMBER_ID}
- step: An administrator takes it out
  3: {members: [{groupInstanceId: i}]}
  4-5: {members: [{groupInstanceId: i, errorCode: UNKNOWN_MEMBER_ID}]}
- step: The group is empty
  0-1: {groups: [{groupId: g, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
- step: Anybody may commit
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: Offsets are deleted
  0: {topics: [{name: t, partitions: [{}]}]}
