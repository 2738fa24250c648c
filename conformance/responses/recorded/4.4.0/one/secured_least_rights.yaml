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
- step: "A write, Write topic t is allowed"
  3: {results: [{}]}
- step: "A write, with Write topic t"
  12: {responses: [
    {name: t, partitionResponses: [{logStartOffset: 0}]}, {name: u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
  13: {responses: [
    {topicId: $t, partitionResponses: [{baseOffset: 1, logStartOffset: 0}]},
    {topicId: $u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: "A write in a transaction, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 4, permissionType: 3}],
  }]}
- step: "A write in a transaction, Write transaction x is allowed"
  3: {results: [{}]}
- step: "A write in a transaction, with Write transaction x"
  9: {responses: [
    {name: t, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: "A write in a transaction, Write topic t is allowed"
  3: {results: [{}]}
- step: "A write in a transaction, with Write topic t"
  9: {responses: [
    {name: t, partitionResponses: [{errorCode: INVALID_PRODUCER_ID_MAPPING, baseOffset: -1}]},
    {name: u, partitionResponses: [{errorCode: TOPIC_AUTHORIZATION_FAILED, baseOffset: -1}]},
  ]}
- step: "A read, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
      {errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
    ],
  }]}
- step: "A read, Read topic t is allowed"
  3: {results: [{}]}
- step: "A read, with Read topic t"
  12: {responses: [
    {
      topic: t,
      partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
    },
    {topic: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
  ]}
  13: {responses: [
    {
      topicId: $t,
      partitions: [{highWatermark: 2, lastStableOffset: 2, logStartOffset: 0, abortedTransactions: null, records: [{offset: 0, records: [a]}]}],
    },
    {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, highWatermark: -1, records: []}]},
  ]}
- step: "A read as a follower, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3}],
  }]}
- step: "A read as a follower, ClusterAction cluster is allowed"
  3: {results: [{}]}
- step: "A read as a follower, with ClusterAction cluster"
  12: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: "The first offsets, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 9, permissionType: 3,
    }],
  }]}
- step: "The first offsets, Describe topic t is allowed"
  3: {results: [{}]}
- step: "The first offsets, with Describe topic t"
  7: {topics: [
    {name: missing, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: t, partitions: [{offset: 0, leaderEpoch: 0}]},
    {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "Some topics, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "Some topics, Read topic t is allowed"
  3: {results: [{}]}
- step: "Some topics, with Read topic t"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 264},
    ],
  }
- step: "Topics by id, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3}],
  }]}
- step: "Topics by id, Describe topic t is allowed"
  3: {results: [{}]}
- step: "Topics by id, with Describe topic t"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: null, topicId: $u},
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: "All topics, with Describe topic t"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: "A topic that is created on demand, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "A topic that is created on demand, Describe topic wanted is allowed"
  3: {results: [{}]}
- step: "A topic that is created on demand, with Describe topic wanted"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: TOPIC_AUTHORIZATION_FAILED, name: wanted}],
  }
- step: "A topic that is created on demand, Create topic wanted is allowed"
  3: {results: [{}]}
- step: "A topic that is created on demand, with Create topic wanted"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: wanted}],
  }
- step: "The partitions of some topics, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: wanted, principal: "User:app", host: <host>, operation: 5, permissionType: 3},
      {errorMessage: null, resourceType: 2, resourceName: wanted, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "The partitions of some topics, Describe topic t is allowed"
  3: {results: [{}]}
- step: "The partitions of some topics, with Describe topic t"
  0: {topics: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, name: missing}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
    {
      name: t, topicId: $t,
      partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1], eligibleLeaderReplicas: [], lastKnownElr: []}],
      topicAuthorizedOperations: 256,
    },
  ]}
