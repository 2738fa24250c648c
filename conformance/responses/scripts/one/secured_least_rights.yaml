# Every API, for a user who gets the least ACLs for it one by one. Other topics and groups stay forbidden.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0, topics.name=u.partitions.0.errorCode: 0}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}
- step: The coordinator of transactions is found
  FindCoordinator 4: {keyType: 1, coordinatorKeys: [x]}
- step: It has loaded its partitions
  ListTransactions 0: {}
- step: A group has offsets
  OffsetCommit 9: {groupId: h, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: app

- step: A write, Write topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A write, with Write topic t
  Produce 12-13: {acks: 1, timeoutMs: 9000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}, {name: u, topicId: $u, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 0
  on: app
- step: A write in a transaction, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A write in a transaction, Write transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A write in a transaction, with Write transaction x
  Produce 9: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}, {name: u, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}]}
  at: 0
  on: app
- step: A write in a transaction, Write topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A write in a transaction, with Write topic t
  Produce 9: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}, {name: u, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}]}
  at: 0
  on: app
- step: A read, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A read, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A read, with Read topic t
  Fetch 12-13: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}, {topic: u, topicId: $u, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}]}
  at: 0
  on: app
- step: A read as a follower, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A read as a follower, ClusterAction cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 9, permissionType: 3}]}
- step: A read as a follower, with ClusterAction cluster
  Fetch 12: {replicaId: 2, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}]}
  at: 0
  on: app
- step: The first offsets, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The first offsets, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The first offsets, with Describe topic t
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: missing, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
  at: 0
  on: app
- step: Some topics, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Some topics, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: Some topics, with Read topic t
  Metadata 12: {topics: [{name: t}, {name: u}, {name: missing}], allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true, includeClusterAuthorizedOperations: true}
  at: 0
  on: app
- step: Topics by id, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Topics by id, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: Topics by id, with Describe topic t
  Metadata 12: {topics: [{name: null, topicId: $t}, {name: null, topicId: $u}]}
  at: 0
  on: app
- step: All topics, with Describe topic t
  Metadata 12: {topics: null}
  at: 0
  on: app
- step: A topic that is created on demand, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A topic that is created on demand, Describe topic wanted is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "wanted", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A topic that is created on demand, with Describe topic wanted
  Metadata 12: {topics: [{name: wanted}], allowAutoTopicCreation: true}
  at: 0
  on: app
- step: A topic that is created on demand, Create topic wanted is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "wanted", principal: "User:app", host: "*", operation: 5, permissionType: 3}]}
- step: A topic that is created on demand, with Create topic wanted
  Metadata 12: {topics: [{name: wanted}], allowAutoTopicCreation: true}
  at: 0
  on: app
- step: The partitions of some topics, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The partitions of some topics, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The partitions of some topics, with Describe topic t
  DescribeTopicPartitions 0: {topics: [{name: t}, {name: u}, {name: missing}]}
  at: 0
  on: app
- step: The end of an epoch, with Describe topic t
  OffsetForLeaderEpoch 4: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}, {topic: u, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 0
  on: app
- step: New topics, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: New topics, Create topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 5, permissionType: 3}]}
- step: New topics, with Create topic new
  CreateTopics 7: {timeoutMs: 9000, topics: [{name: new, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}, {name: t, numPartitions: 1, replicationFactor: 1}]}
  at: 0
  on: app
- step: More partitions, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: More partitions, Alter topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: More partitions, with Alter topic new
  CreatePartitions 3: {timeoutMs: 9000, topics: [{name: new, count: 2, assignments: null}, {name: u, count: 2, assignments: null}]}
  at: 0
  on: app
- step: A deletion of topics, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion of topics, Describe topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A deletion of topics, with Describe topic new
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  at: 0
  on: app
- step: A deletion of topics, Delete topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 6, permissionType: 3}]}
- step: A deletion of topics, with Delete topic new
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  at: 0
  on: app
