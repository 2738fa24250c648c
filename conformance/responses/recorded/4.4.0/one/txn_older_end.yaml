# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose segments do not roll between old records and new markers
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  2: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
- step: "Producer id 0 is used up, because recordings omit a 0"
  1: {producerId: <producer>}
- step: Producers in each version
  0: {producerId: $a0}
  1: {producerId: $a1}
  2: {producerId: $a2}
  3: {producerId: $a3}
  4: {producerId: $a4}
- step: They open transactions
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: The producer of version 4 opens one
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: They commit
  0-4: {}
- step: Each commit writes a marker
  4: {topics: [{name: t, partitions: [{offset: 5, leaderEpoch: 0}]}]}
- step: A commit whose response was lost is repeated
  0-4: {}
- step: The next transactions have the same epoch
  0-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: So has that of version 4
  3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{}]}]}
- step: They abort
  0-4: {}
- step: "Each abort writes a marker, and the repeated commits wrote none"
  4: {topics: [{name: t, partitions: [{offset: 10, leaderEpoch: 0}]}]}
- step: An abort whose response was lost is repeated
  0-4: {}
- step: The old producer
  1: {producerId: $b}
- step: It opens a transaction
  1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
- step: It writes a record
  7: {responses: [{name: t, partitionResponses: [{index: 1, logStartOffset: 0}]}]}
- step: The new producer starts
  1: {producerId: $b, producerEpoch: $epoch}
- step: That aborts the open transaction
  4: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 2, leaderEpoch: 0}]}]}
- step: The old producer cannot write
  3-11: {responses: [{name: t, partitionResponses: [{index: 1, errorCode: INVALID_PRODUCER_EPOCH, baseOffset: -1}]}]}
- step: It cannot add a partition
  0-1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_EPOCH}]}]}
  2-3: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionErrorCode: PRODUCER_FENCED}]}]}
- step: It cannot commit
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
- step: It cannot abort
  0-1: {errorCode: INVALID_PRODUCER_EPOCH}
  2-4: {errorCode: PRODUCER_FENCED}
- step: The new producer opens a transaction
  1: {resultsByTopicV3AndBelow: [{name: t, resultsByPartition: [{partitionIndex: 1}]}]}
- step: Its sequence numbers start at 0
  7: {responses: [{name: t, partitionResponses: [{index: 1, baseOffset: 2, logStartOffset: 0}]}]}
- step: The new producer commits
  1: {}
- step: Its commit completes
  4: {topics: [{name: t, partitions: [{partitionIndex: 1, offset: 4, leaderEpoch: 0}]}]}
- step: A consumer gets only the new producer's record
  4: {responses: [{
    topic: t,
    partitions: [{
      partitionIndex: 1, highWatermark: 4, lastStableOffset: 4, abortedTransactions: [{producerId: $b}],
      records: [
        {offset: 0, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [old]},
        {offset: 1, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 2, attributes: 16, producerId: $b, producerEpoch: $epoch, baseSequence: 0, records: [new]},
        {offset: 3, attributes: 48, time: <now>, producerId: $b, producerEpoch: $epoch, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
  5-12: {responses: [{
    topic: t,
    partitions: [{
      partitionIndex: 1, highWatermark: 4, lastStableOffset: 4, logStartOffset: 0, abortedTransactions: [{producerId: $b}],
      records: [
        {offset: 0, attributes: 16, producerId: $b, producerEpoch: 0, baseSequence: 0, records: [old]},
        {offset: 1, attributes: 48, time: <now>, producerId: $b, producerEpoch: 1, records: [{key: "hex:00000000", value: "hex:000000000000"}]},
        {offset: 2, attributes: 16, producerId: $b, producerEpoch: $epoch, baseSequence: 0, records: [new]},
        {offset: 3, attributes: 48, time: <now>, producerId: $b, producerEpoch: $epoch, records: [{key: "hex:00000001", value: "hex:000000000000"}]},
      ],
    }],
  }]}
