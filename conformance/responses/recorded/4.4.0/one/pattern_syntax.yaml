# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [
    {name: "-", errorMessage: null}, {name: "7", errorMessage: null}, {name: AB, errorMessage: null}, {name: S, errorMessage: null},
    {name: _, errorMessage: null}, {name: a, errorMessage: null}, {name: a-b, errorMessage: null}, {name: a.b, errorMessage: null},
    {name: a7, errorMessage: null}, {name: aa, errorMessage: null}, {name: aaa, errorMessage: null}, {name: aab, errorMessage: null},
    {name: ab, errorMessage: null}, {name: abab, errorMessage: null}, {name: b, errorMessage: null}, {name: k, errorMessage: null},
    {name: z, errorMessage: null},
  ]}
- step: The id of topic 1
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: a, topicId: $topic1, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 2
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: b, topicId: $topic2, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 3
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: k, topicId: $topic3, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 4
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: z, topicId: $topic4, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 5
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: "7", topicId: $topic5, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 6
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: _, topicId: $topic6, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 7
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: "-", topicId: $topic7, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 8
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: ab, topicId: $topic8, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 9
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: aa, topicId: $topic9, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 10
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: aaa, topicId: $topic10, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 11
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: aab, topicId: $topic11, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 12
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: abab, topicId: $topic12, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 13
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: a-b, topicId: $topic13, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 14
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: a.b, topicId: $topic14, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 15
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: AB, topicId: $topic15, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 16
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: S, topicId: $topic16, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The id of topic 17
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: a7, topicId: $topic17, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: The topic of the offsets has an id too
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, topicId: $offsets, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: Pattern 1
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 2
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 3
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 4
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 5
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 6
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 7
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 8
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 9
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 10
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 11
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 12
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 13
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 14
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 15
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 16
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 17
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 18
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 19
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 20
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 21
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 22
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 23
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 24
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 25
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 26
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 27
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 28
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 29
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 30
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 31
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 32
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 33
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 34
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 35
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 36
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 37
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 38
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 39
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 40
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 41
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 42
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 43
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 44
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 45
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 46
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 47
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 48
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 49
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 50
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 51
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 52
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 53
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 54
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 55
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 56
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 57
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 58
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 59
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 60
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 61
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 62
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 63
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 64
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 65
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 66
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 67
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 68
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 69
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 70
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 71
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 72
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 73
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 74
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 75
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 76
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 77
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 78
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 79
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 80
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 81
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 82
  1: {memberId: <member>, memberEpoch: 1, heartbeatIntervalMs: 5000, assignment: {}}
- step: Pattern 83
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: Pattern 84
  1: {errorCode: INVALID_REGULAR_EXPRESSION, errorMessage: <text>}
- step: The topics of pattern 1
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic2, partitions: [0]}]},
  }
- step: The topics of pattern 2
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic10, partitions: [0]}, {topicId: $topic11, partitions: [0]},
      {topicId: $topic12, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic8, partitions: [0]},
      {topicId: $topic9, partitions: [0]},
    ]},
  }
- step: The topics of pattern 3
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic12, partitions: [0]}]}}
- step: The topics of pattern 4
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic8, partitions: [0]}]}}
- step: The topics of pattern 5
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 6
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 7
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 8
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic9, partitions: [0]}]},
  }
- step: The topics of pattern 9
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic10, partitions: [0]}, {topicId: $topic11, partitions: [0]}, {topicId: $topic9, partitions: [0]}]},
  }
- step: The topics of pattern 10
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic9, partitions: [0]}]},
  }
- step: The topics of pattern 11
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 12
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 13
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 14
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 15
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 16
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 17
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 18
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic11, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic8, partitions: [0]}]},
  }
- step: The topics of pattern 19
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 20
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 21
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic10, partitions: [0]}, {topicId: $topic9, partitions: [0]}]},
  }
- step: The topics of pattern 22
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 23
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 24
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic8, partitions: [0]}]},
  }
- step: The topics of pattern 25
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic17, partitions: [0]}, {topicId: $topic8, partitions: [0]},
      {topicId: $topic9, partitions: [0]},
    ]},
  }
- step: The topics of pattern 26
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic3, partitions: [0]}]}}
- step: The topics of pattern 27
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}]}}
- step: The topics of pattern 28
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic13, partitions: [0]}, {topicId: $topic14, partitions: [0]}]},
  }
- step: The topics of pattern 29
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic8, partitions: [0]}]}}
- step: The topics of pattern 30
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic15, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic8, partitions: [0]}]},
  }
- step: The topics of pattern 31
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic15, partitions: [0]}]}}
- step: The topics of pattern 32
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic15, partitions: [0]}]}}
- step: The topics of pattern 33
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic8, partitions: [0]}]}}
- step: The topics of pattern 34
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 35
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic17, partitions: [0]}, {topicId: $topic8, partitions: [0]}, {topicId: $topic9, partitions: [0]}]},
  }
- step: The topics of pattern 36
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}]}}
- step: The topics of pattern 37
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 38
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic3, partitions: [0]}]},
  }
