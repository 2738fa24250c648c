# The ways in which Java lets a number with a fraction be written.
- step: The topics
  CreateTopics 4: {topics: [{name: t1, numPartitions: 1, replicationFactor: 1}, {name: t2, numPartitions: 1, replicationFactor: 1}, {name: t3, numPartitions: 1, replicationFactor: 1}, {name: t4, numPartitions: 1, replicationFactor: 1}, {name: t5, numPartitions: 1, replicationFactor: 1}, {name: t6, numPartitions: 1, replicationFactor: 1}, {name: t7, numPartitions: 1, replicationFactor: 1}, {name: t8, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t1}, {name: t2}, {name: t3}, {name: t4}, {name: t5}, {name: t6}, {name: t7}, {name: t8}]}
  keep: {t1: topics.name=t1.topicId, t2: topics.name=t2.topicId, t3: topics.name=t3.topicId, t4: topics.name=t4.topicId, t5: topics.name=t5.topicId, t6: topics.name=t6.topicId, t7: topics.name=t7.topicId, t8: topics.name=t8.topicId}
- step: Set 1 is taken or refused
  IncrementalAlterConfigs 1:
    resources:
    - {resourceType: 2, resourceName: t1, configs: [{name: min.cleanable.dirty.ratio, value: ".5"}]}
    - {resourceType: 2, resourceName: t2, configs: [{name: min.cleanable.dirty.ratio, value: "5.e-1"}]}
    - {resourceType: 2, resourceName: t3, configs: [{name: min.cleanable.dirty.ratio, value: "+.25"}]}
    - {resourceType: 2, resourceName: t4, configs: [{name: min.cleanable.dirty.ratio, value: "-0"}]}
    - {resourceType: 2, resourceName: t5, configs: [{name: min.cleanable.dirty.ratio, value: "0.5f"}]}
    - {resourceType: 2, resourceName: t6, configs: [{name: min.cleanable.dirty.ratio, value: "1.D"}]}
    - {resourceType: 2, resourceName: t7, configs: [{name: min.cleanable.dirty.ratio, value: "5e-1F"}]}
    - {resourceType: 2, resourceName: t8, configs: [{name: min.cleanable.dirty.ratio, value: "1e-4"}]}
- step: The values after set 1
  DescribeConfigs 4:
    resources:
    - {resourceType: 2, resourceName: t1, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t2, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t3, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t4, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t5, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t6, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t7, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t8, configurationKeys: [min.cleanable.dirty.ratio]}
- step: Set 2 is taken or refused
  IncrementalAlterConfigs 1:
    resources:
    - {resourceType: 2, resourceName: t1, configs: [{name: min.cleanable.dirty.ratio, value: "NaN"}]}
    - {resourceType: 2, resourceName: t2, configs: [{name: min.cleanable.dirty.ratio, value: "-NaN"}]}
    - {resourceType: 2, resourceName: t3, configs: [{name: min.cleanable.dirty.ratio, value: "nan"}]}
    - {resourceType: 2, resourceName: t4, configs: [{name: min.cleanable.dirty.ratio, value: "inf"}]}
    - {resourceType: 2, resourceName: t5, configs: [{name: min.cleanable.dirty.ratio, value: "Infinity"}]}
    - {resourceType: 2, resourceName: t6, configs: [{name: min.cleanable.dirty.ratio, value: "-Infinity"}]}
    - {resourceType: 2, resourceName: t7, configs: [{name: min.cleanable.dirty.ratio, value: "+-1"}]}
    - {resourceType: 2, resourceName: t8, configs: [{name: min.cleanable.dirty.ratio, value: "++1"}]}
- step: The values after set 2
  DescribeConfigs 4:
    resources:
    - {resourceType: 2, resourceName: t1, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t2, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t3, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t4, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t5, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t6, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t7, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t8, configurationKeys: [min.cleanable.dirty.ratio]}
- step: Set 3 is taken or refused
  IncrementalAlterConfigs 1:
    resources:
    - {resourceType: 2, resourceName: t1, configs: [{name: min.cleanable.dirty.ratio, value: "0x1p-1"}]}
    - {resourceType: 2, resourceName: t2, configs: [{name: min.cleanable.dirty.ratio, value: "0X1.8P-1"}]}
    - {resourceType: 2, resourceName: t3, configs: [{name: min.cleanable.dirty.ratio, value: "0x.8p0f"}]}
    - {resourceType: 2, resourceName: t4, configs: [{name: min.cleanable.dirty.ratio, value: "-0x0p0"}]}
    - {resourceType: 2, resourceName: t5, configs: [{name: min.cleanable.dirty.ratio, value: "0x1"}]}
    - {resourceType: 2, resourceName: t6, configs: [{name: min.cleanable.dirty.ratio, value: "0xp0"}]}
    - {resourceType: 2, resourceName: t7, configs: [{name: min.cleanable.dirty.ratio, value: "0x.p0"}]}
    - {resourceType: 2, resourceName: t8, configs: [{name: min.cleanable.dirty.ratio, value: "0x1g.p-9"}]}
- step: The values after set 3
  DescribeConfigs 4:
    resources:
    - {resourceType: 2, resourceName: t1, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t2, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t3, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t4, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t5, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t6, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t7, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t8, configurationKeys: [min.cleanable.dirty.ratio]}
- step: Set 4 is taken or refused
  IncrementalAlterConfigs 1:
    resources:
    - {resourceType: 2, resourceName: t1, configs: [{name: min.cleanable.dirty.ratio, value: "+0x1.p-2"}]}
    - {resourceType: 2, resourceName: t2, configs: [{name: min.cleanable.dirty.ratio, value: "0x0.08p4"}]}
    - {resourceType: 2, resourceName: t3, configs: [{name: min.cleanable.dirty.ratio, value: "0x10p-5d"}]}
    - {resourceType: 2, resourceName: t4, configs: [{name: min.cleanable.dirty.ratio, value: "."}]}
    - {resourceType: 2, resourceName: t5, configs: [{name: min.cleanable.dirty.ratio, value: "f"}]}
    - {resourceType: 2, resourceName: t6, configs: [{name: min.cleanable.dirty.ratio, value: "0.5ff"}]}
    - {resourceType: 2, resourceName: t7, configs: [{name: min.cleanable.dirty.ratio, value: "0,5"}]}
    - {resourceType: 2, resourceName: t8, configs: [{name: min.cleanable.dirty.ratio, value: "1e"}]}
- step: The values after set 4
  DescribeConfigs 4:
    resources:
    - {resourceType: 2, resourceName: t1, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t2, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t3, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t4, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t5, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t6, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t7, configurationKeys: [min.cleanable.dirty.ratio]}
    - {resourceType: 2, resourceName: t8, configurationKeys: [min.cleanable.dirty.ratio]}
