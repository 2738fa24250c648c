# Every API, for a user who may do everything but what it needs. No other permission may stand in for that.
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
- step: Everything is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 5, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 7, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}]}

- step: Write topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 4, permissionType: 2}]}
- step: The denial of Write topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 4, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A write, without Write topic
  Produce 12-13: {acks: 1, timeoutMs: 9000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}, {name: u, topicId: $u, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 0
  on: app
- step: A write in a transaction, without Write topic
  Produce 9: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}, {name: u, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}]}
  at: 0
  on: app
- step: An idempotent producer, without Write topic
  InitProducerId 5: {transactionalId: null, transactionTimeoutMs: 9000}
  at: 0
  on: app
- step: Partitions for a transaction, without Write topic
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: 7777, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: u, partitions: [0]}]}
  at: 0
  on: app

- step: Before Write transaction, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Write transaction is denied
  CreateAcls 3: {creations: [{resourceType: 5, resourceName: "*", principal: "User:app", host: "*", operation: 4, permissionType: 2}]}
- step: The denial of Write transaction is known
  DescribeAcls 3: {resourceTypeFilter: 5, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 4, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A write in a transaction, without Write transaction
  Produce 9: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}, {name: u, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}]}
  at: 0
  on: app
- step: A transactional producer, without Write transaction
  InitProducerId 5: {transactionalId: x, transactionTimeoutMs: 9000}
  at: 0
  on: app
- step: Partitions for a transaction, without Write transaction
  AddPartitionsToTxn 3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: 7777, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: u, partitions: [0]}]}
  at: 0
  on: app
- step: Offsets for a transaction, without Write transaction
  AddOffsetsToTxn 4: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g}
  at: 0
  on: app
- step: A commit in a transaction, without Write transaction
  TxnOffsetCommit 3,6: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: The end of a transaction, without Write transaction
  EndTxn 5: {transactionalId: x, producerId: 7777, producerEpoch: 0, committed: true}
  at: 0
  on: app

- step: Before Read topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Read topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 3, permissionType: 2}]}
- step: The denial of Read topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 3, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A read, without Read topic
  Fetch 12-13: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}, {topic: u, topicId: $u, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}]}
  at: 0
  on: app
- step: Some topics, without Read topic
  Metadata 12: {topics: [{name: t}, {name: u}, {name: missing}], allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true, includeClusterAuthorizedOperations: true}
  at: 0
  on: app
- step: The producers, without Read topic
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}, {name: u, partitionIndexes: [0]}]}
  at: 0
  on: app
- step: A commit, without Read topic
  OffsetCommit 9-10: {groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: A deletion of offsets, without Read topic
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A commit in a transaction, without Read topic
  TxnOffsetCommit 3,6: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app

- step: Before ClusterAction cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: ClusterAction cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 9, permissionType: 2}]}
- step: The denial of ClusterAction cluster is known
  DescribeAcls 3: {resourceTypeFilter: 4, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 9, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A read as a follower, without ClusterAction cluster
  Fetch 12: {replicaId: 2, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}]}
  at: 0
  on: app
- step: Partitions that a leader adds, without ClusterAction cluster
  AddPartitionsToTxn 5: {transactions: [{transactionalId: x, producerId: 7777, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
  at: 0
  on: app

- step: Before Create topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Create topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 5, permissionType: 2}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 5, permissionType: 2}]}
- step: The denial of Create topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 5, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A topic that is created on demand, without Create topic
  Metadata 12: {topics: [{name: wanted}], allowAutoTopicCreation: true}
  at: 0
  on: app
- step: New topics, without Create topic
  CreateTopics 7: {timeoutMs: 9000, topics: [{name: new, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}, {name: t, numPartitions: 1, replicationFactor: 1}]}
  at: 0
  on: app

- step: Before Alter topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Alter topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 7, permissionType: 2}]}
- step: The denial of Alter topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 7, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: More partitions, without Alter topic
  CreatePartitions 3: {timeoutMs: 9000, topics: [{name: new, count: 2, assignments: null}, {name: u, count: 2, assignments: null}]}
  at: 0
  on: app

- step: Before Delete topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Delete topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 6, permissionType: 2}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 6, permissionType: 2}]}
- step: The denial of Delete topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 6, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A deletion of topics, without Delete topic
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  at: 0
  on: app
- step: A deletion of records, without Delete topic
  DeleteRecords 2: {timeoutMs: 9000, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}, {name: u, partitions: [{partitionIndex: 0, offset: 1}]}]}
  at: 0
  on: app

