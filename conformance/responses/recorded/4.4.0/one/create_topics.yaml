# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with one partition and one replica
  2: {topics: [{name: a2, errorMessage: null}]}
  3: {topics: [{name: a3, errorMessage: null}]}
  4: {topics: [{name: a4, errorMessage: null}]}
- step: A topic that is there already
  2-7: {topics: [{name: a2, errorCode: TOPIC_ALREADY_EXISTS, errorMessage: <text>}]}
- step: "A topic that is there already is refused for that, whatever else is wrong"
  2-7: {topics: [{name: a2, errorCode: TOPIC_ALREADY_EXISTS, errorMessage: <text>}]}
- step: Defaults for the number of partitions and of replicas
  2: {topics: [{name: default2, errorMessage: null}]}
  3: {topics: [{name: default3, errorMessage: null}]}
  4: {topics: [{name: default4, errorMessage: null}]}
- step: The defaults are one partition with one replica
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: default2, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: default3, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {name: default4, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: "Several topics at once, one of them wrong"
  2: {topics: [{name: s1-2, errorMessage: null}, {name: s2-2, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: s3-2, errorMessage: null}]}
  3: {topics: [{name: s1-3, errorMessage: null}, {name: s2-3, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: s3-3, errorMessage: null}]}
  4: {topics: [{name: s1-4, errorMessage: null}, {name: s2-4, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: s3-4, errorMessage: null}]}
- step: The good ones of several are there
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: s2-4}, {name: s1-4, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
      {
        name: s3-4,
        partitions: [
          {leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 2, leaderId: 1, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: No topic at all
  2-7: {}
- step: No list of topics
  2-7: closed
- step: A topic without a name
  2-7: closed
- step: An empty name
  2-7: {topics: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>}]}
- step: Names that are a dot or two
  2-7: {topics: [
    {name: ".", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>}, {name: "..", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
  ]}
- step: "A name of dots, of which three are enough"
  4: {topics: [{name: "...", errorMessage: null}]}
- step: Names with characters that a topic cannot have
  2-7: {topics: [
    {name: "a*", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>}, {name: "a,b", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: "a:b", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: "hex:610062", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: "hex:610962", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: "tür", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: "トピック", errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: a b, errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>}, {name: a/b, errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
  ]}
- step: Names with every character that a topic can have
  4: {topics: [{name: "-", errorMessage: null}, {name: "-._aZ09", errorMessage: null}, {name: "0", errorMessage: null}, {name: _, errorMessage: null}]}
- step: The longest name
  4: {topics: [{
    name: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn,
    errorMessage: null,
  }]}
- step: A name that is too long
  2-7: {topics: [{
    name: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn,
    errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>,
  }]}
- step: A name with a dot
  4: {topics: [{name: with.dot_, errorMessage: null}]}
- step: Names that differ from it in dots and underscores only
  2-7: {topics: [
    {name: with.dot., errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: with_dot., errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
    {name: with_dot_, errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>},
  ]}
- step: Two new names that differ in dots and underscores only
  4: {topics: [{name: new.dot, errorMessage: null}, {name: new_dot, errorMessage: null}]}
- step: A name in other letters is another name
  4: {topics: [{name: A2, errorMessage: null}]}
- step: The name of the metadata log
  2-7: {topics: [{name: __cluster_metadata, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: An internal topic can be created by a client
  4: {topics: [{name: __transaction_state, errorMessage: null}]}
- step: The same topic twice
  2-7: {topics: [{name: twice, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The same topic three times beside a good one
  2: {topics: [{name: beside2, errorMessage: null}, {name: twice, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
  3: {topics: [{name: beside3, errorMessage: null}, {name: twice, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
  4: {topics: [{name: beside4, errorMessage: null}, {name: twice, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "The same wrong name twice, an existing topic twice, and the metadata log twice"
  2-7: {topics: [
    {name: __cluster_metadata, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: a b, errorCode: INVALID_REQUEST, errorMessage: <text>},
    {name: a2, errorCode: INVALID_REQUEST, errorMessage: <text>},
  ]}
- step: Numbers of partitions that cannot be
  2-7: {topics: [
    {name: p1, errorCode: INVALID_PARTITIONS, errorMessage: <text>}, {name: p2, errorCode: INVALID_PARTITIONS, errorMessage: <text>},
    {name: p3, errorCode: INVALID_PARTITIONS, errorMessage: <text>},
  ]}
- step: Numbers of replicas that cannot be
  2-7: {topics: [
    {name: r1, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>}, {name: r2, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>},
    {name: r3, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>}, {name: r4, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>},
    {name: r5, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>}, {name: r6, errorCode: INVALID_PARTITIONS, errorMessage: <text>},
  ]}
- step: More partitions than one request may create
  2-7: {topics: [{name: many, errorCode: POLICY_VIOLATION, errorMessage: <text>}]}
- step: "More partitions than one request may create, in several topics, of which none is created"
  2-7: {topics: [
    {name: a2, errorCode: POLICY_VIOLATION, errorMessage: <text>}, {name: many1, errorCode: POLICY_VIOLATION, errorMessage: <text>},
    {name: many2, errorCode: POLICY_VIOLATION, errorMessage: <text>},
  ]}
- step: None of several that were too many is there
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: many1}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: many2}],
  }
- step: "Too many partitions, and one name twice"
  2-7: {topics: [
    {name: many, errorCode: POLICY_VIOLATION, errorMessage: <text>}, {name: twice, errorCode: POLICY_VIOLATION, errorMessage: <text>},
    {name: twice, errorCode: POLICY_VIOLATION, errorMessage: <text>},
  ]}
- step: An assignment of two partitions
  2: {topics: [{name: m2, errorMessage: null}]}
  3: {topics: [{name: m3, errorMessage: null}]}
  4: {topics: [{name: m4, errorMessage: null}]}
- step: The topic with an assignment has two partitions
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: m4, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}, {partitionIndex: 1, leaderId: 1, replicaNodes: [1], isrNodes: [1]}],
    }],
  }
- step: Assignments beside numbers
  2-7: {topics: [
    {name: n1, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: n2, errorCode: INVALID_REQUEST, errorMessage: <text>},
    {name: n3, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: n4, errorCode: INVALID_REQUEST, errorMessage: <text>},
  ]}
- step: Assignments that cannot be
  2-7: {topics: [
    {name: w1, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {name: w2, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
    {name: w3, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {name: w4, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
    {name: w5, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {name: w6, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
    {name: w7, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>}, {name: w8, errorCode: INVALID_REPLICA_ASSIGNMENT, errorMessage: <text>},
  ]}
- step: An assignment without brokers in a list of brokers
  2-7: closed
- step: A topic that is only checked
  2-4: {topics: [{name: only, errorMessage: null}]}
- step: A topic that was only checked is not there
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: only}],
  }
- step: Wrong topics that are only checked
  2-7: {topics: [
    {name: a2, errorCode: TOPIC_ALREADY_EXISTS, errorMessage: <text>}, {name: only, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>},
    {name: only., errorCode: INVALID_PARTITIONS, errorMessage: <text>},
  ]}
- step: "A topic with configurations, and all that is in force for it"
  7: {topics: [{
    name: whole, topicId: <id>, errorMessage: null, numPartitions: 2, replicationFactor: 1,
    configs: [
      {name: cleanup.policy, value: "compact,delete", configSource: 1}, {name: compression.gzip.level, value: "-1", configSource: 5},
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
      {name: preallocate, value: "TRUE", configSource: 1}, {name: remote.copy.lag.bytes, value: "-1", configSource: 5},
      {name: remote.copy.lag.ms, value: "0", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "1000", configSource: 1},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
- step: "A topic that is only checked, and all that would be in force for it"
  7: {topics: [{
    name: checked, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
      {name: min.compaction.lag.ms, value: "0", configSource: 5}, {name: min.insync.replicas, value: "2", configSource: 1},
      {name: preallocate, value: "false", configSource: 5}, {name: remote.copy.lag.bytes, value: "-1", configSource: 5},
      {name: remote.copy.lag.ms, value: "0", configSource: 5}, {name: remote.log.copy.disable, value: "false", configSource: 5},
      {name: remote.log.delete.on.disable, value: "false", configSource: 5}, {name: remote.storage.enable, value: "false", configSource: 5},
      {name: retention.bytes, value: "-1", configSource: 5}, {name: retention.ms, value: "-1", configSource: 4},
      {name: segment.bytes, value: "1073741824", configSource: 5}, {name: segment.index.bytes, value: "10485760", configSource: 5},
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "604800000", configSource: 5},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
- step: A configuration that nobody knows
  2-7: {topics: [
    {name: c, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: d, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: e, errorCode: INVALID_CONFIG, errorMessage: <text>},
  ]}
- step: A configuration without a value
  2-7: {topics: [{name: c, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: d, errorCode: INVALID_CONFIG, errorMessage: <text>}]}
- step: A configuration without a name
  2-7: closed
- step: A wrong configuration counts before a wrong number of partitions
  2-7: {topics: [{name: c, errorCode: INVALID_CONFIG, errorMessage: <text>}]}
- step: "Of a configuration that is there twice, the last one counts"
  4: {topics: [{name: last-bad, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: last-good, errorMessage: null}]}
- step: Configurations that do not go together
  4: {topics: [
    {name: jitter, errorMessage: null}, {name: lag, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: local, errorMessage: null},
    {name: local-bytes, errorMessage: null},
  ]}
- step: "Values of cleanup.policy, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-5, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null}, {name: good-4, errorMessage: null}, {name: good-5, errorMessage: null}, {name: good-6, errorMessage: null},
  ]}
- step: "Values of compression.type, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-5, errorMessage: null}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null},
    {name: good-4, errorMessage: null}, {name: good-5, errorMessage: null}, {name: good-6, errorMessage: null},
  ]}
- step: "Values of compression.gzip.level, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-5, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null},
  ]}
- step: "Values of compression.lz4.level, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of compression.zstd.level, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null},
  ]}
- step: "Values of delete.retention.ms, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null},
  ]}
- step: "Values of file.delete.delay.ms, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of flush.messages, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of flush.ms, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of index.interval.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of max.compaction.lag.ms, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null},
  ]}
- step: "Values of max.message.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-5, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null},
  ]}
- step: "Values of message.timestamp.after.max.ms, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of message.timestamp.before.max.ms, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of message.timestamp.type, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of min.cleanable.dirty.ratio, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-5, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-6, errorMessage: null}, {name: good-1, errorMessage: null},
    {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null}, {name: good-4, errorMessage: null}, {name: good-5, errorMessage: null},
    {name: good-6, errorMessage: null}, {name: good-7, errorMessage: null}, {name: good-8, errorMessage: null},
  ]}
- step: "Values of min.compaction.lag.ms, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of min.insync.replicas, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null},
  ]}
- step: "Values of preallocate, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null}, {name: good-4, errorMessage: null},
  ]}
