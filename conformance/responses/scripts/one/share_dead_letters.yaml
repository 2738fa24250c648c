# Rejected records, and those that reach the delivery limit, are reported in a dead-letter topic (KIP-1191).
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
- step: A topic that takes dead letters, and two that do not
  CreateTopics 4: {topics: [{name: dlq.t, numPartitions: 1, replicationFactor: 1, configs: [{name: errors.deadletterqueue.group.enable, value: "true"}]}, {name: dlq.off, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1, configs: [{name: errors.deadletterqueue.group.enable, value: "true"}]}], timeoutMs: 10000}
- step: An internal topic takes none
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: g, configs: [{name: errors.deadletterqueue.topic.name, value: "__dlq"}]}]}
- step: A group names that topic
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: g, configs: [{name: errors.deadletterqueue.topic.name, value: "dlq.t"}, {name: share.delivery.count.limit, value: "2"}]}]}
- step: That is known
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: g, configurationKeys: [errors.deadletterqueue.topic.name]}]}
  until: {results.0.configs.0.value: "dlq.t"}
- step: Five records
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [{key: k, value: a, headers: {h: x}}, b, c, d, e]}}]}]}
- step: The group begins
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A member gets them
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It rejects one, releases one, accepts two and calls one a gap
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 4, acknowledgeTypes: [3, 1, 2, 1, 0]}]}]}]}
- step: The rejected one is reported
  Fetch 12: {maxWaitMs: 100, topics: [{topic: dlq.t, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 100000}]}]}
  until: {responses.0.partitions.0.highWatermark: 1}
- step: The released one comes again
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 2, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It is released at the limit
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 3, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 2, lastOffset: 2, acknowledgeTypes: [2]}]}]}]}
- step: It is reported too
  Fetch 12: {maxWaitMs: 100, topics: [{topic: dlq.t, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 100000}]}]}
  until: {responses.0.partitions.0.highWatermark: 2}
- step: A group that copies its records
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: h, configs: [{name: errors.deadletterqueue.topic.name, value: "dlq.t"}, {name: errors.deadletterqueue.copy.record.enable, value: "true"}]}]}
- step: That is known too
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: h, configurationKeys: [errors.deadletterqueue.copy.record.enable]}]}
  until: {results.0.configs.0.value: "true"}
- step: It begins
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: Its member gets the records
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It rejects them all
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 4, acknowledgeTypes: [3]}]}]}]}
- step: The reports have their keys and values
  Fetch 12: {maxWaitMs: 100, topics: [{topic: dlq.t, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 100000}]}]}
  until: {responses.0.partitions.0.highWatermark: 7}
- step: A group names a topic that takes none
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: i, configs: [{name: errors.deadletterqueue.topic.name, value: "dlq.off"}]}]}
- step: It is known that it names a topic that takes none
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: i, configurationKeys: [errors.deadletterqueue.topic.name]}]}
  until: {results.0.configs.0.value: "dlq.off"}
- step: The group with a topic that takes none begins
  AlterShareGroupOffsets 0: {groupId: i, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A member gets the records, with a topic that takes none
  ShareFetch 2: {groupId: i, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 1, batchSize: 100, shareAcquireMode: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It rejects one, with a topic that takes none
  ShareAcknowledge 2: {groupId: i, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [3]}]}]}]}
- step: It is archived, with a topic that takes none
  ReadShareGroupState 0: {groupId: i, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.stateBatches.0.deliveryState: 4}
- step: A group names a topic without the prefix
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: j, configs: [{name: errors.deadletterqueue.topic.name, value: "other"}]}]}
- step: It is known that it names a topic without the prefix
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: j, configurationKeys: [errors.deadletterqueue.topic.name]}]}
  until: {results.0.configs.0.value: "other"}
- step: The group with a topic without the prefix begins
  AlterShareGroupOffsets 0: {groupId: j, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A member gets the records, with a topic without the prefix
  ShareFetch 2: {groupId: j, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 1, batchSize: 100, shareAcquireMode: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It rejects one, with a topic without the prefix
  ShareAcknowledge 2: {groupId: j, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [3]}]}]}]}
- step: It is archived, with a topic without the prefix
  ReadShareGroupState 0: {groupId: j, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.stateBatches.0.deliveryState: 4}
- step: A group names a topic that does not exist
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: k, configs: [{name: errors.deadletterqueue.topic.name, value: "dlq.missing"}]}]}
- step: It is known that it names a topic that does not exist
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: k, configurationKeys: [errors.deadletterqueue.topic.name]}]}
  until: {results.0.configs.0.value: "dlq.missing"}
- step: The group with a topic that does not exist begins
  AlterShareGroupOffsets 0: {groupId: k, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A member gets the records, with a topic that does not exist
  ShareFetch 2: {groupId: k, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 1, batchSize: 100, shareAcquireMode: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It rejects one, with a topic that does not exist
  ShareAcknowledge 2: {groupId: k, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [3]}]}]}]}
- step: It is archived, with a topic that does not exist
  ReadShareGroupState 0: {groupId: k, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.stateBatches.0.deliveryState: 4}
- step: Those topics got nothing
  ListOffsets 7: {replicaId: -1, topics: [{name: dlq.t, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: dlq.off, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: other, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: dlq.missing, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
