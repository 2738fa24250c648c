# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The controller is active
  1: {endpointType: 2, clusterId: $cluster, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}]}
- step: A broker of another cluster
  4: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: Broker 2 registers
  4: {brokerEpoch: $two}
- step: Broker 3 registers
  4: {brokerEpoch: $three}
- step: A heartbeat with another epoch
  1-2: {errorCode: STALE_BROKER_EPOCH}
- step: A broker that has not caught up stays fenced
  1: {}
- step: One that has its registration is unfenced
  1: {isCaughtUp: true, isFenced: false}
- step: So is the other
  1: {isCaughtUp: true, isFenced: false}
- step: Another process cannot register beside it
  4: {errorCode: DUPLICATE_BROKER_REGISTRATION}
- step: Producer ids
  0: {producerIdLen: 1000}
- step: The next ones
  0: {producerIdStart: 1000, producerIdLen: 1000}
- step: None for another epoch
  0: {errorCode: STALE_BROKER_EPOCH}
- step: A topic
  7: {topics: [{
    name: t, topicId: $t, errorMessage: null, numPartitions: 1, replicationFactor: 2,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5}, {name: compression.gzip.level, value: "-1", configSource: 5},
      {name: compression.lz4.level, value: "9", configSource: 5}, {name: compression.type, value: producer, configSource: 5},
      {name: compression.zstd.level, value: "3", configSource: 5}, {name: delete.retention.ms, value: "86400000", configSource: 5},
      {name: errors.deadletterqueue.group.enable, value: "false", configSource: 5}, {name: file.delete.delay.ms, value: "60000", configSource: 5},
      {name: flush.messages, value: "9223372036854775807", configSource: 5}, {name: flush.ms, value: "9223372036854775807", configSource: 5},
      {name: follower.replication.throttled.replicas, configSource: 5}, {name: index.interval.bytes, value: "4096", configSource: 5},
      {name: leader.replication.throttled.replicas, configSource: 5}, {name: local.retention.bytes, value: "-2", configSource: 5},
      {name: local.retention.ms, value: "-2", configSource: 5}, {name: max.compaction.lag.ms, value: "9223372036854775807", configSource: 5},
      {name: max.decompressed.message.bytes, value: "2147483639", configSource: 5}, {name: max.message.bytes, value: "1048588", configSource: 5},
      {name: message.timestamp.after.max.ms, value: "3600000", configSource: 5},
      {name: message.timestamp.before.max.ms, value: "9223372036854775807", configSource: 5},
      {name: message.timestamp.type, value: CreateTime, configSource: 5}, {name: min.cleanable.dirty.ratio, value: "0.5", configSource: 5},
      {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "1", configSource: 3},
      {name: preallocate, value: "false", configSource: 5}, {name: remote.copy.lag.bytes, value: "-1", configSource: 5},
      {name: remote.copy.lag.ms, value: "0", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "-1", configSource: 4},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
- step: A change from another broker epoch
  3: {errorCode: STALE_BROKER_EPOCH}
- step: For an unknown topic
  3: {topics: [{topicId: <id>, partitions: [{errorCode: UNKNOWN_TOPIC_ID}]}]}
- step: For an unknown partition
  3: {topics: [{topicId: $t, partitions: [{partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: From a later leader epoch
  3: {topics: [{topicId: $t, partitions: [{errorCode: NOT_CONTROLLER}]}]}
- step: From an earlier one
  3: {topics: [{topicId: $t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: From a later partition epoch
  3: {topics: [{topicId: $t, partitions: [{errorCode: NOT_CONTROLLER}]}]}
- step: From a follower
  3: {topics: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST}]}]}
- step: Without the leader
  3: {topics: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST}]}]}
- step: With a stranger
  3: {topics: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST}]}]}
- step: With a broker twice
  3: {topics: [{topicId: $t, partitions: [{errorCode: INVALID_REQUEST}]}]}
- step: The ISR shrinks
  3: {topics: [{topicId: $t, partitions: [{leaderId: 2, isr: [2], partitionEpoch: 1}]}]}
- step: From the earlier partition epoch
  3: {topics: [{topicId: $t, partitions: [{errorCode: INVALID_UPDATE_VERSION}]}]}
- step: With an earlier process of the follower
  3: {topics: [{topicId: $t, partitions: [{errorCode: INELIGIBLE_REPLICA}]}]}
- step: "The follower stops at once, because it leads nothing"
  1: {isCaughtUp: true, shouldShutDown: true}
- step: The leader must hand over first
  1: {isCaughtUp: true, isFenced: false}
- step: Then it may stop
  1: {isCaughtUp: true, shouldShutDown: true}
- step: It is no leader any more
  3: {topics: [{topicId: $t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
