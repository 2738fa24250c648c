# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with two configurations
  7: {topics: [{
    name: t, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
      {name: segment.jitter.ms, value: "0", configSource: 5}, {name: segment.ms, value: "77", configSource: 1},
      {name: unclean.leader.election.enable, value: "false", configSource: 5},
    ],
  }]}
- step: "What is named is set, all else is taken back"
  0-2: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: The topic has these alone
  1-2: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}]},
      {
        name: retention.ms, value: "20000", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "20000", source: 1},
        ],
      },
      {name: segment.ms, value: "77", configSource: 1, synonyms: [{name: segment.ms, value: "77", source: 1}]},
    ],
  }]}
  3-4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {
        name: cleanup.policy, value: delete, configSource: 5, synonyms: [{name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
        documentation: null,
      },
      {
        name: retention.ms, value: "20000", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "20000", source: 1},
        ],
        configType: 5, documentation: null,
      },
      {name: segment.ms, value: "77", configSource: 1, synonyms: [{name: segment.ms, value: "77", source: 1}], configType: 5, documentation: null},
    ],
  }]}
- step: "Only validated, nothing changes"
  0-2: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: "Only validated, a bad value is refused"
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: The topic has them still
  4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5, configType: 7, documentation: null},
      {name: retention.ms, value: "20000", configSource: 1, configType: 5, documentation: null},
      {name: segment.ms, value: "77", configSource: 1, configType: 5, documentation: null},
    ],
  }]}
- step: A null value is refused
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: The same name twice is refused
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: An unknown name is refused
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: An empty name is refused
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: Values that do not fit together are refused
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: "Without any, all are taken back"
  0-2: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: The topic has none of its own
  4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: cleanup.policy, value: delete, configSource: 5, configType: 7, documentation: null},
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null},
      {name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null},
    ],
  }]}
- step: No resources have an empty answer
  0-2: {}
- step: A topic that is not there
  0-2: {responses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: none}]}
- step: "A topic that is not there, and no configurations"
  0-2: {responses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: none}]}
- step: A topic that cannot be there
  0-2: {responses: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>, resourceType: 2, resourceName: a/b}]}
- step: No topic has an empty name
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2}]}
- step: Unknown kinds of resources are refused
  0-2: {responses: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceName: t0},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 1, resourceName: t1},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: "1"},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 99, resourceName: t99},
  ]}
- step: A broker's configurations are replaced
  0-2: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: The configurations of all brokers are replaced
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4}]}
- step: The broker's own goes before that of all
  4: {results: [
    {
      resourceType: 4,
      configs: [{
        name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}], configType: 3,
        documentation: null,
      }],
    },
    {
      resourceType: 4, resourceName: "1",
      configs: [
        {
          name: log.cleaner.backoff.ms, value: "7002", configSource: 2,
          synonyms: [{name: log.cleaner.backoff.ms, value: "15000", source: 5}, {name: log.cleaner.backoff.ms, value: "7002", source: 2}],
          configType: 5, documentation: null,
        },
        {
          name: my.word, value: null, readOnly: true, configSource: 2, isSensitive: true, synonyms: [{name: my.word, value: null, source: 2}],
          documentation: null,
        },
      ],
    },
  ]}
- step: A broker's configurations are taken back
  0-2: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: Those of all brokers cannot be taken back where min.insync.replicas is among them
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4}]}
- step: They are as they were
  4: {results: [
    {resourceType: 4, configs: [{name: min.insync.replicas, value: "1", configSource: 3, configType: 3, documentation: null}]},
    {
      resourceType: 4, resourceName: "1",
      configs: [{name: log.cleaner.backoff.ms, value: "15000", configSource: 5, configType: 5, documentation: null}],
    },
  ]}
- step: min.insync.replicas is set for all brokers
  0-2: {responses: [{errorMessage: null, resourceType: 4}]}
