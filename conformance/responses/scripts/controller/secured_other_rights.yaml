# Every API of a controller's listener, for a user who may do everything but what it needs.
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
- step: Everything is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 5, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 7, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}]}

- step: ClusterAction cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 9, permissionType: 2}]}
- step: A request for a vote, without ClusterAction cluster
  Vote 2: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: The start of an epoch, without ClusterAction cluster
  BeginQuorumEpoch 1: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: The end of an epoch, without ClusterAction cluster
  EndQuorumEpoch 1: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A read of the metadata log, without ClusterAction cluster
  Fetch 17: {clusterId: other, topics: [{topic: __cluster_metadata, topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 0}]}]}
  on: app
- step: A read of a snapshot, without ClusterAction cluster
  FetchSnapshot 1: {clusterId: other, topics: [{name: __cluster_metadata, partitions: [{partition: 0}]}]}
  on: app
- step: New endpoints of a voter, without ClusterAction cluster
  UpdateRaftVoter 0: {clusterId: other, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  on: app
- step: A registration, without ClusterAction cluster
  BrokerRegistration 4: {brokerId: 2, clusterId: other, incarnationId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}]}
  on: app
- step: A heartbeat, without ClusterAction cluster
  BrokerHeartbeat 1: {brokerId: 2, brokerEpoch: 1}
  on: app
- step: A change of an ISR, without ClusterAction cluster
  AlterPartition 3: {brokerId: 2, brokerEpoch: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A block of producer ids, without ClusterAction cluster
  AllocateProducerIds 0: {brokerId: 2, brokerEpoch: 1}
  on: app
- step: The directory of a replica, without ClusterAction cluster
  AssignReplicasToDirs 0: {brokerId: 2, brokerEpoch: 1, directories: [{id: AAAAAAAAAAAAAAAAAAAABQ, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partitionIndex: 0}]}]}]}
  on: app

- step: Before Alter cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Alter cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 7, permissionType: 2}]}
- step: The controllers, without Alter cluster
  DescribeCluster 2: {endpointType: 2, includeClusterAuthorizedOperations: true}
  on: app
- step: A new ACL, without Alter cluster
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:bob", host: "*", operation: 3, permissionType: 3}]}
  on: app
- step: A deletion of ACLs, without Alter cluster
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:eve", hostFilter: null, operation: 1, permissionType: 1}]}
  on: app
- step: A change of SCRAM users, without Alter cluster
  AlterUserScramCredentials 0: {deletions: [{name: b, mechanism: 1}], upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
  on: app
- step: A reassignment, without Alter cluster
  AlterPartitionReassignments 1: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  on: app
- step: An election, without Alter cluster
  ElectLeaders 2: {topicPartitions: [{topic: t, partitions: [0]}]}
  on: app
- step: A change of features, without Alter cluster
  UpdateFeatures 2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
  on: app
- step: A new voter, without Alter cluster
  AddRaftVoter 0: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
  on: app
- step: The removal of a voter, without Alter cluster
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  on: app
- step: The removal of a broker, without Alter cluster
  UnregisterBroker 0: {brokerId: 7}
  on: app

- step: Before Create topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Create topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 5, permissionType: 2}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 5, permissionType: 2}]}
- step: New topics, without Create topic
  CreateTopics 7: {timeoutMs: 9000, topics: [{name: new, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}, {name: t, numPartitions: 1, replicationFactor: 1}]}
  on: app

- step: Before Alter topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Alter topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 7, permissionType: 2}]}
- step: More partitions, without Alter topic
  CreatePartitions 3: {timeoutMs: 9000, topics: [{name: new, count: 2, assignments: null}, {name: u, count: 2, assignments: null}]}
  on: app

- step: Before Delete topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Delete topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 6, permissionType: 2}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 6, permissionType: 2}]}
- step: A deletion of topics, without Delete topic
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  on: app

- step: Before AlterConfigs topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: AlterConfigs topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 11, permissionType: 2}]}
- step: New configurations, without AlterConfigs topic
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations, without AlterConfigs topic
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app

- step: Before AlterConfigs group, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: AlterConfigs group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 11, permissionType: 2}]}
- step: New configurations, without AlterConfigs group
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations, without AlterConfigs group
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app

- step: Before AlterConfigs cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: AlterConfigs cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 11, permissionType: 2}]}
- step: New configurations, without AlterConfigs cluster
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations, without AlterConfigs cluster
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: A change of quotas, without AlterConfigs cluster
  AlterClientQuotas 1: {validateOnly: true, entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, remove: true}]}]}
  on: app