- step: The topics of pattern 39
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic16, partitions: [0]}, {topicId: $topic4, partitions: [0]}, {topicId: $topic5, partitions: [0]},
      {topicId: $topic6, partitions: [0]}, {topicId: $topic7, partitions: [0]},
    ]},
  }
- step: The topics of pattern 40
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 41
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic7, partitions: [0]}]},
  }
- step: The topics of pattern 42
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}]}}
- step: The topics of pattern 43
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 44
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic8, partitions: [0]}]}}
- step: The topics of pattern 45
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic10, partitions: [0]}, {topicId: $topic11, partitions: [0]},
      {topicId: $topic12, partitions: [0]}, {topicId: $topic15, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic8, partitions: [0]}, {topicId: $topic9, partitions: [0]},
    ]},
  }
- step: The topics of pattern 46
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic5, partitions: [0]}, {topicId: $topic6, partitions: [0]}]},
  }
- step: The topics of pattern 47
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic7, partitions: [0]}]}}
- step: The topics of pattern 48
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic3, partitions: [0]}]},
  }
- step: The topics of pattern 49
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]},
    ]},
  }
- step: The topics of pattern 50
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic5, partitions: [0]}, {topicId: $topic6, partitions: [0]}, {topicId: $topic7, partitions: [0]}]},
  }
- step: The topics of pattern 51
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic15, partitions: [0]}, {topicId: $topic17, partitions: [0]}, {topicId: $topic8, partitions: [0]},
      {topicId: $topic9, partitions: [0]},
    ]},
  }
- step: The topics of pattern 52
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic6, partitions: [0]}, {topicId: $topic7, partitions: [0]}]},
  }
- step: The topics of pattern 53
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic15, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic5, partitions: [0]}]},
  }
- step: The topics of pattern 54
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]},
    ]},
  }
- step: The topics of pattern 55
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic5, partitions: [0]}]},
  }
- step: The topics of pattern 56
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]}, {topicId: $topic5, partitions: [0]},
      {topicId: $topic6, partitions: [0]},
    ]},
  }
- step: The topics of pattern 57
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]}, {topicId: $topic5, partitions: [0]},
      {topicId: $topic6, partitions: [0]}, {topicId: $topic7, partitions: [0]},
    ]},
  }
- step: The topics of pattern 58
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]}, {topicId: $topic5, partitions: [0]},
      {topicId: $topic6, partitions: [0]}, {topicId: $topic7, partitions: [0]},
    ]},
  }
- step: The topics of pattern 59
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic2, partitions: [0]}, {topicId: $topic3, partitions: [0]},
      {topicId: $topic4, partitions: [0]},
    ]},
  }
- step: The topics of pattern 60
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 61
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic13, partitions: [0]}, {topicId: $topic14, partitions: [0]}]},
  }
- step: The topics of pattern 62
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]}, {topicId: $topic6, partitions: [0]},
      {topicId: $topic7, partitions: [0]},
    ]},
  }
- step: The topics of pattern 63
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic17, partitions: [0]}, {topicId: $topic8, partitions: [0]}, {topicId: $topic9, partitions: [0]}]},
  }
- step: The topics of pattern 64
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic1, partitions: [0]}]}}
- step: The topics of pattern 65
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic10, partitions: [0]}, {topicId: $topic11, partitions: [0]},
      {topicId: $topic12, partitions: [0]}, {topicId: $topic15, partitions: [0]}, {topicId: $topic16, partitions: [0]},
      {topicId: $topic2, partitions: [0]}, {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]},
      {topicId: $topic8, partitions: [0]}, {topicId: $topic9, partitions: [0]},
    ]},
  }
- step: The topics of pattern 66
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic5, partitions: [0]}, {topicId: $topic6, partitions: [0]}, {topicId: $topic7, partitions: [0]}]},
  }
- step: The topics of pattern 67
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic15, partitions: [0]}, {topicId: $topic16, partitions: [0]}]},
  }
- step: The topics of pattern 68
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]},
    ]},
  }
- step: The topics of pattern 69
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [
      {topicId: $topic1, partitions: [0]}, {topicId: $topic16, partitions: [0]}, {topicId: $topic2, partitions: [0]},
      {topicId: $topic3, partitions: [0]}, {topicId: $topic4, partitions: [0]}, {topicId: $topic6, partitions: [0]},
      {topicId: $topic7, partitions: [0]},
    ]},
  }
- step: The topics of pattern 70
  1: {
    memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000,
    assignment: {topicPartitions: [{topicId: $topic5, partitions: [0]}, {topicId: $topic7, partitions: [0]}]},
  }
- step: The topics of pattern 71
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 72
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 73
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic8, partitions: [0]}]}}
- step: The topics of pattern 74
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 75
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 76
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 77
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 78
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic2, partitions: [0]}]}}
- step: The topics of pattern 79
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic14, partitions: [0]}]}}
- step: The topics of pattern 80
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic13, partitions: [0]}]}}
- step: The topics of pattern 81
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic14, partitions: [0]}]}}
- step: The topics of pattern 82
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $topic14, partitions: [0]}]}}
- step: The topics of pattern 83
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
- step: The topics of pattern 84
  1: {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>}
