# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  7: {topics: [{
    name: t, topicId: <id>, errorMessage: null, numPartitions: 1, replicationFactor: 1,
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
- step: A configuration of a topic is set
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: Another one leaves the first as it is
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: Both are the topic's own
  1-2: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {
        name: retention.ms, value: "10000", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "10000", source: 1},
        ],
      },
      {name: segment.ms, value: "77", configSource: 1, synonyms: [{name: segment.ms, value: "77", source: 1}]},
    ],
  }]}
  3-4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {
        name: retention.ms, value: "10000", configSource: 1,
        synonyms: [
          {name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4},
          {name: retention.ms, value: "10000", source: 1},
        ],
        configType: 5, documentation: null,
      },
      {name: segment.ms, value: "77", configSource: 1, synonyms: [{name: segment.ms, value: "77", source: 1}], configType: 5, documentation: null},
    ],
  }]}
- step: One is taken back
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: One that is to be taken back may have a value
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: The topic has the broker's again
  4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {
        name: retention.ms, value: "-1", configSource: 4,
        synonyms: [{name: log.retention.hours, value: "168", source: 5}, {name: log.retention.ms, value: "-1", source: 4}], configType: 5,
        documentation: null,
      },
      {name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null},
    ],
  }]}
- step: An unknown name that nobody has set can be taken back
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: An unknown name is refused
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: The broker's name of a topic's configuration is unknown
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: An empty name is refused
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: A name in capital letters is refused
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: A null value is refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: Null cannot be appended
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: The same name twice is refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: One bad value spoils the good ones of its resource
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: Nothing of it was set
  4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null},
      {name: segment.ms, value: "604800000", configSource: 5, configType: 5, documentation: null},
    ],
  }]}
- step: No configurations are no change
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: No resources have an empty answer
  0-1: {}
- step: An item is appended to a list
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: The list has its default and the item
  4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [{
      name: cleanup.policy, value: "delete,compact", configSource: 1,
      synonyms: [{name: cleanup.policy, value: "delete,compact", source: 1}, {name: log.cleanup.policy, value: delete, source: 5}], configType: 7,
      documentation: null,
    }],
  }]}
- step: An item is taken out of a list
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: The other item is left
  4: {results: [{
    resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, value: compact, configSource: 1, configType: 7, documentation: null}],
  }]}
- step: The last item is taken out of a list
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: An empty list is left
  4: {results: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configSource: 1, configType: 7, documentation: null}]}]}
- step: Two items are appended
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: An item that does not belong there cannot be appended
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: An item that is not there can be taken out
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: Replicas to throttle are appended
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: Throttled replicas are a list
  4: {results: [{
    resourceType: 2, resourceName: t,
    configs: [{name: leader.replication.throttled.replicas, value: "0:1,7:1,1:1", configSource: 1, configType: 7, documentation: null}],
  }]}
- step: Nothing is appended to a number
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: Nothing is taken out of a number
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: Nothing is appended to an unknown name
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: An unknown operation is refused
  0-1: {responses: [{errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null, resourceType: 2, resourceName: t}]}
- step: A negative operation is refused
  0-1: {responses: [{errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null, resourceType: 2, resourceName: t}]}
- step: "Only validated, a value is not set"
  0-1: {responses: [{errorMessage: null, resourceType: 2, resourceName: t}]}
- step: "Only validated, a bad value is refused"
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t}]}
- step: It is as it was
  4: {results: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null}]}]}
- step: A topic that is not there
  0-1: {responses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: none}]}
- step: "A topic that is not there, and a bad value"
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: none}]}
- step: "A topic that is not there, and no configurations"
  0-1: {responses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: none}]}
- step: A topic that cannot be there
  0-1: {responses: [{errorCode: INVALID_TOPIC_EXCEPTION, errorMessage: <text>, resourceType: 2, resourceName: a b}]}
- step: No topic has an empty name
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2}]}
- step: "A resource that is named twice is refused, others are changed"
  0-1: {responses: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 2, resourceName: t}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: Unknown kinds of resources are refused
  0-1: {responses: [
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceName: t},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 1, resourceName: t},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 3, resourceName: t},
    {errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 99, resourceName: t},
  ]}
