# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose segments do not roll between old records and new markers
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: The id of the topic
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: Producer a
  5: {producerId: $a}
- step: Producer b
  5: {producerId: $b}
- step: Offset 0 is outside any transaction
  12: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: Offsets 1 and 2 are from a
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: Offset 3 is from b
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: Offset 4 is outside any transaction
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: A committed read stops at the first open transaction
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, records: [{offset: 0, records: [plain]}]}]}]}
  5-12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: [{offset: 0, records: [plain]}]}]}]}
  13-18: {responses: [{
    topicId: $t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: [{offset: 0, records: [plain]}]}],
  }]}
- step: An uncommitted read gets everything
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 1, abortedTransactions: null,
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
      ],
    }],
  }]}
  13-18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
      ],
    }],
  }]}
- step: A committed read at the last stable offset
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, records: []}]}]}
  12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
  18: {responses: [{topicId: $t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
- step: A committed read above the last stable offset
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, records: []}]}]}
  12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
  18: {responses: [{topicId: $t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
- step: A committed read at the high watermark
  4: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, records: []}]}]}
  12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
  18: {responses: [{topicId: $t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
- step: A committed read above the high watermark
  4,12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  18: {responses: [{topicId: $t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: "The latest offset, committed"
  1: {topics: [{name: t, partitions: [{offset: 5}]}]}
  2-3: {topics: [{name: t, partitions: [{offset: 1}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 1, leaderEpoch: 0}]}]}
- step: "The latest offset, uncommitted"
  1-3: {topics: [{name: t, partitions: [{offset: 5}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 5, leaderEpoch: 0}]}]}
- step: "The earliest offset, committed"
  1-3: {topics: [{name: t, partitions: [{offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: "The earliest offset, uncommitted"
  1-3: {topics: [{name: t, partitions: [{offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: "A time before the transactions, committed"
  1-3: {topics: [{name: t, partitions: [{timestamp: 1000, offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: 1000, offset: 0, leaderEpoch: 0}]}]}
- step: "A time before the transactions, uncommitted"
  1-3: {topics: [{name: t, partitions: [{timestamp: 1000, offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: 1000, offset: 0, leaderEpoch: 0}]}]}
- step: "The time of the first open record, committed"
  1: {topics: [{name: t, partitions: [{timestamp: 2000, offset: 1}]}]}
  2-11: {topics: [{name: t, partitions: [{}]}]}
- step: "The time of the first open record, uncommitted"
  1-3: {topics: [{name: t, partitions: [{timestamp: 2000, offset: 1}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: 2000, offset: 1, leaderEpoch: 0}]}]}
- step: "The time of a later open record, committed"
  1: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3}]}]}
  2-11: {topics: [{name: t, partitions: [{}]}]}
- step: "The time of a later open record, uncommitted"
  1-3: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: "The latest time, committed"
  7-10: {topics: [{name: t, partitions: [{}]}]}
- step: "The latest time, uncommitted"
  7-10: {topics: [{name: t, partitions: [{timestamp: 3000, offset: 3, leaderEpoch: 0}]}]}
- step: A debugging replica has no isolation level
  1-3: {topics: [{name: t, partitions: [{offset: 5}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 5, leaderEpoch: 0}]}]}
- step: Open records do not end the wait of a committed read
  12: {waited: true, responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
- step: A session begins
  12: {sessionId: $session, responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 1, logStartOffset: 0, records: []}]}]}
- step: It has no news
  12: {sessionId: $session}
- step: A committed read waits until its records are decided
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [{offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]}],
    }],
  }]}
- step: Offset 5 aborts a
  5: {producerId: $a, producerEpoch: 1}
- step: The abort of a completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 1,
  }]}
- step: The session reports the abort
  12: {
    sessionId: $session,
    responses: [{
      topic: t,
      partitions: [{
        highWatermark: 6, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
        records: [{offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]}],
      }],
    }],
  }
- step: The last stable offset moves to the transaction of b
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 3, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
  13-18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 6, lastStableOffset: 3, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 1}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
- step: ListOffsets agrees
  1: {topics: [{name: t, partitions: [{offset: 6}]}]}
  2-3: {topics: [{name: t, partitions: [{offset: 3}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 3, leaderEpoch: 0}]}]}
- step: Offset 6 is from a
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 6, logStartOffset: 0}]}]}
- step: Offset 7 aborts a again
  5: {producerId: $a, producerEpoch: 2}
- step: The second abort completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 2,
  }]}
- step: An abort above the last stable offset
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 8, lastStableOffset: 3, abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 8, lastStableOffset: 3, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 8, lastStableOffset: 3, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
      ],
    }],
  }]}
- step: Offset 8 commits b
  5: {producerId: $b, producerEpoch: 1}
- step: The commit completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 1,
  }]}
- step: Everything is stable
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  13-18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 0, records: [plain]}, {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: An uncommitted read has no list of aborts
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, abortedTransactions: null,
      records: [
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  13-18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: null,
      records: [
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: A read from the middle of an aborted batch
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]},
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: A read from an abort marker
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: A read from just after an abort marker
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, abortedTransactions: [{producerId: $a, firstOffset: 6}],
      records: [
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 6}],
      records: [
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, abortedTransactions: [{producerId: $a, firstOffset: 6}],
      records: [
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: A read from after all aborts
  4: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9,
      records: [{
        offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}],
      }],
    }],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      records: [{
        offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}],
      }],
    }],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      records: [{
        offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}],
      }],
    }],
  }]}
