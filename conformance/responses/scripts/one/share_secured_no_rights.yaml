# Every API of share groups, for a user without any ACL.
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
- step: A heartbeat
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, subscribedTopicNames: [t]}
  at: 0
  on: app
- step: A description
  ShareGroupDescribe 1: {groupIds: [g, h], includeAuthorizedOperations: true}
  at: 0
  on: app
- step: A fetch
  ShareFetch 1-2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}, {topicId: $u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: An acknowledgement
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}, {topicId: $u, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}]}]}]}
  at: 0
  on: app
- step: The offsets
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: h, topics: [{topicName: t, partitions: [0]}, {topicName: u, partitions: [0]}]}, {groupId: g, topics: null}]}
  at: 0
  on: app
- step: All offsets
  DescribeShareGroupOffsets 0: {groups: [{groupId: h, topics: null}]}
  at: 0
  on: app
- step: A reset
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0}]}, {topicName: u, partitions: [{partitionIndex: 0}]}]}
  at: 0
  on: app
- step: A deletion
  DeleteShareGroupOffsets 0: {groupId: h, topics: [{topicName: t}, {topicName: u}]}
  at: 0
  on: app
- step: A share coordinator
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
  at: 0
  on: app
- step: An initialisation
  InitializeShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
  at: 0
  on: app
- step: A read
  ReadShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A write
  WriteShareGroupState 0-1: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
  at: 0
  on: app
- step: A summary
  ReadShareGroupStateSummary 0-1: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A deletion of a state
  DeleteShareGroupState 0: {groupId: s, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  at: 0
  on: app
- step: A read of a state, with a topic id of zeros
  ReadShareGroupState 0: {groupId: g, topics: [{partitions: [{partition: 0}]}]}
  at: 0
  on: app
