# Delivery counts, the window, expiring locks, and where a group starts.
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
- step: Eight records
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b, c, d, e, f, g, h]}}]}]}
- step: A group
  AlterShareGroupOffsets 0: {groupId: g, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: The first delivery
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: They are released before the second delivery
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 7, acknowledgeTypes: [2]}]}]}]}
- step: The second delivery
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 2, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: They are released before the third delivery
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 3, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 7, acknowledgeTypes: [2]}]}]}]}
- step: The third delivery
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 4, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: They are released once more
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 5, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 7, acknowledgeTypes: [2]}]}]}]}
- step: Near the limit, only half of them come
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 6, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Then the other half
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 7, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: All are released again
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 8, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 7, acknowledgeTypes: [2]}]}]}]}
- step: The last delivery has one record
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 9, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Its release archives it
  ShareAcknowledge 2: {groupId: g, memberId: a, shareSessionEpoch: 10, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 0, acknowledgeTypes: [2]}]}]}]}
- step: The next record comes alone too
  ShareFetch 2: {groupId: g, memberId: a, shareSessionEpoch: 11, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: Settings of a group
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: h, configs: [{name: share.delivery.count.limit, value: "2"}, {name: share.partition.max.record.locks, value: "100"}, {name: share.record.lock.duration.ms, value: "1000"}, {name: share.renew.acknowledge.enable, value: "false"}]}]}
- step: They are known
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: h, configurationKeys: [share.renew.acknowledge.enable]}]}
  until: {results.0.configs.0.value: "false"}
- step: That group
  AlterShareGroupOffsets 0: {groupId: h, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: It has the short lock
  ShareFetch 2: {groupId: h, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: It may not renew it
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: 1, isRenewAck: true, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 7, acknowledgeTypes: [4]}]}]}]}
- step: Another member gets the records when it expires
  ShareFetch 2: {groupId: h, memberId: b, shareSessionEpoch: 0, maxWaitMs: 20000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: The first member is too late
  ShareAcknowledge 2: {groupId: h, memberId: a, shareSessionEpoch: 2, topics: [{topicId: $t, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 7, acknowledgeTypes: [1]}]}]}]}
- step: The next expiry archives them
  ReadShareGroupStateSummary 1: {groupId: h, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
  until: {results.0.partitions.0.deliveryCompleteCount: 8}
- step: The limit has a minimum
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: h, configs: [{name: share.delivery.count.limit, value: "1"}]}]}
- step: The window has a maximum
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: h, configs: [{name: share.partition.max.record.locks, value: "4001"}]}]}
- step: A group starts at a known place
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: h, configs: [{name: share.auto.offset.reset, value: "first"}]}]}
- step: A duration has its notation
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: h, configs: [{name: share.auto.offset.reset, value: "by_duration:1h"}]}]}
- step: A group with a small window
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: w, configs: [{name: share.partition.max.record.locks, value: "100"}]}]}
- step: Its window is known
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: w, configurationKeys: [share.partition.max.record.locks]}]}
  until: {results.0.configs.0.value: "100"}
- step: A batch that fills it
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x, x]}}]}]}
- step: One more record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: u, partitionData: [{index: 0, records: {records: [y]}}]}]}
- step: The group begins
  AlterShareGroupOffsets 0: {groupId: w, topics: [{topicName: u, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: A fetch stops at the window
  ShareFetch 2: {groupId: w, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 500, batchSize: 100, topics: [{topicId: $u, partitions: [{partitionIndex: 0}]}]}
- step: The window is full
  ShareFetch 2: {groupId: w, memberId: a, shareSessionEpoch: 1, maxWaitMs: 100, minBytes: 1, maxRecords: 100, batchSize: 100, topics: []}
- step: An accept makes room
  ShareFetch 2: {groupId: w, memberId: a, shareSessionEpoch: 2, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $u, partitions: [{partitionIndex: 0, acknowledgementBatches: [{firstOffset: 0, lastOffset: 9, acknowledgeTypes: [1]}]}]}]}
- step: A group that starts at the end
  ShareGroupHeartbeat 1: {groupId: latest, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: It has a state
  DescribeShareGroupOffsets 0: {groups: [{groupId: latest, topics: null}]}
  until: {groups.0.topics.0.partitions.0.errorCode: 0}
- step: It gets no old record
  ShareFetch 2: {groupId: latest, memberId: a, shareSessionEpoch: 0, maxWaitMs: 500, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: A new record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [i], time: now}}]}]}
- step: It gets that one
  ShareFetch 2: {groupId: latest, memberId: a, shareSessionEpoch: 1, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: A group that starts at the beginning
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: earliest, configs: [{name: share.auto.offset.reset, value: "earliest"}]}]}
- step: That is known
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: earliest, configurationKeys: [share.auto.offset.reset]}]}
  until: {results.0.configs.0.value: "earliest"}
- step: It gets a member
  ShareGroupHeartbeat 1: {groupId: earliest, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: It has its state
  DescribeShareGroupOffsets 0: {groups: [{groupId: earliest, topics: null}]}
  until: {groups.0.topics.0.partitions.0.errorCode: 0}
- step: It gets all records
  ShareFetch 2: {groupId: earliest, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: A group that starts an hour ago
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: recent, configs: [{name: share.auto.offset.reset, value: "by_duration:PT1H"}]}]}
- step: That is known too
  DescribeConfigs 4: {resources: [{resourceType: 32, resourceName: recent, configurationKeys: [share.auto.offset.reset]}]}
  until: {results.0.configs.0.value: "by_duration:PT1H"}
- step: A member joins it
  ShareGroupHeartbeat 1: {groupId: recent, memberId: a, memberEpoch: 0, subscribedTopicNames: [t]}
- step: Its state is there
  DescribeShareGroupOffsets 0: {groups: [{groupId: recent, topics: null}]}
  until: {groups.0.topics.0.partitions.0.errorCode: 0}
- step: It gets the recent record
  ShareFetch 2: {groupId: recent, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
- step: A group that is behind
  AlterShareGroupOffsets 0: {groupId: d, topics: [{topicName: t, partitions: [{partitionIndex: 0, startOffset: 0}]}]}
- step: The log loses its first batch
  DeleteRecords 2: {topics: [{name: t, partitions: [{partitionIndex: 0, offset: 8}]}], timeoutMs: 9000}
- step: The group goes on at the start of the log
  ShareFetch 2: {groupId: d, memberId: a, shareSessionEpoch: 0, maxWaitMs: 5000, minBytes: 1, maxRecords: 100, batchSize: 100, topics: [{topicId: $t, partitions: [{partitionIndex: 0}]}]}
  until: {responses.0.partitions.0.acquiredRecords.0.firstOffset: 8}
