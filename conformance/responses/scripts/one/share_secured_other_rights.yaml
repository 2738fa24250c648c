# The APIs of share groups, for a user who may do everything but what they need.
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
- step: Everything is allowed
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 5, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}, {resourceType: 7, resourceName: "*", principal: "User:app", host: "*", operation: 2, permissionType: 3}]}

- step: Read group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 3, permissionType: 2}]}
- step: The denial of Read group is known
  DescribeAcls 3: {resourceTypeFilter: 3, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 3, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A heartbeat, without Read group
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, subscribedTopicNames: [t]}
  at: 0
  on: app
- step: A fetch, without Read group
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}, {topicId: $u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: An acknowledgement, without Read group
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}, {topicId: $u, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
  at: 0
  on: app
- step: A reset, without Read group
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0}]}, {topicName: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app

- step: Before Read topic, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Read topic is denied
  CreateAcls 3: {creations: [{resourceType: 2, resourceName: "*", principal: "User:app", host: "*", operation: 3, permissionType: 2}]}
- step: The denial of Read topic is known
  DescribeAcls 3: {resourceTypeFilter: 2, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 3, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A fetch, without Read topic
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}, {topicId: $u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: An acknowledgement, without Read topic
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}, {topicId: $u, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
  at: 0
  on: app
- step: A reset, without Read topic
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0}]}, {topicName: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion, without Read topic
  DeleteShareGroupOffsets 0: {groupId: h, topics: [{topicName: t}, {topicName: u}]}
  at: 0
  on: app

- step: Before Delete group, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: Delete group is denied
  CreateAcls 3: {creations: [{resourceType: 3, resourceName: "*", principal: "User:app", host: "*", operation: 6, permissionType: 2}]}
- step: The denial of Delete group is known
  DescribeAcls 3: {resourceTypeFilter: 3, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 6, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A deletion, without Delete group
  DeleteShareGroupOffsets 0: {groupId: h, topics: [{topicName: t}, {topicName: u}]}
  at: 0
  on: app

- step: Before ClusterAction cluster, the earlier denials go
  DeleteAcls 3: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 1, permissionType: 2}]}
- step: ClusterAction cluster is denied
  CreateAcls 3: {creations: [{resourceType: 4, resourceName: kafka-cluster, principal: "User:app", host: "*", operation: 9, permissionType: 2}]}
- step: The denial of ClusterAction cluster is known
  DescribeAcls 3: {resourceTypeFilter: 4, resourceNameFilter: null, patternTypeFilter: 1, principalFilter: null, hostFilter: null, operation: 9, permissionType: 2}
  until: {resources.0.acls.0.permissionType: 2}
- step: A share coordinator, without ClusterAction cluster
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
  at: 0
  on: app
- step: An initialisation, without ClusterAction cluster
  InitializeShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
  at: 0
  on: app
- step: A read, without ClusterAction cluster
  ReadShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A write, without ClusterAction cluster
  WriteShareGroupState 0-1: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
  at: 0
  on: app
- step: A summary, without ClusterAction cluster
  ReadShareGroupStateSummary 0-1: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A deletion of a state, without ClusterAction cluster
  DeleteShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
