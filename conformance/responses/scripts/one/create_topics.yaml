# Topics are created: names, numbers, assignments and configurations of every kind.
- step: A topic with one partition and one replica
  CreateTopics 2-4: {topics: [{name: a$v, numPartitions: 1, replicationFactor: 1}]}
- step: A topic that is there already
  CreateTopics all: {topics: [{name: a2, numPartitions: 1, replicationFactor: 1}]}
- step: A topic that is there already is refused for that, whatever else is wrong
  CreateTopics all: {topics: [{name: a2, numPartitions: 0, replicationFactor: 9, configs: [{name: x, value: y}]}]}
- step: Defaults for the number of partitions and of replicas
  CreateTopics 2-4: {topics: [{name: default$v, numPartitions: -1, replicationFactor: -1}]}
- step: The defaults are one partition with one replica
  Metadata 4: {topics: [{name: default2}, {name: default3}, {name: default4}], allowAutoTopicCreation: false}
- step: Several topics at once, one of them wrong
  CreateTopics 2-4: {topics: [{name: s1-$v, numPartitions: 1, replicationFactor: 1}, {name: s2-$v, numPartitions: 0, replicationFactor: 1}, {name: s3-$v, numPartitions: 3, replicationFactor: 1}]}
- step: The good ones of several are there
  Metadata 4: {topics: [{name: s1-4}, {name: s2-4}, {name: s3-4}], allowAutoTopicCreation: false}
- step: No topic at all
  CreateTopics all: {topics: []}
- step: No list of topics
  CreateTopics all: {topics: null}
- step: A topic without a name
  CreateTopics all: {topics: [{name: null, numPartitions: 1, replicationFactor: 1}]}
# Names.
- step: An empty name
  CreateTopics all: {topics: [{name: "", numPartitions: 1, replicationFactor: 1}]}
- step: Names that are a dot or two
  CreateTopics all: {topics: [{name: ".", numPartitions: 1, replicationFactor: 1}, {name: "..", numPartitions: 1, replicationFactor: 1}]}
- step: A name of dots, of which three are enough
  CreateTopics 4: {topics: [{name: "...", numPartitions: 1, replicationFactor: 1}]}
- step: Names with characters that a topic cannot have
  CreateTopics all:
    topics:
    - {name: a b, numPartitions: 1, replicationFactor: 1}
    - {name: a/b, numPartitions: 1, replicationFactor: 1}
    - {name: "a,b", numPartitions: 1, replicationFactor: 1}
    - {name: "a:b", numPartitions: 1, replicationFactor: 1}
    - {name: "a\tb", numPartitions: 1, replicationFactor: 1}
    - {name: "a\0b", numPartitions: 1, replicationFactor: 1}
    - {name: "tür", numPartitions: 1, replicationFactor: 1}
    - {name: "トピック", numPartitions: 1, replicationFactor: 1}
    - {name: "a*", numPartitions: 1, replicationFactor: 1}
- step: Names with every character that a topic can have
  CreateTopics 4: {topics: [{name: -._aZ09, numPartitions: 1, replicationFactor: 1}, {name: "0", numPartitions: 1, replicationFactor: 1}, {name: "-", numPartitions: 1, replicationFactor: 1}, {name: "_", numPartitions: 1, replicationFactor: 1}]}
- step: The longest name
  CreateTopics 4: {topics: [{name: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn, numPartitions: 1, replicationFactor: 1}]}
- step: A name that is too long
  CreateTopics all: {topics: [{name: nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn, numPartitions: 1, replicationFactor: 1}]}
- step: A name with a dot
  CreateTopics 4: {topics: [{name: with.dot_, numPartitions: 1, replicationFactor: 1}]}
- step: Names that differ from it in dots and underscores only
  CreateTopics all: {topics: [{name: with_dot_, numPartitions: 1, replicationFactor: 1}, {name: with.dot., numPartitions: 1, replicationFactor: 1}, {name: with_dot., numPartitions: 1, replicationFactor: 1}]}
- step: Two new names that differ in dots and underscores only
  CreateTopics 4: {topics: [{name: new.dot, numPartitions: 1, replicationFactor: 1}, {name: new_dot, numPartitions: 1, replicationFactor: 1}]}
- step: A name in other letters is another name
  CreateTopics 4: {topics: [{name: A2, numPartitions: 1, replicationFactor: 1}]}
- step: The name of the metadata log
  CreateTopics all: {topics: [{name: __cluster_metadata, numPartitions: 1, replicationFactor: 1}]}
- step: An internal topic can be created by a client
  CreateTopics 4: {topics: [{name: __transaction_state, numPartitions: 2, replicationFactor: 1}]}
