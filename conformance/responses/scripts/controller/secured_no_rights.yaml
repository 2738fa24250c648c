# Every API of a controller's listener, for a user without any ACL.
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

- step: A request for a vote
  Vote 0-2: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: The start of an epoch
  BeginQuorumEpoch 0-1: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: The end of an epoch
  EndQuorumEpoch 0-1: {clusterId: other, topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A read of the metadata log
  Fetch 12,13,17: {clusterId: other, topics: [{topic: __cluster_metadata, topicId: AAAAAAAAAAAAAAAAAAAAAQ, partitions: [{partition: 0}]}]}
  on: app
- step: A read of a snapshot
  FetchSnapshot 0-1: {clusterId: other, topics: [{name: __cluster_metadata, partitions: [{partition: 0}]}]}
  on: app
- step: New endpoints of a voter
  UpdateRaftVoter 0: {clusterId: other, currentLeaderEpoch: 1, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  on: app
- step: A registration
  BrokerRegistration 0-4: {brokerId: 2, clusterId: other, incarnationId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}]}
  on: app
- step: A heartbeat
  BrokerHeartbeat all: {brokerId: 2, brokerEpoch: 1}
  on: app
- step: A change of an ISR
  AlterPartition 2-3: {brokerId: 2, brokerEpoch: 1, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A block of producer ids
  AllocateProducerIds 0: {brokerId: 2, brokerEpoch: 1}
  on: app
- step: The directory of a replica
  AssignReplicasToDirs 0: {brokerId: 2, brokerEpoch: 1, directories: [{id: AAAAAAAAAAAAAAAAAAAABQ, topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, partitions: [{partitionIndex: 0}]}]}]}
  on: app
- step: The controllers
  DescribeCluster 1-2: {endpointType: 2, includeClusterAuthorizedOperations: true}
  on: app
- step: New topics
  CreateTopics 7: {timeoutMs: 9000, topics: [{name: new, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}, {name: t, numPartitions: 1, replicationFactor: 1}]}
  on: app
- step: More partitions
  CreatePartitions 3: {timeoutMs: 9000, topics: [{name: new, count: 2, assignments: null}, {name: u, count: 2, assignments: null}]}
  on: app
- step: A deletion of topics
  DeleteTopics 6: {timeoutMs: 9000, topicNames: [new, u, missing], topics: [{name: new}, {name: u}, {name: missing}]}
  on: app
- step: New configurations
  AlterConfigs 2: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: Changed configurations
  IncrementalAlterConfigs 1: {validateOnly: true, resources: [{resourceType: 2, resourceName: "t", configs: []}, {resourceType: 2, resourceName: "u", configs: []}, {resourceType: 32, resourceName: "g", configs: []}, {resourceType: 4, resourceName: "", configs: []}, {resourceType: 16, resourceName: "m", configs: []}]}
  on: app
- step: A change of quotas
  AlterClientQuotas 1: {validateOnly: true, entries: [{entity: [{entityType: user, entityName: a}], ops: [{key: producer_byte_rate, remove: true}]}]}
  on: app
- step: The ACLs
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  on: app
- step: A new ACL
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "t", principal: "User:bob", host: "*", operation: 3, permissionType: 3}]}
  on: app
- step: A deletion of ACLs
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: "User:eve", hostFilter: null, operation: 1, permissionType: 1}]}
  on: app
- step: The quorum
  DescribeQuorum 2: {topics: [{topicName: other, partitions: [{partitionIndex: 0}]}]}
  on: app
- step: A change of SCRAM users
  AlterUserScramCredentials 0: {deletions: [{name: b, mechanism: 1}], upsertions: [{name: a, mechanism: 1, iterations: 4096, salt: salt, saltedPassword: password}]}
  on: app
- step: The reassignments
  ListPartitionReassignments 0: {topics: null}
  on: app
- step: A reassignment
  AlterPartitionReassignments 1: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [1]}]}]}
  on: app
- step: An election
  ElectLeaders 2: {topicPartitions: [{topic: t, partitions: [0]}]}
  on: app
- step: A change of features
  UpdateFeatures 2: {featureUpdates: [{feature: nonsense, maxVersionLevel: 1}]}
  on: app
- step: A new voter
  AddRaftVoter all: {timeoutMs: 900, voterId: 2, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ, listeners: [{name: CONTROLLER, host: 127.0.0.1, port: 1}]}
  on: app
- step: The removal of a voter
  RemoveRaftVoter 0: {voterId: 1, voterDirectoryId: AAAAAAAAAAAAAAAAAAAABQ}
  on: app
- step: The removal of a broker
  UnregisterBroker 0: {brokerId: 7}
  on: app
- step: A token for another user
  CreateDelegationToken 3: {ownerPrincipalType: User, ownerPrincipalName: main, renewers: [], maxLifetimeMs: 1000}
  on: app
- step: An unknown token is renewed
  RenewDelegationToken 2: {hmac: none, renewPeriodMs: 1000}
  on: app
- step: An unknown token is ended
  ExpireDelegationToken 2: {hmac: none, expiryTimePeriodMs: -1}
  on: app
