# The requests that brokers send to a share coordinator.
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 1, timestamp: -1}]}]}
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
- step: Its topic is neither compacted nor limited
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: __share_group_state, configurationKeys: [cleanup.policy, compression.type, min.insync.replicas, retention.ms, segment.bytes]}]}
- step: A group id in a key may have colons
  FindCoordinator 6: {keyType: 2, coordinatorKeys: ["a:b:AAAAAAAAAAAAAAAAAAAAYw:0"]}
- step: A state must be initialised before it is read
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: Or written
  WriteShareGroupState 0-1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: Its summary is empty
  ReadShareGroupStateSummary 0-1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: It can be deleted
  DeleteShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: Two states are initialised
  InitializeShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 2, startOffset: 5}, {partition: 1, stateEpoch: 2, startOffset: -1}]}]}
- step: Their summaries
  ReadShareGroupStateSummary 0-1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}, {partition: 1}]}]}
- step: An older state epoch is fenced
  InitializeShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1}]}]}
- step: A leader reads
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, leaderEpoch: 3}, {partition: 1, leaderEpoch: 3}]}]}
- step: An older one is fenced
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, leaderEpoch: 2}]}]}
- step: The leader writes
  WriteShareGroupState 0-1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 2, leaderEpoch: 3, startOffset: 6, deliveryCompleteCount: 3, stateBatches: [{firstOffset: 5, lastOffset: 8, deliveryState: 2, deliveryCount: 1}, {firstOffset: 9, lastOffset: 12, deliveryState: 0, deliveryCount: 1}]}]}]}
- step: An older leader does not
  WriteShareGroupState 1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 2, leaderEpoch: 2, startOffset: 9}]}]}
- step: Nor one with an older state
  WriteShareGroupState 1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 1, leaderEpoch: 3, startOffset: 9}]}]}
- step: A later delivery replaces an earlier one, and an older start offset is ignored
  WriteShareGroupState 1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 2, leaderEpoch: 3, startOffset: 5, deliveryCompleteCount: 9, stateBatches: [{firstOffset: 10, lastOffset: 10, deliveryState: 4, deliveryCount: 2}, {firstOffset: 8, lastOffset: 9, deliveryState: 0, deliveryCount: 1}]}]}]}
- step: The states are merged
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, leaderEpoch: 3}]}]}
- step: The summary has the count
  ReadShareGroupStateSummary 0-1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: A reset removes them
  InitializeShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, stateEpoch: 3, startOffset: 1}]}]}
- step: They are gone
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, leaderEpoch: 3}]}]}
- step: The state is deleted
  DeleteShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0}]}]}
- step: It cannot be read any more
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 0, leaderEpoch: 3}]}]}
- step: An initialisation for an unknown topic
  InitializeShareGroupState 0: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partition: 0}]}]}
- step: An initialisation for an unknown and a negative partition
  InitializeShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 7}, {partition: -1}]}]}
- step: An initialisation without a group
  InitializeShareGroupState 0: {groupId: "", topics: [{topicId: $t, partitions: [{partition: 1}]}]}
- step: An initialisation without partitions
  InitializeShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: []}]}
- step: A read for an unknown topic
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partition: 0}]}]}
- step: A read for an unknown and a negative partition
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 7}, {partition: -1}]}]}
- step: A read without a group
  ReadShareGroupState 0: {groupId: "", topics: [{topicId: $t, partitions: [{partition: 1}]}]}
- step: A read without partitions
  ReadShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: []}]}
- step: A write for an unknown topic
  WriteShareGroupState 1: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partition: 0}]}]}
- step: A write for an unknown and a negative partition
  WriteShareGroupState 1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 7}, {partition: -1}]}]}
- step: A write without a group
  WriteShareGroupState 1: {groupId: "", topics: [{topicId: $t, partitions: [{partition: 1}]}]}
- step: A write without partitions
  WriteShareGroupState 1: {groupId: g, topics: [{topicId: $t, partitions: []}]}
- step: A deletion for an unknown topic
  DeleteShareGroupState 0: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partition: 0}]}]}
- step: A deletion for an unknown and a negative partition
  DeleteShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 7}, {partition: -1}]}]}
- step: A deletion without a group
  DeleteShareGroupState 0: {groupId: "", topics: [{topicId: $t, partitions: [{partition: 1}]}]}
- step: A deletion without partitions
  DeleteShareGroupState 0: {groupId: g, topics: [{topicId: $t, partitions: []}]}
- step: A summary for an unknown topic
  ReadShareGroupStateSummary 1: {groupId: g, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAYw, partitions: [{partition: 0}]}]}
- step: A summary for an unknown and a negative partition
  ReadShareGroupStateSummary 1: {groupId: g, topics: [{topicId: $t, partitions: [{partition: 7}, {partition: -1}]}]}
- step: A summary without a group
  ReadShareGroupStateSummary 1: {groupId: "", topics: [{topicId: $t, partitions: [{partition: 1}]}]}
- step: A summary without partitions
  ReadShareGroupStateSummary 1: {groupId: g, topics: [{topicId: $t, partitions: []}]}
