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
- step: A group
  0: {responses: [{topicName: t, topicId: $t, partitions: [{partitionIndex: 1}, {}]}]}
- step: A fetch needs a group
  1-2: {errorCode: INVALID_REQUEST}
- step: It needs a member
  1-2: {errorCode: INVALID_REQUEST}
- step: Whose id has at most 36 characters
  2: {errorCode: INVALID_REQUEST}
- step: An acknowledgement needs a group
  1-2: {errorCode: INVALID_REQUEST}
- step: It needs a member too
  1-2: {errorCode: INVALID_REQUEST}
- step: There is no session to go on with
  1-2: {errorCode: SHARE_SESSION_NOT_FOUND}
- step: Nor one to close
  1-2: {errorCode: SHARE_SESSION_NOT_FOUND}
- step: Nor one to acknowledge in
  1-2: {errorCode: SHARE_SESSION_NOT_FOUND}
- step: An acknowledgement opens none
  1-2: {errorCode: INVALID_SHARE_SESSION_EPOCH}
- step: The first fetch acknowledges nothing
  1-2: {errorCode: INVALID_REQUEST}
- step: "A session is opened, and lists its partition"
  1-2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{currentLeader: {}, records: []}]}]}
- step: An idle partition is not listed again
  1-2: {acquisitionLockTimeoutMs: 30000}
- step: An epoch is not repeated
  1-2: {errorCode: INVALID_SHARE_SESSION_EPOCH}
- step: None is left out
  1-2: {errorCode: INVALID_SHARE_SESSION_EPOCH}
- step: That holds for acknowledgements too
  1-2: {errorCode: INVALID_SHARE_SESSION_EPOCH}
- step: They take the next epoch
  1: {}
  2: {acquisitionLockTimeoutMs: 30000}
- step: A partition that is added is listed once
  1-2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: $t, partitions: [{partitionIndex: 1, currentLeader: {}, records: []}]}]}
- step: An empty fetch waits
  2: {waited: true, acquisitionLockTimeoutMs: 30000}
- step: A partition is forgotten
  2: {acquisitionLockTimeoutMs: 30000}
- step: It gets a record
  9: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: The member does not
  2: {acquisitionLockTimeoutMs: 30000}
- step: The other member does
  1: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t, partitions: [{partitionIndex: 1, currentLeader: {}, records: [{offset: 0, records: [x]}], acquiredRecords: [{deliveryCount: 1}]}],
    }],
  }
- step: A fetch waits for a record
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{currentLeader: {}, records: [{offset: 0, records: [y]}], acquiredRecords: [{deliveryCount: 1}]}]}],
  }
- step: The record comes
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A fetch closes its session
  1: {acquisitionLockTimeoutMs: 30000}
- step: The session is gone
  1: {errorCode: SHARE_SESSION_NOT_FOUND}
- step: An acknowledgement closes its session
  2: {acquisitionLockTimeoutMs: 30000}
- step: That is gone too
  2: {errorCode: SHARE_SESSION_NOT_FOUND}
- step: Their records are released
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{
      topicId: $t, partitions: [{partitionIndex: 1, currentLeader: {}, records: [{offset: 0, records: [x]}], acquiredRecords: [{deliveryCount: 2}]}],
    }],
  }
- step: An unknown topic
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, currentLeader: {}, records: []}]}]}
- step: It is listed again
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, currentLeader: {}, records: []}]}]}
- step: An unknown partition
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, currentLeader: {}, records: []}]}],
  }
- step: An acknowledgement for an unknown topic
  2: {acquisitionLockTimeoutMs: 30000, responses: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID, currentLeader: {}}]}]}
- step: One for an unknown partition
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, currentLeader: {}}]}],
  }
- step: A group without a state
  2: {
    waited: true, acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{errorCode: UNKNOWN_SERVER_ERROR, currentLeader: {}, records: []}]}],
  }
- step: It takes no acknowledgement
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [{topicId: $t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, currentLeader: {}}]}],
  }
- step: A session without partitions does not wait
  2: {acquisitionLockTimeoutMs: 30000}
