# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [
    {name: t1, errorMessage: null}, {name: t2, errorMessage: null}, {name: t3, errorMessage: null}, {name: t4, errorMessage: null},
    {name: t5, errorMessage: null}, {name: t6, errorMessage: null}, {name: t7, errorMessage: null}, {name: t8, errorMessage: null},
  ]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t1, topicId: $t1, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t2, topicId: $t2, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t3, topicId: $t3, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t4, topicId: $t4, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t5, topicId: $t5, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t6, topicId: $t6, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t7, topicId: $t7, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: t8, topicId: $t8, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Set 1 is taken or refused
  1: {responses: [
    {errorMessage: null, resourceType: 2, resourceName: t1}, {errorMessage: null, resourceType: 2, resourceName: t2},
    {errorMessage: null, resourceType: 2, resourceName: t3}, {errorMessage: null, resourceType: 2, resourceName: t4},
    {errorMessage: null, resourceType: 2, resourceName: t5}, {errorMessage: null, resourceType: 2, resourceName: t6},
    {errorMessage: null, resourceType: 2, resourceName: t7}, {errorMessage: null, resourceType: 2, resourceName: t8},
  ]}
- step: The values after set 1
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.25", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{name: min.cleanable.dirty.ratio, value: "-0.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0E-4", configSource: 1, configType: 6, documentation: null}],
    },
  ]}
- step: Set 2 is taken or refused
  1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t3},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2},
  ]}
- step: The values after set 2
  4: {results: [
    {resourceType: 2, resourceName: t1, configs: [{name: min.cleanable.dirty.ratio, value: NaN, configSource: 1, configType: 6, documentation: null}]},
    {resourceType: 2, resourceName: t2, configs: [{name: min.cleanable.dirty.ratio, value: NaN, configSource: 1, configType: 6, documentation: null}]},
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.25", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{name: min.cleanable.dirty.ratio, value: "-0.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0E-4", configSource: 1, configType: 6, documentation: null}],
    },
  ]}
- step: Set 3 is taken or refused
  1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
    {errorMessage: null, resourceType: 2, resourceName: t4},
  ]}
- step: The values after set 3
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.75", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{name: min.cleanable.dirty.ratio, value: "-0.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0E-4", configSource: 1, configType: 6, documentation: null}],
    },
  ]}
- step: Set 4 is taken or refused
  1: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t4},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t5},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t6},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t7},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 2, resourceName: t8}, {errorMessage: null, resourceType: 2, resourceName: t1},
    {errorMessage: null, resourceType: 2, resourceName: t2}, {errorMessage: null, resourceType: 2, resourceName: t3},
  ]}
- step: The values after set 4
  4: {results: [
    {
      resourceType: 2, resourceName: t1,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.25", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t2,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t3,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t4,
      configs: [{name: min.cleanable.dirty.ratio, value: "-0.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t5,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t6,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t7,
      configs: [{name: min.cleanable.dirty.ratio, value: "0.5", configSource: 1, configType: 6, documentation: null}],
    },
    {
      resourceType: 2, resourceName: t8,
      configs: [{name: min.cleanable.dirty.ratio, value: "1.0E-4", configSource: 1, configType: 6, documentation: null}],
    },
  ]}
