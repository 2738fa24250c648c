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
- step: A record that stays
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A batch that goes
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: Its keys again
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: The active segment
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: The topic is compacted
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: The batch has gone
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 6, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 3, time: 2000, records: [{key: b, value: v}, {key: c, value: v}]}],
    }],
  }]}
- step: A group starts at the first record
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: A member gets the record before the gap
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t, partitions: [{currentLeader: {}, records: [{offset: 0, records: [{key: a, value: v}]}], acquiredRecords: [{deliveryCount: 1}]}],
    }],
  }
- step: Then the batch after it
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 3, time: 2000, records: [{key: b, value: v}, {key: c, value: v}]}],
        acquiredRecords: [{firstOffset: 3, lastOffset: 4, deliveryCount: 1}],
      }],
    }],
  }
- step: It accepts what it has got
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: And gets the last record
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 5, time: 3000, records: [{key: d, value: v}]}],
        acquiredRecords: [{firstOffset: 5, lastOffset: 5, deliveryCount: 1}],
      }],
    }],
  }
- step: Its rejection stores the start offset
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: "That is past the gap, and nothing is left to do"
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 5, lag: 0}]}]}]}
