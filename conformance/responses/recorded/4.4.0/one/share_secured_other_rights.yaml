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
- step: The coordinator of groups is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partitions
  1: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: x}, {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: y},
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: z},
  ]}
- step: The share coordinator is found
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partition
  0: {results: [{topicId: $t, partitions: [{startOffset: -1}]}]}
- step: A record
  9: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A group without members
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}, {topicName: u, topicId: $u, partitions: [{}]}]}
- step: Another group
  0: {responses: [{topicName: t, topicId: $t, partitions: [{}]}]}
- step: It has a member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN]}
- step: app logs in
  2: {}
- step: Everything is allowed
  3: {results: [{}, {}, {}, {}, {}]}
- step: Read group is denied
  3: {results: [{}]}
- step: The denial of Read group is known
  3: {resources: [{resourceType: 3, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]}]}
- step: "A heartbeat, without Read group"
  1: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A fetch, without Read group"
  2: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "An acknowledgement, without Read group"
  2: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "A reset, without Read group"
  0: {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "Before Read topic, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 3, permissionType: 2}],
  }]}
- step: Read topic is denied
  3: {results: [{}]}
- step: The denial of Read topic is known
  3: {resources: [{resourceType: 2, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]}]}
- step: "A fetch, without Read topic"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [
      {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}, records: []}]},
      {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}, records: []}]},
    ],
  }
- step: "An acknowledgement, without Read topic"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [
      {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}}]},
      {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}}]},
    ],
  }
- step: "A reset, without Read topic"
  0: {responses: [
    {topicName: t, topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
    {topicName: u, topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
  ]}
- step: "A deletion, without Read topic"
  0: {responses: [
    {topicName: t, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {topicName: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "Before Delete group, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: "*", principal: "User:app", host: <host>, operation: 3, permissionType: 2}],
  }]}
- step: Delete group is denied
  3: {results: [{}]}
- step: The denial of Delete group is known
  3: {resources: [{resourceType: 3, resourceName: "*", acls: [{principal: "User:app", host: <host>, operation: 6, permissionType: 2}]}]}
- step: "A deletion, without Delete group"
  0: {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: "Before ClusterAction cluster, the earlier denials go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: "*", principal: "User:app", host: <host>, operation: 6, permissionType: 2}],
  }]}
- step: ClusterAction cluster is denied
  3: {results: [{}]}
- step: The denial of ClusterAction cluster is known
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 9, permissionType: 2}]}]}
- step: "A share coordinator, without ClusterAction cluster"
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: -1, port: <port>, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: "An initialisation, without ClusterAction cluster"
  0: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: "A read, without ClusterAction cluster"
  0: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: "A write, without ClusterAction cluster"
  0-1: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: "A summary, without ClusterAction cluster"
  0-1: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: "A deletion of a state, without ClusterAction cluster"
  0: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