# The same topic more than once.
- step: The same topic twice
  CreateTopics all: {topics: [{name: twice, numPartitions: 1, replicationFactor: 1}, {name: twice, numPartitions: 1, replicationFactor: 1}]}
- step: The same topic three times beside a good one
  CreateTopics 2-4: {topics: [{name: twice, numPartitions: 1, replicationFactor: 1}, {name: beside$v, numPartitions: 1, replicationFactor: 1}, {name: twice, numPartitions: 2, replicationFactor: 1}, {name: twice, numPartitions: 3, replicationFactor: 1}]}
- step: The same wrong name twice, an existing topic twice, and the metadata log twice
  CreateTopics all:
    topics:
    - {name: a b, numPartitions: 1, replicationFactor: 1}
    - {name: a b, numPartitions: 1, replicationFactor: 1}
    - {name: a2, numPartitions: 1, replicationFactor: 1}
    - {name: a2, numPartitions: 1, replicationFactor: 1}
    - {name: __cluster_metadata, numPartitions: 1, replicationFactor: 1}
    - {name: __cluster_metadata, numPartitions: 1, replicationFactor: 1}
# Numbers of partitions and replicas.
- step: Numbers of partitions that cannot be
  CreateTopics all: {topics: [{name: p1, numPartitions: 0, replicationFactor: 1}, {name: p2, numPartitions: -2, replicationFactor: 1}, {name: p3, numPartitions: -2147483648, replicationFactor: -1}]}
- step: Numbers of replicas that cannot be
  CreateTopics all:
    topics:
    - {name: r1, numPartitions: 1, replicationFactor: 0}
    - {name: r2, numPartitions: 1, replicationFactor: -2}
    - {name: r3, numPartitions: 1, replicationFactor: 2}
    - {name: r4, numPartitions: -1, replicationFactor: 32767}
    - {name: r5, numPartitions: 0, replicationFactor: 0}
    - {name: r6, numPartitions: 0, replicationFactor: 2}
- step: More partitions than one request may create
  CreateTopics all: {topics: [{name: many, numPartitions: 10001, replicationFactor: 1}]}
- step: More partitions than one request may create, in several topics, of which none is created
  CreateTopics all: {topics: [{name: many1, numPartitions: 10000, replicationFactor: 1}, {name: many2, numPartitions: 1, replicationFactor: 1}, {name: a2, numPartitions: 1, replicationFactor: 1}]}
- step: None of several that were too many is there
  Metadata 4: {topics: [{name: many1}, {name: many2}], allowAutoTopicCreation: false}
- step: Too many partitions, and one name twice
  CreateTopics all: {topics: [{name: many, numPartitions: 10001, replicationFactor: 1}, {name: twice, numPartitions: 1, replicationFactor: 1}, {name: twice, numPartitions: 1, replicationFactor: 1}]}
# Assignments.
- step: An assignment of two partitions
  CreateTopics 2-4: {topics: [{name: m$v, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 1, brokerIds: [1]}, {partitionIndex: 0, brokerIds: [1]}]}]}
- step: The topic with an assignment has two partitions
  Metadata 4: {topics: [{name: m4}], allowAutoTopicCreation: false}
- step: Assignments beside numbers
  CreateTopics all:
    topics:
    - {name: n1, numPartitions: 1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}]}
    - {name: n2, numPartitions: -1, replicationFactor: 1, assignments: [{partitionIndex: 0, brokerIds: [1]}]}
    - {name: n3, numPartitions: 1, replicationFactor: 1, assignments: [{partitionIndex: 0, brokerIds: [1]}]}
    - {name: n4, numPartitions: 0, replicationFactor: 0, assignments: [{partitionIndex: 0, brokerIds: [1]}]}
- step: Assignments that cannot be
  CreateTopics all:
    topics:
    - {name: w1, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: []}]}
    - {name: w2, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [7]}]}
    - {name: w3, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 1]}]}
    - {name: w4, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 1, brokerIds: [1]}]}
    - {name: w5, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}, {partitionIndex: 2, brokerIds: [1]}]}
    - {name: w6, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: -1, brokerIds: [1]}, {partitionIndex: 0, brokerIds: [1]}]}
    - {name: w7, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}, {partitionIndex: 0, brokerIds: [1]}]}
    - {name: w8, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [-1]}]}
- step: An assignment without brokers in a list of brokers
  CreateTopics all: {topics: [{name: w9, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: null}]}]}
# With validateOnly.
- step: A topic that is only checked
  CreateTopics 2-4: {topics: [{name: only, numPartitions: 2, replicationFactor: 1}], validateOnly: true}
- step: A topic that was only checked is not there
  Metadata 4: {topics: [{name: only}], allowAutoTopicCreation: false}
