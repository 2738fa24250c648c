# Single configurations of topics, brokers, loggers and groups are set, taken back, and changed item by item.
- step: A topic
  CreateTopics 7: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: A configuration of a topic is set
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "$v0000"}]}]}
- step: Another one leaves the first as it is
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "77"}]}]}
- step: Both are the topic's own
  DescribeConfigs all: {includeSynonyms: true, resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms, segment.ms]}]}
- step: One is taken back
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: segment.ms, configOperation: 1, value: null}]}]}
- step: One that is to be taken back may have a value
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, configOperation: 1, value: x}]}]}
- step: The topic has the broker's again
  DescribeConfigs 4: {includeSynonyms: true, resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms, segment.ms]}]}
- step: An unknown name that nobody has set can be taken back
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: no.such, configOperation: 1}]}]}
- step: An unknown name is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: no.such, value: "1"}]}]}
- step: The broker's name of a topic's configuration is unknown
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: log.retention.ms, value: "1"}]}]}
- step: An empty name is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: "", value: "1"}]}]}
- step: A name in capital letters is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: RETENTION.MS, value: "1"}]}]}
- step: A null value is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: null}]}]}
- step: Null cannot be appended
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 2, value: null}]}]}
- step: The same name twice is refused
  IncrementalAlterConfigs all:
    resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "1"}, {name: retention.ms, configOperation: 1}]}]
- step: One bad value spoils the good ones of its resource
  IncrementalAlterConfigs all:
    resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "5"}, {name: segment.ms, value: x}]}]
- step: Nothing of it was set
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms, segment.ms]}]}
- step: No configurations are no change
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: []}]}
- step: No resources have an empty answer
  IncrementalAlterConfigs all: {resources: []}
- step: An item is appended to a list
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 2, value: compact}]}]}
- step: The list has its default and the item
  DescribeConfigs 4: {includeSynonyms: true, resources: [{resourceType: 2, resourceName: t, configurationKeys: [cleanup.policy]}]}
- step: An item is taken out of a list
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 3, value: delete}]}]}
- step: The other item is left
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [cleanup.policy]}]}
- step: The last item is taken out of a list
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 3, value: compact}]}]}
- step: An empty list is left
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [cleanup.policy]}]}
- step: Two items are appended
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 2, value: "delete,compact"}]}]}
- step: An item that does not belong there cannot be appended
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 2, value: forever}]}]}
- step: An item that is not there can be taken out
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 3, value: forever}]}]}
- step: Replicas to throttle are appended
  IncrementalAlterConfigs all:
    resources: [{resourceType: 2, resourceName: t, configs: [{name: leader.replication.throttled.replicas, configOperation: 2, value: "$v:1,7:1"}]}]
- step: Throttled replicas are a list
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [leader.replication.throttled.replicas]}]}
- step: Nothing is appended to a number
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, configOperation: 2, value: "1"}]}]}
- step: Nothing is taken out of a number
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, configOperation: 3, value: "1"}]}]}
- step: Nothing is appended to an unknown name
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: no.such, configOperation: 2, value: "1"}]}]}
- step: An unknown operation is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, configOperation: 4, value: "1"}]}]}
- step: A negative operation is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, configOperation: -1, value: "1"}]}]}
- step: Only validated, a value is not set
  IncrementalAlterConfigs all: {validateOnly: true, resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "9"}]}]}
- step: Only validated, a bad value is refused
  IncrementalAlterConfigs all: {validateOnly: true, resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "-9"}]}]}
- step: It is as it was
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms]}]}
- step: A topic that is not there
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: none, configs: [{name: retention.ms, value: "9"}]}]}
- step: A topic that is not there, and a bad value
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: none, configs: [{name: retention.ms, value: x}]}]}
- step: A topic that is not there, and no configurations
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: none, configs: []}]}
- step: A topic that cannot be there
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: "a b", configs: [{name: retention.ms, value: "9"}]}]}
- step: No topic has an empty name
  IncrementalAlterConfigs all: {resources: [{resourceType: 2, resourceName: "", configs: [{name: retention.ms, value: "9"}]}]}
- step: A resource that is named twice is refused, others are changed
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "9"}]},
      {resourceType: 2, resourceName: t, configs: [{name: segment.ms, value: "9"}]},
      {resourceType: 32, resourceName: g, configs: [{name: consumer.session.timeout.ms, value: "46000"}]}
    ]
