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
- step: A request for a vote
  0-2: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: The start of an epoch
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: The end of an epoch
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A read of the metadata log
  12: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED,
    responses: [{topic: __cluster_metadata, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]}],
  }
  13,17: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A read of a snapshot
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: New endpoints of a voter
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A registration
  0-4: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A heartbeat
  0-2: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A change of an ISR
  2-3: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: A block of producer ids
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: The directory of a replica
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED}
- step: The controllers
  1-2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: New topics
  7: {topics: [
    {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: other, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: t, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: More partitions
  3: {results: [{name: new, errorCode: TOPIC_AUTHORIZATION_FAILED}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
- step: A deletion of topics
  6: {responses: [
    {name: missing, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: New configurations
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: Changed configurations
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: t},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
  ]}
- step: A change of quotas
  1: {entries: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, entity: [{entityType: user, entityName: a}]}]}
- step: The ACLs
  3: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A new ACL
  3: {results: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: A deletion of ACLs
  3: {filterResults: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: The quorum
  2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A change of SCRAM users
  0: {results: [
    {user: a, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>},
    {user: b, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: The reassignments
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A reassignment
  1: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>,
    responses: [{name: t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}],
  }
- step: An election
  2: {
    errorCode: CLUSTER_AUTHORIZATION_FAILED,
    replicaElectionResults: [{topic: t, partitionResult: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}],
  }
- step: A change of features
  2: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A new voter
  0-1: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: The removal of a voter
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: The removal of a broker
  0: {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A token for another user
  3: {
    errorCode: DELEGATION_TOKEN_AUTHORIZATION_FAILED, principalType: User, principalName: main, tokenRequesterPrincipalType: User,
    tokenRequesterPrincipalName: app, issueTimestampMs: -1, expiryTimestampMs: -1, maxTimestampMs: -1,
  }
- step: An unknown token is renewed
  2: {errorCode: DELEGATION_TOKEN_NOT_FOUND}
- step: An unknown token is ended
  2: {errorCode: DELEGATION_TOKEN_NOT_FOUND}
