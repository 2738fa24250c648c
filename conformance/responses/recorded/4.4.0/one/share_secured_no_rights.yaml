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
- step: A heartbeat
  1: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: A description
  1: {groups: [{errorCode: GROUP_AUTHORIZATION_FAILED, groupId: g}, {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h}]}
- step: A fetch
  1-2: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: An acknowledgement
  2: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: The offsets
  0-1: {groups: [{groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED}, {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: All offsets
  0: {groups: [{groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: A reset
  0: {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A deletion
  0: {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>}
- step: A share coordinator
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: -1, port: <port>, errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: An initialisation
  0: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: A read
  0: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: A write
  0-1: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: A summary
  0-1: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: A deletion of a state
  0: {results: [{topicId: $t, partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: "A read of a state, with a topic id of zeros"
  0: {results: [{partitions: [{errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
