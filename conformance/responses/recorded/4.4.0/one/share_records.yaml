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
- step: Three records
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: Two more
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: Another three
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
- step: The last two
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
- step: A group starts at the first
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: A fetch finishes its last batch
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c]}, {offset: 3, records: [d, e]}],
        acquiredRecords: [{lastOffset: 4, deliveryCount: 1}],
      }],
    }],
  }
- step: Unless it has a strict limit
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 5, records: [f, g, h]}], acquiredRecords: [{firstOffset: 5, lastOffset: 6, deliveryCount: 1}],
      }],
    }],
  }
- step: The rest of that batch comes next
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 5, records: [f, g, h]}], acquiredRecords: [{firstOffset: 7, lastOffset: 7, deliveryCount: 1}],
      }],
    }],
  }
- step: Only the holder acknowledges
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{errorCode: INVALID_RECORD_STATE, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: A record that nobody has had cannot be acknowledged
  2: {
    acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: The offsets ascend
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: So do the batches
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: A batch has a type
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: Or one for each offset
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: The type is a known one
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: A renewal must be announced
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: Version 1 has no renewals
  1: {responses: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST, currentLeader: {}}]}]}
- step: A partition may have nothing to acknowledge
  2: {acquisitionLockTimeoutMs: 30000}
- step: All acknowledgements of a partition fail together
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{errorCode: INVALID_RECORD_STATE, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: Each record gets its own
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The share coordinator has the states
  0: {results: [{
    topicId: $t,
    partitions: [{
      stateEpoch: 1,
      stateBatches: [
        {deliveryState: 2, deliveryCount: 1}, {firstOffset: 1, lastOffset: 1, deliveryCount: 1},
        {firstOffset: 2, lastOffset: 3, deliveryState: 4, deliveryCount: 1},
      ],
    }],
  }]}
- step: The lag leaves out finished records
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{lag: 7}]}]}]}
- step: A finished record is not acknowledged again
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{errorCode: INVALID_RECORD_STATE, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: Unless the start offset has passed it
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: That stores the start offset
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{lag: 7}]}]}]}
- step: A fetch that renews must not ask for records
  2: {errorCode: INVALID_REQUEST}
- step: It gets none
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}, records: []}]}]}
- step: A released record is delivered again
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {}, records: [{offset: 0, records: [a, b, c]}], acquiredRecords: [{firstOffset: 1, lastOffset: 1, deliveryCount: 2}],
      }],
    }],
  }
- step: "A fetch acknowledges, and gets the next records"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{currentLeader: {}, records: [{offset: 8, records: [i, j]}], acquiredRecords: [{firstOffset: 8, lastOffset: 9, deliveryCount: 1}]}],
    }],
  }
- step: It reports a failed acknowledgement
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t, partitions: [{acknowledgeErrorCode: INVALID_RECORD_STATE, acknowledgeErrorMessage: <text>, currentLeader: {}, records: []}],
    }],
  }
- step: The second member accepts its records
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: "The first accepts one, and closes its session"
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The other one is released
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{currentLeader: {}, records: [{offset: 8, records: [i, j]}], acquiredRecords: [{firstOffset: 9, lastOffset: 9, deliveryCount: 2}]}],
    }],
  }
- step: It is accepted
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: Nothing is left
  1: {groups: [{groupId: g, topics: [{topicName: t, topicId: $t, partitions: [{startOffset: 9, lag: 0}]}]}]}
- step: Another group starts within a batch
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: Its ranges have the size that it asks for
  1: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {},
        records: [{offset: 0, records: [a, b, c]}, {offset: 3, records: [d, e]}, {offset: 5, records: [f, g, h]}, {offset: 8, records: [i, j]}],
        acquiredRecords: [
          {firstOffset: 1, lastOffset: 4, deliveryCount: 1}, {firstOffset: 5, lastOffset: 7, deliveryCount: 1},
          {firstOffset: 8, lastOffset: 9, deliveryCount: 1},
        ],
      }],
    }],
  }
- step: It accepts some in the middle
  1: {responses: [{topicId: $t, partitions: [{currentLeader: {}}]}]}
- step: The share coordinator is back
  0: {results: [{topicId: $t, partitions: [{startOffset: -1}]}]}
- step: No session survives a restart
  2: {errorCode: SHARE_SESSION_NOT_FOUND}
- step: What was not accepted is delivered again
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t,
      partitions: [{
        currentLeader: {},
        records: [{offset: 0, records: [a, b, c]}, {offset: 3, records: [d, e]}, {offset: 5, records: [f, g, h]}, {offset: 8, records: [i, j]}],
        acquiredRecords: [{firstOffset: 1, lastOffset: 2, deliveryCount: 1}, {firstOffset: 6, lastOffset: 9, deliveryCount: 1}],
      }],
    }],
  }
