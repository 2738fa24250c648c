# Every API of share groups, for a user who gets the least ACLs for it one by one.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0, topics.name=u.partitions.0.errorCode: 0}
- step: The coordinator of groups is found
  FindCoordinator 4: {coordinatorKeys: [g]}
  until: {coordinators.0.errorCode: 0}
- step: It has loaded its partitions
  ShareGroupDescribe 1: {groupIds: [x, y, z]}
  until: {groups.0.errorCode: 69, groups.1.errorCode: 69, groups.2.errorCode: 69}
- step: The share coordinator is found
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
  until: {coordinators.0.errorCode: 0}
- step: It has loaded its partition
  ReadShareGroupStateSummary 0: {groupId: x, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.errorCode: 0}
- step: A record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A group without members
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0}]}, {topicName: u, partitions: [{partitionIndex: 0}]}]}
- step: Another group
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: It has a member
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: app chooses PLAIN
  SaslHandshake 1: {mechanism: PLAIN}
  at: 0
  on: app
- step: app logs in
  SaslAuthenticate 2: {authBytes: "hex:006170700061"}
  at: 0
  on: app
- step: A heartbeat, Read group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: g, principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A heartbeat, Read group g is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: A heartbeat, with Read group g
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, subscribedTopicNames: [t]}
  at: 0
  on: app
- step: A heartbeat, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t, principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A heartbeat, Describe topic t is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.1.acls.0.permissionType: 3, resources.2: null}
- step: A heartbeat, with Describe topic t
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, subscribedTopicNames: [t]}
  at: 0
  on: app
- step: A description, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A description, Describe group g is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: g, principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A description, Describe group g is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: A description, with Describe group g
  ShareGroupDescribe 1: {groupIds: [g, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: A description, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t, principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: A description, Describe topic t is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.1.acls.0.permissionType: 3, resources.2: null}
- step: A description, with Describe topic t
  ShareGroupDescribe 1: {groupIds: [g, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: A fetch, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A fetch, Read group h is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: h, principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A fetch, Read group h is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: A fetch, with Read group h
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}, {topicId: $u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: An acknowledgement, with Read group h
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}, {topicId: $u, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
  at: 0
  on: app
- step: A fetch, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t, principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A fetch, Read topic t is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.1.acls.0.permissionType: 3, resources.2: null}
- step: A fetch, with Read topic t
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}, {topicId: $u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: An acknowledgement, with Read topic t
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}, {topicId: $u, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
  at: 0
  on: app
- step: The offsets, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: The offsets, Describe group h is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: h, principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The offsets, Describe group h is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: The offsets, with Describe group h
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: h, topics: [{topicName: t, partitions: [0]}, {topicName: u, partitions: [0]}]}, {groupId: g, topics: null}]}
  at: 0
  on: app
- step: All offsets, with Describe group h
  DescribeShareGroupOffsets 0: {groups: [{groupId: h, topics: null}]}
  at: 0
  on: app
- step: The offsets, Describe topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t, principal: "User:app", host: "*", operation: 8, permissionType: 3}]}
- step: The offsets, Describe topic t is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.1.acls.0.permissionType: 3, resources.2: null}
- step: The offsets, with Describe topic t
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: h, topics: [{topicName: t, partitions: [0]}, {topicName: u, partitions: [0]}]}, {groupId: g, topics: null}]}
  at: 0
  on: app
- step: All offsets, with Describe topic t
  DescribeShareGroupOffsets 0: {groups: [{groupId: h, topics: null}]}
  at: 0
  on: app
- step: A reset, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A reset, Read group h is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: h, principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A reset, Read group h is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: A reset, with Read group h
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0}]}, {topicName: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A reset, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t, principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A reset, Read topic t is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.1.acls.0.permissionType: 3, resources.2: null}
- step: A reset, with Read topic t
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0}]}, {topicName: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A deletion, Delete group h is allowed
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: h, principal: "User:app", host: "*", operation: 6, permissionType: 3}]}
- step: A deletion, Delete group h is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: A deletion, with Delete group h
  DeleteShareGroupOffsets 0: {groupId: h, topics: [{topicName: t}, {topicName: u}]}
  at: 0
  on: app
- step: A deletion, Read topic t is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: t, principal: "User:app", host: "*", operation: 3, permissionType: 3}]}
- step: A deletion, Read topic t is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.1.acls.0.permissionType: 3, resources.2: null}
- step: A deletion, with Read topic t
  DeleteShareGroupOffsets 0: {groupId: h, topics: [{topicName: t}, {topicName: u}]}
  at: 0
  on: app
- step: A share coordinator, the earlier ACLs go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}
- step: A share coordinator, ClusterAction cluster kafka-cluster is allowed
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 9, permissionType: 3}]}
- step: A share coordinator, ClusterAction cluster kafka-cluster is known
  DescribeAcls 3: {resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}
  until: {resources.0.acls.0.permissionType: 3, resources.1: null}
- step: A share coordinator, with ClusterAction cluster kafka-cluster
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
  at: 0
  on: app
- step: An initialisation, with ClusterAction cluster kafka-cluster
  InitializeShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
  at: 0
  on: app
- step: A read, with ClusterAction cluster kafka-cluster
  ReadShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A write, with ClusterAction cluster kafka-cluster
  WriteShareGroupState 0-1: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
  at: 0
  on: app
- step: A summary, with ClusterAction cluster kafka-cluster
  ReadShareGroupStateSummary 0-1: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A deletion of a state, with ClusterAction cluster kafka-cluster
  DeleteShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