- step: Before Read group, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Read group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 3, permissionType: 2}]}
- step: The denial of Read group is known
  DescribeAcls 3: {resourceTypeFilter: 3, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 3, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A join, without Read group
  JoinGroup 9: {groupId: g, memberId: m, sessionTimeoutMs: 9000, rebalanceTimeoutMs: 9000, protocolType: test, protocols: [{name: p, metadata: m}]}
  at: 0
  on: app
- step: A sync, without Read group
  SyncGroup 5: {groupId: g, memberId: m, generationId: 1, protocolType: test, protocolName: p}
  at: 0
  on: app
- step: A heartbeat, without Read group
  Heartbeat 4: {groupId: g, memberId: m, generationId: 1}
  at: 0
  on: app
- step: A leave, without Read group
  LeaveGroup 5: {groupId: g, memberId: m, members: [{memberId: m}]}
  at: 0
  on: app
- step: A consumer that joins, without Read group
  ConsumerGroupHeartbeat 1: {groupId: c, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 9000, subscribedTopicNames: [missing], topicPartitions: []}
  at: 0
  on: app
- step: A commit, without Read group
  OffsetCommit 9-10: {groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: Offsets for a transaction, without Read group
  AddOffsetsToTxn 4: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g}
  at: 0
  on: app
- step: A commit in a transaction, without Read group
  TxnOffsetCommit 3,6: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app

- step: Before Delete group, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Delete group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 6, permissionType: 2}]}
- step: The denial of Delete group is known
  DescribeAcls 3: {resourceTypeFilter: 3, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 6, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A deletion of offsets, without Delete group
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion of groups, without Delete group
  DeleteGroups 2: {groupsNames: [g, h]}
  at: 0
  on: app

- step: Before Alter cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Alter cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 7, permissionType: 2}]}
- step: The denial of Alter cluster is known
  DescribeAcls 3: {resourceTypeFilter: 4, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 7, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A marker, without Alter cluster
  WriteTxnMarkers 1: {markers: [{producerId: 7777, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: missing, partitionIndexes: [0]}]}]}
  at: 0
  on: app
- step: A new ACL, without Alter cluster
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:bob", host: "*", operation: 3, permissionType: 3}]}
  at: 0
  on: app
- step: A deletion of ACLs, without Alter cluster
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:eve", hostFilter: null, operation: 1, permissionType: 1}]}
  at: 0
  on: app
- step: A move to another directory, without Alter cluster
  AlterReplicaLogDirs 2: {dirs: [{path: /none, topics: [{name: t, partitions: [0]}]}]}
  at: 0
  on: app
- step: A change of SCRAM users, without Alter cluster
  AlterUserScramCredentials 0: {deletions: [{name: b, mechanism: 1}], upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
  at: 0
  on: app
- step: A reassignment, without Alter cluster
  AlterPartitionReassignments 1: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  at: 0
  on: app
- step: An election, without Alter cluster
  ElectLeaders 2: {topicPartitions: [{topic: t, partitions: [0]}]}
  at: 0
  on: app
- step: A change of features, without Alter cluster
  UpdateFeatures 2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
  at: 0
  on: app
- step: A new voter, without Alter cluster
  AddRaftVoter 0: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
  at: 0
  on: app
- step: The removal of a voter, without Alter cluster
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  at: 0
  on: app
- step: The removal of a broker, without Alter cluster
  UnregisterBroker 0: {brokerId: 7}
  at: 0
  on: app
- step: The cluster, without Alter cluster
  DescribeCluster 2: {includeClusterAuthorizedOperations: true}
  at: 0
  on: app

- step: Before DescribeConfigs topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: DescribeConfigs topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 10, permissionType: 2}]}
- step: The denial of DescribeConfigs topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 10, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: Configurations, without DescribeConfigs topic
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app

- step: Before DescribeConfigs group, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: DescribeConfigs group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 10, permissionType: 2}]}
- step: The denial of DescribeConfigs group is known
  DescribeAcls 3: {resourceTypeFilter: 3, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 10, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: Configurations, without DescribeConfigs group
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app

- step: Before DescribeConfigs cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: DescribeConfigs cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 10, permissionType: 2}]}
- step: The denial of DescribeConfigs cluster is known
  DescribeAcls 3: {resourceTypeFilter: 4, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 10, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: Configurations, without DescribeConfigs cluster
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app
- step: The resources with configurations, without DescribeConfigs cluster
  ListConfigResources 1: {resourceTypes: [16]}
  at: 0
  on: app
- step: The quotas, without DescribeConfigs cluster
  DescribeClientQuotas 1: {components: []}
  at: 0
  on: app

- step: Before AlterConfigs topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: AlterConfigs topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 11, permissionType: 2}]}
- step: The denial of AlterConfigs topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 11, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: New configurations, without AlterConfigs topic
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  at: 0
  on: app
- step: Changed configurations, without AlterConfigs topic
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  at: 0
  on: app

- step: Before AlterConfigs group, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: AlterConfigs group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 11, permissionType: 2}]}
- step: The denial of AlterConfigs group is known
  DescribeAcls 3: {resourceTypeFilter: 3, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 11, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: New configurations, without AlterConfigs group
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  at: 0
  on: app
- step: Changed configurations, without AlterConfigs group
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  at: 0
  on: app

- step: Before AlterConfigs cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: AlterConfigs cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 11, permissionType: 2}]}
- step: The denial of AlterConfigs cluster is known
  DescribeAcls 3: {resourceTypeFilter: 4, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 11, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: New configurations, without AlterConfigs cluster
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: Changed configurations, without AlterConfigs cluster
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: A change of quotas, without AlterConfigs cluster
  AlterClientQuotas 1: {validateOnly: true, entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, remove: true}]}]}
  at: 0
  on: app
