# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The coordinator of a group is found
  0: {nodeId: 1, host: <host>, port: <port>}
- step: It is found in every version
  0: {nodeId: 1, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: "Several groups are looked up at once, also one that is named twice"
  4-6: {coordinators: [
    {key: g, nodeId: 1, host: <host>, port: <port>}, {key: g, nodeId: 1, host: <host>, port: <port>}, {key: h, nodeId: 1, host: <host>, port: <port>},
    {key: i, nodeId: 1, host: <host>, port: <port>},
  ]}
- step: "The empty group has a coordinator, too"
  0: {nodeId: 1, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4-6: {coordinators: [{nodeId: 1, host: <host>, port: <port>}]}
- step: So has any other name
  0: {nodeId: 1, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4-6: {coordinators: [
    {key: " ", nodeId: 1, host: <host>, port: <port>}, {key: "hex:6772c3b6c39f65202f202532460a", nodeId: 1, host: <host>, port: <port>},
  ]}
- step: Nobody is asked for
  4-6: {}
- step: "A share group's state has no coordinator before version 6, nor has a key without topic and partition"
  1-3: {errorCode: INVALID_REQUEST, errorMessage: <text>, nodeId: -1, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: -1, port: <port>, errorCode: INVALID_REQUEST}]}
- step: A share group's partition has none while there are too few brokers for the topic of its state
  5: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAA-_Yw:0", nodeId: -1, port: <port>, errorCode: INVALID_REQUEST}]}
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAA-_Yw:0", nodeId: -1, port: <port>, errorCode: COORDINATOR_NOT_AVAILABLE}]}
- step: "Its key needs a group, a topic id and a number"
  6: {coordinators: [
    {key: " :AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: -1, port: <port>, errorCode: INVALID_REQUEST},
    {key: "g:AAAAAAAAAAAAAAAAAAAA!w:0", nodeId: -1, port: <port>, errorCode: INVALID_REQUEST},
    {key: "g:AAAAAAAAAAAAAAAAAAAAYw:x", nodeId: -1, port: <port>, errorCode: INVALID_REQUEST},
    {key: "g:t:0", nodeId: -1, port: <port>, errorCode: INVALID_REQUEST},
  ]}
- step: Such a key does not make another type valid
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: -1, port: <port>, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: An unknown type of key is refused
  1-3: {errorCode: INVALID_REQUEST, errorMessage: <text>, nodeId: -1, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: -1, port: <port>, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: A negative one is refused as well
  1-3: {errorCode: INVALID_REQUEST, errorMessage: <text>, nodeId: -1, port: <port>}
  4-6: {coordinators: [{key: g, nodeId: -1, port: <port>, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The topic of the offsets has been created
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: __consumer_offsets, topicId: <id>, isInternal: true,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: It has the configurations that the coordinator asks for
  4: {results: [{
    resourceType: 2, resourceName: __consumer_offsets,
    configs: [
      {name: cleanup.policy, value: compact, configSource: 1, configType: 7, documentation: null},
      {name: compression.type, value: producer, configSource: 1, configType: 2, documentation: null},
      {name: segment.bytes, value: "104857600", configSource: 1, configType: 3, documentation: null},
    ],
  }]}
- step: "A transactional id, with fewer brokers than the default replication factor"
  1: {errorCode: COORDINATOR_NOT_AVAILABLE, errorMessage: <text>, nodeId: -1, port: <port>}
  4: {coordinators: [{key: t, nodeId: -1, port: <port>, errorCode: COORDINATOR_NOT_AVAILABLE}]}
