# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A cluster without topics
  0: closed
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>}
  2-13: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: "An empty list is no topic, in version 0 all of them"
  0: {brokers: [{nodeId: 1, host: <host>, port: <port>}]}
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>}
  2-13: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: Topics
  4: {topics: [{name: a, errorMessage: null}, {name: b, errorMessage: null}]}
- step: All topics
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [
      {name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  2-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: a,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: b, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  10-13: {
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
- step: An empty list where there are topics
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [
      {name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>}
  2-13: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: One topic by its name
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [{
      name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [{
      name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
  2-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Two topics by their names, in another order"
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [
      {name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [
      {name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  2-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: a,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: b, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  10-13: {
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
- step: The same topic twice
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [{
      name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [{
      name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
  2-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: What may be done with a topic
  8-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
      topicAuthorizedOperations: 3576,
    }],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
      topicAuthorizedOperations: 3576,
    }],
  }
- step: What may be done with a topic that is not there
  8-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: a b, topicAuthorizedOperations: 3576},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: none, topicAuthorizedOperations: 3576},
    ],
  }
- step: What may be done with all topics
  8-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: a,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
        topicAuthorizedOperations: 3576,
      },
      {name: b, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
    ],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: a, topicId: <id>,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
        topicAuthorizedOperations: 3576,
      },
      {name: b, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
    ],
  }
- step: What may be done with the cluster
  8-10: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>, clusterAuthorizedOperations: 8096}
- step: What may be done with cluster and topics
  8-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
      topicAuthorizedOperations: 3576,
    }],
    clusterAuthorizedOperations: 8096,
  }
  10: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
      topicAuthorizedOperations: 3576,
    }],
    clusterAuthorizedOperations: 8096,
  }
- step: The id of a topic
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: $a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: A topic by its id
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: $a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "A topic by its id, with another name beside it"
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: $a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "A topic by its id, and another by its name"
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: $a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: An id that is not there
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_ID, name: null, topicId: <id>}],
  }
- step: "An id that is not there, asked what may be done"
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_ID, name: null, topicId: <id>},
      {
        name: a, topicId: $a,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
        topicAuthorizedOperations: 3576,
      },
    ],
  }
- step: The same id twice
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: a, topicId: $a,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: The id of the metadata log
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_ID, name: null, topicId: <id>}],
  }
- step: Ids in versions that have them and do not take them
  10-11: {topics: [{errorCode: INVALID_REQUEST, name: a, topicId: $a}]}
- step: Ids without names in versions that do not take them
  10-11: {topics: [{errorCode: INVALID_REQUEST, name: a}, {errorCode: INVALID_REQUEST, topicId: $a}]}
- step: Such a request that asks what may be done
  10: {topics: [{errorCode: INVALID_REQUEST, name: a, topicId: $a}]}
- step: Neither a name nor an id
  12: {topics: [{errorCode: UNKNOWN_SERVER_ERROR}]}
  13: {topics: [{errorCode: UNKNOWN_SERVER_ERROR}], errorCode: UNKNOWN_SERVER_ERROR}
- step: A name that is missing
  0-9: closed
  10-11: {topics: [{errorCode: INVALID_REQUEST}]}
- step: A topic that is not there and is not to be created
  4-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: none}],
  }
- step: Names that no topic can have
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: "."}, {errorCode: INVALID_TOPIC_EXCEPTION, name: "tür"},
      {errorCode: INVALID_TOPIC_EXCEPTION, name: a b}, {errorCode: INVALID_TOPIC_EXCEPTION},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: "."}, {errorCode: INVALID_TOPIC_EXCEPTION, name: "tür"},
      {errorCode: INVALID_TOPIC_EXCEPTION, name: a b}, {errorCode: INVALID_TOPIC_EXCEPTION},
    ],
  }
  2-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: "."}, {errorCode: INVALID_TOPIC_EXCEPTION, name: "tür"},
      {errorCode: INVALID_TOPIC_EXCEPTION, name: a b}, {errorCode: INVALID_TOPIC_EXCEPTION},
    ],
  }
- step: "A known topic, an unknown one and an impossible one"
  4-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: "?"}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: none},
      {name: b, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: "?"}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: none},
      {name: b, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: INVALID_TOPIC_EXCEPTION, name: "?"}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: none},
      {name: b, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Internal topics that are not there
  4-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __cluster_metadata},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __consumer_offsets, isInternal: true},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __share_group_state, isInternal: true},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __transaction_state, isInternal: true},
    ],
  }
- step: A topic that is not there is created
  0: {brokers: [{nodeId: 1, host: <host>, port: <port>}], topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new0}]}
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>, topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new1}]}
  2: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new2}],
  }
  3: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new3}],
  }
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new4}],
  }
  5: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new5}],
  }
  6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new6}],
  }
  7: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new7}],
  }
  8: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new8}],
  }
  9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new9}],
  }
  10: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new10}],
  }
  11: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new11}],
  }
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new12}],
  }
  13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new13}],
  }
- step: It is there soon
  0: {brokers: [{nodeId: 1, host: <host>, port: <port>}], topics: [{name: new0, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}]}
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [{name: new1, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
  2: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new2, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
  3: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new3, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new4, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
  5: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new5, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
  6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new6, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
  7: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new7, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
  8: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new8, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
  9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new9, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
  10: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new10, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
  11: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new11, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new12, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
  13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: new13, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: Two topics that are not there beside one that is
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: c}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: d},
      {
        name: a, topicId: $a,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: Both are there soon
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: c, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: d, topicId: <id>, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: A name that collides with that of a topic
  4: {topics: [{name: x.y, errorMessage: null}]}
- step: A colliding name is unknown
  0: {brokers: [{nodeId: 1, host: <host>, port: <port>}], topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: x_y}]}
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>, topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: x_y}]}
  2-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: x_y}],
  }
- step: The topic of offsets can be created this way
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __consumer_offsets, isInternal: true}],
  }
- step: "It is there soon, with the number of partitions that is configured for it"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, topicId: <id>, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: An internal topic is known as one
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [{
      name: __consumer_offsets,
      partitions: [
        {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, isInternal: true,
      partitions: [
        {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  2-6: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, isInternal: true,
      partitions: [
        {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  7-9: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
  10-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, topicId: <id>, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
