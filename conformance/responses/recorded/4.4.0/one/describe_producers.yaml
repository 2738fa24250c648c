# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Nobody has written
  0: {topics: [{name: t, partitions: [{partitionIndex: 1}, {}]}]}
- step: A record without an id
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: That makes no producer
  0: {topics: [{name: t, partitions: [{}]}]}
- step: Two records with an id
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}]}
- step: That does
  0: {topics: [{name: t, partitions: [{activeProducers: [{lastSequence: 1, lastTimestamp: 5, coordinatorEpoch: -1}]}, {partitionIndex: 1}]}]}
- step: "Another one comes, and the first has a new epoch"
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}]}
- step: A new epoch of the first
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: There are two
  0: {topics: [{
    name: t,
    partitions: [{activeProducers: [
      {producerEpoch: 1, lastSequence: 0, lastTimestamp: 6, coordinatorEpoch: -1},
      {producerId: <producer>, producerEpoch: 3, lastSequence: 0, lastTimestamp: 7, coordinatorEpoch: -1},
    ]}],
  }]}
- step: A partition that there is not
  0: {topics: [{
    name: t, partitions: [{partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}],
  }]}
- step: A topic that there is not
  0: {topics: [{name: nowhere, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: A topic that cannot be
  0: {topics: [
    {name: a b, partitions: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>}]},
    {partitions: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>}]},
  ]}
- step: No partition
  0: {topics: [{name: t}]}
- step: No topic
  0: {}
- step: The same partition twice
  0: {topics: [{name: t, partitions: [{partitionIndex: 1}, {partitionIndex: 1}]}]}
