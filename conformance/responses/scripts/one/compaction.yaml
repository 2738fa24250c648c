# What the cleaner keeps. A new segment begins with each jump in time.
- step: The topics
  CreateTopics 4:
    timeoutMs: 10000
    topics:
    - {name: plain, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}]}
    - {name: brief, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}, {name: delete.retention.ms, value: "0"}]}
    - {name: young, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}, {name: min.compaction.lag.ms, value: "3600000"}]}
    - {name: clean, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.9"}]}
    - {name: due, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.9"}, {name: max.compaction.lag.ms, value: "3600000"}]}
    - {name: producer, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}]}
    - {name: packed, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}]}
    - {name: last, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "100"}, {name: min.cleanable.dirty.ratio, value: "0.01"}]}
- step: Their ids
  Metadata 12: {topics: [{name: plain}, {name: brief}, {name: young}, {name: clean}, {name: due}, {name: producer}, {name: packed}, {name: last}]}
  keep: {plain: topics.name=plain.topicId, brief: topics.name=brief.topicId, young: topics.name=young.topicId, clean: topics.name=clean.topicId, due: topics.name=due.topicId, producer: topics.name=producer.topicId, packed: topics.name=packed.topicId, last: topics.name=last.topicId}
- step: Their leader is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: plain, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: brief, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: young, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: clean, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: due, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: producer, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: packed, partitions: [{partitionIndex: 0, timestamp: -1}]}, {name: last, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.name=plain.partitions.0.errorCode: 0, topics.name=brief.partitions.0.errorCode: 0, topics.name=young.partitions.0.errorCode: 0, topics.name=clean.partitions.0.errorCode: 0, topics.name=due.partitions.0.errorCode: 0, topics.name=producer.partitions.0.errorCode: 0, topics.name=packed.partitions.0.errorCode: 0, topics.name=last.partitions.0.errorCode: 0}
- step: Three keys
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [{key: a, value: 1}, {key: b, value: 1}, {key: c, value: 1}], time: 1000}}]}, {name: brief, partitionData: [{index: 0, records: {records: [{key: a, value: 1}, {key: b, value: 1}, {key: c, value: 1}], time: 1000}}]}, {name: young, partitionData: [{index: 0, records: {records: [{key: a, value: 1}, {key: b, value: 1}, {key: c, value: 1}], time: 1000}}]}, {name: clean, partitionData: [{index: 0, records: {records: [{key: a, value: 1}, {key: b, value: 1}, {key: c, value: 1}], time: 1000}}]}, {name: due, partitionData: [{index: 0, records: {records: [{key: a, value: 1}, {key: b, value: 1}, {key: c, value: 1}], time: 1000}}]}]}
- step: One of them again
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], time: 1000}}]}, {name: brief, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], time: 1000}}]}, {name: young, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], time: 1000}}]}, {name: clean, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], time: 1000}}]}, {name: due, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], time: 1000}}]}]}
- step: A second segment, with a tombstone
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [{key: a, value: 3}, {key: b, value: null}], time: 2000}}]}, {name: brief, partitionData: [{index: 0, records: {records: [{key: a, value: 3}, {key: b, value: null}], time: 2000}}]}, {name: young, partitionData: [{index: 0, records: {records: [{key: a, value: 3}, {key: b, value: null}], time: 2000}}]}, {name: clean, partitionData: [{index: 0, records: {records: [{key: a, value: 3}, {key: b, value: null}], time: 2000}}]}, {name: due, partitionData: [{index: 0, records: {records: [{key: a, value: 3}, {key: b, value: null}], time: 2000}}]}]}
- step: The active segment
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [{key: c, value: 2}], time: 3000}}]}, {name: brief, partitionData: [{index: 0, records: {records: [{key: c, value: 2}], time: 3000}}]}, {name: young, partitionData: [{index: 0, records: {records: [{key: c, value: 2}], time: 3000}}]}, {name: clean, partitionData: [{index: 0, records: {records: [{key: c, value: 2}], time: 3000}}]}, {name: due, partitionData: [{index: 0, records: {records: [{key: c, value: 2}], time: 3000}}]}]}
- step: Producer id 0 is used up, because recordings omit a 0
  InitProducerId 5: {transactionalId: null}
- step: A producer
  InitProducerId 5: {transactionalId: null}
  keep: {p: producerId}