- step: "The end of an epoch, with Describe topic t"
  4: {topics: [{topic: t, partitions: [{leaderEpoch: 0, endOffset: 2}]}, {topic: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
- step: "New topics, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "New topics, Create topic new is allowed"
  3: {results: [{}]}
- step: "New topics, with Create topic new"
  7: {topics: [
    {name: new, topicId: <id>, errorMessage: null, topicConfigErrorCode: TOPIC_AUTHORIZATION_FAILED},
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
  3: {results: [{name: new}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED}]}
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
    {name: new, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}, {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A deletion of topics, Delete topic new is allowed"
  3: {results: [{}]}
- step: "A deletion of topics, with Delete topic new"
  6: {responses: [
    {name: missing, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}, {name: new, topicId: <id>},
    {name: u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A deletion by id, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: new, principal: "User:app", host: <host>, operation: 6, permissionType: 3},
      {errorMessage: null, resourceType: 2, resourceName: new, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "A deletion by id, Describe topic u is allowed"
  3: {results: [{}]}
- step: "A deletion by id, with Describe topic u"
  6: {responses: [
    {name: null, topicId: <id>, errorCode: UNKNOWN_TOPIC_ID, errorMessage: <text>},
    {name: u, topicId: $u, errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>},
  ]}
- step: "A deletion of records, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: u, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "A deletion of records, Delete topic t is allowed"
  3: {results: [{}]}
- step: "A deletion of records, with Delete topic t"
  2: {topics: [{name: t, partitions: [{lowWatermark: 1}]}, {name: u, partitions: [{lowWatermark: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
- step: "The producers, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 6, permissionType: 3}],
  }]}
- step: "The producers, Read topic t is allowed"
  3: {results: [{}]}
- step: "The producers, with Read topic t"
  0: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>}]}]}
- step: "The coordinator of groups, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3}],
  }]}
- step: "The coordinator of groups, Describe group g is allowed"
  3: {results: [{}]}
- step: "The coordinator of groups, with Describe group g"
  3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}, {key: h, nodeId: -1, port: <port>, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: "The coordinator of transactions, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "The coordinator of transactions, Describe transaction x is allowed"
  3: {results: [{}]}
- step: "The coordinator of transactions, with Describe transaction x"
  3: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4: {coordinators: [
    {key: x, nodeId: 1, host: <host>, port: <port>}, {key: y, nodeId: -1, port: <port>, errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED},
  ]}
- step: "A join, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "A join, Read group g is allowed"
  3: {results: [{}]}
- step: "A join, with Read group g"
  9: {errorCode: UNKNOWN_MEMBER_ID, protocolName: null, memberId: <member>}
- step: "A sync, with Read group g"
  5: {errorCode: UNKNOWN_MEMBER_ID}
- step: "A heartbeat, with Read group g"
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: "A leave, with Read group g"
  5: {members: [{memberId: <member>, groupInstanceId: null, errorCode: UNKNOWN_MEMBER_ID}]}
- step: "A consumer that joins, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 3, permissionType: 3}],
  }]}
- step: "A consumer that joins, Read group c is allowed"
  3: {results: [{}]}
- step: "A consumer that joins, with Read group c"
  1: {errorCode: TOPIC_AUTHORIZATION_FAILED}
- step: "A consumer that joins, Describe topic missing is allowed"
  3: {results: [{}]}
- step: "A consumer that joins, with Describe topic missing"
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {}}
- step: "A commit, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: missing, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: c, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
    ],
  }]}
- step: "A commit, Read group g is allowed"
  3: {results: [{}]}
