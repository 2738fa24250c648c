# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}]}
- step: Their ids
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
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 0, leaderEpoch: 0}]}]}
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
- step: Its topic is neither compacted nor limited
  4: {results: [{
    resourceType: 2, resourceName: __share_group_state,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 1, configType: 7, documentation: null},
      {name: compression.type, value: producer, configSource: 1, configType: 2, documentation: null},
      {name: min.insync.replicas, value: "1", configSource: 1, configType: 3, documentation: null},
      {name: retention.ms, value: "-1", configSource: 1, configType: 5, documentation: null},
      {name: segment.bytes, value: "104857600", configSource: 1, configType: 3, documentation: null},
    ],
  }]}
- step: A group id in a key may have colons
  6: {coordinators: [{key: "a:b:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: 1, host: <host>, port: <port>}]}
- step: A state must be initialised before it is read
  0: {results: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}]}
- step: Or written
  0-1: {results: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}]}
- step: Its summary is empty
  0-1: {results: [{topicId: $t, partitions: [{startOffset: -1}]}]}
- step: It can be deleted
  0: {results: [{topicId: $t, partitions: [{}]}]}
- step: Two states are initialised
  0: {results: [{topicId: $t, partitions: [{partition: 1}, {}]}]}
- step: Their summaries
  0: {results: [{topicId: $t, partitions: [{partition: 1, stateEpoch: 2, startOffset: -1}, {stateEpoch: 2, startOffset: 5}]}]}
  1: {results: [{topicId: $t, partitions: [{partition: 1, stateEpoch: 2, startOffset: -1}, {stateEpoch: 2, startOffset: 5, deliveryCompleteCount: 0}]}]}
- step: An older state epoch is fenced
  0: {results: [{topicId: $t, partitions: [{errorCode: FENCED_STATE_EPOCH, errorMessage: <text>}]}]}
- step: A leader reads
  0: {results: [{topicId: $t, partitions: [{partition: 1, stateEpoch: 2, startOffset: -1}, {stateEpoch: 2, startOffset: 5}]}]}
- step: An older one is fenced
  0: {results: [{topicId: $t, partitions: [{errorCode: FENCED_LEADER_EPOCH, errorMessage: <text>}]}]}
- step: The leader writes
  0-1: {results: [{topicId: $t, partitions: [{}]}]}
- step: An older leader does not
  1: {results: [{topicId: $t, partitions: [{errorCode: FENCED_LEADER_EPOCH, errorMessage: <text>}]}]}
- step: Nor one with an older state
  1: {results: [{topicId: $t, partitions: [{errorCode: FENCED_STATE_EPOCH, errorMessage: <text>}]}]}
- step: "A later delivery replaces an earlier one, and an older start offset is ignored"
  1: {results: [{topicId: $t, partitions: [{}]}]}
- step: The states are merged
  0: {results: [{
    topicId: $t,
    partitions: [{
      stateEpoch: 2, startOffset: 6,
      stateBatches: [
        {firstOffset: 10, lastOffset: 10, deliveryState: 4, deliveryCount: 2}, {firstOffset: 11, lastOffset: 12, deliveryCount: 1},
        {firstOffset: 6, lastOffset: 8, deliveryState: 2, deliveryCount: 1}, {firstOffset: 9, lastOffset: 9, deliveryCount: 1},
      ],
    }],
  }]}
- step: The summary has the count
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 2, leaderEpoch: 3, startOffset: 6}]}]}
  1: {results: [{topicId: $t, partitions: [{stateEpoch: 2, leaderEpoch: 3, startOffset: 6, deliveryCompleteCount: 3}]}]}
- step: A reset removes them
  0: {results: [{topicId: $t, partitions: [{}]}]}
- step: They are gone
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 3, startOffset: 1}]}]}
- step: The state is deleted
  0: {results: [{topicId: $t, partitions: [{}]}]}
- step: It cannot be read any more
  0: {results: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}]}
- step: An initialisation for an unknown topic
  0: {results: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: An initialisation for an unknown and a negative partition
  0: {results: [{
    topicId: $t,
    partitions: [
      {partition: -1, errorCode: INVALID_REQUEST, errorMessage: <text>}, {partition: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    ],
  }]}
- step: An initialisation without a group
  0: {}
- step: An initialisation without partitions
  0: {}
- step: A read for an unknown topic
  0: {results: [{topicId: <id>, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}]}
- step: A read for an unknown and a negative partition
  0: {results: [{
    topicId: $t,
    partitions: [{partition: -1, errorCode: INVALID_REQUEST, errorMessage: <text>}, {partition: 7, errorCode: INVALID_REQUEST, errorMessage: <text>}],
  }]}
- step: A read without a group
  0: {}
- step: A read without partitions
  0: {}
- step: A write for an unknown topic
  1: {results: [{topicId: <id>, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}]}
- step: A write for an unknown and a negative partition
  1: {results: [{
    topicId: $t,
    partitions: [{partition: -1, errorCode: INVALID_REQUEST, errorMessage: <text>}, {partition: 7, errorCode: INVALID_REQUEST, errorMessage: <text>}],
  }]}
- step: A write without a group
  1: {}
- step: A write without partitions
  1: {}
- step: A deletion for an unknown topic
  0: {results: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: A deletion for an unknown and a negative partition
  0: {results: [{
    topicId: $t,
    partitions: [
      {partition: -1, errorCode: INVALID_REQUEST, errorMessage: <text>}, {partition: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    ],
  }]}
- step: A deletion without a group
  0: {}
- step: A deletion without partitions
  0: {}
- step: A summary for an unknown topic
  1: {results: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: A summary for an unknown and a negative partition
  1: {results: [{
    topicId: $t,
    partitions: [
      {partition: -1, errorCode: INVALID_REQUEST, errorMessage: <text>}, {partition: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    ],
  }]}
- step: A summary without a group
  1: {}
- step: A summary without partitions
  1: {}
