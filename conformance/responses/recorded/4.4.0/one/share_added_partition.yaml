# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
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
- step: A record before the group
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A member subscribes
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: The leader is left to choose the start
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 2, startOffset: -1}]}]}
- step: A second partition
  3: {results: [{name: t}]}
- step: It gets records before the group knows of it
  9: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: Another member subscribes
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It gets these records
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, currentLeader: {}, records: [{offset: 0, records: [b, c]}], acquiredRecords: [{lastOffset: 1, deliveryCount: 1}],
      }],
    }],
  }
