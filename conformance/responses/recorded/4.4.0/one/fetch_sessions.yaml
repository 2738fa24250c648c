# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Two topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {
        name: t, topicId: $t,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Their leader is ready
  7: {topics: [
    {name: t, partitions: [{offset: 0, leaderEpoch: 0}, {partitionIndex: 1, offset: 0, leaderEpoch: 0}]},
    {name: u, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
- step: A session begins with all partitions
  7: {
    sessionId: $s7,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  8: {
    sessionId: $s8,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  9: {
    sessionId: $s9,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  10: {
    sessionId: $s10,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  11: {
    sessionId: $s11,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  12: {
    sessionId: $s12,
    responses: [{
      topic: t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  13: {
    sessionId: $s13,
    responses: [{
      topicId: $t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  14: {
    sessionId: $s14,
    responses: [{
      topicId: $t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  15: {
    sessionId: $s15,
    responses: [{
      topicId: $t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  16: {
    sessionId: $s16,
    responses: [{
      topicId: $t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  17: {
    sessionId: $s17,
    responses: [{
      topicId: $t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
  18: {
    sessionId: $s18,
    responses: [{
      topicId: $t,
      partitions: [
        {lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
        {partitionIndex: 1, lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []},
      ],
    }],
  }
- step: Nothing has changed
  7: {sessionId: $s7}
  8: {sessionId: $s8}
  9: {sessionId: $s9}
  10: {sessionId: $s10}
  11: {sessionId: $s11}
  12: {sessionId: $s12}
  13: {sessionId: $s13}
  14: {sessionId: $s14}
  15: {sessionId: $s15}
  16: {sessionId: $s16}
  17: {sessionId: $s17}
  18: {sessionId: $s18}
- step: A record
  9: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: It comes without being asked for again
  7: {
    sessionId: $s7,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  8: {
    sessionId: $s8,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  9: {
    sessionId: $s9,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  10: {
    sessionId: $s10,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  11: {
    sessionId: $s11,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  12: {
    sessionId: $s12,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  13: {
    sessionId: $s13,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  14: {
    sessionId: $s14,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  15: {
    sessionId: $s15,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  16: {
    sessionId: $s16,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  17: {
    sessionId: $s17,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  18: {
    sessionId: $s18,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
- step: It comes until the offset is another one
  7: {
    sessionId: $s7,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  8: {
    sessionId: $s8,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  9: {
    sessionId: $s9,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  10: {
    sessionId: $s10,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  11: {
    sessionId: $s11,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  12: {
    sessionId: $s12,
    responses: [{
      topic: t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  13: {
    sessionId: $s13,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  14: {
    sessionId: $s14,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  15: {
    sessionId: $s15,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  16: {
    sessionId: $s16,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  17: {
    sessionId: $s17,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
  18: {
    sessionId: $s18,
    responses: [{
      topicId: $t,
      partitions: [{
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}],
      }],
    }],
  }
- step: From the next offset on there is nothing
  7: {sessionId: $s7}
  8: {sessionId: $s8}
  9: {sessionId: $s9}
  10: {sessionId: $s10}
  11: {sessionId: $s11}
  12: {sessionId: $s12}
  13: {sessionId: $s13}
  14: {sessionId: $s14}
  15: {sessionId: $s15}
  16: {sessionId: $s16}
  17: {sessionId: $s17}
  18: {sessionId: $s18}
- step: "Another topic comes in, and a partition goes"
  7: {sessionId: $s7, responses: [{topic: u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  8: {sessionId: $s8, responses: [{topic: u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  9: {sessionId: $s9, responses: [{topic: u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  10: {sessionId: $s10, responses: [{topic: u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  11: {sessionId: $s11, responses: [{topic: u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  12: {sessionId: $s12, responses: [{topic: u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  13: {sessionId: $s13, responses: [{topicId: $u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  14: {sessionId: $s14, responses: [{topicId: $u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  15: {sessionId: $s15, responses: [{topicId: $u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  16: {sessionId: $s16, responses: [{topicId: $u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  17: {sessionId: $s17, responses: [{topicId: $u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
  18: {sessionId: $s18, responses: [{topicId: $u, partitions: [{lastStableOffset: 0, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: Records for what is in the session and what is not
  9: {responses: [
    {name: t, partitionResponses: [{index: 1, baseOffset: 1, logStartOffset: 0}, {logStartOffset: 0}]},
    {name: u, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: Only those of the session come
  7: {
    sessionId: $s7,
    responses: [
      {
        topic: t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topic: u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  8: {
    sessionId: $s8,
    responses: [
      {
        topic: t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topic: u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  9: {
    sessionId: $s9,
    responses: [
      {
        topic: t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topic: u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  10: {
    sessionId: $s10,
    responses: [
      {
        topic: t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topic: u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  11: {
    sessionId: $s11,
    responses: [
      {
        topic: t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topic: u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  12: {
    sessionId: $s12,
    responses: [
      {
        topic: t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topic: u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  13: {
    sessionId: $s13,
    responses: [
      {
        topicId: $t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topicId: $u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  14: {
    sessionId: $s14,
    responses: [
      {
        topicId: $t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topicId: $u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  15: {
    sessionId: $s15,
    responses: [
      {
        topicId: $t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topicId: $u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  16: {
    sessionId: $s16,
    responses: [
      {
        topicId: $t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topicId: $u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  17: {
    sessionId: $s17,
    responses: [
      {
        topicId: $t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topicId: $u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
  18: {
    sessionId: $s18,
    responses: [
      {
        topicId: $t,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [b]}]}],
      },
      {
        topicId: $u,
        partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
      },
    ],
  }
- step: "What was never in it can be forgotten, too"
  7: {sessionId: $s7}
  8: {sessionId: $s8}
  9: {sessionId: $s9}
  10: {sessionId: $s10}
  11: {sessionId: $s11}
  12: {sessionId: $s12}
  13: {sessionId: $s13}
  14: {sessionId: $s14}
  15: {sessionId: $s15}
  16: {sessionId: $s16}
  17: {sessionId: $s17}
  18: {sessionId: $s18}
- step: A missing partition is told each time
  7: {
    sessionId: $s7, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  8: {
    sessionId: $s8, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  9: {
    sessionId: $s9, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  10: {
    sessionId: $s10,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  11: {
    sessionId: $s11,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  12: {
    sessionId: $s12,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  13: {
    sessionId: $s13,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  17: {
    sessionId: $s17,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  18: {
    sessionId: $s18,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
- step: Again
  7: {
    sessionId: $s7, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  8: {
    sessionId: $s8, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  9: {
    sessionId: $s9, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  10: {
    sessionId: $s10,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  11: {
    sessionId: $s11,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  12: {
    sessionId: $s12,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  13: {
    sessionId: $s13,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  17: {
    sessionId: $s17,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  18: {
    sessionId: $s18,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
- step: An epoch that was used already
  7-18: {errorCode: INVALID_FETCH_SESSION_EPOCH}
- step: An epoch that is yet to come
  7-18: {errorCode: INVALID_FETCH_SESSION_EPOCH}
- step: The right one still counts
  7: {
    sessionId: $s7, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  8: {
    sessionId: $s8, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  9: {
    sessionId: $s9, responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  10: {
    sessionId: $s10,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  11: {
    sessionId: $s11,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  12: {
    sessionId: $s12,
    responses: [{topic: t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  13: {
    sessionId: $s13,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  14: {
    sessionId: $s14,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  15: {
    sessionId: $s15,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  16: {
    sessionId: $s16,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  17: {
    sessionId: $s17,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
  18: {
    sessionId: $s18,
    responses: [{topicId: $t, partitions: [{partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION, highWatermark: -1, records: []}]}],
  }
- step: An epoch below the last one that a session may have
  7,12-13,18: {errorCode: INVALID_FETCH_SESSION_EPOCH}
- step: The session ends with a last fetch
  7-12: {responses: [{
    topic: u,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
  }]}
  13-18: {responses: [{
    topicId: $u,
    partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
  }]}
- step: It is unknown from then on
  7-18: {errorCode: FETCH_SESSION_ID_NOT_FOUND}
- step: A session that never was
  7,12-13,18: {errorCode: FETCH_SESSION_ID_NOT_FOUND}
- step: "No session, but an epoch"
  7,12-13,18: {errorCode: FETCH_SESSION_ID_NOT_FOUND}
- step: A session without partitions does not begin
  7,12-13,18: {sessionId: <session>}
- step: A session by names
  12: {
    sessionId: $names,
    responses: [{
      topic: u,
      partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
    }],
  }
- step: It cannot go on with ids
  13: {errorCode: FETCH_SESSION_TOPIC_ID_ERROR}
- step: A session by ids
  13: {
    sessionId: $ids,
    responses: [{
      topicId: $u,
      partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [d]}]}],
    }],
  }
- step: It cannot go on with names
  12: {errorCode: FETCH_SESSION_TOPIC_ID_ERROR}
- step: A full fetch takes the place of a session
  13: {
    sessionId: $second,
    responses: [{topicId: $u, partitions: [{highWatermark: 1, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null, records: []}]}],
  }
- step: The first one is over
  13: {errorCode: FETCH_SESSION_ID_NOT_FOUND}
- step: Forgetting all partitions ends a session
  13: {}
- step: "It is over, too"
  13: {errorCode: FETCH_SESSION_ID_NOT_FOUND}
