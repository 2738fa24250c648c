# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: Their leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: u, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: x, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partitions
  0: {}
- step: A group has offsets
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: app logs in
  2: {}
- step: A write
  3-12: {responses: [
    {name: t, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
  13: {responses: [
    {topicId: $t, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {topicId: $u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: A write in a transaction
  3,12: {responses: [
    {name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: A read
  4,7,12: {responses: [
    {topic: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
    {topic: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
  ]}
  13,18: {responses: [
    {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
    {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
  ]}
- step: A read as a follower
  4,12: {responses: [{topic: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]}]}
  13: {responses: [{topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]}]}
- step: The first offsets
  1-11: {topics: [
    {name: missing, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: Some topics
  0: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}],
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t},
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
    ],
  }
  1: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t},
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
    ],
  }
  2-7,11-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t},
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
    ],
  }
  8-10: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t},
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
    ],
    clusterAuthorizedOperations: 0,
  }
- step: Topics by id
  12-13: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: TOPIC_AUTHORIZATION_FAILED, name: null, topicId: $t}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: null, topicId: $u}],
  }
- step: All topics
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>}
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>}
- step: A topic that is created on demand
  4,12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: TOPIC_AUTHORIZATION_FAILED, name: wanted}],
  }
- step: The partitions of some topics
  0: {topics: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
  ]}
