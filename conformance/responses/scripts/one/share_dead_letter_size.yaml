# Dead letters are split to fit max.message.bytes. If the copy of a record cannot fit, its dead letter has no copy.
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
- step: A topic that takes small dead letters
  CreateTopics 4: {topics: [{name: dlq.t, numPartitions: 1, replicationFactor: 1, configs: [{name: errors.deadletterqueue.group.enable, value: "true"}, {name: max.message.bytes, value: "400"}]}], timeoutMs: 10000}
- step: A group copies its records there
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: g, configs: [{name: errors.deadletterqueue.topic.name, value: "dlq.t"}, {name: errors.deadletterqueue.copy.record.enable, value: "true"}]}]}
- step: That is known
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: g, configurationKeys: [errors.deadletterqueue.copy.record.enable]}]}
  until: {results.0.configs.0.value: "true"}
- step: Two records that fit alone
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: One that does not
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc]}}]}]}
- step: The group begins
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A member gets them
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It rejects the small ones
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 1, acknowledgeTypes: [3]}]}]}]}
- step: Each is reported in a batch of its own
  Fetch 12: {maxWaitMs: 100, topics: [{topic: dlq.t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 100000}]}]}
  until: {responses.0.partitions.0.highWatermark: 2}
- step: It rejects the large one
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 2, lastOffset: 2, acknowledgeTypes: [3]}]}]}]}
- step: That is reported without a copy
  Fetch 12: {maxWaitMs: 100, topics: [{topic: dlq.t, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 100000}]}]}
  until: {responses.0.partitions.0.highWatermark: 3}
