# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "A topic, usual"
  4: {topics: [{name: usual, errorMessage: null}]}
- step: The id of usual
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: usual, topicId: $usual, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: usual is led
  7: {topics: [{name: usual, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: An old record where any age is allowed
  3: {responses: [{name: usual, partitionResponses: [{}]}]}
  7: {responses: [{name: usual, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
  8: {responses: [{name: usual, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  9: {responses: [{name: usual, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  10: {responses: [{name: usual, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  11: {responses: [{name: usual, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  12: {responses: [{name: usual, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $usual, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
- step: A record without a time
  3: {responses: [{name: usual, partitionResponses: [{baseOffset: 8}]}]}
  7: {responses: [{name: usual, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  8: {responses: [{name: usual, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
  9: {responses: [{name: usual, partitionResponses: [{baseOffset: 11, logStartOffset: 0}]}]}
  10: {responses: [{name: usual, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
  11: {responses: [{name: usual, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  12: {responses: [{name: usual, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $usual, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
- step: A record before 1970
  3: {responses: [{name: usual, partitionResponses: [{baseOffset: 16}]}]}
  7: {responses: [{name: usual, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  8: {responses: [{name: usual, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
  9: {responses: [{name: usual, partitionResponses: [{baseOffset: 19, logStartOffset: 0}]}]}
  10: {responses: [{name: usual, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  11: {responses: [{name: usual, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
  12: {responses: [{name: usual, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $usual, partitionResponses: [{baseOffset: 23, logStartOffset: 0}]}]}
- step: The smallest time
  3: {responses: [{name: usual, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  13: {responses: [{
    topicId: $usual,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: The largest time
  3: {responses: [{name: usual, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  13: {responses: [{
    topicId: $usual,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: Half an hour ahead
  3: {responses: [{name: usual, partitionResponses: [{baseOffset: 24}]}]}
  7: {responses: [{name: usual, partitionResponses: [{baseOffset: 25, logStartOffset: 0}]}]}
  8: {responses: [{name: usual, partitionResponses: [{baseOffset: 26, logStartOffset: 0}]}]}
  9: {responses: [{name: usual, partitionResponses: [{baseOffset: 27, logStartOffset: 0}]}]}
  10: {responses: [{name: usual, partitionResponses: [{baseOffset: 28, logStartOffset: 0}]}]}
  11: {responses: [{name: usual, partitionResponses: [{baseOffset: 29, logStartOffset: 0}]}]}
  12: {responses: [{name: usual, partitionResponses: [{baseOffset: 30, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $usual, partitionResponses: [{baseOffset: 31, logStartOffset: 0}]}]}
- step: Two hours ahead
  3-4: {responses: [{name: usual, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  5-7: {responses: [{name: usual, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: usual,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $usual,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "A topic, strict"
  4: {topics: [{name: strict, errorMessage: null}]}
- step: The id of strict
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: strict, topicId: $strict, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: strict is led
  7: {topics: [{name: strict, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record of this moment
  3: {responses: [{name: strict, partitionResponses: [{}]}]}
  4: {responses: [{name: strict, partitionResponses: [{baseOffset: 1}]}]}
  5: {responses: [{name: strict, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
  6: {responses: [{name: strict, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
  7: {responses: [{name: strict, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
  8: {responses: [{name: strict, partitionResponses: [{baseOffset: 5, logStartOffset: 0}]}]}
  9: {responses: [{name: strict, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
  10: {responses: [{name: strict, partitionResponses: [{baseOffset: 7, logStartOffset: 0}]}]}
  11: {responses: [{name: strict, partitionResponses: [{baseOffset: 8, logStartOffset: 0}]}]}
  12: {responses: [{name: strict, partitionResponses: [{baseOffset: 9, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $strict, partitionResponses: [{baseOffset: 10, logStartOffset: 0}]}]}
- step: A record of 1970
  3-4: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  5-7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: No time is neither too old nor too new
  3: {responses: [{name: strict, partitionResponses: [{baseOffset: 11}]}]}
  7: {responses: [{name: strict, partitionResponses: [{baseOffset: 12, logStartOffset: 0}]}]}
  8: {responses: [{name: strict, partitionResponses: [{baseOffset: 13, logStartOffset: 0}]}]}
  9: {responses: [{name: strict, partitionResponses: [{baseOffset: 14, logStartOffset: 0}]}]}
  10: {responses: [{name: strict, partitionResponses: [{baseOffset: 15, logStartOffset: 0}]}]}
  11: {responses: [{name: strict, partitionResponses: [{baseOffset: 16, logStartOffset: 0}]}]}
  12: {responses: [{name: strict, partitionResponses: [{baseOffset: 17, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $strict, partitionResponses: [{baseOffset: 18, logStartOffset: 0}]}]}
- step: Half an hour old
  3: {responses: [{name: strict, partitionResponses: [{baseOffset: 19}]}]}
  7: {responses: [{name: strict, partitionResponses: [{baseOffset: 20, logStartOffset: 0}]}]}
  8: {responses: [{name: strict, partitionResponses: [{baseOffset: 21, logStartOffset: 0}]}]}
  9: {responses: [{name: strict, partitionResponses: [{baseOffset: 22, logStartOffset: 0}]}]}
  10: {responses: [{name: strict, partitionResponses: [{baseOffset: 23, logStartOffset: 0}]}]}
  11: {responses: [{name: strict, partitionResponses: [{baseOffset: 24, logStartOffset: 0}]}]}
  12: {responses: [{name: strict, partitionResponses: [{baseOffset: 25, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $strict, partitionResponses: [{baseOffset: 26, logStartOffset: 0}]}]}
- step: Two hours old
  3: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: Ten minutes ahead
  3: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: One too old and one too new of five
  3-4: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  5-7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "One too old and one too new of five, with gzip"
  7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "One too old and one too new of five, with snappy"
  7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "One too old and one too new of five, with lz4"
  7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "One too old and one too new of five, with zstd"
  7: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndex: 3, batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: The header hides an old record
  3: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  9: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: The header names an old time where there is none
  3: {responses: [{name: strict, partitionResponses: [{baseOffset: 27}]}]}
  9: {responses: [{name: strict, partitionResponses: [{baseOffset: 28, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $strict, partitionResponses: [{baseOffset: 29, logStartOffset: 0}]}]}
- step: "The time of the append, set by a producer with a good time"
  3: {responses: [{name: strict, partitionResponses: [{baseOffset: 30}]}]}
  9: {responses: [{name: strict, partitionResponses: [{baseOffset: 31, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $strict, partitionResponses: [{baseOffset: 32, logStartOffset: 0}]}]}
- step: "The time of the append, set by a producer with an old time"
  3: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  9: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "The time of the append, set by a producer without a time"
  3: {responses: [{name: strict, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  9: {responses: [{
    name: strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $strict,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "A topic, both"
  4: {topics: [{name: both, errorMessage: null}]}
- step: The id of both
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: both, topicId: $both, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: both is led
  7: {topics: [{name: both, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record without a key and one that is too old
  3-4: {responses: [{name: both, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  5-7: {responses: [{name: both, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: both,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $both,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "Records without keys that are too old, too"
  3-4: {responses: [{name: both, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1}]}]}
  5-7: {responses: [{name: both, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: both,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $both,
    partitionResponses: [{
      errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0,
      recordErrors: [{batchIndex: 1, batchIndexErrorMessage: <text>}, {batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: "A topic, appended"
  4: {topics: [{name: appended, errorMessage: null}]}
- step: The id of appended
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: appended, topicId: $appended, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: appended is led
  7: {topics: [{name: appended, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The broker's time is that of the records
  3: {responses: [{name: appended, partitionResponses: [{logAppendTimeMs: <now>}]}]}
  4: {responses: [{name: appended, partitionResponses: [{baseOffset: 2, logAppendTimeMs: <now>}]}]}
  5: {responses: [{name: appended, partitionResponses: [{baseOffset: 4, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  6: {responses: [{name: appended, partitionResponses: [{baseOffset: 6, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  7: {responses: [{name: appended, partitionResponses: [{baseOffset: 8, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  8: {responses: [{name: appended, partitionResponses: [{baseOffset: 10, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  9: {responses: [{name: appended, partitionResponses: [{baseOffset: 12, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  10: {responses: [{name: appended, partitionResponses: [{baseOffset: 14, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  11: {responses: [{name: appended, partitionResponses: [{baseOffset: 16, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  12: {responses: [{name: appended, partitionResponses: [{baseOffset: 18, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $appended, partitionResponses: [{baseOffset: 20, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: "The broker's time, with gzip"
  7: {responses: [{name: appended, partitionResponses: [{baseOffset: 22, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  8: {responses: [{name: appended, partitionResponses: [{baseOffset: 24, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  9: {responses: [{name: appended, partitionResponses: [{baseOffset: 26, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  10: {responses: [{name: appended, partitionResponses: [{baseOffset: 28, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  11: {responses: [{name: appended, partitionResponses: [{baseOffset: 30, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  12: {responses: [{name: appended, partitionResponses: [{baseOffset: 32, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $appended, partitionResponses: [{baseOffset: 34, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: "The broker's time, with snappy"
  7: {responses: [{name: appended, partitionResponses: [{baseOffset: 36, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  8: {responses: [{name: appended, partitionResponses: [{baseOffset: 38, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  9: {responses: [{name: appended, partitionResponses: [{baseOffset: 40, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  10: {responses: [{name: appended, partitionResponses: [{baseOffset: 42, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  11: {responses: [{name: appended, partitionResponses: [{baseOffset: 44, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  12: {responses: [{name: appended, partitionResponses: [{baseOffset: 46, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $appended, partitionResponses: [{baseOffset: 48, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: "The broker's time, with lz4"
  7: {responses: [{name: appended, partitionResponses: [{baseOffset: 50, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  8: {responses: [{name: appended, partitionResponses: [{baseOffset: 52, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  9: {responses: [{name: appended, partitionResponses: [{baseOffset: 54, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  10: {responses: [{name: appended, partitionResponses: [{baseOffset: 56, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  11: {responses: [{name: appended, partitionResponses: [{baseOffset: 58, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  12: {responses: [{name: appended, partitionResponses: [{baseOffset: 60, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $appended, partitionResponses: [{baseOffset: 62, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: "The broker's time, with zstd"
  7: {responses: [{name: appended, partitionResponses: [{baseOffset: 64, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  8: {responses: [{name: appended, partitionResponses: [{baseOffset: 66, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  9: {responses: [{name: appended, partitionResponses: [{baseOffset: 68, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  10: {responses: [{name: appended, partitionResponses: [{baseOffset: 70, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  11: {responses: [{name: appended, partitionResponses: [{baseOffset: 72, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  12: {responses: [{name: appended, partitionResponses: [{baseOffset: 74, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $appended, partitionResponses: [{baseOffset: 76, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: A producer sets the time of the append where it is used
  3: {responses: [{name: appended, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1}]}]}
  7: {responses: [{name: appended, partitionResponses: [{errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0}]}]}
  8-12: {responses: [{
    name: appended,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
  13: {responses: [{
    topicId: $appended,
    partitionResponses: [{
      errorCode: INVALID_TIMESTAMP, baseOffset: -1, logStartOffset: 0, recordErrors: [{batchIndexErrorMessage: <text>}], errorMessage: <text>,
    }],
  }]}
- step: A repeated batch has the time of the first one
  3: {responses: [{name: appended, partitionResponses: [{baseOffset: 78, logAppendTimeMs: <now>}]}]}
  7-12: {responses: [{name: appended, partitionResponses: [{baseOffset: 78, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $appended, partitionResponses: [{baseOffset: 78, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: They are read with the broker's time
  12: {responses: [{
    topic: appended,
    partitions: [{
      highWatermark: 79, lastStableOffset: 79, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 2, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 4, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 6, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 8, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 10, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 12, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 14, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 16, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 18, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 20, attributes: 8, maxTime: <now>, records: [a, {key: null, value: b, time: 7}]},
        {offset: 22, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 24, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 26, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 28, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 30, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 32, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 34, attributes: 8, maxTime: <now>, codec: gzip, records: [a, b]},
        {offset: 36, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 38, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 40, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 42, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 44, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 46, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 48, attributes: 8, maxTime: <now>, codec: snappy, records: [a, b]},
        {offset: 50, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 52, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 54, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 56, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 58, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 60, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 62, attributes: 8, maxTime: <now>, codec: lz4, records: [a, b]},
        {offset: 64, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 66, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 68, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 70, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 72, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 74, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 76, attributes: 8, maxTime: <now>, codec: zstd, records: [a, b]},
        {offset: 78, attributes: 8, maxTime: <now>, producerId: <producer>, producerEpoch: 0, baseSequence: 0, records: [a]},
      ],
    }],
  }]}
- step: The offset of a time before them
  7: {topics: [{name: appended, partitions: [{timestamp: <now>, offset: 0, leaderEpoch: 0}]}]}
- step: "A topic, packed"
  4: {topics: [{name: packed, errorMessage: null}]}
- step: The id of packed
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: packed, topicId: $packed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: packed is led
  7: {topics: [{name: packed, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The broker compresses and dates
  3: {responses: [{name: packed, partitionResponses: [{logAppendTimeMs: <now>}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 2, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 4, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: The broker compresses anew and dates
  3: {responses: [{name: packed, partitionResponses: [{baseOffset: 6, logAppendTimeMs: <now>}]}]}
  9: {responses: [{name: packed, partitionResponses: [{baseOffset: 8, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
  13: {responses: [{topicId: $packed, partitionResponses: [{baseOffset: 10, logAppendTimeMs: <now>, logStartOffset: 0}]}]}
- step: "They are read compressed, with the broker's time"
  12: {responses: [{
    topic: packed,
    partitions: [{
      highWatermark: 12, lastStableOffset: 12, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, attributes: 8, maxTime: <now>, codec: lz4, records: [a, {key: null, value: b, time: 7}]},
        {offset: 2, attributes: 8, maxTime: <now>, codec: lz4, records: [a, {key: null, value: b, time: 7}]},
        {offset: 4, attributes: 8, maxTime: <now>, codec: lz4, records: [a, {key: null, value: b, time: 7}]},
        {offset: 6, attributes: 8, maxTime: <now>, codec: lz4, records: [a, {key: null, value: b, time: 7}]},
        {offset: 8, attributes: 8, maxTime: <now>, codec: lz4, records: [a, {key: null, value: b, time: 7}]},
        {offset: 10, attributes: 8, maxTime: <now>, codec: lz4, records: [a, {key: null, value: b, time: 7}]},
      ],
    }],
  }]}
