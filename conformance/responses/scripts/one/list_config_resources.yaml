# The resources that have configurations, or can have them (KIP-1142).
- step: A new cluster
  ListConfigResources all: {}
- step: Something of each kind
  IncrementalAlterConfigs 1:
    resources:
      - {resourceType: 32, resourceName: g, configs: [{name: consumer.session.timeout.ms, configOperation: 0, value: "50000"}]}
      - {resourceType: 16, resourceName: m, configs: [{name: interval.ms, configOperation: 0, value: "1000"}]}
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}]}
- step: All of it
  ListConfigResources all: {}
- step: Topics
  ListConfigResources 1: {resourceTypes: [2]}
- step: Brokers
  ListConfigResources 1: {resourceTypes: [4]}
- step: Loggers of brokers
  ListConfigResources 1: {resourceTypes: [8]}
- step: Subscriptions to the metrics of clients
  ListConfigResources 1: {resourceTypes: [16]}
- step: Groups
  ListConfigResources 1: {resourceTypes: [32]}
- step: Two kinds, and one of them twice
  ListConfigResources 1: {resourceTypes: [2, 32, 2]}
- step: An unknown kind
  ListConfigResources 1: {resourceTypes: [0]}
- step: A kind that is yet to come
  ListConfigResources 1: {resourceTypes: [2, 64]}
- step: What a group had is taken away
  IncrementalAlterConfigs 1:
    resources:
      - {resourceType: 32, resourceName: g, configs: [{name: consumer.session.timeout.ms, configOperation: 1, value: null}]}
      - {resourceType: 16, resourceName: m, configs: [{name: interval.ms, configOperation: 1, value: null}]}
- step: The group is not listed any more
  ListConfigResources 1: {resourceTypes: [16, 32]}