- step: Unknown kinds of resources are refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 0, resourceName: t, configs: [{name: retention.ms, value: "9"}]},
      {resourceType: 1, resourceName: t, configs: [{name: retention.ms, value: "9"}]},
      {resourceType: 3, resourceName: t, configs: [{name: retention.ms, value: "9"}]},
      {resourceType: 99, resourceName: t, configs: []}
    ]

# A broker, and all brokers.
- step: A configuration of this broker is set
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: log.cleaner.backoff.ms, value: "700$v"}]}]}
- step: A configuration of all brokers is set
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: log.cleaner.backoff.ms, value: "800$v"}]}]}
- step: Its own goes before that of all
  DescribeConfigs all:
    includeSynonyms: true
    resources: [{resourceType: 4, resourceName: "1", configurationKeys: [log.cleaner.backoff.ms]}, {resourceType: 4, resourceName: ""}]
- step: Both are taken back
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 4, resourceName: "1", configs: [{name: log.cleaner.backoff.ms, configOperation: 1}]},
      {resourceType: 4, resourceName: "", configs: [{name: log.cleaner.backoff.ms, configOperation: 1}]}
    ]
- step: The broker has its default again
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [{resourceType: 4, resourceName: "1", configurationKeys: [log.cleaner.backoff.ms]}]
- step: Another broker's id is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "2", configs: [{name: log.cleaner.backoff.ms, value: "1"}]}]}
- step: A broker's id is a number
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: one, configs: [{name: log.cleaner.backoff.ms, value: "1"}]}]}
- step: A broker's id is not negative
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "-1", configs: [{name: log.cleaner.backoff.ms, value: "1"}]}]}
- step: A broker's id may have zeros before it
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "01", configs: [{name: log.cleaner.backoff.ms, value: "12345"}]}]}
- step: What is set under that name is not the broker's
  DescribeConfigs 4: {resources: [{resourceType: 4, resourceName: "1", configurationKeys: [log.cleaner.backoff.ms]}]}
- step: What is fixed while a broker runs is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: num.partitions, value: "2"}]}]}
- step: What is fixed while a broker runs is refused for all brokers
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: node.id, value: "2"}]}]}
- step: A name that is nobody's is kept for a broker
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: my.own.word, value: "x$v"}]}]}
- step: A name that is nobody's is kept for all brokers
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: my.other.word, value: "x$v"}]}]}
- step: It may be a secret
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [{resourceType: 4, resourceName: "1", configurationKeys: [my.own.word, my.other.word]}, {resourceType: 4, resourceName: ""}]
- step: Nothing is appended to a name that is nobody's
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: his.word, configOperation: 2, value: x}]}]}
- step: An item is appended to a broker's list
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: log.cleanup.policy, configOperation: 2, value: compact}]}]}
- step: An item is taken out of a broker's list
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: log.cleanup.policy, configOperation: 3, value: delete}]}]}
- step: Topics go by the broker's list
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [{resourceType: 4, resourceName: ""}, {resourceType: 2, resourceName: t, configurationKeys: [cleanup.policy, segment.bytes]}]
- step: Nothing is appended to a broker's number
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: log.cleaner.threads, configOperation: 2, value: "1"}]}]}
- step: Only validated, a broker's value is not set
  IncrementalAlterConfigs all: {validateOnly: true, resources: [{resourceType: 4, resourceName: "1", configs: [{name: message.max.bytes, value: "9"}]}]}
- step: An unknown operation on a broker is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: message.max.bytes, configOperation: 9, value: "9"}]}]}
- step: The rates of throttled replication are set
  IncrementalAlterConfigs all:
    resources: [
      {
        resourceType: 4, resourceName: "1",
        configs: [
          {name: leader.replication.throttled.rate, value: "1000$v"}, {name: follower.replication.throttled.rate, value: "2000$v"},
          {name: replica.alter.log.dirs.io.max.bytes.per.second, value: "3000$v"}
        ]
      }
    ]
- step: The rates are listed
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {
        resourceType: 4, resourceName: "1",
        configurationKeys: [leader.replication.throttled.rate, follower.replication.throttled.rate, replica.alter.log.dirs.io.max.bytes.per.second]
      }
    ]
- step: A rate is not negative
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: leader.replication.throttled.rate, value: "-1"}]}]}
- step: A rate for all brokers
  IncrementalAlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: leader.replication.throttled.rate, value: "5"}]}]}
