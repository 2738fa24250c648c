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
- step: A commit
  10: {topics: [{topicId: $t, partitions: [{partitionIndex: 1}, {}]}, {topicId: $u, partitions: [{}]}]}
- step: Nothing to commit
  10: {}
- step: Only unknown ids
  10: {topics: [
    {partitions: [{errorCode: UNKNOWN_TOPIC_ID}]},
    {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}, {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_ID}]},
    {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]},
  ]}
- step: Known and unknown ones
  10: {topics: [
    {topicId: $t, partitions: [{partitionIndex: 1}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]},
  ]}
- step: A stranger commits
  10: {topics: [
    {topicId: $t, partitions: [{partitionIndex: 1, errorCode: UNKNOWN_MEMBER_ID}]}, {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]},
  ]}
- step: Some offsets
  10: {groups: [{
    groupId: g,
    topics: [{topicId: $t, partitions: [{committedOffset: 5}, {partitionIndex: 1, committedOffset: 7}, {partitionIndex: 2, committedOffset: -1}]}],
  }]}
- step: All offsets
  10: {groups: [{
    groupId: g,
    topics: [
      {topicId: $t, partitions: [{committedOffset: 5}, {partitionIndex: 1, committedOffset: 7}]}, {topicId: $u, partitions: [{committedOffset: 5}]},
    ],
  }]}
- step: They have names too
  9: {groups: [{
    groupId: g,
    topics: [{name: t, partitions: [{committedOffset: 5}, {partitionIndex: 1, committedOffset: 7}]}, {name: u, partitions: [{committedOffset: 5}]}],
  }]}
- step: Offsets of unknown ids
  10: {groups: [{
    groupId: g,
    topics: [
      {partitions: [{committedOffset: -1, errorCode: UNKNOWN_TOPIC_ID}]}, {topicId: $u, partitions: [{committedOffset: 5}]},
      {
        topicId: <id>,
        partitions: [{committedOffset: -1, errorCode: UNKNOWN_TOPIC_ID}, {partitionIndex: 1, committedOffset: -1, errorCode: UNKNOWN_TOPIC_ID}],
      },
      {topicId: <id>, partitions: [{committedOffset: -1, errorCode: UNKNOWN_TOPIC_ID}]},
    ],
  }]}
- step: Those of an unknown group
  10: {groups: [{
    groupId: none,
    topics: [{topicId: $u, partitions: [{committedOffset: -1}]}, {topicId: <id>, partitions: [{committedOffset: -1, errorCode: UNKNOWN_TOPIC_ID}]}],
  }]}
- step: A member of another group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0, 1]}]}}
- step: An error of the group replaces those of its topics
  10: {groups: [{groupId: h, errorCode: STALE_MEMBER_EPOCH}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $a}
- step: Only an unknown id in a transaction
  6: {topics: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]}]}
- step: Known and unknown ones in a transaction
  6: {topics: [
    {partitions: [{errorCode: UNKNOWN_TOPIC_ID}]}, {topicId: $t, partitions: [{partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {}]},
    {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]},
  ]}
- step: A wrong epoch
  6: {topics: [{topicId: $t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}, {topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]}]}
- step: The offset is pending
  10: {groups: [{
    groupId: g,
    topics: [{topicId: $t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 1, committedOffset: 7}]}],
  }]}
- step: The transaction commits
  5: {producerId: $a, producerEpoch: 1}
- step: Its offset counts
  10: {groups: [{groupId: g, topics: [{topicId: $t, partitions: [{committedOffset: 10}]}]}]}
- step: A topic is deleted
  5: {responses: [{name: u}]}
- step: It is created again
  4: {topics: [{name: u, errorMessage: null}]}
- step: Its new id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: u, topicId: $new, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: A commit for the old one
  10: {topics: [{topicId: $u, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]}]}
- step: Neither has an offset
  10: {groups: [{
    groupId: g,
    topics: [{topicId: $new, partitions: [{committedOffset: -1}]}, {topicId: $u, partitions: [{committedOffset: -1, errorCode: UNKNOWN_TOPIC_ID}]}],
  }]}