- step: "A commit, with Read group g"
  9: {topics: [{name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  10: {topics: [
    {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "A commit, Read topic t is allowed"
  3: {results: [{}]}
- step: "A commit, with Read topic t"
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  10: {topics: [{topicId: $t, partitions: [{}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
- step: "Some committed offsets, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
    ],
  }]}
- step: "Some committed offsets, Describe group g is allowed"
  3: {results: [{}]}
- step: "Some committed offsets, with Describe group g"
  1,7: {topics: [
    {name: t, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: u, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
  8-9: {groups: [
    {
      groupId: g,
      topics: [
        {name: t, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
        {name: u, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
      ],
    },
    {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED},
  ]}
  10: {groups: [
    {
      groupId: g,
      topics: [
        {topicId: $t, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
        {topicId: $u, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
      ],
    },
    {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED},
  ]}
- step: "Some committed offsets, Describe topic t is allowed"
  3: {results: [{}]}
- step: "Some committed offsets, with Describe topic t"
  1,7: {topics: [{name: t, partitions: [{committedOffset: 1}]}, {name: u, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  8-9: {groups: [
    {
      groupId: g,
      topics: [{name: t, partitions: [{committedOffset: 1}]}, {name: u, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]}],
    },
    {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED},
  ]}
  10: {groups: [
    {
      groupId: g,
      topics: [
        {topicId: $t, partitions: [{committedOffset: 1}]}, {topicId: $u, partitions: [{committedOffset: -1, errorCode: TOPIC_AUTHORIZATION_FAILED}]},
      ],
    },
    {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED},
  ]}
- step: "All committed offsets, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "All committed offsets, Describe group g is allowed"
  3: {results: [{}]}
- step: "All committed offsets, with Describe group g"
  7: {}
  9-10: {groups: [{groupId: g}]}
- step: "All committed offsets, Describe topic t is allowed"
  3: {results: [{}]}
- step: "All committed offsets, with Describe topic t"
  7: {topics: [{name: t, partitions: [{committedOffset: 1}]}]}
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 1}]}]}]}
  10: {groups: [{groupId: g, topics: [{topicId: $t, partitions: [{committedOffset: 1}]}]}]}
- step: "A description of groups, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 8, permissionType: 3},
    ],
  }]}
- step: "A description of groups, Describe group g is allowed"
  3: {results: [{}]}
- step: "A description of groups, with Describe group g"
  5: {groups: [{errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h}, {groupId: g, groupState: Empty, authorizedOperations: 256}]}
- step: "A description of consumers, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "A description of consumers, Describe group none is allowed"
  3: {results: [{}]}
- step: "A description of consumers, with Describe group none"
  1: {groups: [{errorCode: GROUP_AUTHORIZATION_FAILED, groupId: h}, {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none}]}
- step: "The list of groups, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: none, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "The list of groups, Describe group g is allowed"
  3: {results: [{}]}
- step: "The list of groups, with Describe group g"
  5: {groups: [{groupId: g, groupState: Empty, groupType: classic}]}
- step: "A deletion of offsets, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "A deletion of offsets, Delete group g is allowed"
  3: {results: [{}]}
- step: "A deletion of offsets, with Delete group g"
  0: {topics: [{name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
- step: "A deletion of offsets, Read topic t is allowed"
  3: {results: [{}]}
- step: "A deletion of offsets, with Read topic t"
  0: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
- step: "A deletion of groups, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 6, permissionType: 3},
    ],
  }]}
- step: "A deletion of groups, Delete group g is allowed"
  3: {results: [{}]}
- step: "A deletion of groups, with Delete group g"
  2: {results: [{groupId: g}, {groupId: h, errorCode: GROUP_AUTHORIZATION_FAILED}]}
- step: "An idempotent producer, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 6, permissionType: 3}],
  }]}
- step: "An idempotent producer, Write topic t is allowed"
  3: {results: [{}]}
- step: "An idempotent producer, with Write topic t"
  5: {producerId: <producer>}
- step: "A transactional producer, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 4, permissionType: 3}],
  }]}
- step: "A transactional producer, Write transaction x is allowed"
  3: {results: [{}]}
- step: "A transactional producer, with Write transaction x"
  5: {producerId: <producer>}
- step: "Partitions for a transaction, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 4, permissionType: 3}],
  }]}
- step: "Partitions for a transaction, Write transaction x is allowed"
  3: {results: [{}]}
- step: "Partitions for a transaction, with Write transaction x"
  3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionErrorCode: TOPIC_AUTHORIZATION_FAILED}]},
    {name: u, resultsByPartition: [{partitionErrorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "Partitions for a transaction, Write topic t is allowed"
  3: {results: [{}]}
- step: "Partitions for a transaction, with Write topic t"
  3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionErrorCode: OPERATION_NOT_ATTEMPTED}]},
    {name: u, resultsByPartition: [{partitionErrorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "Partitions for a transaction, Write topic u is allowed"
  3: {results: [{}]}
- step: "Partitions for a transaction, with Write topic u"
  3: {resultsByTopicV3AndBelow: [
    {name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]},
    {name: u, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]},
  ]}
- step: "Partitions that a leader adds, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
      {errorMessage: null, resourceType: 2, resourceName: u, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
      {errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
    ],
  }]}
