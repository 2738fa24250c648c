# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: u, partitions: [{offset: 0, leaderEpoch: 0}]}]}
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
- step: Eight records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A group
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: The first delivery
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 7, deliveryCount: 1}],
      }],
    }],
  }
- step: They are released before the second delivery
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The second delivery
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 7, deliveryCount: 2}],
      }],
    }],
  }
- step: They are released before the third delivery
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The third delivery
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 7, deliveryCount: 3}],
      }],
    }],
  }
- step: They are released once more
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: "Near the limit, only half of them come"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 3, deliveryCount: 4}],
      }],
    }],
  }
- step: Then the other half
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}],
        acquiredRecords: [{firstOffset: 4, lastOffset: 7, deliveryCount: 4}],
      }],
    }],
  }
- step: All are released again
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The last delivery has one record
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{deliveryCount: 5}]}],
    }],
  }
- step: Its release archives it
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The next record comes alone too
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}],
        acquiredRecords: [{firstOffset: 1, lastOffset: 1, deliveryCount: 5}],
      }],
    }],
  }
- step: Settings of a group
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: h}]}
- step: They are known
  4: {results: [{
    resourceType: 32, resourceName: h,
    configs: [{name: share.renew.acknowledge.enable, value: "false", configSource: 8, configType: 1, documentation: null}],
  }]}
- step: That group
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: It has the short lock
  2: {
    acquisitionLockTimeoutMs: 1000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 7, deliveryCount: 1}],
      }],
    }],
  }
- step: It may not renew it
  2: {
    acquisitionLockTimeoutMs: 1000,
    responses: [{topicId: $t, partitions: [{errorCode: INVALID_RECORD_STATE, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: Another member gets the records when it expires
  2: {
    acquisitionLockTimeoutMs: 1000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 7, deliveryCount: 2}],
      }],
    }],
  }
- step: The first member is too late
  2: {
    acquisitionLockTimeoutMs: 1000,
    responses: [{topicId: $t, partitions: [{errorCode: INVALID_RECORD_STATE, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: The next expiry archives them
  1: {results: [{topicId: $t, partitions: [{stateEpoch: 1, deliveryCompleteCount: 8}]}]}
- step: The limit has a minimum
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: h}]}
- step: The window has a maximum
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: h}]}
- step: A group starts at a known place
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: h}]}
- step: A duration has its notation
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: h}]}
- step: A group with a small window
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: w}]}
- step: Its window is known
  4: {results: [{
    resourceType: 32, resourceName: w,
    configs: [{name: share.partition.max.record.locks, value: "100", configSource: 8, configType: 3, documentation: null}],
  }]}
- step: A batch that fills it
  9: {responses: [{name: u, partitionResponses: [{logStartOffset: 0}]}]}
- step: One more record
  9: {responses: [{name: u, partitionResponses: [{baseOffset: 100, logStartOffset: 0}]}]}
- step: The group begins
  0: {responses: [{topicName: u, topicId: $u, partitions: [{}]}]}
- step: A fetch stops at the window
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $u,
      partitions: [{
        currentLeader: {},
        records: [{
          offset: 0,
          records: [
            x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x,
            x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x,
            x, x, x, x, x, x, x, x,
          ],
        }],
        acquiredRecords: [{lastOffset: 99, deliveryCount: 1}],
      }],
    }],
  }
- step: The window is full
  2: {acquisitionLockTimeoutMs: 30000}
- step: An accept makes room
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $u,
      partitions: [{
        currentLeader: {}, records: [{offset: 100, records: [y]}], acquiredRecords: [{firstOffset: 100, lastOffset: 100, deliveryCount: 1}],
      }],
    }],
  }
- step: A group that starts at the end
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: It has a state
  0: {groups: [{groupId: latest, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: -1}]}]}]}
- step: It gets no old record
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}, records: []}]}]}
- step: A new record
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: It gets that one
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 8, time: <now>, records: [i]}], acquiredRecords: [{firstOffset: 8, lastOffset: 8, deliveryCount: 1}],
      }],
    }],
  }
- step: A group that starts at the beginning
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: earliest}]}
- step: That is known
  4: {results: [{
    resourceType: 32, resourceName: earliest,
    configs: [{name: share.auto.offset.reset, value: earliest, configSource: 8, configType: 2, documentation: null}],
  }]}
- step: It gets a member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: It has its state
  0: {groups: [{groupId: earliest, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: -1}]}]}]}
- step: It gets all records
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c, d, e, f, g, h]}], acquiredRecords: [{lastOffset: 7, deliveryCount: 1}],
      }],
    }],
  }
- step: A group that starts an hour ago
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: recent}]}
- step: That is known too
  4: {results: [{
    resourceType: 32, resourceName: recent,
    configs: [{name: share.auto.offset.reset, value: "by_duration:PT1H", configSource: 8, configType: 2, documentation: null}],
  }]}
- step: A member joins it
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: Its state is there
  0: {groups: [{groupId: recent, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: -1}]}]}]}
- step: It gets the recent record
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 8, time: <now>, records: [i]}], acquiredRecords: [{firstOffset: 8, lastOffset: 8, deliveryCount: 1}],
      }],
    }],
  }
- step: A group that is behind
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: The log loses its first batch
  2: {topics: [{name: t, partitions: [{lowWatermark: 8}]}]}
- step: The group goes on at the start of the log
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 8, time: <now>, records: [i]}], acquiredRecords: [{firstOffset: 8, lastOffset: 8, deliveryCount: 1}],
      }],
    }],
  }
