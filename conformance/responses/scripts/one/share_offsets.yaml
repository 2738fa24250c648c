# Tools describe, reset and delete the start offsets of a share group.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}, {name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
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
- step: Five records
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b, c, d, e]}}]}]}
- step: An unknown group has no offsets
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: g, topics: null}]}
- step: Not even where it is asked for one
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
- step: It has none to delete
  DeleteShareGroupOffsets 0: {groupId: g, topics: [{topicName: t}]}
- step: A reset needs a group id
  AlterShareGroupOffsets 0: {groupId: "", topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: So does a deletion
  DeleteShareGroupOffsets 0: {groupId: "", topics: [{topicName: t}]}
- step: A reset creates the group, for the partitions that exist
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 2}, {partitionIndex: 7}]}, {topicName: missing, partitions: [{partitionIndex: 0}]}]}
- step: The group is empty
  ShareGroupDescribe 1: {groupIds: [g]}
- step: It has that offset
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: g, topics: null}]}
- step: Other partitions have none
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0, 1, 7]}]}]}
- step: Nor has a topic that does not exist
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: missing, partitions: [0]}]}]}
- step: No topics are asked for
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: []}]}
- step: A member starts there
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It accepts the records, and closes its session
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: -1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 2, lastOffset: 4, acknowledgeTypes: [1]}]}]}]}
- step: There is no lag
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
- step: A member joins
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, subscribedTopicNames: [u]}
- step: Its topic has a state
  DescribeShareGroupOffsets 0: {groups: [{groupId: g, topics: null}]}
  until: {groups.0.topics.1.partitions.0.errorCode: 0}
- step: Now the group is not reset
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: Nor are its offsets deleted
  DeleteShareGroupOffsets 0: {groupId: g, topics: [{topicName: t}]}
- step: The member leaves
  ShareGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: -1}
- step: The group is set back
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 1}]}]}
- step: It has the new offset
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
- step: The offsets of a topic are deleted, and unknown ones are not
  DeleteShareGroupOffsets 0: {groupId: g, topics: [{topicName: t}, {topicName: missing}]}
- step: There is nothing left to delete
  DeleteShareGroupOffsets 0: {groupId: g, topics: [{topicName: t}]}
- step: The other topic remains
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: g, topics: null}]}
- step: The first has no offset
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
- step: A classic group
  OffsetCommit 8: {groupId: h, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: It is not reset
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: It has no offsets of this kind to delete
  DeleteShareGroupOffsets 0: {groupId: h, topics: [{topicName: t}]}
- step: Nor to describe
  DescribeShareGroupOffsets 0-1: {groups: [{groupId: h, topics: null}]}
