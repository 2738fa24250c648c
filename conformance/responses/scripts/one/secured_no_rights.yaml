# Every API, for a user without any ACL.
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

- step: A write
  Produce 3-13: {acks: 1, timeoutMs: 9000, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a]}}]}, {name: u, topicId: $u, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 0
  on: app
- step: A write in a transaction
  Produce 3,12: {transactionalId: x, acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}, {name: u, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [7777, 0, 0]}}]}]}
  at: 0
  on: app
- step: A read
  Fetch 4,7,12,13,18: {topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}, {topic: u, topicId: $u, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}]}
  at: 0
  on: app
- step: A read as a follower
  Fetch 4,12,13: {replicaId: 2, topics: [{topic: t, topicId: $t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10}]}]}
  at: 0
  on: app
- step: The first offsets
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: missing, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
  at: 0
  on: app
- step: Some topics
  Metadata 0-13: {topics: [{name: t}, {name: u}, {name: missing}], allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true, includeClusterAuthorizedOperations: true}
  at: 0
  on: app
- step: Topics by id
  Metadata 12-13: {topics: [{name: null, topicId: $t}, {name: null, topicId: $u}]}
  at: 0
  on: app
- step: All topics
  Metadata 1,12: {topics: null}
  at: 0
  on: app
- step: A topic that is created on demand
  Metadata 4,12: {topics: [{name: wanted}], allowAutoTopicCreation: true}
  at: 0
  on: app
- step: The partitions of some topics
  DescribeTopicPartitions 0: {topics: [{name: t}, {name: u}, {name: missing}]}
  at: 0
  on: app
- step: The end of an epoch
  OffsetForLeaderEpoch 2-4: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}, {topic: u, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 0
  on: app
- step: New topics
  CreateTopics 2-7: {timeoutMs: 9000, topics: [{name: new, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}, {name: t, numPartitions: 1, replicationFactor: 1}]}
  at: 0
  on: app
- step: More partitions
  CreatePartitions 0-3: {timeoutMs: 9000, topics: [{name: new, count: 2, assignments: null}, {name: u, count: 2, assignments: null}]}
  at: 0
  on: app
- step: A deletion of topics
  DeleteTopics 1-6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  at: 0
  on: app
- step: A deletion by id
  DeleteTopics 6: {timeoutMs: 9000, topics: [{name: null, topicId: $u}, {name: null, topicId: AAAAAAAAAAAAAAAAAAAABQ}]}
  at: 0
  on: app
- step: A deletion of records
  DeleteRecords 0-2: {timeoutMs: 9000, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}, {name: u, partitions: [{partitionIndex: 0, offset: 1}]}]}
  at: 0
  on: app
- step: The producers
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}, {name: u, partitionIndexes: [0]}]}
  at: 0
  on: app
- step: The coordinator of groups
  FindCoordinator 0-6: {key: g, coordinatorKeys: [g, h]}
  at: 0
  on: app
- step: The coordinator of transactions
  FindCoordinator 1,4: {keyType: 1, key: x, coordinatorKeys: [x, y]}
  at: 0
  on: app
- step: A join
  JoinGroup 0-9: {groupId: g, memberId: m, sessionTimeoutMs: 9000, rebalanceTimeoutMs: 9000, protocolType: test, protocols: [{name: p, metadata: m}]}
  at: 0
  on: app
- step: A sync
  SyncGroup 0-5: {groupId: g, memberId: m, generationId: 1, protocolType: test, protocolName: p}
  at: 0
  on: app
- step: A heartbeat
  Heartbeat 0-4: {groupId: g, memberId: m, generationId: 1}
  at: 0
  on: app
- step: A leave
  LeaveGroup 0-5: {groupId: g, memberId: m, members: [{memberId: m}]}
  at: 0
  on: app
- step: A consumer that joins
  ConsumerGroupHeartbeat 0-1: {groupId: c, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 9000, subscribedTopicNames: [missing], topicPartitions: []}
  at: 0
  on: app