- step: "Partitions that a leader adds, ClusterAction cluster is allowed"
  3: {results: [{}]}
- step: "Partitions that a leader adds, with ClusterAction cluster"
  5: {resultsByTransaction: [{transactionalId: x, topicResults: [{name: t, resultsByPartition: [{partitionErrorCode: INVALID_PRODUCER_ID_MAPPING}]}]}]}
- step: "Offsets for a transaction, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 9, permissionType: 3,
    }],
  }]}
- step: "Offsets for a transaction, Write transaction x is allowed"
  3: {results: [{}]}
- step: "Offsets for a transaction, with Write transaction x"
  4: {errorCode: GROUP_AUTHORIZATION_FAILED}
- step: "Offsets for a transaction, Read group g is allowed"
  3: {results: [{}]}
- step: "Offsets for a transaction, with Read group g"
  4: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: "A commit in a transaction, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
    ],
  }]}
- step: "A commit in a transaction, Write transaction x is allowed"
  3: {results: [{}]}
- step: "A commit in a transaction, with Write transaction x"
  3: {topics: [{name: t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: GROUP_AUTHORIZATION_FAILED}]},
  ]}
- step: "A commit in a transaction, Read group g is allowed"
  3: {results: [{}]}
- step: "A commit in a transaction, with Read group g"
  3: {topics: [{name: t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "A commit in a transaction, Read topic t is allowed"
  3: {results: [{}]}
- step: "A commit in a transaction, with Read topic t"
  3: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_ID_MAPPING}]}, {name: u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]}]}
  6: {topics: [
    {topicId: $t, partitions: [{errorCode: INVALID_PRODUCER_ID_MAPPING}]}, {topicId: $u, partitions: [{errorCode: TOPIC_AUTHORIZATION_FAILED}]},
  ]}
- step: "The end of a transaction, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 4, permissionType: 3},
    ],
  }]}
- step: "The end of a transaction, Write transaction x is allowed"
  3: {results: [{}]}
- step: "The end of a transaction, with Write transaction x"
  5: {errorCode: INVALID_PRODUCER_ID_MAPPING}
- step: "A description of transactions, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 4, permissionType: 3}],
  }]}
- step: "A description of transactions, Describe transaction x is allowed"
  3: {results: [{}]}
- step: "A description of transactions, with Describe transaction x"
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_AUTHORIZATION_FAILED, transactionalId: y},
    {transactionalId: x, transactionState: Empty, transactionTimeoutMs: 9000, transactionStartTimeMs: -1, producerId: <producer>},
  ]}
- step: "The list of transactions, with Describe transaction x"
  2: {transactionStates: [{transactionalId: x, producerId: <producer>, transactionState: Empty}]}
- step: "A marker, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{errorMessage: null, resourceType: 5, resourceName: x, principal: "User:app", host: <host>, operation: 8, permissionType: 3}],
  }]}
- step: "A marker, Alter cluster is allowed"
  3: {results: [{}]}
- step: "A marker, with Alter cluster"
  1: {markers: [{producerId: <producer>, topics: [{name: missing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}]}
- step: "Configurations, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 3,
    }],
  }]}
- step: "Configurations, DescribeConfigs topic t is allowed"
  3: {results: [{}]}
- step: "Configurations, with DescribeConfigs topic t"
  4: {results: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u}, {resourceType: 2, resourceName: t},
  ]}
- step: "Configurations, DescribeConfigs group g is allowed"
  3: {results: [{}]}
- step: "Configurations, with DescribeConfigs group g"
  4: {results: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u}, {resourceType: 2, resourceName: t},
    {resourceType: 32, resourceName: g},
  ]}
- step: "Configurations, DescribeConfigs cluster is allowed"
  3: {results: [{}]}