- step: A read from the end
  4: {responses: [{topic: t, partitions: [{highWatermark: 9, lastStableOffset: 9, records: []}]}]}
  12: {responses: [{topic: t, partitions: [{highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, records: []}]}]}
  18: {responses: [{topicId: $t, partitions: [{highWatermark: 9, lastStableOffset: 9, logStartOffset: 0, records: []}]}]}
- step: A read of one batch before all aborts
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}], records: [{offset: 0, records: [plain]}],
    }],
  }]}
- step: A read of one aborted batch
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 0,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [{offset: 1, attributes: 16, time: 2000, producerId: $a, producerEpoch: 0, baseSequence: 0, records: [a1, a2]}],
    }],
  }]}
- step: A marker is found by its time
  1-3: {topics: [{name: t, partitions: [{timestamp: <now>, offset: 5}]}]}
  4-11: {topics: [{name: t, partitions: [{timestamp: <now>, offset: 5, leaderEpoch: 0}]}]}
- step: The producers have no open transaction
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $a, producerEpoch: 2, lastTimestamp: <now>}, {producerId: $b, producerEpoch: 1, lastTimestamp: <now>},
    ]}],
  }]}
- step: A partition is added and gets no record
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
- step: That transaction is aborted
  5: {producerId: $b, producerEpoch: 2}
- step: Its abort completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 2,
  }]}
- step: "A marker without records, and an empty partition"
  4: {responses: [{
    topic: t,
    partitions: [
      {
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1,
        records: [{
          offset: 0, attributes: 48, time: <now>, producerId: $b, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}],
        }],
      },
      {partitionIndex: 2, lastStableOffset: 0, records: []},
    ],
  }]}
  12: {responses: [{
    topic: t,
    partitions: [
      {
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0,
        records: [{
          offset: 0, attributes: 48, time: <now>, producerId: $b, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}],
        }],
      },
      {partitionIndex: 2, lastStableOffset: 0, logStartOffset: 0, records: []},
    ],
  }]}
  18: {responses: [{
    topicId: $t,
    partitions: [
      {
        partitionIndex: 1, highWatermark: 1, lastStableOffset: 1, logStartOffset: 0,
        records: [{
          offset: 0, attributes: 48, time: <now>, producerId: $b, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}],
        }],
      },
      {partitionIndex: 2, lastStableOffset: 0, logStartOffset: 0, records: []},
    ],
  }]}
- step: The start of an aborted transaction is deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 3}]}]}
- step: The transaction is still listed
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 9, lastStableOffset: 9, logStartOffset: 3,
      abortedTransactions: [{producerId: $a, firstOffset: 1}, {producerId: $a, firstOffset: 6}],
      records: [
        {offset: 3, attributes: 16, time: 3000, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [b3]}, {offset: 4, records: [plain]},
        {offset: 5, attributes: 48, time: <now>, producerId: $a, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 6, attributes: 16, producerId: $a, producerEpoch: 1, baseSequence: 0, records: [a6]},
        {offset: 7, attributes: 48, time: <now>, producerId: $a, producerEpoch: 2, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 8, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: Offset 9 opens a transaction
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 9, logStartOffset: 3}]}]}
- step: Offset 10 continues it
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 10, logStartOffset: 3}]}]}
- step: The start of the open transaction is deleted
  2: {topics: [{name: t, partitions: [{lowWatermark: 10}]}]}
- step: The last stable offset is the log start
  12: {responses: [{topic: t, partitions: [{highWatermark: 11, lastStableOffset: 10, logStartOffset: 10, records: []}]}]}
- step: ListOffsets says the same
  10: {topics: [{name: t, partitions: [{offset: 10, leaderEpoch: 0}]}]}
- step: The producer keeps its first offset
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerId: $a, producerEpoch: 2, lastSequence: 1, lastTimestamp: 1000, currentTxnStartOffset: 9},
      {producerId: $b, producerEpoch: 1, lastTimestamp: <now>},
    ]}],
  }]}
- step: Offset 11 aborts it
  5: {producerId: $a, producerEpoch: 3}
- step: The last abort completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 3,
  }]}
- step: What is left of it is aborted
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 12, lastStableOffset: 12, logStartOffset: 10, abortedTransactions: [{producerId: $a, firstOffset: 9}],
      records: [
        {offset: 10, attributes: 16, producerId: $a, producerEpoch: 2, baseSequence: 1, records: [a10]},
        {offset: 11, attributes: 48, time: <now>, producerId: $a, producerEpoch: 3, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
      ],
    }],
  }]}
- step: A topic with the default segment.ms
  4: {topics: [{name: u, errorMessage: null}]}
- step: It has a leader
  0: {topics: [{name: u, partitions: [{}]}]}
- step: A record in the first segment
  12: {responses: [{name: u, partitionResponses: [{logStartOffset: 0}]}]}
- step: An abort in the second segment
  5: {producerId: $a, producerEpoch: 4}
- step: That abort completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 4,
  }]}
- step: A read of the first segment lists the abort
  12: {responses: [{
    topic: u,
    partitions: [{
      highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: [{producerId: $a}],
      records: [{offset: 0, attributes: 16, producerId: $a, producerEpoch: 3, baseSequence: 0, records: [a]}],
    }],
  }]}
