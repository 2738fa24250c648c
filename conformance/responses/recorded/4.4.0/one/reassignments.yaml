# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics
  4: {topics: [{name: a, errorMessage: null}, {name: b, errorMessage: null}]}
- step: The replicas that a partition has
  0-1: {errorMessage: null, responses: [{name: a, partitions: [{errorMessage: null}]}]}
- step: They are all there is to it
  0: {errorMessage: null}
- step: No topics
  0-1: {}
- step: No list of topics
  0-1: closed
- step: A topic without partitions
  0-1: {errorMessage: null, responses: [{name: a}, {name: none}]}
- step: No replicas at all
  0-1: {errorMessage: null, responses: [{name: a, partitions: [{errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}]}
- step: Replicas on brokers that nobody knows
  0-1: {
    errorMessage: null,
    responses: [
      {
        name: a,
        partitions: [
          {errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
          {partitionIndex: 1, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
        ],
      },
      {name: b, partitions: [{errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]},
    ],
  }
- step: The same broker twice
  0-1: {errorMessage: null, responses: [{name: a, partitions: [{errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}]}
- step: A reassignment is taken back that never began
  0-1: {
    errorMessage: null,
    responses: [{
      name: a,
      partitions: [
        {errorCode: NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null}, {partitionIndex: 1, errorCode: NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null},
      ],
    }],
  }
- step: Topics and partitions that are not there
  0-1: {
    errorMessage: null,
    responses: [
      {
        name: a,
        partitions: [
          {partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
          {partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
        ],
      },
      {name: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
      {partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
    ],
  }
- step: "The same partition twice, and the same topic twice"
  0-1: {
    errorMessage: null,
    responses: [
      {name: a, partitions: [{errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {errorMessage: null}]},
      {name: a, partitions: [{errorCode: NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null}]},
    ],
  }
- step: "The number of replicas may not change, and does not"
  1: {allowReplicationFactorChange: false, errorMessage: null, responses: [{name: a, partitions: [{errorMessage: null}]}]}
- step: "The number of replicas may not change, and would"
  1: {
    allowReplicationFactorChange: false, errorMessage: null,
    responses: [{
      name: a,
      partitions: [
        {errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
        {partitionIndex: 1, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
      ],
    }],
  }
- step: A good one and a bad one
  0-1: {
    errorMessage: null,
    responses: [
      {name: a, partitions: [{errorMessage: null}, {partitionIndex: 1, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]},
      {name: b, partitions: [{errorMessage: null}]},
    ],
  }
- step: A topic without a name
  0-1: closed
- step: "Nothing is being reassigned, whoever is asked for"
  0: {errorMessage: null}
- step: Nothing is asked for
  0: {errorMessage: null}
- step: Topics without partitions are asked for
  0: {errorMessage: null}
- step: The partitions have the replicas that they had
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: a, topicId: <id>,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: b, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
