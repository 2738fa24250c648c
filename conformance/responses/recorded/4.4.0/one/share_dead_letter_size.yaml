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
- step: A topic that takes small dead letters
  4: {topics: [{name: dlq.t, errorMessage: null}]}
- step: A group copies its records there
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: g}]}
- step: That is known
  4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [{name: errors.deadletterqueue.copy.record.enable, value: "true", configSource: 8, configType: 1, documentation: null}],
  }]}
- step: Two records that fit alone
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: One that does not
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: The group begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: A member gets them
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {},
        records: [
          {offset: 0, records: [a, b]},
          {
            offset: 2,
            records: [cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc],
          },
        ],
        acquiredRecords: [{lastOffset: 2, deliveryCount: 1}],
      }],
    }],
  }
- step: It rejects the small ones
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: Each is reported in a batch of its own
  12: {responses: [{
    topic: dlq.t,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null,
      records: [
        {
          offset: 0, time: <now>,
          records: [{
            key: null, value: a,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "0", __dlq.errors.group: g, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          }],
        },
        {
          offset: 1, time: <now>,
          records: [{
            key: null, value: b,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "1", __dlq.errors.group: g, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          }],
        },
      ],
    }],
  }]}
- step: It rejects the large one
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: That is reported without a copy
  12: {responses: [{
    topic: dlq.t,
    partitions: [{
      highWatermark: 3, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: null,
      records: [{
        offset: 2, time: <now>,
        records: [{
          key: null, value: null,
          headers: {
            __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "2", __dlq.errors.group: g, __dlq.errors.delivery.count: "1",
            __dlq.errors.message: Offset rejected by client.,
          },
        }],
      }],
    }],
  }]}
