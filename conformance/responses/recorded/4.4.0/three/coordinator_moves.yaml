# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: "The topic of offsets, whose every partition node 3 leads"
  7: {topics: [{
    name: __consumer_offsets, topicId: <id>, errorMessage: null, numPartitions: 3, replicationFactor: 3,
    configs: [
      {name: cleanup.policy, value: compact, configSource: 1}, {name: compression.gzip.level, value: "-1", configSource: 5},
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
- step: A topic
  7: {topics: [{
    name: t, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 3,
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
- step: Node 3 is the coordinator
  0: {nodeId: 3, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 3, host: <host>, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: 3, host: <host>, port: <port>}]}
- step: A commit
  9: {topics: [{name: t, partitions: [{}]}]}
- step: A member
  3: {generationId: 1, protocolName: p, leader: $member, memberId: $member, members: [{memberId: $member, metadata: m}]}
- step: Its assignment
  3: {assignment: a}
- step: Node 2 leads all offsets
  0: {topics: [{
    name: __consumer_offsets, topicId: <id>, isInternal: true,
    partitions: [
      {leaderId: 2, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [], offlineReplicas: [3]},
      {
        partitionIndex: 1, leaderId: 2, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [],
        offlineReplicas: [3],
      },
      {
        partitionIndex: 2, leaderId: 2, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2], eligibleLeaderReplicas: [], lastKnownElr: [],
        offlineReplicas: [3],
      },
    ],
    topicAuthorizedOperations: 3576,
  }]}
- step: Node 2 is the coordinator
  0: {nodeId: 2, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 2, host: <host>, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: 2, host: <host>, port: <port>}]}
- step: It knows what was committed
  1-7: {topics: [{name: t, partitions: [{committedOffset: 5, metadata: m}]}]}
  8-9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5, metadata: m}]}]}]}
- step: It knows the member
  0-4: {}
- step: The member has its assignment
  0-4: {assignment: a}
  5: {protocolType: consumer, protocolName: p, assignment: a}
- step: The member commits
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: It tells of the groups
  0-6: {groups: [
    {groupId: g, groupState: Empty},
    {
      groupId: h, groupState: Stable, protocolType: consumer, protocolData: p,
      members: [{memberId: $member, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
    },
  ]}
- step: Node 1 is no coordinator
  0-4: {errorCode: NOT_COORDINATOR}
- step: Node 3 is in sync again
  0: {topics: [{
    name: __consumer_offsets, topicId: <id>, isInternal: true,
    partitions: [
      {leaderId: 2, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []},
      {partitionIndex: 1, leaderId: 2, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []},
      {partitionIndex: 2, leaderId: 2, leaderEpoch: 1, replicaNodes: [3, 2, 1], isrNodes: [1, 2, 3], eligibleLeaderReplicas: [], lastKnownElr: []},
    ],
    topicAuthorizedOperations: 3576,
  }]}
- step: Node 3 is to lead again
  2: {replicaElectionResults: [{
    topic: __consumer_offsets, partitionResult: [{errorMessage: null}, {partitionId: 1, errorMessage: null}, {partitionId: 2, errorMessage: null}],
  }]}
- step: Node 3 is the coordinator again
  4: {coordinators: [{key: g, nodeId: 3, host: <host>, port: <port>}, {key: h, nodeId: 3, host: <host>, port: <port>}]}
- step: Node 2 is the coordinator no longer
  0-4: {errorCode: NOT_COORDINATOR}
- step: Node 3 knows the member
  4: {}
- step: Node 3 knows what the member committed at node 2
  9: {groups: [{groupId: h, topics: [{name: t, partitions: [{committedOffset: 8}]}]}]}