- step: Wrong topics that are only checked
  CreateTopics all: {topics: [{name: a2, numPartitions: 1, replicationFactor: 1}, {name: only, numPartitions: 1, replicationFactor: 3}, {name: only., numPartitions: 0, replicationFactor: 1}], validateOnly: true}
# What a success says since version 5.
- step: A topic with configurations, and all that is in force for it
  CreateTopics 7: {topics: [{name: whole, numPartitions: 2, replicationFactor: 1, configs: [{name: retention.ms, value: 1000}, {name: cleanup.policy, value: "compact,delete"}, {name: preallocate, value: "TRUE"}]}]}
- step: A topic that is only checked, and all that would be in force for it
  CreateTopics 7: {topics: [{name: checked, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1]}], configs: [{name: min.insync.replicas, value: 2}]}], validateOnly: true}
# Configurations.
- step: A configuration that nobody knows
  CreateTopics all: {topics: [{name: c, numPartitions: 1, replicationFactor: 1, configs: [{name: retention, value: 1}]}, {name: d, numPartitions: 1, replicationFactor: 1, configs: [{name: "", value: 1}]}, {name: e, numPartitions: 1, replicationFactor: 1, configs: [{name: log.retention.ms, value: 1}]}]}
- step: A configuration without a value
  CreateTopics all: {topics: [{name: c, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: null}]}, {name: d, numPartitions: 1, replicationFactor: 1, configs: [{name: x, value: null}, {name: retention.ms, value: 1}]}]}
- step: A configuration without a name
  CreateTopics all: {topics: [{name: c, numPartitions: 1, replicationFactor: 1, configs: [{name: null, value: 1}]}]}
- step: A wrong configuration counts before a wrong number of partitions
  CreateTopics all: {topics: [{name: c, numPartitions: 0, replicationFactor: 0, configs: [{name: retention.ms, value: x}]}]}
- step: Of a configuration that is there twice, the last one counts
  CreateTopics 4: {topics: [{name: last-good, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: x}, {name: retention.ms, value: 1}]}, {name: last-bad, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: 1}, {name: retention.ms, value: x}]}], validateOnly: true}
- step: Configurations that do not go together
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: lag, numPartitions: 1, replicationFactor: 1, configs: [{name: min.compaction.lag.ms, value: 5}, {name: max.compaction.lag.ms, value: 4}]}
    - {name: local, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: 5}, {name: retention.ms, value: 4}]}
    - {name: local-bytes, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: 5}, {name: retention.bytes, value: 4}]}
    - {name: jitter, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.jitter.ms, value: 5}, {name: segment.ms, value: 4}]}
- step: Values of cleanup.policy, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "delete"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact,delete"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "delete, compact"}]}
    - {name: good-5, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: ""}]}
    - {name: good-6, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact,compact"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "Delete"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "remove"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact;delete"}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact,"}]}
    - {name: bad-5, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "none"}]}
- step: Values of compression.type, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "uncompressed"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "zstd"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "lz4"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "snappy"}]}
    - {name: good-5, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "gzip"}]}
    - {name: good-6, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "producer"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "none"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "GZIP"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: ""}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "brotli"}]}
    - {name: bad-5, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: " gzip "}]}
- step: Values of compression.gzip.level, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "1"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "9"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "-1"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "0"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "10"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "-2"}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: ""}]}
    - {name: bad-5, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.gzip.level, value: "fast"}]}
- step: Values of compression.lz4.level, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.lz4.level, value: "1"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.lz4.level, value: "17"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.lz4.level, value: "0"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.lz4.level, value: "18"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.lz4.level, value: "1.0"}]}
- step: Values of compression.zstd.level, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.zstd.level, value: "-131072"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.zstd.level, value: "22"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.zstd.level, value: "0"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.zstd.level, value: "23"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.zstd.level, value: "-131073"}]}
- step: Values of delete.retention.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: delete.retention.ms, value: "0"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: delete.retention.ms, value: " 5 "}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: delete.retention.ms, value: "9223372036854775807"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: delete.retention.ms, value: "-1"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: delete.retention.ms, value: "9223372036854775808"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: delete.retention.ms, value: "1s"}]}
- step: Values of file.delete.delay.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: file.delete.delay.ms, value: "0"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: file.delete.delay.ms, value: "60000"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: file.delete.delay.ms, value: "-1"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: file.delete.delay.ms, value: ""}]}
- step: Values of flush.messages, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: flush.messages, value: "1"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: flush.messages, value: "9223372036854775807"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: flush.messages, value: "0"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: flush.messages, value: "-1"}]}
- step: Values of flush.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: flush.ms, value: "0"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: flush.ms, value: "-1"}]}
- step: Values of index.interval.bytes, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: index.interval.bytes, value: "0"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: index.interval.bytes, value: "2147483647"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: index.interval.bytes, value: "-1"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: index.interval.bytes, value: "2147483648"}]}
- step: Values of max.compaction.lag.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: max.compaction.lag.ms, value: "1"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: max.compaction.lag.ms, value: "0"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: max.compaction.lag.ms, value: "-1"}]}
- step: Values of max.message.bytes, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "0"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "+7"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "2147483647"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "-1"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "2147483648"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "1e6"}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "0x10"}]}
    - {name: bad-5, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "1_000"}]}