- step: A deletion by id, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion by id, Describe topic u is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "u", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A deletion by id, with Describe topic u
  DeleteTopics 6: {timeoutMs: 9000, topics: [{name: null, topicId: $u}, {name: null, topicId: AAAAAAAAAAAAAAAAAAAABQ}]}
  at: 0
  on: app
- step: A deletion of records, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion of records, Delete topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 6, permissionType: 3}]}
- step: A deletion of records, with Delete topic t
  DeleteRecords 2: {timeoutMs: 9000, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}, {name: u, partitions: [{partitionIndex: 0, offset: 1}]}]}
  at: 0
  on: app
- step: The producers, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The producers, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: The producers, with Read topic t
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}, {name: u, partitionIndexes: [0]}]}
  at: 0
  on: app
- step: The coordinator of groups, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The coordinator of groups, Describe group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The coordinator of groups, with Describe group g
  FindCoordinator 3-4: {key: g, coordinatorKeys: [g, h]}
  at: 0
  on: app
- step: The coordinator of transactions, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The coordinator of transactions, Describe transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The coordinator of transactions, with Describe transaction x
  FindCoordinator 3-4: {keyType: 1, key: x, coordinatorKeys: [x, y]}
  at: 0
  on: app
- step: A join, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A join, Read group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A join, with Read group g
  JoinGroup 9: {groupId: g, memberId: m, sessionTimeoutMs: 9000, rebalanceTimeoutMs: 9000, protocolType: test, protocols: [{name: p, metadata: m}]}
  at: 0
  on: app
- step: A sync, with Read group g
  SyncGroup 5: {groupId: g, memberId: m, generationId: 1, protocolType: test, protocolName: p}
  at: 0
  on: app
- step: A heartbeat, with Read group g
  Heartbeat 4: {groupId: g, memberId: m, generationId: 1}
  at: 0
  on: app
- step: A leave, with Read group g
  LeaveGroup 5: {groupId: g, memberId: m, members: [{memberId: m}]}
  at: 0
  on: app
- step: A consumer that joins, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A consumer that joins, Read group c is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "c", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A consumer that joins, with Read group c
  ConsumerGroupHeartbeat 1: {groupId: c, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 9000, subscribedTopicNames: [missing], topicPartitions: []}
  at: 0
  on: app
- step: A consumer that joins, Describe topic missing is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "missing", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A consumer that joins, with Describe topic missing
  ConsumerGroupHeartbeat 1: {groupId: c, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 9000, subscribedTopicNames: [missing], topicPartitions: []}
  at: 0
  on: app
- step: A commit, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A commit, Read group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A commit, with Read group g
  OffsetCommit 9-10: {groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: A commit, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A commit, with Read topic t
  OffsetCommit 9-10: {groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: Some committed offsets, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Some committed offsets, Describe group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: Some committed offsets, with Describe group g
  OffsetFetch 1,7-10: {groupId: g, topics: [{name: t, partitionIndexes: [0]}, {name: u, partitionIndexes: [0]}], groups: [{groupId: g, topics: [{name: t, topicId: $t, partitionIndexes: [0]}, {name: u, topicId: $u, partitionIndexes: [0]}]}, {groupId: h, topics: [{name: t, topicId: $t, partitionIndexes: [0]}, {name: u, topicId: $u, partitionIndexes: [0]}]}]}
  at: 0
  on: app
- step: Some committed offsets, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: Some committed offsets, with Describe topic t
  OffsetFetch 1,7-10: {groupId: g, topics: [{name: t, partitionIndexes: [0]}, {name: u, partitionIndexes: [0]}], groups: [{groupId: g, topics: [{name: t, topicId: $t, partitionIndexes: [0]}, {name: u, topicId: $u, partitionIndexes: [0]}]}, {groupId: h, topics: [{name: t, topicId: $t, partitionIndexes: [0]}, {name: u, topicId: $u, partitionIndexes: [0]}]}]}
  at: 0
  on: app
- step: All committed offsets, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: All committed offsets, Describe group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: All committed offsets, with Describe group g
  OffsetFetch 7,9-10: {groupId: g, topics: null, groups: [{groupId: g, topics: null}]}
  at: 0
  on: app
- step: All committed offsets, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: All committed offsets, with Describe topic t
  OffsetFetch 7,9-10: {groupId: g, topics: null, groups: [{groupId: g, topics: null}]}
  at: 0
  on: app
- step: A description of groups, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A description of groups, Describe group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A description of groups, with Describe group g
  DescribeGroups 5: {groups: [g, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: A description of consumers, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A description of consumers, Describe group none is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "none", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A description of consumers, with Describe group none
  ConsumerGroupDescribe 1: {groupIds: [none, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: The list of groups, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The list of groups, Describe group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The list of groups, with Describe group g
  ListGroups 5: {}
  at: 0
  on: app
- step: A deletion of offsets, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion of offsets, Delete group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 6, permissionType: 3}]}
- step: A deletion of offsets, with Delete group g
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion of offsets, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A deletion of offsets, with Read topic t
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion of groups, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion of groups, Delete group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 6, permissionType: 3}]}
- step: A deletion of groups, with Delete group g
  DeleteGroups 2: {groupsNames: [g, h]}
  at: 0
  on: app
