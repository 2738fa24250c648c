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
- step: Everything is allowed
  3: {results: [{}, {}, {}, {}, {}]}
- step: ClusterAction cluster is denied
  3: {results: [{}]}
- step: "A request for a vote, without ClusterAction cluster"
  2: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "The start of an epoch, without ClusterAction cluster"
  1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "The end of an epoch, without ClusterAction cluster"
  1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "A read of the metadata log, without ClusterAction cluster"
  17: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "A read of a snapshot, without ClusterAction cluster"
  1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "New endpoints of a voter, without ClusterAction cluster"
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "A registration, without ClusterAction cluster"
  4: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "A heartbeat, without ClusterAction cluster"
  1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "A change of an ISR, without ClusterAction cluster"
  3: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "A block of producer ids, without ClusterAction cluster"
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "The directory of a replica, without ClusterAction cluster"
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: "Before Alter cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 9, permissionType: 2,
    }],
  }]}
- step: Alter cluster is denied
  3: {results: [{}]}
- step: "The controllers, without Alter cluster"
  2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "A new ACL, without Alter cluster"
  3: {results: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: "A deletion of ACLs, without Alter cluster"
  3: {filterResults: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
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
- step: "Before Create topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 2,
    }],
  }]}
- step: Create topic is denied
  3: {results: [{}, {}]}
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
- step: "More partitions, without Alter topic"
  3: {results: [{name: new, errorCode: TOPIC_AUTHORIZATION_FAILED}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
- step: "Before Delete topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 7, permissionType: 2}],
  }]}
- step: Delete topic is denied
  3: {results: [{}, {}]}
- step: "A deletion of topics, without Delete topic"
  6: {responses: [
    {name: missing, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    {name: new, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {name: u, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
  ]}
- step: "Before AlterConfigs topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 6, permissionType: 2},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 6, permissionType: 2},
    ],
  }]}
- step: AlterConfigs topic is denied
  3: {results: [{}]}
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
- step: "New configurations, without AlterConfigs group"
  2: {responses: [
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 16, resourceName: m},
  ]}
- step: "Changed configurations, without AlterConfigs group"
  1: {responses: [
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 4},
  ]}
- step: "Before AlterConfigs cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 11, permissionType: 2}],
  }]}
- step: AlterConfigs cluster is denied
  3: {results: [{}]}
- step: "New configurations, without AlterConfigs cluster"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, without AlterConfigs cluster"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "A change of quotas, without AlterConfigs cluster"
  1: {entries: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, entity: [{entityType: user, entityName: a}]}]}
