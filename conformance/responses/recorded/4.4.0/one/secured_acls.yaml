# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}, {name: ta, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: app logs in
  2: {}
- step: All on a prefix
  3: {results: [{}]}
- step: It covers two topics
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
    ],
  }
- step: A denial of one operation
  3: {results: [{}]}
- step: "The denial wins, and does not deny Describe"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3568},
    ],
  }
- step: "AlterConfigs and Write on all topics, for all users"
  3: {results: [{}, {}]}
- step: They imply their descriptions
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3568},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3344},
    ],
  }
- step: Something for another host
  3: {results: [{}]}
- step: It does not apply
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3568},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3344},
    ],
  }
- step: A denial of Describe
  3: {results: [{}]}
- step: It beats what is implied
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: u},
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3568},
    ],
  }
- step: "The same ACL again, twice"
  1-3: {results: [{}, {}]}
- step: None
  3: {}
- step: A cluster of another name
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {}]}
- step: An empty name
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {}]}
- step: A principal without a type
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {}]}
- step: A principal of another type
  3: {results: [{}, {}]}
- step: An operation that does not apply
  3: {results: [{}, {}]}
- step: A star as a prefix
  3: {results: [{}, {}]}
- step: An empty host
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {}]}
- step: Any operation
  3: {results: [{errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}, {errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}]}
- step: Any resource
  3: {results: [{errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}, {errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}]}
- step: Any permission
  3: {results: [{errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}, {errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}]}
- step: A pattern for filters
  3: {results: [{errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}, {errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}]}
- step: An unknown operation
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {}]}
- step: All of them
  1-3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]},
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {
      resourceType: 2, resourceName: u,
      acls: [
        {principal: "User:*", host: <host>, operation: 8, permissionType: 2}, {principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      ],
    },
    {resourceType: 3, resourceName: "*", patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {
      resourceType: 3, resourceName: g,
      acls: [
        {principal: "Team:a", host: <host>, operation: 3, permissionType: 3}, {principal: "User:app", host: <host>, operation: 12, permissionType: 3},
      ],
    },
    {resourceType: 5, resourceName: x, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
    {resourceType: 5, resourceName: y, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
  ]}
- step: Those of topics
  3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]},
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {
      resourceType: 2, resourceName: u,
      acls: [
        {principal: "User:*", host: <host>, operation: 8, permissionType: 2}, {principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      ],
    },
  ]}
- step: Those with a name
  3: {resources: [{resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]}]}
- step: Those that match a name
  3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]},
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
  ]}
- step: Literal ones
  3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {
      resourceType: 2, resourceName: u,
      acls: [
        {principal: "User:*", host: <host>, operation: 8, permissionType: 2}, {principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      ],
    },
  ]}
- step: Those of a principal
  3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: u, acls: [{principal: "User:*", host: <host>, operation: 8, permissionType: 2}]},
  ]}
- step: Those of a host
  3: {resources: [{resourceType: 2, resourceName: u, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]}]}
- step: Those of an operation
  3: {resources: [
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {resourceType: 2, resourceName: u, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: "*", patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {resourceType: 3, resourceName: g, acls: [{principal: "Team:a", host: <host>, operation: 3, permissionType: 3}]},
  ]}
- step: Denials
  3: {resources: [
    {resourceType: 2, resourceName: ta, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 2}]},
    {resourceType: 2, resourceName: u, acls: [{principal: "User:*", host: <host>, operation: 8, permissionType: 2}]},
  ]}
- step: An empty name finds none
  3: {}
- step: An unknown type in a filter
  3: closed
- step: Two filters that overlap
  3: {filterResults: [
    {
      errorMessage: null,
      matchingAcls: [
        {errorMessage: null, resourceType: 2, resourceName: ta, principal: "User:app", host: <host>, operation: 3, permissionType: 2},
        {errorMessage: null, resourceType: 2, resourceName: u, principal: "User:*", host: <host>, operation: 8, permissionType: 2},
      ],
    },
    {
      errorMessage: null,
      matchingAcls: [
        {errorMessage: null, resourceType: 2, resourceName: u, principal: "User:*", host: <host>, operation: 8, permissionType: 2},
        {errorMessage: null, resourceType: 2, resourceName: u, principal: "User:app", host: <host>, operation: 3, permissionType: 3},
      ],
    },
  ]}
- step: A filter that finds nothing
  1-3: {filterResults: [{errorMessage: null}]}
- step: No filter
  3: {}
- step: The rest
  3: {resources: [
    {
      resourceType: 2, resourceName: "*",
      acls: [
        {principal: "User:*", host: <host>, operation: 11, permissionType: 3}, {principal: "User:*", host: <host>, operation: 4, permissionType: 3},
      ],
    },
    {resourceType: 2, resourceName: t, patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 2, permissionType: 3}]},
    {resourceType: 3, resourceName: "*", patternType: 4, acls: [{principal: "User:app", host: <host>, operation: 3, permissionType: 3}]},
    {
      resourceType: 3, resourceName: g,
      acls: [
        {principal: "Team:a", host: <host>, operation: 3, permissionType: 3}, {principal: "User:app", host: <host>, operation: 12, permissionType: 3},
      ],
    },
    {resourceType: 5, resourceName: x, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
    {resourceType: 5, resourceName: y, acls: [{principal: "User:app", host: <host>, operation: 4, permissionType: 3}]},
  ]}
- step: The denials are gone
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: ta, topicId: $ta, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3576},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}], topicAuthorizedOperations: 3344},
    ],
  }