- step: A record that stays
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: producer, partitionData: [{index: 0, records: {records: [{key: z, value: 1}]}}]}, {name: packed, partitionData: [{index: 0, records: {records: [{key: z, value: 1}]}}]}, {name: last, partitionData: [{index: 0, records: {records: [{key: z, value: 1}]}}]}]}
- step: Its first batch
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: producer, partitionData: [{index: 0, records: {records: [{key: a, value: 1}], producer: [$p, 0, 0]}}]}]}
- step: Its last batch
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: producer, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], producer: [$p, 0, 1]}}]}]}
- step: A compressed batch
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: packed, partitionData: [{index: 0, records: {records: [{key: a, value: 1}, {key: b, value: 1}, {key: a, value: 2}, {key: c, value: 1}], codec: gzip}}]}]}
- step: A record without a key
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: packed, partitionData: [{index: 0, records: {records: [x]}}]}, {name: last, partitionData: [{index: 0, records: {records: [x]}}]}]}
- step: Another value
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: producer, partitionData: [{index: 0, records: {records: [{key: a, value: 3}]}}]}, {name: packed, partitionData: [{index: 0, records: {records: [{key: a, value: 3}]}}]}]}
- step: Their active segments
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: producer, partitionData: [{index: 0, records: {records: [{key: y, value: 1}], time: 3000}}]}, {name: packed, partitionData: [{index: 0, records: {records: [{key: y, value: 1}], time: 3000}}]}, {name: last, partitionData: [{index: 0, records: {records: [{key: y, value: 1}], time: 3000}}]}]}
- step: Compaction is switched on
  IncrementalAlterConfigs 1: {resources: [{resourceType: 2, resourceName: plain, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: brief, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: young, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: clean, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: due, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: producer, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: packed, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}, {resourceType: 2, resourceName: last, configs: [{name: cleanup.policy, configOperation: 0, value: "compact"}]}]}
- wait: 3000

- step: The latest value of each key is left
  Fetch 12: {topics: [{topic: plain, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}, {topic: brief, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: A fetch of a removed offset
  Fetch 12: {topics: [{topic: plain, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 10000}]}]}
- step: The active segment is as it was
  Fetch 12: {topics: [{topic: plain, partitions: [{partition: 0, fetchOffset: 6, partitionMaxBytes: 10000}]}]}
- step: The log starts where it did
  ListOffsets 7: {replicaId: -1, topics: [{name: plain, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: A time finds the first record that is left
  ListOffsets 7: {replicaId: -1, topics: [{name: plain, partitions: [{partitionIndex: 0, timestamp: 1000}]}]}
- step: The latest time
  ListOffsets 7: {replicaId: -1, topics: [{name: plain, partitions: [{partitionIndex: 0, timestamp: -3}]}]}
- step: What is left of the other logs
  Fetch 12: {topics: [{topic: producer, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}, {topic: packed, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: The producer is still known
  DescribeProducers 0: {topics: [{name: producer, partitionIndexes: [0]}]}
- step: Its last batch is still a duplicate
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: producer, partitionData: [{index: 0, records: {records: [{key: a, value: 2}], producer: [$p, 0, 1]}}]}]}

- step: A segment of today
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [{key: a, value: 4}], time: now}}]}, {name: brief, partitionData: [{index: 0, records: {records: [{key: a, value: 4}], time: now}}]}, {name: young, partitionData: [{index: 0, records: {records: [{key: a, value: 4}], time: now}}]}, {name: clean, partitionData: [{index: 0, records: {records: [{key: a, value: 4}], time: now}}]}, {name: due, partitionData: [{index: 0, records: {records: [{key: a, value: 4}], time: now}}]}]}
- wait: 500
- step: Another one after it
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [{key: d, value: 1}], time: now}}]}, {name: brief, partitionData: [{index: 0, records: {records: [{key: d, value: 1}], time: now}}]}, {name: young, partitionData: [{index: 0, records: {records: [{key: d, value: 1}], time: now}}]}, {name: clean, partitionData: [{index: 0, records: {records: [{key: d, value: 1}], time: now}}]}, {name: due, partitionData: [{index: 0, records: {records: [{key: d, value: 1}], time: now}}]}]}
- wait: 3000
- step: A tombstone stays for delete.retention.ms
  Fetch 12: {topics: [{topic: plain, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: Then it goes
  Fetch 12: {topics: [{topic: brief, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: Records that are too young replace nothing
  Fetch 12: {topics: [{topic: young, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: A log that is mostly clean is left alone
  Fetch 12: {topics: [{topic: clean, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
- step: Unless its records are too old
  Fetch 12: {topics: [{topic: due, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 10000}]}]}
