# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Nothing is there
  0: {}
- step: Topics
  4: {topics: [{name: a, errorMessage: null}, {name: b, errorMessage: null}, {name: c, errorMessage: null}]}
- step: One topic
  0: {topics: [{
    name: a, topicId: <id>,
    partitions: [
      {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
    ],
    topicAuthorizedOperations: 3576,
  }]}
- step: All topics
  0: {topics: [
    {
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: "Topics come by their names, in whatever order they are asked for"
  0: {topics: [
    {
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: The same topic twice
  0: {topics: [{
    name: b, topicId: <id>,
    partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
    topicAuthorizedOperations: 3576,
  }]}
- step: "A topic that is not there, and names that no topic can have"
  0: {topics: [
    {errorCode: INVALID_TOPIC_EXCEPTION, name: a b, topicAuthorizedOperations: 3576},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: none, topicAuthorizedOperations: 3576},
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: An empty name
  0: {topics: [
    {errorCode: UNKNOWN_SERVER_ERROR, name: b}, {errorCode: UNKNOWN_SERVER_ERROR, name: b}, {errorCode: UNKNOWN_SERVER_ERROR, name: none},
    {errorCode: UNKNOWN_SERVER_ERROR},
  ]}
- step: An empty name with a cursor
  0: {topics: [
    {errorCode: INVALID_TOPIC_EXCEPTION, topicAuthorizedOperations: 3576},
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: An empty name before the cursor
  0: {topics: [{
    name: b, topicId: <id>,
    partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
    topicAuthorizedOperations: 3576,
  }]}
- step: Internal topics that are not there
  0: {topics: [
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __cluster_metadata, topicAuthorizedOperations: 3576},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __consumer_offsets, isInternal: true, topicAuthorizedOperations: 3576},
  ]}
- step: No list of topics
  0: closed
- step: A topic without a name
  0: closed
- step: "Two partitions at most, within a topic"
  0: {
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: a, partitionIndex: 2},
  }
- step: As many partitions as the first topic has
  0: {
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: b},
  }
- step: As many partitions as two topics have
  0: {
    topics: [
      {
        name: a, topicId: <id>,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
          {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        ],
        topicAuthorizedOperations: 3576,
      },
      {
        name: b, topicId: <id>,
        partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
        topicAuthorizedOperations: 3576,
      },
    ],
    nextCursor: {topicName: c},
  }
- step: As many partitions as there are
  0: {topics: [
    {
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: No partitions at most are one
  0: {
    topics: [{
      name: a, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: a, partitionIndex: 1},
  }
- step: Less than none are one
  0: {
    topics: [{
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: c},
  }
- step: "The limit is reached, and a topic that is not there is next"
  0: {
    topics: [{
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: a1},
  }
- step: "The limit is reached, and only topics that are not there follow"
  0: {
    topics: [{
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: d},
  }
- step: A topic that is not there counts for nothing
  0: {
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: a1, topicAuthorizedOperations: 3576},
      {
        name: b, topicId: <id>,
        partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
        topicAuthorizedOperations: 3576,
      },
    ],
    nextCursor: {topicName: c},
  }
- step: From the second partition of a topic
  0: {topics: [
    {
      name: a, topicId: <id>,
      partitions: [
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: "From the second partition, one at most"
  0: {
    topics: [{
      name: a, topicId: <id>,
      partitions: [{partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    }],
    nextCursor: {topicName: a, partitionIndex: 2},
  }
- step: From a topic in the middle
  0: {topics: [
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: From a partition that is not there
  0: {topics: [
    {name: a, topicId: <id>, topicAuthorizedOperations: 3576},
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: From a partition far behind the last one
  0: {
    topics: [
      {name: a, topicId: <id>, topicAuthorizedOperations: 3576},
      {
        name: b, topicId: <id>,
        partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
        topicAuthorizedOperations: 3576,
      },
      {
        name: c, topicId: <id>,
        partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
        topicAuthorizedOperations: 3576,
      },
    ],
    nextCursor: {topicName: c, partitionIndex: 1},
  }
- step: From a topic that is not there
  0: {topics: [
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: From behind the last topic
  0: {}
- step: From before the first topic
  0: {topics: [
    {
      name: a, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: From a negative partition
  0: {}
- step: From a negative partition of a topic that is named
  0: {topics: [{errorCode: INVALID_REQUEST, name: a}, {errorCode: INVALID_REQUEST, name: b}]}
- step: "Of named topics, from one of them"
  0: {topics: [
    {
      name: b, topicId: <id>,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 3576,
    },
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: "Of named topics, from another one"
  0: {topics: [{errorCode: INVALID_REQUEST, name: a}, {errorCode: INVALID_REQUEST, name: c}]}
- step: "Of named topics, from one that is named and not there"
  0: {topics: [
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: a1, topicAuthorizedOperations: 3576},
    {
      name: c, topicId: <id>,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []},
      ],
      topicAuthorizedOperations: 3576,
    },
  ]}
- step: A cursor without a name
  0: closed