- step: An idempotent producer, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: An idempotent producer, Write topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: An idempotent producer, with Write topic t
  InitProducerId 5: {transactionalId: null, transactionTimeoutMs: 9000}
  at: 0
  on: app
- step: A transactional producer, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A transactional producer, Write transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A transactional producer, with Write transaction x
  InitProducerId 5: {transactionalId: x, transactionTimeoutMs: 9000}
  at: 0
  on: app
- step: Partitions for a transaction, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Partitions for a transaction, Write transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: Partitions for a transaction, with Write transaction x
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: 7777, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: u, partitions: [0]}]}
  at: 0
  on: app
- step: Partitions for a transaction, Write topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: Partitions for a transaction, with Write topic t
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: 7777, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: u, partitions: [0]}]}
  at: 0
  on: app
- step: Partitions for a transaction, Write topic u is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "u", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: Partitions for a transaction, with Write topic u
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: 7777, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: u, partitions: [0]}]}
  at: 0
  on: app
- step: Partitions that a leader adds, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Partitions that a leader adds, ClusterAction cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 9, permissionType: 3}]}
- step: Partitions that a leader adds, with ClusterAction cluster
  AddPartitionsToTxn 5: {transactions: [{transactionalId: x, producerId: 7777, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
  at: 0
  on: app
- step: Offsets for a transaction, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Offsets for a transaction, Write transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: Offsets for a transaction, with Write transaction x
  AddOffsetsToTxn 4: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g}
  at: 0
  on: app
- step: Offsets for a transaction, Read group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: Offsets for a transaction, with Read group g
  AddOffsetsToTxn 4: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g}
  at: 0
  on: app
- step: A commit in a transaction, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A commit in a transaction, Write transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: A commit in a transaction, with Write transaction x
  TxnOffsetCommit 3,6: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: A commit in a transaction, Read group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A commit in a transaction, with Read group g
  TxnOffsetCommit 3,6: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: A commit in a transaction, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A commit in a transaction, with Read topic t
  TxnOffsetCommit 3,6: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: The end of a transaction, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The end of a transaction, Write transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 4, permissionType: 3}]}
- step: The end of a transaction, with Write transaction x
  EndTxn 5: {transactionalId: x, producerId: 7777, producerEpoch: 0, committed: true}
  at: 0
  on: app
- step: A description of transactions, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A description of transactions, Describe transaction x is allowed
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "x", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A description of transactions, with Describe transaction x
  DescribeTransactions 0: {transactionalIds: [x, y]}
  at: 0
  on: app
- step: The list of transactions, with Describe transaction x
  ListTransactions 2: {}
  at: 0
  on: app
- step: A marker, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A marker, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A marker, with Alter cluster
  WriteTxnMarkers 1: {markers: [{producerId: 7777, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: missing, partitionIndexes: [0]}]}]}
  at: 0
  on: app
