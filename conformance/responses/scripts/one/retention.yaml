# Where segments end, and which of them retention deletes. Each batch has 69 bytes.
- step: The topics
  CreateTopics 4:
    timeoutMs: 10000
    topics:
    - {name: exact, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}
    - {name: above, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}
    - {name: nothing, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}
    - {name: old, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}
    - {name: mixed, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}
    - {name: kept, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}]}
- step: Their ids
  Metadata 12: {topics: [{name: exact}, {name: above}, {name: nothing}, {name: old}, {name: mixed}, {name: kept}]}
  keep: {exact: topics.name=exact.topicId, above: topics.name=above.topicId, nothing: topics.name=nothing.topicId, old: topics.name=old.topicId, mixed: topics.name=mixed.topicId, kept: topics.name=kept.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: exact, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: above, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: nothing, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: old, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: mixed, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: kept, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=exact.partitions.0.errorCode: 0, topics.name=above.partitions.0.errorCode: 0, topics.name=nothing.partitions.0.errorCode: 0, topics.name=old.partitions.0.errorCode: 0, topics.name=mixed.partitions.0.errorCode: 0, topics.name=kept.partitions.0.errorCode: 0}
- step: A first batch
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: exact, partitionData: [{index: 0, records: {records: [a], time: 1000}}]}, {name: above, partitionData: [{index: 0, records: {records: [a], time: 1000}}]}, {name: nothing, partitionData: [{index: 0, records: {records: [a], time: 1000}}]}, {name: old, partitionData: [{index: 0, records: {records: [a], time: 1000}}]}, {name: mixed, partitionData: [{index: 0, records: {records: [a], time: 1000}}]}, {name: kept, partitionData: [{index: 0, records: {records: [a], time: 1000}}]}]}
- step: One that is exactly segment.ms later
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: exact, partitionData: [{index: 0, records: {records: [b], time: 1100}}]}, {name: above, partitionData: [{index: 0, records: {records: [b], time: 1100}}]}, {name: nothing, partitionData: [{index: 0, records: {records: [b], time: 1100}}]}, {name: old, partitionData: [{index: 0, records: {records: [b], time: 1100}}]}, {name: mixed, partitionData: [{index: 0, records: {records: [b], time: 1100}}]}, {name: kept, partitionData: [{index: 0, records: {records: [b], time: 1100}}]}]}
- step: One that is later still
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: exact, partitionData: [{index: 0, records: {records: [c], time: 1101}}]}, {name: above, partitionData: [{index: 0, records: {records: [c], time: 1101}}]}, {name: nothing, partitionData: [{index: 0, records: {records: [c], time: 1101}}]}, {name: old, partitionData: [{index: 0, records: {records: [c], time: 1101}}]}, {name: mixed, partitionData: [{index: 0, records: {records: [c], time: 1101}}]}, {name: kept, partitionData: [{index: 0, records: {records: [c], time: 1101}}]}]}
- step: An earlier one
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: exact, partitionData: [{index: 0, records: {records: [d], time: 500}}]}, {name: above, partitionData: [{index: 0, records: {records: [d], time: 500}}]}, {name: nothing, partitionData: [{index: 0, records: {records: [d], time: 500}}]}, {name: old, partitionData: [{index: 0, records: {records: [d], time: 500}}]}, {name: mixed, partitionData: [{index: 0, records: {records: [d], time: 500}}]}, {name: kept, partitionData: [{index: 0, records: {records: [d], time: 500}}]}]}
- step: A third segment
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: exact, partitionData: [{index: 0, records: {records: [e], time: 2000}}]}, {name: above, partitionData: [{index: 0, records: {records: [e], time: 2000}}]}, {name: nothing, partitionData: [{index: 0, records: {records: [e], time: 2000}}]}, {name: old, partitionData: [{index: 0, records: {records: [e], time: 2000}}]}, {name: kept, partitionData: [{index: 0, records: {records: [e], time: 2000}}]}]}
- step: A third segment of today
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: mixed, partitionData: [{index: 0, records: {records: [e], time: now}}]}]}
- step: The first segment has two batches
  Fetch 12: {topics: [{topic: exact, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: So has the second
  Fetch 12: {topics: [{topic: exact, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 10000}]}]}

- step: The size of all but the first segment
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: exact, configs: [{name: retention.bytes, configOperation: 0, value: "207"}]}]}
- step: One byte more
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: above, configs: [{name: retention.bytes, configOperation: 0, value: "208"}]}]}
- step: No bytes
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: nothing, configs: [{name: retention.bytes, configOperation: 0, value: "0"}]}]}
- step: An hour
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: old, configs: [{name: retention.ms, configOperation: 0, value: "3600000"}]}, {resourceType: 2, resourceName: mixed, configs: [{name: retention.ms, configOperation: 0, value: "3600000"}]}]}
- step: A compacted topic has no retention
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: kept, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}, {name: retention.ms, configOperation: 0, value: "1"}, {name: retention.bytes, configOperation: 0, value: "0"}, {name: min.compaction.lag.ms, configOperation: 0, value: "9000000000000"}]}]}
- wait: 2000
- step: Where the logs start
  ListOffsets 7: {replicaId: -1, topics: [{name: exact, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: above, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: nothing, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: old, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: mixed, partitions: [{partitionIndex: 0, timestamp: -2}]}, {name: kept, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: Where they end
  ListOffsets 7: {replicaId: -1, topics: [{name: exact, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: above, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: nothing, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: old, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: mixed, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: kept, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: A deleted offset
  Fetch 12: {topics: [{topic: exact, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}, {topic: old, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: A time before the start
  ListOffsets 7: {replicaId: -1, topics: [{name: exact, partitions: [{partitionIndex: 0, timestamp: 1}]}, {name: old, partitions: [{partitionIndex: 0, timestamp: 1}]}, {name: mixed, partitions: [{partitionIndex: 0, timestamp: 1}]}]}
- step: The latest time
  ListOffsets 7: {replicaId: -1, topics: [{name: exact, partitions: [{partitionIndex: 0, timestamp: -3}]}, {name: old, partitions: [{partitionIndex: 0, timestamp: -3}]}]}
- step: An empty log goes on at its end
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: old, partitionData: [{index: 0, records: {records: [f], time: now}}]}]}
- step: It has only that record
  Fetch 12: {topics: [{topic: old, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 10000}]}]}