- step: The rates are taken back
  IncrementalAlterConfigs all:
    resources: [
      {
        resourceType: 4, resourceName: "1",
        configs: [
          {name: leader.replication.throttled.rate, configOperation: 1}, {name: follower.replication.throttled.rate, configOperation: 1},
          {name: replica.alter.log.dirs.io.max.bytes.per.second, configOperation: 1}
        ]
      }
    ]

# Loggers.
- step: A logger that is not there is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 8, resourceName: "1", configs: [{name: no.such.Logger, value: INFO}]}]}
- step: A level that is none is refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 8, resourceName: "1", configs: [{name: root, value: LOUD}]}]}
- step: The level of the root logger is set
  IncrementalAlterConfigs all: {resources: [{resourceType: 8, resourceName: "1", configs: [{name: root, value: ERROR}]}]}
- step: The root logger has this level
  DescribeConfigs all: {resources: [{resourceType: 8, resourceName: "1", configurationKeys: [root]}]}
- step: The level of the root logger cannot be taken back
  IncrementalAlterConfigs all: {resources: [{resourceType: 8, resourceName: "1", configs: [{name: root, configOperation: 1}]}]}
- step: A level has no items
  IncrementalAlterConfigs all:
    resources: [{resourceType: 8, resourceName: "1", configs: [{name: root, configOperation: 2, value: INFO}]}]
- step: A level has no items to take out
  IncrementalAlterConfigs all:
    resources: [{resourceType: 8, resourceName: "1", configs: [{name: root, configOperation: 3, value: INFO}]}]
- step: Loggers of another broker are refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 8, resourceName: "2", configs: [{name: root, value: INFO}]}]}
- step: Loggers of all brokers are refused
  IncrementalAlterConfigs all: {resources: [{resourceType: 8, resourceName: "", configs: [{name: root, value: INFO}]}]}

# Groups.
- step: A configuration of a group is set, whether it is there or not
  IncrementalAlterConfigs all: {resources: [{resourceType: 32, resourceName: g$v, configs: [{name: consumer.heartbeat.interval.ms, value: "6000"}]}]}
- step: The group has it
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [{resourceType: 32, resourceName: g0, configurationKeys: [consumer.heartbeat.interval.ms, consumer.session.timeout.ms]}]
- step: A group's configuration is taken back
  IncrementalAlterConfigs all: {resources: [{resourceType: 32, resourceName: g$v, configs: [{name: consumer.heartbeat.interval.ms, configOperation: 1}]}]}
- step: A group has no other names
  IncrementalAlterConfigs all: {resources: [{resourceType: 32, resourceName: g, configs: [{name: group.consumer.heartbeat.interval.ms, value: "6000"}]}]}
- step: A group has no lists
  IncrementalAlterConfigs all: {resources: [{resourceType: 32, resourceName: g, configs: [{name: consumer.heartbeat.interval.ms, configOperation: 2, value: "1"}]}]}
- step: A session must be longer than a heartbeat
  IncrementalAlterConfigs all:
    resources: [
      {
        resourceType: 32, resourceName: h,
        configs: [{name: consumer.session.timeout.ms, value: "45000"}, {name: consumer.heartbeat.interval.ms, value: "45000"}]
      }
    ]
- step: No group has an empty name
  IncrementalAlterConfigs all: {resources: [{resourceType: 32, resourceName: "", configs: [{name: consumer.heartbeat.interval.ms, value: "6000"}]}]}
- step: An interval between assignments
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: newer, configs: [{name: consumer.assignment.interval.ms, configOperation: 0, value: "15000"}]}]}
- step: One that is too long
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: newer, configs: [{name: share.assignment.interval.ms, configOperation: 0, value: "15001"}]}]}
- step: An unknown assignor of streams
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: newer, configs: [{name: streams.assignor.name, configOperation: 0, value: "other"}]}]}
- step: A tag twice
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: newer, configs: [{name: streams.rack.aware.assignment.tags, configOperation: 0, value: "a,a"}]}]}
- step: An internal configuration of a group
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: newer, configs: [{name: consumer.assignor.offload.enable, configOperation: 0, value: "false"}]}]}
- step: An interval for all groups
  IncrementalAlterConfigs 1: {resources: [{resourceType: 4, resourceName: "", configs: [{name: group.share.assignment.interval.ms, configOperation: 0, value: "5"}]}]}
- step: The group has all of these
  DescribeConfigs 4: {includeSynonyms: true, resources: [{resourceType: 32, resourceName: newer, configurationKeys: [consumer.assignment.interval.ms, consumer.assignor.offload.enable, share.assignment.interval.ms, share.assignor.offload.enable]}]}