- step: A configuration of this broker is set
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: A configuration of all brokers is set
  0-1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: Its own goes before that of all
  1-2: {results: [
    {
      resourceType: 4,
      configs: [
        {name: log.cleaner.backoff.ms, value: "8001", configSource: 3, synonyms: [{name: log.cleaner.backoff.ms, value: "8001", source: 3}]},
        {name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}]},
      ],
    },
    {
      resourceType: 4, resourceName: "1",
      configs: [{
        name: log.cleaner.backoff.ms, value: "7001", configSource: 2,
        synonyms: [
          {name: log.cleaner.backoff.ms, value: "15000", source: 5}, {name: log.cleaner.backoff.ms, value: "7001", source: 2},
          {name: log.cleaner.backoff.ms, value: "8001", source: 3},
        ],
      }],
    },
  ]}
  3-4: {results: [
    {
      resourceType: 4,
      configs: [
        {
          name: log.cleaner.backoff.ms, value: "8001", configSource: 3, synonyms: [{name: log.cleaner.backoff.ms, value: "8001", source: 3}],
          configType: 5, documentation: null,
        },
        {
          name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}], configType: 3,
          documentation: null,
        },
      ],
    },
    {
      resourceType: 4, resourceName: "1",
      configs: [{
        name: log.cleaner.backoff.ms, value: "7001", configSource: 2,
        synonyms: [
          {name: log.cleaner.backoff.ms, value: "15000", source: 5}, {name: log.cleaner.backoff.ms, value: "7001", source: 2},
          {name: log.cleaner.backoff.ms, value: "8001", source: 3},
        ],
        configType: 5, documentation: null,
      }],
    },
  ]}
- step: Both are taken back
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}, {errorMessage: null, resourceType: 4}]}
- step: The broker has its default again
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [{
      name: log.cleaner.backoff.ms, value: "15000", configSource: 5, synonyms: [{name: log.cleaner.backoff.ms, value: "15000", source: 5}],
      configType: 5, documentation: null,
    }],
  }]}
- step: Another broker's id is refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "2"}]}
- step: A broker's id is a number
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: one}]}
- step: A broker's id is not negative
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "-1"}]}
- step: A broker's id may have zeros before it
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "01"}]}
- step: What is set under that name is not the broker's
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [{name: log.cleaner.backoff.ms, value: "15000", configSource: 5, configType: 5, documentation: null}],
  }]}
- step: What is fixed while a broker runs is refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: What is fixed while a broker runs is refused for all brokers
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4}]}
- step: A name that is nobody's is kept for a broker
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: A name that is nobody's is kept for all brokers
  0-1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: It may be a secret
  4: {results: [
    {
      resourceType: 4,
      configs: [
        {
          name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}], configType: 3,
          documentation: null,
        },
        {
          name: my.other.word, value: null, readOnly: true, configSource: 3, isSensitive: true,
          synonyms: [{name: my.other.word, value: null, source: 3}], documentation: null,
        },
      ],
    },
    {
      resourceType: 4, resourceName: "1",
      configs: [
        {
          name: my.other.word, value: null, readOnly: true, configSource: 3, isSensitive: true,
          synonyms: [{name: my.other.word, value: null, source: 3}], documentation: null,
        },
        {
          name: my.own.word, value: null, readOnly: true, configSource: 2, isSensitive: true, synonyms: [{name: my.own.word, value: null, source: 2}],
          documentation: null,
        },
      ],
    },
  ]}
- step: Nothing is appended to a name that is nobody's
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: An item is appended to a broker's list
  0-1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: An item is taken out of a broker's list
  0-1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: Topics go by the broker's list
  4: {results: [
    {
      resourceType: 2, resourceName: t,
      configs: [
        {
          name: cleanup.policy, value: "delete,compact", configSource: 1,
          synonyms: [
            {name: cleanup.policy, value: "delete,compact", source: 1}, {name: log.cleanup.policy, value: compact, source: 3},
            {name: log.cleanup.policy, value: delete, source: 5},
          ],
          configType: 7, documentation: null,
        },
        {
          name: segment.bytes, value: "1073741824", configSource: 5, synonyms: [{name: log.segment.bytes, value: "1073741824", source: 5}],
          configType: 3, documentation: null,
        },
      ],
    },
    {
      resourceType: 4,
      configs: [
        {
          name: log.cleanup.policy, value: compact, configSource: 3, synonyms: [{name: log.cleanup.policy, value: compact, source: 3}], configType: 7,
          documentation: null,
        },
        {
          name: min.insync.replicas, value: "1", configSource: 3, synonyms: [{name: min.insync.replicas, value: "1", source: 3}], configType: 3,
          documentation: null,
        },
        {
          name: my.other.word, value: null, readOnly: true, configSource: 3, isSensitive: true,
          synonyms: [{name: my.other.word, value: null, source: 3}], documentation: null,
        },
      ],
    },
  ]}