- step: "Values of retention.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
    {name: good-3, errorMessage: null},
  ]}
- step: "Values of retention.ms, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null},
  ]}
- step: "Values of segment.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of segment.index.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null},
  ]}
- step: "Values of segment.jitter.ms, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of segment.ms, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of unclean.leader.election.enable, good ones and bad ones"
  4: {topics: [{name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}]}
- step: "Values of leader.replication.throttled.replicas, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: bad-3, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-4, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null}, {name: good-4, errorMessage: null},
    {name: good-5, errorCode: INVALID_CONFIG, errorMessage: <text>},
  ]}
- step: "Values of follower.replication.throttled.replicas, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null},
  ]}
- step: "Values of remote.storage.enable, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null},
  ]}
- step: "Values of remote.log.copy.disable, good ones and bad ones"
  4: {topics: [{name: bad-1, errorMessage: null}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of remote.log.delete.on.disable, good ones and bad ones"
  4: {topics: [{name: bad-1, errorMessage: null}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: good-1, errorMessage: null}]}
- step: "Values of local.retention.ms, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null}, {name: good-4, errorMessage: null},
  ]}
- step: "Values of local.retention.bytes, good ones and bad ones"
  4: {topics: [
    {name: bad-1, errorCode: INVALID_CONFIG, errorMessage: <text>}, {name: bad-2, errorCode: INVALID_CONFIG, errorMessage: <text>},
    {name: good-1, errorMessage: null}, {name: good-2, errorMessage: null}, {name: good-3, errorMessage: null}, {name: good-4, errorMessage: null},
  ]}
