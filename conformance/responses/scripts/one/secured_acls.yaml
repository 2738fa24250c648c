# ACLs: which can be stored, how filters find them, and what they decide.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: ta, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}]}
  keep: {t: topics.name=t.topicId, ta: topics.name=ta.topicId, u: topics.name=u.topicId}
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: app
- step: All on a prefix
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", resourcePatternType: 4, principal: "User:app", host: "*", operation: 2, permissionType: 3}]}
- step: It covers two topics
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}], includeTopicAuthorizedOperations: true}
  at: 0
  on: app
- step: A denial of one operation
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "ta", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 2}]}
- step: The denial wins, and does not deny Describe
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}], includeTopicAuthorizedOperations: true}
  at: 0
  on: app
- step: AlterConfigs and Write on all topics, for all users
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", resourcePatternType: 3, principal: "User:*", host: "*", operation: 11, permissionType: 3}, {resourceType: 2, resourceName: "*", resourcePatternType: 3, principal: "User:*", host: "*", operation: 4, permissionType: 3}]}
- step: They imply their descriptions
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}], includeTopicAuthorizedOperations: true}
  at: 0
  on: app
- step: Something for another host
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "u", resourcePatternType: 3, principal: "User:app", host: "192.0.2.1", operation: 3, permissionType: 3}]}
- step: It does not apply
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}], includeTopicAuthorizedOperations: true}
  at: 0
  on: app
- step: A denial of Describe
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "u", resourcePatternType: 3, principal: "User:*", host: "*", operation: 8, permissionType: 2}]}
- step: It beats what is implied
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}], includeTopicAuthorizedOperations: true}
  at: 0
  on: app
- step: The same ACL again, twice
  CreateAcls all: {creations: [{resourceType: 2, resourceName: "ta", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 2}, {resourceType: 2, resourceName: "ta", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 2}]}
- step: None
  CreateAcls 3: {creations: []}
- step: A cluster of another name
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "c", resourcePatternType: 3, principal: "User:app", host: "*", operation: 7, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: An empty name
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A principal without a type
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", resourcePatternType: 3, principal: "a", host: "*", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A principal of another type
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", resourcePatternType: 3, principal: "Team:a", host: "*", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: An operation that does not apply
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", resourcePatternType: 3, principal: "User:app", host: "*", operation: 12, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A star as a prefix
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", resourcePatternType: 4, principal: "User:app", host: "*", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: An empty host
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", resourcePatternType: 3, principal: "User:app", host: "", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "x", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: Any operation
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", resourcePatternType: 3, principal: "User:app", host: "*", operation: 1, permissionType: 3}, {resourceType: 5, resourceName: "y", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
  on: c0
- step: Any resource
  CreateAcls 3: {creations: [{resourceType: 1, resourceName: "t", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "y", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
  on: c1
- step: Any permission
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", resourcePatternType: 3, principal: "User:app", host: "*", operation: 3, permissionType: 1}, {resourceType: 5, resourceName: "y", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
  on: c2
- step: A pattern for filters
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", resourcePatternType: 2, principal: "User:app", host: "*", operation: 3, permissionType: 3}, {resourceType: 5, resourceName: "y", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
  on: c3
- step: An unknown operation
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", resourcePatternType: 3, principal: "User:app", host: "*", operation: 50, permissionType: 3}, {resourceType: 5, resourceName: "y", resourcePatternType: 3, principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
  on: c4
- step: All of them
  DescribeAcls all: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Those of topics
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Those with a name
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: t, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Those that match a name
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: ta, patternTypeFilter: 2, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Literal ones
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 3, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: Those of a principal
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:*", hostFilter: null, operation: 1, permissionType: 1}
- step: Those of a host
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: "192.0.2.1", operation: 1, permissionType: 1}
- step: Those of an operation
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 3, permissionType: 1}
- step: Denials
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}
- step: An empty name finds none
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: "", patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: An unknown type in a filter
  DescribeAcls 3: {resourceTypeFilter: 0, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  on: d
- step: Two filters that overlap
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}, {resourceTypeFilter: 1, resourceNameFilter: u, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A filter that finds nothing
  DeleteAcls all: {filters: [{resourceTypeFilter: 1, resourceNameFilter: none, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: No filter
  DeleteAcls 3: {filters: []}
- step: The rest
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
- step: The denials are gone
  Metadata 12: {topics: [{name: t}, {name: ta}, {name: u}], includeTopicAuthorizedOperations: true}
  at: 0
  on: app
