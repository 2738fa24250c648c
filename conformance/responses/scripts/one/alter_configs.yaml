# All configurations of a topic, a broker or a group are replaced at once, as older tools do.
- step: A topic with two configurations
  CreateTopics 7:
    topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "77"}, {name: cleanup.policy, value: compact}]}]
    timeoutMs: 10000
- step: What is named is set, all else is taken back
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "$v0000"}, {name: segment.ms, value: "77"}]}]}
- step: The topic has these alone
  DescribeConfigs all:
    includeSynonyms: true
    resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms, segment.ms, cleanup.policy]}]
- step: Only validated, nothing changes
  AlterConfigs all: {validateOnly: true, resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "5"}]}]}
- step: Only validated, a bad value is refused
  AlterConfigs all: {validateOnly: true, resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "-5"}]}]}
- step: The topic has them still
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms, segment.ms, cleanup.policy]}]}
- step: A null value is refused
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: null}]}]}
- step: The same name twice is refused
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: retention.ms, value: "1"}, {name: retention.ms, value: "1"}]}]}
- step: An unknown name is refused
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: no.such, value: "1"}]}]}
- step: An empty name is refused
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: [{name: "", value: "1"}]}]}
- step: Values that do not fit together are refused
  AlterConfigs all:
    resources: [{resourceType: 2, resourceName: t, configs: [{name: min.compaction.lag.ms, value: "2"}, {name: max.compaction.lag.ms, value: "1"}]}]
- step: Without any, all are taken back
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: t, configs: []}]}
- step: The topic has none of its own
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: t, configurationKeys: [retention.ms, segment.ms, cleanup.policy]}]}
- step: No resources have an empty answer
  AlterConfigs all: {resources: []}
- step: A topic that is not there
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: none, configs: [{name: retention.ms, value: "9"}]}]}
- step: A topic that is not there, and no configurations
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: none, configs: []}]}
- step: A topic that cannot be there
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: "a/b", configs: [{name: retention.ms, value: "9"}]}]}
- step: No topic has an empty name
  AlterConfigs all: {resources: [{resourceType: 2, resourceName: "", configs: []}]}
- step: Unknown kinds of resources are refused
  AlterConfigs all:
    resources: [
      {resourceType: 0, resourceName: t0, configs: [{name: retention.ms, value: "9"}]},
      {resourceType: 1, resourceName: t1, configs: []},
      {resourceType: 8, resourceName: "1", configs: [{name: root, value: INFO}]},
      {resourceType: 99, resourceName: t99, configs: []}
    ]
- step: A broker's configurations are replaced
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: log.cleaner.backoff.ms, value: "700$v"}, {name: my.word, value: x}]}]}
- step: The configurations of all brokers are replaced
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: log.cleaner.backoff.ms, value: "800$v"}]}]}
- step: The broker's own goes before that of all
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [{resourceType: 4, resourceName: "1", configurationKeys: [log.cleaner.backoff.ms, my.word]}, {resourceType: 4, resourceName: ""}]
- step: A broker's configurations are taken back
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: []}]}
- step: Those of all brokers cannot be taken back where min.insync.replicas is among them
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: []}]}
- step: They are as they were
  DescribeConfigs 4: {resources: [{resourceType: 4, resourceName: "1", configurationKeys: [log.cleaner.backoff.ms, my.word]}, {resourceType: 4, resourceName: ""}]}
- step: min.insync.replicas is set for all brokers
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "", configs: [{name: min.insync.replicas, value: "1"}]}]}
- step: min.insync.replicas is not set for one broker
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: min.insync.replicas, value: "1"}]}]}
- step: Another broker's id is refused
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "2", configs: []}]}
- step: A broker's id is a number
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: one, configs: []}]}
- step: What is fixed while a broker runs is refused
  AlterConfigs all: {resources: [{resourceType: 4, resourceName: "1", configs: [{name: log.dirs, value: x}]}]}
- step: A group's configurations are replaced
  AlterConfigs all: {resources: [{resourceType: 32, resourceName: g, configs: [{name: consumer.heartbeat.interval.ms, value: "600$v"}]}]}
- step: The group has this one alone
  DescribeConfigs 4: {includeSynonyms: true, resources: [{resourceType: 32, resourceName: g}]}
- step: A bad value of a group is refused
  AlterConfigs all: {resources: [{resourceType: 32, resourceName: g, configs: [{name: consumer.heartbeat.interval.ms, value: "1"}]}]}
- step: No group has an empty name
  AlterConfigs all: {resources: [{resourceType: 32, resourceName: "", configs: []}]}
