# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The metadata log
  0: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{leaderId: 1, leaderEpoch: 1, highWatermark: $committed0, currentVoters: [{replicaId: 1, logEndOffset: $end0}]}],
  }]}
  1: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{
      leaderId: 1, leaderEpoch: 1, highWatermark: $committed0,
      currentVoters: [{replicaId: 1, logEndOffset: $end0, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
    }],
  }]}
- step: The voters have addresses
  2: {
    topics: [{
      topicName: __cluster_metadata,
      partitions: [{
        leaderId: 1, leaderEpoch: 1, highWatermark: $committed0,
        currentVoters: [{replicaId: 1, logEndOffset: $end0, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
      }],
    }],
    nodes: [{nodeId: 1, listeners: [{name: CONTROLLER, host: <host>, port: $port}]}],
  }
- step: A partition that it has not
  0-1: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
  2: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: Its partition and another one
  0-1: {topics: [{
    topicName: __cluster_metadata, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}],
  }]}
  2: {topics: [{
    topicName: __cluster_metadata,
    partitions: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    ],
  }]}
- step: Another topic
  0-1: {topics: [{topicName: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
  2: {topics: [{topicName: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: It and another topic
  0-1: {topics: [
    {topicName: __cluster_metadata, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {topicName: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
  2: {topics: [
    {topicName: __cluster_metadata, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
    {topicName: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
  ]}
- step: No topic
  0-2: {}
- step: No partition
  0-2: {topics: [{topicName: __cluster_metadata}]}
