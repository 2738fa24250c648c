# Timestamps that are too old or too new, and topics that use the time of the append.
# A record's time is relative to that of its batch, in ms.
- step: A topic, usual
  CreateTopics 4: {topics: [{name: usual, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of usual
  Metadata 12: {topics: [{name: usual}]}
  keep: {usual: topics.0.topicId}
- step: usual is led
  ListOffsets 7: {replicaId: -1, topics: [{name: usual, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: An old record where any age is allowed
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A record without a time
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: A record before 1970
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [a], time: -5}}]}]}
- step: The smallest time
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [a], time: -9223372036854775808}}]}]}
- step: The largest time
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [a], time: 9223372036854775807}}]}]}
- step: Half an hour ahead
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [{value: a, time: 1800000}], time: now}}]}]}
- step: Two hours ahead
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: usual, topicId: $usual, partitionData: [{index: 0, records: {records: [{value: a, time: 7200000}], time: now}}]}]}
- step: A topic, strict
  CreateTopics 4: {topics: [{name: strict, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.before.max.ms, value: "3600000"}, {name: message.timestamp.after.max.ms, value: "60000"}]}], timeoutMs: 900}
- step: The id of strict
  Metadata 12: {topics: [{name: strict}]}
  keep: {strict: topics.0.topicId}
- step: strict is led
  ListOffsets 7: {replicaId: -1, topics: [{name: strict, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record of this moment
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a], time: now}}]}]}
- step: A record of 1970
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: No time is neither too old nor too new
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a], time: -1}}]}]}
- step: Half an hour old
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [{value: a, time: -1800000}], time: now}}]}]}
- step: Two hours old
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [{value: a, time: -7200000}], time: now}}]}]}
- step: Ten minutes ahead
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [{value: a, time: 600000}], time: now}}]}]}
- step: One too old and one too new of five
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a, {value: b, time: -7200000}, c, {value: d, time: 600000}, e], time: now}}]}]}
- step: One too old and one too new of five, with gzip
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a, {value: b, time: -7200000}, c, {value: d, time: 600000}, e], time: now, codec: gzip}}]}]}
- step: One too old and one too new of five, with snappy
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a, {value: b, time: -7200000}, c, {value: d, time: 600000}, e], time: now, codec: snappy}}]}]}
- step: One too old and one too new of five, with lz4
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a, {value: b, time: -7200000}, c, {value: d, time: 600000}, e], time: now, codec: lz4}}]}]}
- step: One too old and one too new of five, with zstd
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a, {value: b, time: -7200000}, c, {value: d, time: 600000}, e], time: now, codec: zstd}}]}]}
- step: The header hides an old record
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [{value: b, time: -7200000}], time: now, maxTime: now}}]}]}
- step: The header names an old time where there is none
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a], time: now, maxTime: 5}}]}]}
- step: The time of the append, set by a producer with a good time
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a], time: now, attributes: 8}}]}]}
- step: The time of the append, set by a producer with an old time
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a], attributes: 8}}]}]}
- step: The time of the append, set by a producer without a time
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: strict, topicId: $strict, partitionData: [{index: 0, records: {records: [a], time: -1, attributes: 8}}]}]}
- step: A topic, both
  CreateTopics 4: {topics: [{name: both, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.before.max.ms, value: "3600000"}, {name: cleanup.policy, value: "compact"}]}], timeoutMs: 900}
- step: The id of both
  Metadata 12: {topics: [{name: both}]}
  keep: {both: topics.0.topicId}
- step: both is led
  ListOffsets 7: {replicaId: -1, topics: [{name: both, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record without a key and one that is too old
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: both, topicId: $both, partitionData: [{index: 0, records: {records: [{value: a}, {key: k, value: b, time: -7200000}, {key: k, value: c}], time: now}}]}]}
- step: Records without keys that are too old, too
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: both, topicId: $both, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: A topic, appended
  CreateTopics 4: {topics: [{name: appended, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "LogAppendTime"}, {name: message.timestamp.before.max.ms, value: "1"}]}], timeoutMs: 900}
- step: The id of appended
  Metadata 12: {topics: [{name: appended}]}
  keep: {appended: topics.0.topicId}
- step: appended is led
  ListOffsets 7: {replicaId: -1, topics: [{name: appended, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The broker's time is that of the records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a, {value: b, time: 7}]}}]}]}
- step: The broker's time, with gzip
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a, b], codec: gzip}}]}]}
- step: The broker's time, with snappy
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a, b], codec: snappy}}]}]}
- step: The broker's time, with lz4
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a, b], codec: lz4}}]}]}
- step: The broker's time, with zstd
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a, b], codec: zstd}}]}]}
- step: A producer sets the time of the append where it is used
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a], attributes: 8}}]}]}
- step: A repeated batch has the time of the first one
  Produce 3,7-13: {acks: 1, timeoutMs: 900, topicData: [{name: appended, topicId: $appended, partitionData: [{index: 0, records: {records: [a], producer: [5, 0, 0]}}]}]}
- step: They are read with the broker's time
  Fetch 12: {maxWaitMs: 10, topics: [{topic: appended, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: The offset of a time before them
  ListOffsets 7: {replicaId: -1, topics: [{name: appended, partitions: [{partitionIndex: 0, timestamp: 5}]}]}
- step: A topic, packed
  CreateTopics 4: {topics: [{name: packed, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "LogAppendTime"}, {name: compression.type, value: "lz4"}]}], timeoutMs: 900}
- step: The id of packed
  Metadata 12: {topics: [{name: packed}]}
  keep: {packed: topics.0.topicId}
- step: packed is led
  ListOffsets 7: {replicaId: -1, topics: [{name: packed, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The broker compresses and dates
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: {records: [a, {value: b, time: 7}]}}]}]}
- step: The broker compresses anew and dates
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: {records: [a, {value: b, time: 7}], codec: gzip}}]}]}
- step: They are read compressed, with the broker's time
  Fetch 12: {maxWaitMs: 10, topics: [{topic: packed, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
