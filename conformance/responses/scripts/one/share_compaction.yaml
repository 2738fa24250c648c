# A group gets past offsets whose batches compaction has removed, although no member can acknowledge them.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}]}], timeoutMs: 10000}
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
- step: A record that stays
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: a, value: v}], time: 1000}}]}]}
- step: A batch that goes
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: b, value: v}, {key: c, value: v}], time: 1000}}]}]}
- step: Its keys again
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: b, value: v}, {key: c, value: v}], time: 2000}}]}]}
- step: The active segment
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: d, value: v}], time: 3000}}]}]}
- step: The topic is compacted
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: t, configs: [{name: cleanup.policy, configOperation: 0, value: compact}]}]}
- wait: 3000
- step: The batch has gone
  Fetch 12: {topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1}]}]}
- step: A group starts at the first record
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A member gets the record before the gap
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxBytes: 1, maxRecords: 1, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Then the batch after it
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 1, maxWaitMs: 5000, minBytes: 1, maxBytes: 1, maxRecords: 2, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It accepts what it has got
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [1]}, {firstOffset: 3, lastOffset: 4, acknowledgeTypes: [1]}]}]}]}
- step: And gets the last record
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 3, maxWaitMs: 5000, minBytes: 1, maxRecords: 1, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Its rejection stores the start offset
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 4, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 5, lastOffset: 5, acknowledgeTypes: [3]}]}]}]}
- step: That is past the gap, and nothing is left to do
  DescribeShareGroupOffsets 1: {groups: [{groupId: g, topics: [{topicName: t, partitions: [0]}]}]}