- step: The end of an epoch
  2-4: {topics: [{topic: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {topic: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
- step: New topics
  2-7: {topics: [
    {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: other, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: t, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: More partitions
  0-3: {results: [{name: new, errorCode: TOPIC_AUTHORIZATION_FAILED}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
- step: A deletion of topics
  1-4: {responses: [
    {name: missing, errorCode: TOPIC_AUTHORIZATION_FAILED}, {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED},
    {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED},
  ]}
  5-6: {responses: [
    {name: missing, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: A deletion by id
  6: {responses: [
    {name: null, topicId: $u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: null, topicId: <id>, errorCode: UNKNOWN_TOPIC_ID, errorMessage: <text>},
  ]}
- step: A deletion of records
  0-2: {topics: [
    {name: t, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: The producers
  0: {topics: [
    {name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
    {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
  ]}
- step: The coordinator of groups
  0: {errorCode: GROUP_AUTHORIZATION_FAILED, nodeId: -1, port: <port>}
  1-3: {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, nodeId: -1, port: <port>}
  4-6: {coordinators: [
    {key: g, nodeId: -1, port: <port>, errorCode: GROUP_AUTHORIZATION_FAILED},
    {key: h, nodeId: -1, port: <port>, errorCode: GROUP_AUTHORIZATION_FAILED},
  ]}
- step: The coordinator of transactions
  1: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, errorMessage: <text>, nodeId: -1, port: <port>}
  4: {coordinators: [
    {key: x, nodeId: -1, port: <port>, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED},
    {key: y, nodeId: -1, port: <port>, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED},
  ]}
- step: A join
  0-6: {errorCode: GROUP_AUTHORIZATION_FAILED}
  7-9: {errorCode: GROUP_AUTHORIZATION_FAILED, protocolName: null}
- step: A sync
  0-5: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: A heartbeat
  0-4: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: A leave
  0-5: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: A consumer that joins
  0-1: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: A commit
  2-9: {topics: [{name: t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}]}
  10: {topics: [
    {topicId: $t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]},
  ]}
- step: Some committed offsets
  1: {topics: [
    {name: t, partitions: [{committedOffset: -1, errorCode: GROUP_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{committedOffset: -1, errorCode: GROUP_AUTHORIZATION_FAILED}]},
  ]}
  2-7: {errorCode: GROUP_AUTHORIZATION_FAILED}
  8-10: {groups: [{groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED}, {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: All committed offsets
  2: {errorCode: GROUP_AUTHORIZATION_FAILED}
  9-10: {groups: [{groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: A description of groups
  0-6: {groups: [{errorCode: GROUP_AUTHORIZATION_FAILED, groupId: g}, {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h}]}
- step: A description of consumers
  0-1: {groups: [{errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h}, {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: none}]}
- step: The list of groups
  0,5: {}
- step: A deletion of offsets
  0: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: A deletion of groups
  0-3: {results: [{groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED}, {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: An idempotent producer
  0-5: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: A transactional producer
  0-5: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: Partitions for a transaction
  0-3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionErrorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
    {name: u, resultsByPartition: [{partitionErrorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
  ]}
- step: Partitions that a leader adds
  4-5: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: Offsets for a transaction
  0-4: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}
- step: A commit in a transaction
  0-5: {topics: [
    {name: t, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
  ]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
    {topicId: $u, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
  ]}
- step: The end of a transaction
  0-5: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}
- step: A description of transactions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, transactionalId: y},
  ]}
- step: The list of transactions
  0-2: {}
- step: A marker
  1-2: {markers: [{producerId: <producer>, topics: [{name: missing, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}]}
- step: Configurations
  1-4: {results: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: New configurations
  0-2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: Changed configurations
  0-1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: The resources with configurations
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: The quotas
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, entries: null}
- step: A change of quotas
  0-1: {entries: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, entity: [{entityType: user, entityName: a}]}]}
- step: The ACLs
  1-3: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A new ACL
  1-3: {results: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: A deletion of ACLs
  1-3: {filterResults: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: The directories
  1-2: {}
  3-5: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A move to another directory
  1-2: {results: [{topicName: t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}
- step: The quorum
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
  2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: The SCRAM users
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, results: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null}]}
- step: A change of SCRAM users
  0: {results: [
    {user: a, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>},
    {user: b, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: The reassignments
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A reassignment
  0-1: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>,
    responses: [{name: t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}],
  }
- step: An election
  0: {replicaElectionResults: [{topic: t, partitionResult: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
  1-2: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED,
    replicaElectionResults: [{topic: t, partitionResult: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}],
  }
- step: A change of features
  0-2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A new voter
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: The removal of a voter
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: The removal of a broker
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: The cluster
  0-2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}], clusterAuthorizedOperations: 0}
- step: The versions need no rights
  0: {apiKeys: [
    {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 10, maxVersion: 6}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4},
    {apiKey: 13, maxVersion: 5}, {apiKey: 14, maxVersion: 5}, {apiKey: 15, maxVersion: 6}, {apiKey: 16, maxVersion: 5}, {apiKey: 17, maxVersion: 1},
    {apiKey: 18, maxVersion: 5}, {apiKey: 19, minVersion: 2, maxVersion: 7}, {apiKey: 2, minVersion: 1, maxVersion: 11},
    {apiKey: 20, minVersion: 1, maxVersion: 6}, {apiKey: 21, maxVersion: 2}, {apiKey: 22, maxVersion: 5}, {apiKey: 23, minVersion: 2, maxVersion: 4},
    {apiKey: 24, maxVersion: 5}, {apiKey: 25, maxVersion: 4}, {apiKey: 26, maxVersion: 5}, {apiKey: 27, minVersion: 1, maxVersion: 2},
    {apiKey: 28, maxVersion: 6}, {apiKey: 29, minVersion: 1, maxVersion: 3}, {apiKey: 3, maxVersion: 13}, {apiKey: 30, minVersion: 1, maxVersion: 3},
    {apiKey: 31, minVersion: 1, maxVersion: 3}, {apiKey: 32, minVersion: 1, maxVersion: 4}, {apiKey: 33, maxVersion: 2},
    {apiKey: 34, minVersion: 1, maxVersion: 2}, {apiKey: 35, minVersion: 1, maxVersion: 5}, {apiKey: 36, maxVersion: 2}, {apiKey: 37, maxVersion: 3},
    {apiKey: 38, minVersion: 1, maxVersion: 3}, {apiKey: 39, minVersion: 1, maxVersion: 2}, {apiKey: 40, minVersion: 1, maxVersion: 2},
    {apiKey: 41, minVersion: 1, maxVersion: 3}, {apiKey: 42, maxVersion: 3}, {apiKey: 43, maxVersion: 2}, {apiKey: 44, maxVersion: 1},
    {apiKey: 45, maxVersion: 1}, {apiKey: 46}, {apiKey: 47}, {apiKey: 48, maxVersion: 1}, {apiKey: 49, maxVersion: 1}, {apiKey: 50}, {apiKey: 51},
    {apiKey: 55, maxVersion: 2}, {apiKey: 57, maxVersion: 2}, {apiKey: 60, maxVersion: 2}, {apiKey: 61}, {apiKey: 64}, {apiKey: 65},
    {apiKey: 66, maxVersion: 2}, {apiKey: 68, maxVersion: 1}, {apiKey: 69, maxVersion: 1}, {apiKey: 74, maxVersion: 1}, {apiKey: 75},
    {apiKey: 76, minVersion: 1, maxVersion: 1}, {apiKey: 77, minVersion: 1, maxVersion: 1}, {apiKey: 78, minVersion: 1, maxVersion: 2},
    {apiKey: 79, minVersion: 1, maxVersion: 2}, {apiKey: 8, minVersion: 2, maxVersion: 10}, {apiKey: 80, maxVersion: 1}, {apiKey: 81}, {apiKey: 83},
    {apiKey: 84}, {apiKey: 85, maxVersion: 1}, {apiKey: 86}, {apiKey: 87, maxVersion: 1}, {apiKey: 88, maxVersion: 1}, {apiKey: 89, maxVersion: 1},
    {apiKey: 9, minVersion: 1, maxVersion: 10}, {apiKey: 90, maxVersion: 1}, {apiKey: 91}, {apiKey: 92}, {apiKey: 93}, {apiKey: 94}, {maxVersion: 13},
  ]}
- step: Nor does a subscription to metrics
  0: {
    clientInstanceId: <id>, subscriptionId: $subscription, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: Nor do metrics
  0: {}
- step: A write without an answer
  9: closed
- step: It has closed the connection
  12: closed
- step: Nothing has been written
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}, {name: u, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: Nothing has been created or deleted
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: new}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: wanted},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
