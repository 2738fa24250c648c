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
- step: "A heartbeat, Read group g is allowed"
  3: {results: [{}]}
- step: "A heartbeat, Read group g is known"
  3: {resources: [{resourceType: 3, resourceName: g, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]}]}
- step: "A heartbeat, with Read group g"
  1: {errorCode: TOPIC_AUTHORIZATION_FAILED}
- step: "A heartbeat, Describe topic t is allowed"
  3: {results: [{}]}
- step: "A heartbeat, Describe topic t is known"
  3: {resources: [
    {resourceType: 2, resourceName: t, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]},
    {resourceType: 3, resourceName: g, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
  ]}
- step: "A heartbeat, with Describe topic t"
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: "A description, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
    ],
  }]}
- step: "A description, Describe group g is allowed"
  3: {results: [{}]}
- step: "A description, Describe group g is known"
  3: {resources: [{resourceType: 3, resourceName: g, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]}]}
- step: "A description, with Describe group g"
  1: {groups: [{errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h}, {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, groupId: g}]}
- step: "A description, Describe topic t is allowed"
  3: {results: [{}]}
- step: "A description, Describe topic t is known"
  3: {resources: [
    {resourceType: 2, resourceName: t, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]},
    {resourceType: 3, resourceName: g, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]},
  ]}
- step: "A description, with Describe topic t"
  1: {groups: [
    {errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h},
    {
      groupId: g, groupState: Stable, groupEpoch: 3, assignmentEpoch: 3, assignorName: simple,
      members: [
        {
          memberId: <member>, memberEpoch: 2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
          assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        },
        {
          memberId: <member>, memberEpoch: 3, clientId: answers, clientHost: <host>, subscribedTopicNames: [t],
          assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
        },
      ],
      authorizedOperations: 256,
    },
  ]}
- step: "A fetch, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "A fetch, Read group h is allowed"
  3: {results: [{}]}
- step: "A fetch, Read group h is known"
  3: {resources: [{resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]}]}
- step: "A fetch, with Read group h"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [
      {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}, records: []}]},
      {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}, records: []}]},
    ],
  }
- step: "An acknowledgement, with Read group h"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [
      {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}}]},
      {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}}]},
    ],
  }
- step: "A fetch, Read topic t is allowed"
  3: {results: [{}]}
- step: "A fetch, Read topic t is known"
  3: {resources: [
    {resourceType: 2, resourceName: t, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
  ]}
- step: "A fetch, with Read topic t"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [
      {topicId: $t, partitions: [{currentLeader: {}, records: [{offset: 0, records: [a]}], acquiredRecords: [{deliveryCount: 1}]}]},
      {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}, records: []}]},
    ],
  }
- step: "An acknowledgement, with Read topic t"
  2: {
    acquisitionLockTimeoutMs: 30000,
    responses: [
      {topicId: $t, partitions: [{currentLeader: {}}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, currentLeader: {}}]},
    ],
  }
- step: "The offsets, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: h, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
    ],
  }]}
- step: "The offsets, Describe group h is allowed"
  3: {results: [{}]}
- step: "The offsets, Describe group h is known"
  3: {resources: [{resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]}]}
- step: "The offsets, with Describe group h"
  0-1: {groups: [
    {groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED},
    {
      groupId: h,
      topics: [
        {topicName: t, partitions: [{startOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
        {topicName: u, partitions: [{startOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
      ],
    },
  ]}
- step: "All offsets, with Describe group h"
  0: {groups: [{groupId: h}]}
- step: "The offsets, Describe topic t is allowed"
  3: {results: [{}]}
- step: "The offsets, Describe topic t is known"
  3: {resources: [
    {resourceType: 2, resourceName: t, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]},
    {resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 8, permissionType: 3}]},
  ]}
- step: "The offsets, with Describe topic t"
  0: {groups: [
    {groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED},
    {
      groupId: h,
      topics: [
        {topicName: t, topicId: $t, partitions: [{}]},
        {topicName: u, partitions: [{startOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
      ],
    },
  ]}
  1: {groups: [
    {groupId: g, errorCode: GROUP_AUTHORIZATION_FAILED},
    {
      groupId: h,
      topics: [
        {topicName: t, topicId: $t, partitions: [{lag: 0}]},
        {topicName: u, partitions: [{startOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
      ],
    },
  ]}
- step: "All offsets, with Describe topic t"
  0: {groups: [{groupId: h, topics: [{topicName: t, topicId: $t, partitions: [{}]}]}]}
- step: "A reset, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: h, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "A reset, Read group h is allowed"
  3: {results: [{}]}
- step: "A reset, Read group h is known"
  3: {resources: [{resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]}]}
- step: "A reset, with Read group h"
  0: {responses: [
    {topicName: t, topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
    {topicName: u, topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
  ]}
- step: "A reset, Read topic t is allowed"
  3: {results: [{}]}
- step: "A reset, Read topic t is known"
  3: {resources: [
    {resourceType: 2, resourceName: t, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
  ]}
- step: "A reset, with Read topic t"
  0: {responses: [
    {topicName: t, topicId: $t, partitions: [{}]},
    {topicName: u, topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]},
  ]}
- step: "A deletion, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: h, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
    ],
  }]}
- step: "A deletion, Delete group h is allowed"
  3: {results: [{}]}
- step: "A deletion, Delete group h is known"
  3: {resources: [{resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 6, permissionType: 3}]}]}
- step: "A deletion, with Delete group h"
  0: {responses: [
    {topicName: t, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
    {topicName: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A deletion, Read topic t is allowed"
  3: {results: [{}]}
- step: "A deletion, Read topic t is known"
  3: {resources: [
    {resourceType: 2, resourceName: t, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: h, acls: [{principal: "User:app", host: <host>, operation: 6, permissionType: 3}]},
  ]}
- step: "A deletion, with Read topic t"
  0: {responses: [{topicName: t, topicId: $t}, {topicName: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]}
- step: "A share coordinator, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: h, principal: "User:app", host: <host>, operation: 6, permissionType: 3},
    ],
  }]}
- step: "A share coordinator, ClusterAction cluster kafka-cluster is allowed"
  3: {results: [{}]}
- step: "A share coordinator, ClusterAction cluster kafka-cluster is known"
  3: {resources: [{resourceType: 4, resourceName: kafka-cluster, acls: [{principal: "User:app", host: <host>, operation: 9, permissionType: 3}]}]}
- step: "A share coordinator, with ClusterAction cluster kafka-cluster"
  6: {coordinators: [{key: "g:AAAAAAAAAAAAAAAAAAAAYw:0", nodeId: 1, host: <host>, port: <port>}]}
- step: "An initialisation, with ClusterAction cluster kafka-cluster"
  0: {results: [{topicId: $t, partitions: [{}]}]}
- step: "A read, with ClusterAction cluster kafka-cluster"
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 1}]}]}
- step: "A write, with ClusterAction cluster kafka-cluster"
  0-1: {results: [{topicId: $t, partitions: [{}]}]}
- step: "A summary, with ClusterAction cluster kafka-cluster"
  0: {results: [{topicId: $t, partitions: [{stateEpoch: 1}]}]}
  1: {results: [{topicId: $t, partitions: [{stateEpoch: 1, deliveryCompleteCount: 0}]}]}
- step: "A deletion of a state, with ClusterAction cluster kafka-cluster"
  0: {results: [{topicId: $t, partitions: [{}]}]}
