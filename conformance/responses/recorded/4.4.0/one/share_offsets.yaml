# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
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
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}, {name: u, partitions: [{offset: 0, leaderEpoch: 0}]}]}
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
- step: Five records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: An unknown group has no offsets
  0-1: {groups: [{groupId: g}]}
- step: Not even where it is asked for one
  0-1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: -1}]}]}]}
- step: It has none to delete
  0: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: A reset needs a group id
  0: {errorCode: INVALID_GROUP_ID, errorMessage: <text>}
- step: So does a deletion
  0: {errorCode: INVALID_GROUP_ID, errorMessage: <text>}
- step: "A reset creates the group, for the partitions that exist"
  0: {responses: [
    {topicName: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
    {topicName: t, topicId: $t, partitions: [{partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {}]},
  ]}
- step: The group is empty
  1: {groups: [{groupId: g, groupState: Empty, groupEpoch: 1, assignmentEpoch: 1, assignorName: simple}]}
- step: It has that offset
  0: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 2}]}]}]}
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 2, lag: 3}]}]}]}
- step: Other partitions have none
  0: {groups: [{
    groupId: g,
    topics: [{topicName: t, topicId: $t, partitions: [{partitionIndex: 1, startOffset: -1}, {partitionIndex: 7, startOffset: -1}, {startOffset: 2}]}],
  }]}
  1: {groups: [{
    groupId: g,
    topics: [{
      topicName: t, topicId: $t, partitions: [{partitionIndex: 1, startOffset: -1}, {partitionIndex: 7, startOffset: -1}, {startOffset: 2, lag: 3}],
    }],
  }]}
- step: Nor has a topic that does not exist
  1: {groups: [{groupId: g, topics: [{topicName: missing, partitions: [{startOffset: -1}]}]}]}
- step: No topics are asked for
  1: {groups: [{groupId: g}]}
- step: A member starts there
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e]}], acquiredRecords: [{firstOffset: 2, lastOffset: 4, deliveryCount: 1}],
      }],
    }],
  }
- step: "It accepts the records, and closes its session"
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: There is no lag
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 2, lag: 0}]}]}]}
- step: A member joins
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: Its topic has a state
  0: {groups: [{
    groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 2}]}, {topicName: u, topicId: $u, partitions: [{startOffset: -1}]}],
  }]}
- step: Now the group is not reset
  0: {errorCode: NON_EMPTY_GROUP, errorMessage: <text>}
- step: Nor are its offsets deleted
  0: {errorCode: NON_EMPTY_GROUP, errorMessage: <text>}
- step: The member leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: The group is set back
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: It has the new offset
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 1, lag: 4}]}]}]}
- step: "The offsets of a topic are deleted, and unknown ones are not"
  0: {responses: [{topicName: missing, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {topicName: t, topicId: $t}]}
- step: There is nothing left to delete
  0: {responses: [{topicName: t, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}
- step: The other topic remains
  0-1: {groups: [{groupId: g, topics: [{topicName: u, topicId: $u, partitions: [{startOffset: -1}]}]}]}
- step: The first has no offset
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: -1}]}]}]}
- step: A classic group
  8: {topics: [{name: t, partitions: [{}]}]}
- step: It is not reset
  0: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: It has no offsets of this kind to delete
  0: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: Nor to describe
  0-1: {groups: [{groupId: h}]}
