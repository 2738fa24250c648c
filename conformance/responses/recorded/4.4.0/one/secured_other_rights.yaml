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
- step: Everything is allowed
  3: {results: [{}, {}, {}, {}, {}]}
- step: Write topic is denied
  3: {results: [{}]}
- step: The denial of Write topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 2}]}]}
- step: "A write, without Write topic"
  12: {responses: [
    {name: t, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
  13: {responses: [
    {topicId: $t, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {topicId: $u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: "A write in a transaction, without Write topic"
  9: {responses: [
    {name: t, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: "An idempotent producer, without Write topic"
  5: {producerId: <producer>}
- step: "Partitions for a transaction, without Write topic"
  3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionErrorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: u, resultsByPartition: [{partitionErrorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "Before Write transaction, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 4, permissionType: 2}],
  }]}
- step: Write transaction is denied
  3: {results: [{}]}
- step: The denial of Write transaction is known
  3: {resources: [{resourceType: 5, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 2}]}]}
- step: "A write in a transaction, without Write transaction"
  9: {responses: [
    {name: t, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: "A transactional producer, without Write transaction"
  5: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: "Partitions for a transaction, without Write transaction"
  3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionErrorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
    {name: u, resultsByPartition: [{partitionErrorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
  ]}
- step: "Offsets for a transaction, without Write transaction"
  4: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}
- step: "A commit in a transaction, without Write transaction"
  3: {topics: [
    {name: t, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
  ]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
    {topicId: $u, partitions: [{errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}]},
  ]}
- step: "The end of a transaction, without Write transaction"
  5: {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED}
- step: "Before Read topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 5, resourceName: "*", principal: "User:app", host: <host>, operation: 4, permissionType: 2}],
  }]}
- step: Read topic is denied
  3: {results: [{}]}
- step: The denial of Read topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]}]}
- step: "A read, without Read topic"
  12: {responses: [
    {topic: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
    {topic: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
  ]}
  13: {responses: [
    {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
    {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
  ]}
- step: "Some topics, without Read topic"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: missing, topicAuthorizedOperations: 3568},
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3568},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3568},
    ],
  }
- step: "The producers, without Read topic"
  0: {topics: [
    {name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
    {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
  ]}
- step: "A commit, without Read topic"
  9: {topics: [{name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  10: {topics: [
    {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "A deletion of offsets, without Read topic"
  0: {errorCode: GROUP_ID_NOT_FOUND}
- step: "A commit in a transaction, without Read topic"
  3: {topics: [{name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "Before ClusterAction cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 3, permissionType: 2}],
  }]}
- step: ClusterAction cluster is denied
  3: {results: [{}]}
- step: The denial of ClusterAction cluster is known
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 9, permissionType: 2}]}]}
- step: "A read as a follower, without ClusterAction cluster"
  12: {responses: [{topic: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]}]}
- step: "Partitions that a leader adds, without ClusterAction cluster"
  5: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "Before Create topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 9, permissionType: 2,
    }],
  }]}
- step: Create topic is denied
  3: {results: [{}, {}]}
- step: The denial of Create topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 5, permissionType: 2}]}]}
- step: "A topic that is created on demand, without Create topic"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: TOPIC_AUTHORIZATION_FAILED, name: wanted}],
  }
- step: "New topics, without Create topic"
  7: {topics: [
    {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: other, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: t, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "Before Alter topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 5, permissionType: 2},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 5, permissionType: 2},
    ],
  }]}
- step: Alter topic is denied
  3: {results: [{}]}
- step: The denial of Alter topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 7, permissionType: 2}]}]}
- step: "More partitions, without Alter topic"
  3: {results: [{name: new, errorCode: TOPIC_AUTHORIZATION_FAILED}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
- step: "Before Delete topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 7, permissionType: 2}],
  }]}
- step: Delete topic is denied
  3: {results: [{}, {}]}
- step: The denial of Delete topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 6, permissionType: 2}]}]}
- step: "A deletion of topics, without Delete topic"
  6: {responses: [
    {name: missing, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    {name: new, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A deletion of records, without Delete topic"
  2: {topics: [
    {name: t, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "Before Read group, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 6, permissionType: 2},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 6, permissionType: 2},
    ],
  }]}
- step: Read group is denied
  3: {results: [{}]}
- step: The denial of Read group is known
  3: {resources: [{resourceType: 3, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]}]}
- step: "A join, without Read group"
  9: {errorCode: GROUP_AUTHORIZATION_FAILED, protocolName: null}
- step: "A sync, without Read group"
  5: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A heartbeat, without Read group"
  4: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A leave, without Read group"
  5: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A consumer that joins, without Read group"
  1: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A commit, without Read group"
  9: {topics: [{name: t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}]}
  10: {topics: [
    {topicId: $t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]},
  ]}
- step: "Offsets for a transaction, without Read group"
  4: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A commit in a transaction, without Read group"
  3: {topics: [{name: t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]},
  ]}
