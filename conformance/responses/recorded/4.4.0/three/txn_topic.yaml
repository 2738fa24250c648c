# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A Metadata request creates the topic
  12: {
    brokers: [
      {nodeId: 1, host: <host>, port: <port>, rack: r1}, {nodeId: 2, host: <host>, port: <port>, rack: r2},
      {nodeId: 3, host: <host>, port: <port>, rack: r3},
    ],
    clusterId: <cluster>, controllerId: <broker>, topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: __transaction_state, isInternal: true}],
  }
- step: Its configuration
  4: {results: [{
    resourceType: 2, resourceName: __transaction_state,
    configs: [
      {name: cleanup.policy, value: compact, configSource: 1, configType: 7, documentation: null},
      {name: compression.type, value: uncompressed, configSource: 1, configType: 2, documentation: null},
      {name: min.insync.replicas, value: "2", configSource: 1, configType: 3, documentation: null},
      {name: retention.ms, value: "-1", configSource: 4, configType: 5, documentation: null},
      {name: segment.bytes, value: "104857600", configSource: 1, configType: 3, documentation: null},
      {name: unclean.leader.election.enable, value: "false", configSource: 1, configType: 1, documentation: null},
    ],
  }]}
- step: Node 1 has a replica
  0: {topics: [{name: __transaction_state, partitions: [{}]}]}
- step: Node 2 has a replica
  0: {topics: [{name: __transaction_state, partitions: [{}]}]}
- step: Node 3 has a replica
  0: {topics: [{name: __transaction_state, partitions: [{}]}]}