- step: Nothing is appended to a broker's number
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: "Only validated, a broker's value is not set"
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: An unknown operation on a broker is refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: The rates of throttled replication are set
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: The rates are listed
  4: {results: [{
    resourceType: 4, resourceName: "1",
    configs: [
      {
        name: follower.replication.throttled.rate, value: "20001", configSource: 2,
        synonyms: [{name: follower.replication.throttled.rate, value: "20001", source: 2}], configType: 5, documentation: null,
      },
      {
        name: leader.replication.throttled.rate, value: "10001", configSource: 2,
        synonyms: [{name: leader.replication.throttled.rate, value: "10001", source: 2}], configType: 5, documentation: null,
      },
      {
        name: replica.alter.log.dirs.io.max.bytes.per.second, value: "30001", configSource: 2,
        synonyms: [{name: replica.alter.log.dirs.io.max.bytes.per.second, value: "30001", source: 2}], configType: 5, documentation: null,
      },
    ],
  }]}
- step: A rate is not negative
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 4, resourceName: "1"}]}
- step: A rate for all brokers
  0-1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: The rates are taken back
  0-1: {responses: [{errorMessage: null, resourceType: 4, resourceName: "1"}]}
- step: A logger that is not there is refused
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 8, resourceName: "1"}]}
- step: A level that is none is refused
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 8, resourceName: "1"}]}
- step: The level of the root logger is set
  0-1: {responses: [{errorMessage: null, resourceType: 8, resourceName: "1"}]}
- step: The root logger has this level
  1-4: {results: [{resourceType: 8, resourceName: "1", configs: [{name: root, value: ERROR, configSource: 6}]}]}
- step: The level of the root logger cannot be taken back
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: "1"}]}
- step: A level has no items
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: "1"}]}
- step: A level has no items to take out
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: "1"}]}
- step: Loggers of another broker are refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8, resourceName: "2"}]}
- step: Loggers of all brokers are refused
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 8}]}
- step: "A configuration of a group is set, whether it is there or not"
  0: {responses: [{errorMessage: null, resourceType: 32, resourceName: g0}]}
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: g1}]}
- step: The group has it
  4: {results: [{
    resourceType: 32, resourceName: g0,
    configs: [
      {
        name: consumer.heartbeat.interval.ms, value: "6000", configSource: 8,
        synonyms: [
          {name: consumer.heartbeat.interval.ms, value: "6000", source: 8}, {name: group.consumer.heartbeat.interval.ms, value: "5000", source: 5},
        ],
        configType: 3, documentation: null,
      },
      {
        name: consumer.session.timeout.ms, value: "45000", configSource: 5,
        synonyms: [{name: group.consumer.session.timeout.ms, value: "45000", source: 5}], configType: 3, documentation: null,
      },
    ],
  }]}
- step: A group's configuration is taken back
  0: {responses: [{errorMessage: null, resourceType: 32, resourceName: g0}]}
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: g1}]}
- step: A group has no other names
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: g}]}
- step: A group has no lists
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: g}]}
- step: A session must be longer than a heartbeat
  0-1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: h}]}
- step: No group has an empty name
  0-1: {responses: [{errorCode: INVALID_REQUEST, errorMessage: <text>, resourceType: 32}]}
- step: An interval between assignments
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: newer}]}
- step: One that is too long
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: newer}]}
- step: An unknown assignor of streams
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: newer}]}
- step: A tag twice
  1: {responses: [{errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 32, resourceName: newer}]}
- step: An internal configuration of a group
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: newer}]}
- step: An interval for all groups
  1: {responses: [{errorMessage: null, resourceType: 4}]}
- step: The group has all of these
  4: {results: [{
    resourceType: 32, resourceName: newer,
    configs: [
      {
        name: consumer.assignment.interval.ms, value: "15000", configSource: 8,
        synonyms: [
          {name: consumer.assignment.interval.ms, value: "15000", source: 8}, {name: group.consumer.assignment.interval.ms, value: "0", source: 4},
          {name: group.consumer.assignment.interval.ms, value: "1000", source: 5},
        ],
        configType: 3, documentation: null,
      },
      {
        name: consumer.assignor.offload.enable, value: "false", configSource: 8,
        synonyms: [
          {name: consumer.assignor.offload.enable, value: "false", source: 8},
          {name: group.consumer.assignor.offload.enable, value: "true", source: 5},
        ],
        configType: 1, documentation: null,
      },
      {
        name: share.assignment.interval.ms, value: "5", configSource: 3,
        synonyms: [
          {name: group.share.assignment.interval.ms, value: "1000", source: 5}, {name: group.share.assignment.interval.ms, value: "5", source: 3},
        ],
        configType: 3, documentation: null,
      },
    ],
  }]}
