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
- step: "A topic that takes dead letters, and two that do not"
  4: {topics: [{name: dlq.off, errorMessage: null}, {name: dlq.t, errorMessage: null}, {name: other, errorMessage: null}]}
- step: An internal topic takes none
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: g}]}
- step: A group names that topic
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: g}]}
- step: That is known
  4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [{name: errors.deadletterqueue.topic.name, value: dlq.t, configSource: 8, configType: 2, documentation: null}],
  }]}
- step: Five records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: The group begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: A member gets them
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}],
        acquiredRecords: [{lastOffset: 4, deliveryCount: 1}],
      }],
    }],
  }
- step: "It rejects one, releases one, accepts two and calls one a gap"
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The rejected one is reported
  12: {responses: [{
    topic: dlq.t,
    partitions: [{
      highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null,
      records: [{
        offset: 0, time: <now>,
        records: [{
          key: null, value: null,
          headers: {
            __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "0", __dlq.errors.group: g, __dlq.errors.delivery.count: "1",
            __dlq.errors.message: Offset rejected by client.,
          },
        }],
      }],
    }],
  }]}
- step: The released one comes again
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}],
        acquiredRecords: [{firstOffset: 2, lastOffset: 2, deliveryCount: 2}],
      }],
    }],
  }
- step: It is released at the limit
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: It is reported too
  12: {responses: [{
    topic: dlq.t,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null,
      records: [{
        offset: 1, time: <now>,
        records: [{
          key: null, value: null,
          headers: {
            __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "2", __dlq.errors.group: g, __dlq.errors.delivery.count: "2",
            __dlq.errors.message: Offset delivery count exceeded the threshold.,
          },
        }],
      }],
    }],
  }]}
- step: A group that copies its records
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: h}]}
- step: That is known too
  4: {results: [{
    resourceType: 32, resourceName: h,
    configs: [{name: errors.deadletterqueue.copy.record.enable, value: "true", configSource: 8, configType: 1, documentation: null}],
  }]}
- step: It begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: Its member gets the records
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}],
        acquiredRecords: [{lastOffset: 4, deliveryCount: 1}],
      }],
    }],
  }
- step: It rejects them all
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The reports have their keys and values
  12: {responses: [{
    topic: dlq.t,
    partitions: [{
      highWatermark: 7, lastStableOffset: 7, logStartOffset: 0, abortedTransactions: null,
      records: [{
        offset: 2, time: <now>,
        records: [
          {
            key: k, value: a,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "0", __dlq.errors.group: h, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          },
          {
            key: null, value: b,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "1", __dlq.errors.group: h, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          },
          {
            key: null, value: c,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "2", __dlq.errors.group: h, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          },
          {
            key: null, value: d,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "3", __dlq.errors.group: h, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          },
          {
            key: null, value: e,
            headers: {
              __dlq.errors.topic: t, __dlq.errors.partition: "0", __dlq.errors.offset: "4", __dlq.errors.group: h, __dlq.errors.delivery.count: "1",
              __dlq.errors.message: Offset rejected by client.,
            },
          },
        ],
      }],
    }],
  }]}
- step: A group names a topic that takes none
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: i}]}
- step: It is known that it names a topic that takes none
  4: {results: [{
    resourceType: 32, resourceName: i,
    configs: [{name: errors.deadletterqueue.topic.name, value: dlq.off, configSource: 8, configType: 2, documentation: null}],
  }]}
- step: The group with a topic that takes none begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: "A member gets the records, with a topic that takes none"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}], acquiredRecords: [{deliveryCount: 1}],
      }],
    }],
  }
- step: "It rejects one, with a topic that takes none"
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: "It is archived, with a topic that takes none"
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 1, stateBatches: [{deliveryState: 4, deliveryCount: 1}]}]}]}
- step: A group names a topic without the prefix
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: j}]}
- step: It is known that it names a topic without the prefix
  4: {results: [{
    resourceType: 32, resourceName: j,
    configs: [{name: errors.deadletterqueue.topic.name, value: other, configSource: 8, configType: 2, documentation: null}],
  }]}
- step: The group with a topic without the prefix begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: "A member gets the records, with a topic without the prefix"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}], acquiredRecords: [{deliveryCount: 1}],
      }],
    }],
  }
- step: "It rejects one, with a topic without the prefix"
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: "It is archived, with a topic without the prefix"
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 1, stateBatches: [{deliveryState: 4, deliveryCount: 1}]}]}]}
- step: A group names a topic that does not exist
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: k}]}
- step: It is known that it names a topic that does not exist
  4: {results: [{
    resourceType: 32, resourceName: k,
    configs: [{name: errors.deadletterqueue.topic.name, value: dlq.missing, configSource: 8, configType: 2, documentation: null}],
  }]}
- step: The group with a topic that does not exist begins
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: "A member gets the records, with a topic that does not exist"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}], acquiredRecords: [{deliveryCount: 1}],
      }],
    }],
  }
- step: "It rejects one, with a topic that does not exist"
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: "It is archived, with a topic that does not exist"
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 1, stateBatches: [{deliveryState: 4, deliveryCount: 1}]}]}]}
- step: Those topics got nothing
  7: {topics: [
    {name: dlq.missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}, {name: dlq.off, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: dlq.t, partitions: [{offset: 7, leaderEpoch: 0}]}, {name: other, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
