# Subscriptions to the metrics of clients (KIP-714) are configurations.
- step: There is none
  DescribeConfigs all: {resources: [{resourceType: 16, resourceName: m, configurationKeys: null}], includeSynonyms: true}
- step: One is made
  IncrementalAlterConfigs all: {resources: [{resourceType: 16, resourceName: m, configs: [{name: interval.ms, configOperation: 0, value: "1000"}, {name: metrics, configOperation: 0, value: "a.,b"}]}]}
- step: It says what it was told
  DescribeConfigs all: {resources: [{resourceType: 16, resourceName: m, configurationKeys: null}], includeSynonyms: true}
- step: Nothing can be added to its lists
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: m, configs: [{name: metrics, configOperation: 2, value: c}, {name: match, configOperation: 2, value: "client_id=x.*"}]}]}
- step: It has stayed as it was
  DescribeConfigs 4: {resources: [{resourceType: 16, resourceName: m, configurationKeys: [metrics, match]}]}
- step: Without a name
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: "", configs: [{name: interval.ms, configOperation: 0, value: "1000"}]}]}
- step: A configuration that there is not
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: n, configs: [{name: interval, configOperation: 0, value: "1000"}]}]}
- step: Too often
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: n, configs: [{name: interval.ms, configOperation: 0, value: "99"}]}]}
- step: Too seldom
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: n, configs: [{name: interval.ms, configOperation: 0, value: "3600001"}]}]}
- step: A time that is none
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: n, configs: [{name: interval.ms, configOperation: 0, value: soon}]}]}
- step: Clients by something that they have not
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: n, configs: [{name: match, configOperation: 0, value: "colour=red"}]}]}
- step: Clients by a pattern that is none
  IncrementalAlterConfigs 1: {resources: [{resourceType: 16, resourceName: n, configs: [{name: match, configOperation: 0, value: "client_id=("}]}]}
- step: None of these was kept
  ListConfigResources 0: {}
