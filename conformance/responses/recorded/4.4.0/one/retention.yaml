# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [
    {name: above, errorMessage: null}, {name: exact, errorMessage: null}, {name: kept, errorMessage: null}, {name: mixed, errorMessage: null},
    {name: nothing, errorMessage: null}, {name: old, errorMessage: null},
  ]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: above, topicId: $above, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: exact, topicId: $exact, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: kept, topicId: $kept, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: mixed, topicId: $mixed, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: nothing, topicId: $nothing, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: old, topicId: $old, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Their leader is ready
  7: {topics: [
    {name: above, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: exact, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: kept, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: mixed, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: nothing, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: old, partitions: [{offset: 0, leaderEpoch: 0}]},
  ]}
- step: A first batch
  9: {responses: [
    {name: above, partitionResponses: [{logStartOffset: 0}]}, {name: exact, partitionResponses: [{logStartOffset: 0}]},
    {name: kept, partitionResponses: [{logStartOffset: 0}]}, {name: mixed, partitionResponses: [{logStartOffset: 0}]},
    {name: nothing, partitionResponses: [{logStartOffset: 0}]}, {name: old, partitionResponses: [{logStartOffset: 0}]},
  ]}
- step: One that is exactly segment.ms later
  9: {responses: [
    {name: above, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}, {name: exact, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]},
    {name: kept, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}, {name: mixed, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]},
    {name: nothing, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]}, {name: old, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]},
  ]}
- step: One that is later still
  9: {responses: [
    {name: above, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}, {name: exact, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
    {name: kept, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}, {name: mixed, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
    {name: nothing, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}, {name: old, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]},
  ]}
- step: An earlier one
  9: {responses: [
    {name: above, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}, {name: exact, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
    {name: kept, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}, {name: mixed, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
    {name: nothing, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]}, {name: old, partitionResponses: [{baseOffset: 3, logStartOffset: 0}]},
  ]}
- step: A third segment
  9: {responses: [
    {name: above, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}, {name: exact, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
    {name: kept, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}, {name: nothing, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
    {name: old, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]},
  ]}
- step: A third segment of today
  9: {responses: [{name: mixed, partitionResponses: [{baseOffset: 4, logStartOffset: 0}]}]}
- step: The first segment has two batches
  12: {responses: [{
    topic: exact,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a]}, {offset: 1, time: 1100, records: [b]}],
    }],
  }]}
- step: So has the second
  12: {responses: [{
    topic: exact,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 2, time: 1101, records: [c]}, {offset: 3, time: 500, records: [d]}],
    }],
  }]}
- step: The size of all but the first segment
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: exact}]}
- step: One byte more
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: above}]}
- step: No bytes
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: nothing}]}
- step: An hour
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: mixed}, {errorMessage: null, resourceType: 2, resourceName: old}]}
- step: A compacted topic has no retention
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: kept}]}
- step: Where the logs start
  7: {topics: [
    {name: above, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: exact, partitions: [{offset: 2, leaderEpoch: 0}]},
    {name: kept, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: mixed, partitions: [{offset: 4, leaderEpoch: 0}]},
    {name: nothing, partitions: [{offset: 5, leaderEpoch: 0}]}, {name: old, partitions: [{offset: 5, leaderEpoch: 0}]},
  ]}
- step: Where they end
  7: {topics: [
    {name: above, partitions: [{offset: 5, leaderEpoch: 0}]}, {name: exact, partitions: [{offset: 5, leaderEpoch: 0}]},
    {name: kept, partitions: [{offset: 5, leaderEpoch: 0}]}, {name: mixed, partitions: [{offset: 5, leaderEpoch: 0}]},
    {name: nothing, partitions: [{offset: 5, leaderEpoch: 0}]}, {name: old, partitions: [{offset: 5, leaderEpoch: 0}]},
  ]}
- step: A deleted offset
  12: {responses: [
    {topic: exact, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]},
    {topic: old, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]},
  ]}
- step: A time before the start
  7: {topics: [
    {name: exact, partitions: [{timestamp: 1101, offset: 2, leaderEpoch: 0}]},
    {name: mixed, partitions: [{timestamp: <now>, offset: 4, leaderEpoch: 0}]}, {name: old, partitions: [{}]},
  ]}
- step: The latest time
  7: {topics: [{name: exact, partitions: [{timestamp: 2000, offset: 4, leaderEpoch: 0}]}, {name: old, partitions: [{}]}]}
- step: An empty log goes on at its end
  9: {responses: [{name: old, partitionResponses: [{baseOffset: 5, logStartOffset: 5}]}]}
- step: It has only that record
  12: {responses: [{
    topic: old,
    partitions: [{
      highWatermark: 6, lastStableOffset: 6, logStartOffset: 5, abortedTransactions: null, records: [{offset: 5, time: <now>, records: [f]}],
    }],
  }]}
