# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic that node 1 leads
  7: {topics: [{
    name: t, topicId: $id, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
- step: Node 1 leads
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1, 2, 3], isrNodes: [1, 2, 3]}]}],
  }
- step: Two records in the first epoch
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: Node 2 is to be preferred
  0: {errorMessage: null, responses: [{name: t, partitions: [{errorMessage: null}]}]}
- step: That another replica is preferred changes no leader
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [2, 3, 1], isrNodes: [1, 2, 3]}]}],
  }
- step: The preferred replica is elected
  2: {replicaElectionResults: [{topic: t, partitionResult: [{errorMessage: null}]}]}
- step: The old leader knows the new one
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 2, leaderEpoch: 1, replicaNodes: [2, 3, 1], isrNodes: [1, 2, 3]}]}],
  }
- step: The new leader knows itself
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $id, partitions: [{leaderId: 2, leaderEpoch: 1, replicaNodes: [2, 3, 1], isrNodes: [1, 2, 3]}]}],
  }
- step: The new leader takes records in its epoch
  9: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: The old leader takes no records
  3-9: {responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {
    responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 1}}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
  13: {
    responses: [{
      topicId: $id, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 1}}],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: The old leader takes no records that all replicas are to have
  3-9: {responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {
    responses: [{name: t, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 1}}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
  13: {
    responses: [{
      topicId: $id, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 1}}],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: The old leader closes the connection to those who want no answer
  3-13: closed
- step: The old leader has all records soon
  12: {responses: [{topic: t, partitions: [{highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: []}]}]}
- step: Consumers read from the old leader since they tell their rack
  4-10: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a, b]}, {offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null,
      records: [{offset: 0, records: [a, b]}, {offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
- step: Consumers in a rack read from the old leader
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
- step: The old leader is asked for the end of the log
  1-11: {topics: [{name: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: "The old leader is asked for the beginning of the log, as if by a debugger"
  1-3: {topics: [{name: t, partitions: [{offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The old leader is asked where an epoch ends
  2-4: {topics: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: The old leader is asked to delete records
  0-2: {topics: [{name: t, partitions: [{lowWatermark: -1, errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: The old leader is asked for producers
  0: {topics: [{name: t, partitions: [{}]}]}
- step: A fetch with the leader's epoch
  9-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
- step: A fetch with the epoch of the old leader
  9-12: {responses: [{topic: t, partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $id, partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, currentLeader: {leaderId: 2, leaderEpoch: 1}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: A fetch with an epoch that is still to come
  9-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: Offsets with the leader's epoch
  4-10: {topics: [{name: t, partitions: [{offset: 5, leaderEpoch: 1}]}]}
- step: Offsets with the epoch of the old leader
  4-10: {topics: [{name: t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: Offsets with an epoch that is still to come
  4-10: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: Offsets tell the epoch that they are from
  1-3: {topics: [{name: t, partitions: [{offset: 0}]}]}
  4-11: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Ends of epochs with the leader's epoch
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}]}
- step: Ends of epochs with the epoch of the old leader
  2-4: {topics: [{topic: t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: Ends of epochs with an epoch that is still to come
  2-4: {topics: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: The end of the present epoch
  2-4: {topics: [{topic: t, partitions: [{leaderEpoch: 1, endOffset: 5}]}]}
- step: The end of an epoch that is still to come
  2-4: {topics: [{topic: t, partitions: [{}]}]}
- step: The end of no epoch
  2-4: {topics: [{topic: t, partitions: [{}]}]}
- step: The end of an epoch of an unknown partition
  2-4: {topics: [
    {topic: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {topic: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, partition: 5}]},
  ]}
- step: A fetch from a follower with the leader's epoch
  9-10: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  11-12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
- step: A fetch from a follower with the epoch of the old leader
  9-12: {responses: [{topic: t, partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $id, partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {
    responses: [{
      topicId: $id,
      partitions: [{
        errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, currentLeader: {leaderId: 2, leaderEpoch: 1}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: A fetch from a follower with an epoch that is still to come
  9-12: {responses: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: Offsets of a follower with three epochs
  4-10: {topics: [{name: t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: Offsets of a follower with an epoch that is still to come
  4-10: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: Ends of epochs of a follower with the epoch of the old leader
  2-4: {topics: [{topic: t, partitions: [{errorCode: FENCED_LEADER_EPOCH}]}]}
- step: Ends of epochs of a follower with an epoch that is still to come
  2-4: {topics: [{topic: t, partitions: [{errorCode: UNKNOWN_LEADER_EPOCH}]}]}
- step: A position that goes with its epoch
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, abortedTransactions: null, records: [{offset: 2, leaderEpoch: 1, records: [c, d, e]}],
    }],
  }]}
- step: A position behind the end of its epoch
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
- step: A position behind the end of its epoch at a follower
  12: {responses: [{
    topic: t,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
  13-18: {responses: [{
    topicId: $id,
    partitions: [{
      highWatermark: 5, lastStableOffset: 5, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 2}, abortedTransactions: null, records: [],
    }],
  }]}
- step: A position in an epoch that is still to come
  12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A position behind the end of the log
  11-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A position behind the end of a follower's log
  11-12: {responses: [{topic: t, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-18: {responses: [{topicId: $id, partitions: [{errorCode: OFFSET_OUT_OF_RANGE, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: A topic on nodes 2 and 3
  7: {topics: [{
    name: u, topicId: $u, errorMessage: null, numPartitions: 1, replicationFactor: 2,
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
- step: Another broker takes no records of it
  3-9: {responses: [{name: u, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1}]}]}
  10-12: {
    responses: [{name: u, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
  13: {
    responses: [{topicId: $u, partitionResponses: [{errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: Another broker gives no records of it
  4-12: {responses: [{topic: u, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  13-15: {responses: [{topicId: $u, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
  16-18: {
    responses: [{
      topicId: $u,
      partitions: [{
        errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, currentLeader: {leaderId: 2, leaderEpoch: 0}, abortedTransactions: null, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: Another broker knows no offsets of it
  1-11: {topics: [{name: u, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: Another broker knows no epochs of it
  2-4: {topics: [{topic: u, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: Another broker deletes no records of it
  0-2: {topics: [{name: u, partitions: [{lowWatermark: -1, errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
- step: Another broker knows no producers of it
  0: {topics: [{name: u, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
