# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: main chooses PLAIN
  1: {mechanisms: [PLAIN]}
- step: main logs in
  2: {}
- step: The controller is active
  1: {endpointType: 2, clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}]}
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN]}
- step: app logs in
  2: {}
- step: "A request for a vote, ClusterAction cluster is allowed"
  3: {results: [{}]}
- step: "A request for a vote, with ClusterAction cluster"
  2: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: "The start of an epoch, with ClusterAction cluster"
  1: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: "The end of an epoch, with ClusterAction cluster"
  1: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: "A read of the metadata log, with ClusterAction cluster"
  17: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: "A read of a snapshot, with ClusterAction cluster"
  1: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: "New endpoints of a voter, with ClusterAction cluster"
  0: {errorCode: INCONSISTENT_CLUSTER_ID, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: "A registration, with ClusterAction cluster"
  4: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: "A heartbeat, with ClusterAction cluster"
  1: {errorCode: STALE_BROKER_EPOCH}
- step: "A change of an ISR, with ClusterAction cluster"
  3: {errorCode: STALE_BROKER_EPOCH}
- step: "A block of producer ids, with ClusterAction cluster"
  0: {errorCode: STALE_BROKER_EPOCH}
- step: "The directory of a replica, with ClusterAction cluster"
  0: {errorCode: STALE_BROKER_EPOCH}
- step: "The controllers, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 9, permissionType: 3,
    }],
  }]}
- step: "The controllers, Alter cluster is allowed"
  3: {results: [{}]}
- step: "The controllers, with Alter cluster"
  2: {
    endpointType: 2, clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}],
    clusterAuthorizedOperations: 384,
  }
- step: "New topics, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 3,
    }],
  }]}
- step: "New topics, Create topic new is allowed"
  3: {results: [{}]}
- step: "New topics, with Create topic new"
  7: {topics: [
    {name: new, errorCode: INVALID_REPLICATION_FACTOR, errorMessage: <text>},
    {name: other, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: t, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "More partitions, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: new, principal: "User:app", host: <host>, operation: 5, permissionType: 3}],
  }]}
- step: "More partitions, Alter topic new is allowed"
  3: {results: [{}]}
- step: "More partitions, with Alter topic new"
  3: {results: [{name: new, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
- step: "A deletion of topics, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: new, principal: "User:app", host: <host>, operation: 7, permissionType: 3}],
  }]}
- step: "A deletion of topics, Describe topic new is allowed"
  3: {results: [{}]}
- step: "A deletion of topics, with Describe topic new"
  6: {responses: [
    {name: missing, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: new, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A deletion of topics, Delete topic new is allowed"
  3: {results: [{}]}
- step: "A deletion of topics, with Delete topic new"
  6: {responses: [
    {name: missing, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: new, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "New configurations, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: new, principal: "User:app", host: <host>, operation: 6, permissionType: 3},
      {errorMessage: null, resourceType: 2, resourceName: new, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "New configurations, AlterConfigs topic t is allowed"
  3: {results: [{}]}
- step: "New configurations, with AlterConfigs topic t"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
  ]}
- step: "New configurations, AlterConfigs group g is allowed"
  3: {results: [{}]}
- step: "New configurations, with AlterConfigs group g"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "New configurations, AlterConfigs cluster is allowed"
  3: {results: [{}]}
- step: "New configurations, with AlterConfigs cluster"
  2: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
    ],
  }]}
- step: "Changed configurations, AlterConfigs topic t is allowed"
  3: {results: [{}]}
- step: "Changed configurations, with AlterConfigs topic t"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
  ]}
- step: "Changed configurations, AlterConfigs group g is allowed"
  3: {results: [{}]}
- step: "Changed configurations, with AlterConfigs group g"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, AlterConfigs cluster is allowed"
  3: {results: [{}]}
- step: "Changed configurations, with AlterConfigs cluster"
  1: {responses: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 32, resourceName: g},
    {errorMessage: null, resourceType: 4},
  ]}
- step: "A change of quotas, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
    ],
  }]}
- step: "A change of quotas, AlterConfigs cluster is allowed"
  3: {results: [{}]}
- step: "A change of quotas, with AlterConfigs cluster"
  1: {entries: [{errorMessage: null, entity: [{entityType: user, entityName: a}]}]}
- step: "The ACLs, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 11, permissionType: 3,
    }],
  }]}
- step: "The ACLs, Describe cluster is allowed"
  3: {results: [{}]}
- step: "The ACLs, with Describe cluster"
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]}]}
- step: "A new ACL, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 8, permissionType: 3,
    }],
  }]}
- step: "A new ACL, Alter cluster is allowed"
  3: {results: [{}]}
- step: "A new ACL, with Alter cluster"
  3: {results: [{}]}
- step: "A deletion of ACLs, with Alter cluster"
  3: {filterResults: [{errorMessage: null}]}
- step: "The quorum, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:bob", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 3},
    ],
  }]}
- step: "The quorum, Describe cluster is allowed"
  3: {results: [{}]}
- step: "The quorum, with Describe cluster"
  2: {topics: [{topicName: other, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: "A change of SCRAM users, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 8, permissionType: 3,
    }],
  }]}
- step: "A change of SCRAM users, Alter cluster is allowed"
  3: {results: [{}]}
- step: "A change of SCRAM users, with Alter cluster"
  0: {results: [{user: a, errorMessage: null}, {user: b, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
- step: "The reassignments, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 3,
    }],
  }]}
- step: "The reassignments, Describe cluster is allowed"
  3: {results: [{}]}
- step: "The reassignments, with Describe cluster"
  0: {errorMessage: null}
- step: "A reassignment, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 8, permissionType: 3,
    }],
  }]}
- step: "A reassignment, Alter cluster is allowed"
  3: {results: [{}]}
- step: "A reassignment, with Alter cluster"
  1: {errorMessage: null, responses: [{name: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: "An election, with Alter cluster"
  2: {replicaElectionResults: [{topic: t, partitionResult: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: "A change of features, with Alter cluster"
  2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: "A new voter, with Alter cluster"
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: "The removal of a voter, with Alter cluster"
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: "The removal of a broker, with Alter cluster"
  0: {errorCode: BROKER_ID_NOT_REGISTERED, errorMessage: <text>}
