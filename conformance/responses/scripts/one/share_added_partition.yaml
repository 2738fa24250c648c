# A group starts at the end of a topic that is new to it, but at the start of a partition that is added later (KAFKA-20742).
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=t.partitions.0.errorCode: 0}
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
- step: A record before the group
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A member subscribes
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- wait: 2000
- step: The leader is left to choose the start
  ReadShareGroupStateSummary 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: A second partition
  CreatePartitions 3: {topics: [{name: t, count: 2, assignments: null}], timeoutMs: 10000}
- wait: 2000
- step: It gets records before the group knows of it
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 1, records: {records: [b, c]}}]}]}
- step: Another member subscribes
  ShareGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, subscribedTopicNames: [t]}
- wait: 2000
- step: It gets these records
  ShareFetch 2: {groupId: g, memberId: b, shareSessionEpoch: 0, maxWaitMs: 900, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 1}]}]}
