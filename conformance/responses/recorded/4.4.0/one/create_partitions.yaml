# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics that are to grow
  4: {topics: [
    {name: g0, errorMessage: null}, {name: g1, errorMessage: null}, {name: g2, errorMessage: null}, {name: g3, errorMessage: null},
    {name: t, errorMessage: null},
  ]}
- step: A topic grows
  0: {results: [{name: g0}]}
  1: {results: [{name: g1}]}
  2: {results: [{name: g2}]}
  3: {results: [{name: g3}]}
- step: "The partitions are there, and old and new ones look the same"
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: g0,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {
        name: g3,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: The new partitions take records
  9: {responses: [{name: g0, partitionResponses: [{index: 2, logStartOffset: 0}]}]}
- step: As many partitions as there are
  0-3: {results: [{name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
- step: Fewer partitions
  0-3: {results: [{name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
- step: "No partitions, and less than none"
  0-3: {results: [{name: g0, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
- step: A topic that is not there
  0-3: {results: [
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: a b, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: none, errorCode: UNKNOWN_TOPIC_OR_PARTITION},
  ]}
- step: The metadata log
  0-3: {results: [{name: __cluster_metadata, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
- step: No topics
  0-3: {}
- step: No list of topics
  0-3: closed
- step: The same topic twice
  0-3: {results: [{name: t, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "The same topic three times, beside an unknown one"
  0-3: {results: [{name: none, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: t, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: An unknown topic twice
  0-3: {results: [{name: none, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: One new partition with its broker
  0: {results: [{name: g0}]}
  1: {results: [{name: g1}]}
  2: {results: [{name: g2}]}
  3: {results: [{name: g3}]}
- step: Two new partitions with their brokers
  0: {results: [{name: g0}]}
  1: {results: [{name: g1}]}
  2: {results: [{name: g2}]}
  3: {results: [{name: g3}]}
- step: "Fewer brokers than new partitions, and more"
  0-3: {results: [
    {name: g0, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {name: g1, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
    {name: t, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
  ]}
- step: A broker that nobody knows
  0-3: {results: [
    {name: g0, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {name: t, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
  ]}
- step: A partition without brokers
  0-3: {results: [{name: t, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: The same broker twice
  0-3: {results: [{name: t, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: Brokers for no new partition
  0-3: {results: [{name: g0, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
- step: "One of two new partitions is wrong, and none is created"
  0-3: {results: [{name: t, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}]}
- step: Growth that is only checked
  0-3: {results: [{name: g1, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: none, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: t}]}
- step: Growth that was only checked did not happen
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
- step: One topic of two grows
  0: {results: [{name: g0}, {name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
  1: {results: [{name: g1}, {name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
  2: {results: [{name: g2}, {name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
  3: {results: [{name: g3}, {name: t, errorCode: INVALID_PARTITIONS, errorMessage: <text>}]}
- step: The topics in the end
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: g0,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 3, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 4, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 5, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 6, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {
        name: g1,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 3, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 4, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 5, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 6, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {
        name: g2,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 3, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 4, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 5, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 6, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {
        name: g3,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 3, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 4, leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 5, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 6, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: t, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