- step: Configurations, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Configurations, DescribeConfigs topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 10, permissionType: 3}]}
- step: Configurations, with DescribeConfigs topic t
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app
- step: Configurations, DescribeConfigs group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 10, permissionType: 3}]}
- step: Configurations, with DescribeConfigs group g
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app
- step: Configurations, DescribeConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 10, permissionType: 3}]}
- step: Configurations, with DescribeConfigs cluster
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app
- step: New configurations, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: New configurations, AlterConfigs topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: New configurations, with AlterConfigs topic t
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: New configurations, AlterConfigs group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: New configurations, with AlterConfigs group g
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: New configurations, AlterConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: New configurations, with AlterConfigs cluster
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  at: 0
  on: app
- step: Changed configurations, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Changed configurations, AlterConfigs topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: Changed configurations, with AlterConfigs topic t
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: Changed configurations, AlterConfigs group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: Changed configurations, with AlterConfigs group g
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: Changed configurations, AlterConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: Changed configurations, with AlterConfigs cluster
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  at: 0
  on: app
- step: The resources with configurations, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The resources with configurations, DescribeConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 10, permissionType: 3}]}
- step: The resources with configurations, with DescribeConfigs cluster
  ListConfigResources 1: {resourceTypes: [16]}
  at: 0
  on: app
- step: The quotas, with DescribeConfigs cluster
  DescribeClientQuotas 1: {components: []}
  at: 0
  on: app
- step: A change of quotas, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A change of quotas, AlterConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: A change of quotas, with AlterConfigs cluster
  AlterClientQuotas 1: {validateOnly: true, entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, remove: true}]}]}
  at: 0
  on: app
- step: The ACLs, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The ACLs, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The ACLs, with Describe cluster
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  at: 0
  on: app
- step: A new ACL, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A new ACL, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A new ACL, with Alter cluster
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:bob", host: "*", operation: 3, permissionType: 3}]}
  at: 0
  on: app
- step: A deletion of ACLs, with Alter cluster
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:eve", hostFilter: null, operation: 1, permissionType: 1}]}
  at: 0
  on: app
- step: The directories, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The directories, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The directories, with Describe cluster
  DescribeLogDirs 4: {topics: []}
  at: 0
  on: app
- step: A move to another directory, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A move to another directory, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A move to another directory, with Alter cluster
  AlterReplicaLogDirs 2: {dirs: [{path: /none, topics: [{name: t, partitions: [0]}]}]}
  at: 0
  on: app
- step: The quorum, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The quorum, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The quorum, with Describe cluster
  DescribeQuorum 2: {topics: [{topicName: other, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: The SCRAM users, with Describe cluster
  DescribeUserScramCredentials 0: {users: [{name: a}]}
  at: 0
  on: app
- step: A change of SCRAM users, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A change of SCRAM users, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A change of SCRAM users, with Alter cluster
  AlterUserScramCredentials 0: {deletions: [{name: b, mechanism: 1}], upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
  at: 0
  on: app
- step: The reassignments, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The reassignments, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The reassignments, with Describe cluster
  ListPartitionReassignments 0: {topics: null}
  at: 0
  on: app
- step: A reassignment, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A reassignment, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A reassignment, with Alter cluster
  AlterPartitionReassignments 1: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  at: 0
  on: app
- step: An election, with Alter cluster
  ElectLeaders 2: {topicPartitions: [{topic: t, partitions: [0]}]}
  at: 0
  on: app
- step: A change of features, with Alter cluster
  UpdateFeatures 2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
  at: 0
  on: app
- step: A new voter, with Alter cluster
  AddRaftVoter 0: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
  at: 0
  on: app
- step: The removal of a voter, with Alter cluster
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  at: 0
  on: app
- step: The removal of a broker, with Alter cluster
  UnregisterBroker 0: {brokerId: 7}
  at: 0
  on: app
- step: The cluster, with Alter cluster
  DescribeCluster 2: {includeClusterAuthorizedOperations: true}
  at: 0
  on: app