- step: "Configurations, with DescribeConfigs cluster"
  4: {results: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u}, {resourceType: 16, resourceName: m},
    {resourceType: 2, resourceName: t}, {resourceType: 32, resourceName: g}, {resourceType: 4},
  ]}
- step: "New configurations, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 10, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 10, permissionType: 3},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 10, permissionType: 3},
    ],
  }]}
- step: "New configurations, AlterConfigs topic t is allowed"
  3: {results: [{}]}
- step: "New configurations, with AlterConfigs topic t"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t},
  ]}
- step: "New configurations, AlterConfigs group g is allowed"
  3: {results: [{}]}
- step: "New configurations, with AlterConfigs group g"
  2: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "New configurations, AlterConfigs cluster is allowed"
  3: {results: [{}]}
- step: "New configurations, with AlterConfigs cluster"
  2: {responses: [
    {errorCode: INVALID_CONFIG, errorMessage: <text>, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 32, resourceName: g},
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
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4},
    {errorCode: GROUP_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 32, resourceName: g},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t},
  ]}
- step: "Changed configurations, AlterConfigs group g is allowed"
  3: {results: [{}]}
- step: "Changed configurations, with AlterConfigs group g"
  1: {responses: [
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 16, resourceName: m},
    {errorCode: CLUSTER_AUTHORIZATION_FAILED, errorMessage: null, resourceType: 4},
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 2, resourceName: t}, {errorMessage: null, resourceType: 32, resourceName: g},
  ]}
- step: "Changed configurations, AlterConfigs cluster is allowed"
  3: {results: [{}]}
- step: "Changed configurations, with AlterConfigs cluster"
  1: {responses: [
    {errorCode: TOPIC_AUTHORIZATION_FAILED, errorMessage: <text>, resourceType: 2, resourceName: u},
    {errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 2, resourceName: t},
    {errorMessage: null, resourceType: 32, resourceName: g}, {errorMessage: null, resourceType: 4},
  ]}
- step: "The resources with configurations, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
      {errorMessage: null, resourceType: 3, resourceName: g, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 11, permissionType: 3},
    ],
  }]}
- step: "The resources with configurations, DescribeConfigs cluster is allowed"
  3: {results: [{}]}
- step: "The resources with configurations, with DescribeConfigs cluster"
  1: {}
- step: "The quotas, with DescribeConfigs cluster"
  1: {}
- step: "A change of quotas, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 10, permissionType: 3,
    }],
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
- step: "The directories, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [
      {errorMessage: null, resourceType: 2, resourceName: t, principal: "User:bob", host: <host>, operation: 3, permissionType: 3},
      {errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 3},
    ],
  }]}
- step: "The directories, Describe cluster is allowed"
  3: {results: [{}]}
- step: "The directories, with Describe cluster"
  4: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: "A move to another directory, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 8, permissionType: 3,
    }],
  }]}
- step: "A move to another directory, Alter cluster is allowed"
  3: {results: [{}]}
- step: "A move to another directory, with Alter cluster"
  2: {results: [{topicName: t, partitions: [{errorCode: LOG_DIR_NOT_FOUND}]}]}
- step: "The quorum, the earlier ACLs go"
  3: {filterResults: [{
    errorMessage: null,
    matchingAcls: [{
      errorMessage: null, resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: <host>, operation: 7, permissionType: 3,
    }],
  }]}
- step: "The quorum, Describe cluster is allowed"
  3: {results: [{}]}
- step: "The quorum, with Describe cluster"
  2: {topics: [{topicName: other, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: "The SCRAM users, with Describe cluster"
  0: {results: [{user: a, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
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
  1: {errorMessage: null, responses: [{name: t, partitions: [{errorMessage: null}]}]}
- step: "An election, with Alter cluster"
  2: {replicaElectionResults: [{topic: t, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]}]}
- step: "A change of features, with Alter cluster"
  2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: "A new voter, with Alter cluster"
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: "The removal of a voter, with Alter cluster"
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: "The removal of a broker, with Alter cluster"
  0: {errorCode: BROKER_ID_NOT_REGISTERED, errorMessage: <text>}
- step: "The cluster, with Alter cluster"
  2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}], clusterAuthorizedOperations: 384}