- step: A commit
  OffsetCommit 2-10: {groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: Some committed offsets
  OffsetFetch 1-10: {groupId: g, topics: [{name: t, partitionIndexes: [0]}, {name: u, partitionIndexes: [0]}], groups: [{groupId: g, topics: [{name: t, topicId: $t, partitionIndexes: [0]}, {name: u, topicId: $u, partitionIndexes: [0]}]}, {groupId: h, topics: [{name: t, topicId: $t, partitionIndexes: [0]}, {name: u, topicId: $u, partitionIndexes: [0]}]}]}
  at: 0
  on: app
- step: All committed offsets
  OffsetFetch 2,9-10: {groupId: g, topics: null, groups: [{groupId: g, topics: null}]}
  at: 0
  on: app
- step: A description of groups
  DescribeGroups 0-6: {groups: [g, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: A description of consumers
  ConsumerGroupDescribe 0-1: {groupIds: [none, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: The list of groups
  ListGroups 0,5: {}
  at: 0
  on: app
- step: A deletion of offsets
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion of groups
  DeleteGroups all: {groupsNames: [g, h]}
  at: 0
  on: app
- step: An idempotent producer
  InitProducerId 0-5: {transactionalId: null, transactionTimeoutMs: 9000}
  at: 0
  on: app
- step: A transactional producer
  InitProducerId 0-5: {transactionalId: x, transactionTimeoutMs: 9000}
  at: 0
  on: app
- step: Partitions for a transaction
  AddPartitionsToTxn 0-3: {v3AndBelowTransactionalId: x, v3AndBelowProducerId: 7777, v3AndBelowProducerEpoch: 0, v3AndBelowTopics: [{name: t, partitions: [0]}, {name: u, partitions: [0]}]}
  at: 0
  on: app
- step: Partitions that a leader adds
  AddPartitionsToTxn 4-5: {transactions: [{transactionalId: x, producerId: 7777, producerEpoch: 0, topics: [{name: t, partitions: [0]}]}]}
  at: 0
  on: app
- step: Offsets for a transaction
  AddOffsetsToTxn 0-4: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g}
  at: 0
  on: app
- step: A commit in a transaction
  TxnOffsetCommit all: {transactionalId: x, producerId: 7777, producerEpoch: 0, groupId: g, topics: [{name: t, topicId: $t, partitions: [{partitionIndex: 0, committedOffset: 1}]}, {name: u, topicId: $u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
  at: 0
  on: app
- step: The end of a transaction
  EndTxn 0-5: {transactionalId: x, producerId: 7777, producerEpoch: 0, committed: true}
  at: 0
  on: app
- step: A description of transactions
  DescribeTransactions 0: {transactionalIds: [x, y]}
  at: 0
  on: app
- step: The list of transactions
  ListTransactions 0-2: {}
  at: 0
  on: app
- step: A marker
  WriteTxnMarkers all: {markers: [{producerId: 7777, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics: [{name: missing, partitionIndexes: [0]}]}]}
  at: 0
  on: app
- step: Configurations
  DescribeConfigs 1-4: {resources: [{resourceType: 2, resourceName: "t", configurationKeys: [none]}, {resourceType: 2, resourceName: "u", configurationKeys: [none]}, {resourceType: 32, resourceName: "g", configurationKeys: [none]}, {resourceType: 4, resourceName: "", configurationKeys: [none]}, {resourceType: 16, resourceName: "m", configurationKeys: [none]}]}
  at: 0
  on: app
- step: New configurations
  AlterConfigs 0-2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: Changed configurations
  IncrementalAlterConfigs 0-1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  deviation: security.broker-authorizes
  at: 0
  on: app
- step: The resources with configurations
  ListConfigResources 0-1: {resourceTypes: [16]}
  at: 0
  on: app
- step: The quotas
  DescribeClientQuotas 0-1: {components: []}
  at: 0
  on: app
- step: A change of quotas
  AlterClientQuotas 0-1: {validateOnly: true, entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, remove: true}]}]}
  at: 0
  on: app
- step: The ACLs
  DescribeAcls 1-3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  at: 0
  on: app
- step: A new ACL
  CreateAcls 1-3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:bob", host: "*", operation: 3, permissionType: 3}]}
  at: 0
  on: app
- step: A deletion of ACLs
  DeleteAcls 1-3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:eve", hostFilter: null, operation: 1, permissionType: 1}]}
  at: 0
  on: app
- step: The directories
  DescribeLogDirs all: {topics: []}
  at: 0
  on: app
- step: A move to another directory
  AlterReplicaLogDirs 1-2: {dirs: [{path: /none, topics: [{name: t, partitions: [0]}]}]}
  at: 0
  on: app
- step: The quorum
  DescribeQuorum 0-2: {topics: [{topicName: other, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: The SCRAM users
  DescribeUserScramCredentials 0: {users: [{name: a}]}
  at: 0
  on: app
- step: A change of SCRAM users
  AlterUserScramCredentials 0: {deletions: [{name: b, mechanism: 1}], upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
  at: 0
  on: app
- step: The reassignments
  ListPartitionReassignments 0: {topics: null}
  at: 0
  on: app
- step: A reassignment
  AlterPartitionReassignments 0-1: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  at: 0
  on: app
- step: An election
  ElectLeaders 0-2: {topicPartitions: [{topic: t, partitions: [0]}]}
  at: 0
  on: app
- step: A change of features
  UpdateFeatures 0-2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
  at: 0
  on: app
- step: A new voter
  AddRaftVoter all: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
  at: 0
  on: app
- step: The removal of a voter
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  at: 0
  on: app
- step: The removal of a broker
  UnregisterBroker 0: {brokerId: 7}
  at: 0
  on: app
- step: The cluster
  DescribeCluster 0-2: {includeClusterAuthorizedOperations: true}
  at: 0
  on: app
- step: The versions need no rights
  ApiVersions 0: {}
  at: 0
  on: app
  deviation: broker.apis
- step: Nor does a subscription to metrics
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ}
  at: 0
  on: app
  keep: {subscription: subscriptionId}
- step: Nor do metrics
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ, subscriptionId: $subscription, metrics: ""}
  at: 0
  on: app
- step: A write without an answer
  Produce 9: {acks: 0, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 0
  on: app
- step: It has closed the connection
  Metadata 12: {topics: []}
  at: 0
  on: app
- step: Nothing has been written
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: Nothing has been created or deleted
  Metadata 12: {topics: [{name: u}, {name: new}, {name: wanted}], allowAutoTopicCreation: false}