- step: min.insync.replicas is not set for one broker
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: Another broker's id is refused
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "2"}]}
- step: A broker's id is a number
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: one}]}
- step: What is fixed while a broker runs is refused
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: A group's configurations are replaced
  0-2: {responses: [{errorMessage: null, resourceType: 32, resourceName: g}]}
- step: The group has this one alone
  4: {results: [{
    resourceType: 32, resourceName: g,
    configs: [
      {
        name: consumer.assignment.interval.ms, value: "0", configSource: 4,
        synonyms: [
          {name: group.consumer.assignment.interval.ms, value: "0", source: 4},
          {name: group.consumer.assignment.interval.ms, value: "1000", source: 5},
        ],
        configType: 3, documentation: null,
      },
      {
        name: consumer.heartbeat.interval.ms, value: "6002", configSource: 8,
        synonyms: [
          {name: consumer.heartbeat.interval.ms, value: "6002", source: 8}, {name: group.consumer.heartbeat.interval.ms, value: "5000", source: 5},
        ],
        configType: 3, documentation: null,
      },
      {
        name: consumer.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.consumer.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: errors.deadletterqueue.copy.record.enable, value: "false", configSource: 5,
        synonyms: [{name: errors.deadletterqueue.copy.record.enable, value: "false", source: 5}], configType: 1, documentation: null,
      },
      {
        name: errors.deadletterqueue.topic.name, configSource: 5, synonyms: [{name: errors.deadletterqueue.topic.name, source: 5}], configType: 2,
        documentation: null,
      },
      {
        name: share.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.share.assignment.interval.ms, value: "1000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: share.auto.offset.reset, value: latest, configSource: 5, synonyms: [{name: share.auto.offset.reset, value: latest, source: 5}],
        configType: 2, documentation: null,
      },
      {
        name: share.delivery.count.limit, value: "5", configSource: 5, synonyms: [{name: group.share.delivery.count.limit, value: "5", source: 5}],
        configType: 3, documentation: null,
      },
      {
        name: share.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.share.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: share.isolation.level, value: read_uncommitted, configSource: 5,
        synonyms: [{name: share.isolation.level, value: read_uncommitted, source: 5}], configType: 2, documentation: null,
      },
      {
        name: share.partition.max.record.locks, value: "2000", configSource: 5,
        synonyms: [{name: group.share.partition.max.record.locks, value: "2000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: share.record.lock.duration.ms, value: "30000", configSource: 5,
        synonyms: [{name: group.share.record.lock.duration.ms, value: "30000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: share.renew.acknowledge.enable, value: "true", configSource: 5,
        synonyms: [{name: share.renew.acknowledge.enable, value: "true", source: 5}], configType: 1, documentation: null,
      },
      {
        name: share.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.share.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: streams.assignment.interval.ms, value: "1000", configSource: 5,
        synonyms: [{name: group.streams.assignment.interval.ms, value: "1000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: streams.assignor.name, value: sticky, configSource: 5, synonyms: [{name: group.streams.assignors, value: sticky, source: 5}],
        configType: 2, documentation: null,
      },
      {
        name: streams.heartbeat.interval.ms, value: "5000", configSource: 5,
        synonyms: [{name: group.streams.heartbeat.interval.ms, value: "5000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: streams.initial.rebalance.delay.ms, value: "3000", configSource: 5,
        synonyms: [{name: group.streams.initial.rebalance.delay.ms, value: "3000", source: 5}], configType: 3, documentation: null,
      },
      {
        name: streams.num.standby.replicas, value: "0", configSource: 5,
        synonyms: [{name: group.streams.num.standby.replicas, value: "0", source: 5}], configType: 3, documentation: null,
      },
      {
        name: streams.rack.aware.assignment.tags, configSource: 5, synonyms: [{name: group.streams.rack.aware.assignment.tags, source: 5}],
        configType: 7, documentation: null,
      },
      {
        name: streams.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.streams.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: null,
      },
    ],
  }]}
- step: A bad value of a group is refused
  0-2: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: g}]}
- step: No group has an empty name
  0-2: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 32}]}