- step: "Before Delete group, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 3, permissionType: 2}],
  }]}
- step: Delete group is denied
  3: {results: [{}]}
- step: The denial of Delete group is known
  3: {resources: [{resourceType: 3, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 6, permissionType: 2}]}]}
- step: "A deletion of offsets, without Delete group"
  0: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A deletion of groups, without Delete group"
  2: {results: [{groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED}, {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: "Before Alter cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 6, permissionType: 2}],
  }]}
- step: Alter cluster is denied
  3: {results: [{}]}
- step: The denial of Alter cluster is known
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 7, permissionType: 2}]}]}
- step: "A marker, without Alter cluster"
  1: {markers: [{producerId: <producer>, topics: [{name: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}]}
- step: "A new ACL, without Alter cluster"
  3: {results: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: "A deletion of ACLs, without Alter cluster"
  3: {filterResults: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: "A move to another directory, without Alter cluster"
  2: {results: [{topicName: t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED}]}]}
- step: "A change of SCRAM users, without Alter cluster"
  0: {results: [
    {user: a, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>},
    {user: b, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A reassignment, without Alter cluster"
  1: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>,
    responses: [{name: t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}],
  }
- step: "An election, without Alter cluster"
  2: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED,
    replicaElectionResults: [{topic: t, partitionResult: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}],
  }
- step: "A change of features, without Alter cluster"
  2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "A new voter, without Alter cluster"
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "The removal of a voter, without Alter cluster"
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "The removal of a broker, without Alter cluster"
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "The cluster, without Alter cluster"
  2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}], clusterAuthorizedOperations: 7968}
- step: "Before DescribeConfigs topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 2,
    }],
  }]}
- step: DescribeConfigs topic is denied
  3: {results: [{}]}
- step: The denial of DescribeConfigs topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 10, permissionType: 2}]}]}
- step: "Configurations, without DescribeConfigs topic"
  4: {results: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u}, {resourceType: 16, resourceName: m},
    {resourceType: 32, resourceName: g}, {resourceType: 4},
  ]}
- step: "Before DescribeConfigs group, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 10, permissionType: 2}],
  }]}
- step: DescribeConfigs group is denied
  3: {results: [{}]}
- step: The denial of DescribeConfigs group is known
  3: {resources: [{resourceType: 3, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 10, permissionType: 2}]}]}
- step: "Configurations, without DescribeConfigs group"
  4: {results: [
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g}, {resourceType: 16, resourceName: m},
    {resourceType: 2, resourceName: t}, {resourceType: 2, resourceName: u}, {resourceType: 4},
  ]}
- step: "Before DescribeConfigs cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 10, permissionType: 2}],
  }]}
- step: DescribeConfigs cluster is denied
  3: {results: [{}]}
- step: The denial of DescribeConfigs cluster is known
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 10, permissionType: 2}]}]}
- step: "Configurations, without DescribeConfigs cluster"
  4: {results: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4}, {resourceType: 2, resourceName: t},
    {resourceType: 2, resourceName: u}, {resourceType: 32, resourceName: g},
  ]}
- step: "The resources with configurations, without DescribeConfigs cluster"
  1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "The quotas, without DescribeConfigs cluster"
  1: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, entries: null}
- step: "Before AlterConfigs topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 10, permissionType: 2,
    }],
  }]}
- step: AlterConfigs topic is denied
  3: {results: [{}]}
- step: The denial of AlterConfigs topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 11, permissionType: 2}]}]}
- step: "New configurations, without AlterConfigs topic"
  2: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, without AlterConfigs topic"
  1: {responses: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 32, resourceName: g},
    {errorMessage: null, resourceType: 4},
  ]}
- step: "Before AlterConfigs group, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 11, permissionType: 2}],
  }]}
- step: AlterConfigs group is denied
  3: {results: [{}]}
- step: The denial of AlterConfigs group is known
  3: {resources: [{resourceType: 3, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 11, permissionType: 2}]}]}
- step: "New configurations, without AlterConfigs group"
  2: {responses: [
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4}, {errorMessage: null, resourceType: 16, resourceName: m},
    {errorMessage: null, resourceType: 2, resourceName: t}, {errorMessage: null, resourceType: 2, resourceName: u},
  ]}
- step: "Changed configurations, without AlterConfigs group"
  1: {responses: [
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 2, resourceName: u}, {errorMessage: null, resourceType: 4},
  ]}
- step: "Before AlterConfigs cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 11, permissionType: 2}],
  }]}
- step: AlterConfigs cluster is denied
  3: {results: [{}]}
- step: The denial of AlterConfigs cluster is known
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 11, permissionType: 2}]}]}
- step: "New configurations, without AlterConfigs cluster"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 2, resourceName: u}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, without AlterConfigs cluster"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 2, resourceName: u}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "A change of quotas, without AlterConfigs cluster"
  1: {entries: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, entity: [{entityType: user, entityName: a}]}]}
