# Every API of a controller's listener, for a user who gets the least ACLs for it one by one.
- step: main chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
- step: main logs in
  SaslAuthenticate 2: {authBytes: "hex:006d61696e006d"}
- step: The controller is active
  DescribeCluster 1: {endpointType: 2}
  until: {controllerId: 1}
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  on: app

- step: A request for a vote, ClusterAction cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 9, permissionType: 3}]}
- step: A request for a vote, with ClusterAction cluster
  Vote 2: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: The start of an epoch, with ClusterAction cluster
  BeginQuorumEpoch 1: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: The end of an epoch, with ClusterAction cluster
  EndQuorumEpoch 1: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A read of the metadata log, with ClusterAction cluster
  Fetch 17: {clusterId: other, topics: [{topic: __cluster_metadata, topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 0}]}]}
  on: app
- step: A read of a snapshot, with ClusterAction cluster
  FetchSnapshot 1: {clusterId: other, topics: [{name: __cluster_metadata, partitions: [{partition: 0}]}]}
  on: app
- step: New endpoints of a voter, with ClusterAction cluster
  UpdateRaftVoter 0: {clusterId: other, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  on: app
- step: A registration, with ClusterAction cluster
  BrokerRegistration 4: {brokerId: 2, clusterId: other, incarnationId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}]}
  on: app
- step: A heartbeat, with ClusterAction cluster
  BrokerHeartbeat 1: {brokerId: 2, brokerEpoch: 1}
  on: app
- step: A change of an ISR, with ClusterAction cluster
  AlterPartition 3: {brokerId: 2, brokerEpoch: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A block of producer ids, with ClusterAction cluster
  AllocateProducerIds 0: {brokerId: 2, brokerEpoch: 1}
  on: app
- step: The directory of a replica, with ClusterAction cluster
  AssignReplicasToDirs 0: {brokerId: 2, brokerEpoch: 1, directories: [{id: AAAAAAAAAAAAAAAAAAAABQ, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partitionIndex: 0}]}]}]}
  on: app
- step: The controllers, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The controllers, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: The controllers, with Alter cluster
  DescribeCluster 2: {endpointType: 2, includeClusterAuthorizedOperations: true}
  on: app
- step: New topics, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: New topics, Create topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 5, permissionType: 3}]}
- step: New topics, with Create topic new
  CreateTopics 7: {timeoutMs: 9000, topics: [{name: new, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}, {name: t, numPartitions: 1, replicationFactor: 1}]}
  on: app
- step: More partitions, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: More partitions, Alter topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: More partitions, with Alter topic new
  CreatePartitions 3: {timeoutMs: 9000, topics: [{name: new, count: 2, assignments: null}, {name: u, count: 2, assignments: null}]}
  on: app
- step: A deletion of topics, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion of topics, Describe topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A deletion of topics, with Describe topic new
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  on: app
- step: A deletion of topics, Delete topic new is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "new", principal: "User:app", host: "*", operation: 6, permissionType: 3}]}
- step: A deletion of topics, with Delete topic new
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  on: app
- step: New configurations, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: New configurations, AlterConfigs topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: New configurations, with AlterConfigs topic t
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: New configurations, AlterConfigs group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: New configurations, with AlterConfigs group g
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: New configurations, AlterConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: New configurations, with AlterConfigs cluster
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: Changed configurations, AlterConfigs topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: Changed configurations, with AlterConfigs topic t
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations, AlterConfigs group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "g", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: Changed configurations, with AlterConfigs group g
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations, AlterConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: Changed configurations, with AlterConfigs cluster
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: A change of quotas, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A change of quotas, AlterConfigs cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 11, permissionType: 3}]}
- step: A change of quotas, with AlterConfigs cluster
  AlterClientQuotas 1: {validateOnly: true, entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, remove: true}]}]}
  on: app
- step: The ACLs, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The ACLs, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The ACLs, with Describe cluster
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  on: app
- step: A new ACL, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A new ACL, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A new ACL, with Alter cluster
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:bob", host: "*", operation: 3, permissionType: 3}]}
  on: app
- step: A deletion of ACLs, with Alter cluster
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:eve", hostFilter: null, operation: 1, permissionType: 1}]}
  on: app
- step: The quorum, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The quorum, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The quorum, with Describe cluster
  DescribeQuorum 2: {topics: [{topicName: other, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A change of SCRAM users, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A change of SCRAM users, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A change of SCRAM users, with Alter cluster
  AlterUserScramCredentials 0: {deletions: [{name: b, mechanism: 1}], upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
  on: app
- step: The reassignments, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The reassignments, Describe cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The reassignments, with Describe cluster
  ListPartitionReassignments 0: {topics: null}
  on: app
- step: A reassignment, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A reassignment, Alter cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: "kafka-cluster", principal: "User:app", host: "*", operation: 7, permissionType: 3}]}
- step: A reassignment, with Alter cluster
  AlterPartitionReassignments 1: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  on: app
- step: An election, with Alter cluster
  ElectLeaders 2: {topicPartitions: [{topic: t, partitions: [0]}]}
  on: app
- step: A change of features, with Alter cluster
  UpdateFeatures 2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
  on: app
- step: A new voter, with Alter cluster
  AddRaftVoter 0: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
  on: app
- step: The removal of a voter, with Alter cluster
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  on: app
- step: The removal of a broker, with Alter cluster
  UnregisterBroker 0: {brokerId: 7}
  on: app