- step: Values of message.timestamp.after.max.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.after.max.ms, value: "0"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.after.max.ms, value: "-1"}]}
- step: Values of message.timestamp.before.max.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.before.max.ms, value: "0"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.before.max.ms, value: "-1"}]}
- step: Values of message.timestamp.type, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "CreateTime"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "LogAppendTime"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "createtime"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: ""}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "NoTimestampType"}]}
- step: Values of min.cleanable.dirty.ratio, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "0"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "1"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "0.5"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "5e-1"}]}
    - {name: good-5, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: ".5"}]}
    - {name: good-6, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: " 0.5"}]}
    - {name: good-7, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "0.5f"}]}
    - {name: good-8, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "0x1p-1"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "-0.1"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "1.1"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "x"}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: ""}]}
    - {name: bad-5, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "0,5"}]}
    - {name: bad-6, numPartitions: 1, replicationFactor: 1, configs: [{name: min.cleanable.dirty.ratio, value: "NaN"}]}
- step: Values of min.compaction.lag.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: min.compaction.lag.ms, value: "0"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: min.compaction.lag.ms, value: "-1"}]}
- step: Values of min.insync.replicas, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: "1"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: "2"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: "100"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: "0"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: "-1"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: min.insync.replicas, value: ""}]}
- step: Values of preallocate, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: "true"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: "false"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: "TRUE"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: " False "}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: "yes"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: "1"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: preallocate, value: ""}]}
- step: Values of retention.bytes, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.bytes, value: "-1"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.bytes, value: "0"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.bytes, value: "-5"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.bytes, value: "x"}]}
- step: Values of retention.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: "-1"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: "0"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: "1"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: "-2"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: retention.ms, value: "forever"}]}
- step: Values of segment.bytes, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.bytes, value: "1048576"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.bytes, value: "2147483647"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.bytes, value: "1048575"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.bytes, value: "14"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.bytes, value: "0"}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.bytes, value: "2147483648"}]}
  deviation: broker.small-segments
- step: Values of segment.index.bytes, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.index.bytes, value: "4"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.index.bytes, value: "10485760"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.index.bytes, value: "3"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.index.bytes, value: "-1"}]}
- step: Values of segment.jitter.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.jitter.ms, value: "0"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.jitter.ms, value: "-1"}]}
- step: Values of segment.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "1"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: segment.ms, value: "0"}]}
- step: Values of unclean.leader.election.enable, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: unclean.leader.election.enable, value: "true"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: unclean.leader.election.enable, value: "false"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: unclean.leader.election.enable, value: "maybe"}]}
- step: Values of leader.replication.throttled.replicas, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "*"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "0:1"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "0:1,1:1"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: ""}]}
    - {name: good-5, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "none"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "0"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "a:b"}]}
    - {name: bad-3, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "0:1:2"}]}
    - {name: bad-4, numPartitions: 1, replicationFactor: 1, configs: [{name: leader.replication.throttled.replicas, value: "0:1;1:1"}]}
- step: Values of follower.replication.throttled.replicas, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: follower.replication.throttled.replicas, value: "*"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: follower.replication.throttled.replicas, value: "**"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: follower.replication.throttled.replicas, value: "*,0:1"}]}
- step: Values of remote.storage.enable, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.storage.enable, value: "false"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.storage.enable, value: "true"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.storage.enable, value: "x"}]}
- step: Values of remote.log.copy.disable, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.log.copy.disable, value: "false"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.log.copy.disable, value: "true"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.log.copy.disable, value: "x"}]}
- step: Values of remote.log.delete.on.disable, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.log.delete.on.disable, value: "false"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.log.delete.on.disable, value: "true"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: remote.log.delete.on.disable, value: "x"}]}
- step: Values of local.retention.ms, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: "-2"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: "-1"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: "0"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: "5"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: "-3"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.ms, value: "x"}]}
- step: Values of local.retention.bytes, good ones and bad ones
  CreateTopics 4:
    validateOnly: true
    topics:
    - {name: good-1, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: "-2"}]}
    - {name: good-2, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: "-1"}]}
    - {name: good-3, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: "0"}]}
    - {name: good-4, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: "5"}]}
    - {name: bad-1, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: "-3"}]}
    - {name: bad-2, numPartitions: 1, replicationFactor: 1, configs: [{name: local.retention.bytes, value: "x"}]}
