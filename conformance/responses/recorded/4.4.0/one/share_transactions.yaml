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
- step: The coordinator of transactions is found
  4: {coordinators: [{key: x, nodeId: 1, host: <host>, port: <port>}]}
- step: A producer
  4: {producerId: $p}
- step: A group reads only what is committed
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: g}]}
- step: That is known
  4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [{name: share.isolation.level, value: read_committed, configSource: 8, configType: 2, documentation: null}],
  }]}
- step: It begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: So does one that reads all
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: A plain record
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A transaction begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: It has two records
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: Another plain record
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: The group stops at the open transaction
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t, partitions: [{currentLeader: {}, records: [{offset: 0, time: <now>, records: [a]}], acquiredRecords: [{deliveryCount: 1}]}],
    }],
  }
- step: The other one does not
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {},
        records: [
          {offset: 0, time: <now>, records: [a]},
          {offset: 1, attributes: 16, time: <now>, producerId: $p, producerEpoch: 0, baseSequence: 0, records: [b, c]},
          {offset: 3, time: <now>, records: [d]},
        ],
        acquiredRecords: [{lastOffset: 3, deliveryCount: 1}],
      }],
    }],
  }
- step: It is aborted
  3: {}
- step: The next one begins
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: It has one record
  11: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: It is committed
  3: {}
- step: Its marker is written
  7: {topics: [{name: t, partitions: [{offset: 7, leaderEpoch: 0}]}]}
- step: "The aborted records are left out, and the markers are not"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {},
        records: [
          {offset: 3, time: <now>, records: [d]},
          {offset: 4, attributes: 48, time: <now>, producerId: $p, producerEpoch: 0, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
          {offset: 5, attributes: 16, time: <now>, producerId: $p, producerEpoch: 0, baseSequence: 2, records: [e]},
          {offset: 6, attributes: 48, time: <now>, producerId: $p, producerEpoch: 0, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
        ],
        acquiredRecords: [{firstOffset: 3, lastOffset: 6, deliveryCount: 1}],
      }],
    }],
  }
- step: The markers are gaps
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: One more record
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: It is delivered
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 7, time: <now>, records: [f]}], acquiredRecords: [{firstOffset: 7, lastOffset: 7, deliveryCount: 1}],
      }],
    }],
  }
- step: It is accepted
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The start offset has passed the aborted records
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 7, lag: 0}]}]}]}
