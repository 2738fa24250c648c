# Each topic configuration, with valid and invalid values. Each of eight topics gets one of the values.
- step: Eight topics
  CreateTopics 7:
    timeoutMs: 10000
    topics: [
      {name: t1, numPartitions: 1, replicationFactor: 1}, {name: t2, numPartitions: 1, replicationFactor: 1},
      {name: t3, numPartitions: 1, replicationFactor: 1}, {name: t4, numPartitions: 1, replicationFactor: 1},
      {name: t5, numPartitions: 1, replicationFactor: 1}, {name: t6, numPartitions: 1, replicationFactor: 1},
      {name: t7, numPartitions: 1, replicationFactor: 1}, {name: t8, numPartitions: 1, replicationFactor: 1}
    ]
- step: Values of cleanup.policy are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: cleanup.policy, value: "compact"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: cleanup.policy, value: "delete, compact"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: cleanup.policy, value: ""}]},
      {resourceType: 2, resourceName: t4, configs: [{name: cleanup.policy, value: "Delete"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: cleanup.policy, value: "delete,"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: cleanup.policy, value: "compact,compact"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: cleanup.policy, value: "none"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: cleanup.policy, value: "delete,none"}]}
    ]
- step: What cleanup.policy is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t2, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t3, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t4, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t5, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t6, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t7, configurationKeys: [cleanup.policy]},
      {resourceType: 2, resourceName: t8, configurationKeys: [cleanup.policy]}
    ]
- step: Values of compression.gzip.level are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: compression.gzip.level, value: "-1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: compression.gzip.level, value: "1"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: compression.gzip.level, value: "9"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: compression.gzip.level, value: "0"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: compression.gzip.level, value: "10"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: compression.gzip.level, value: "-2"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: compression.gzip.level, value: "best"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: compression.gzip.level, value: ""}]}
    ]
- step: What compression.gzip.level is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t2, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t3, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t4, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t5, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t6, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t7, configurationKeys: [compression.gzip.level]},
      {resourceType: 2, resourceName: t8, configurationKeys: [compression.gzip.level]}
    ]
- step: Values of compression.lz4.level are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: compression.lz4.level, value: "1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: compression.lz4.level, value: "17"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: compression.lz4.level, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: compression.lz4.level, value: "18"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: compression.lz4.level, value: "-1"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: compression.lz4.level, value: "9 "}]},
      {resourceType: 2, resourceName: t7, configs: [{name: compression.lz4.level, value: "nine"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: compression.lz4.level, value: "09"}]}
    ]
- step: What compression.lz4.level is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t2, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t3, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t4, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t5, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t6, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t7, configurationKeys: [compression.lz4.level]},
      {resourceType: 2, resourceName: t8, configurationKeys: [compression.lz4.level]}
    ]
- step: Values of compression.type are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: compression.type, value: "uncompressed"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: compression.type, value: "zstd"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: compression.type, value: "lz4"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: compression.type, value: "snappy"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: compression.type, value: "gzip"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: compression.type, value: "producer"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: compression.type, value: "ZSTD"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: compression.type, value: "none"}]}
    ]
- step: What compression.type is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t2, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t3, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t4, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t5, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t6, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t7, configurationKeys: [compression.type]},
      {resourceType: 2, resourceName: t8, configurationKeys: [compression.type]}
    ]
- step: Values of compression.zstd.level are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: compression.zstd.level, value: "-131072"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: compression.zstd.level, value: "22"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: compression.zstd.level, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: compression.zstd.level, value: "23"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: compression.zstd.level, value: "-131073"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: compression.zstd.level, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: compression.zstd.level, value: "3.0"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: compression.zstd.level, value: "+3"}]}
    ]
- step: What compression.zstd.level is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t2, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t3, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t4, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t5, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t6, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t7, configurationKeys: [compression.zstd.level]},
      {resourceType: 2, resourceName: t8, configurationKeys: [compression.zstd.level]}
    ]
- step: Values of delete.retention.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: delete.retention.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: delete.retention.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: delete.retention.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: delete.retention.ms, value: "9223372036854775808"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: delete.retention.ms, value: "1 000"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: delete.retention.ms, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: delete.retention.ms, value: "1s"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: delete.retention.ms, value: "0x10"}]}
    ]
- step: What delete.retention.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [delete.retention.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [delete.retention.ms]}
    ]
- step: Values of file.delete.delay.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: file.delete.delay.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: file.delete.delay.ms, value: "60000"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: file.delete.delay.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: file.delete.delay.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: file.delete.delay.ms, value: "1e3"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: file.delete.delay.ms, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: file.delete.delay.ms, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: file.delete.delay.ms, value: "-0"}]}
    ]
- step: What file.delete.delay.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [file.delete.delay.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [file.delete.delay.ms]}
    ]
- step: Values of flush.messages are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: flush.messages, value: "1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: flush.messages, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: flush.messages, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: flush.messages, value: "-1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: flush.messages, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: flush.messages, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: flush.messages, value: "1.0"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: flush.messages, value: "10"}]}
    ]
- step: What flush.messages is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t2, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t3, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t4, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t5, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t6, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t7, configurationKeys: [flush.messages]},
      {resourceType: 2, resourceName: t8, configurationKeys: [flush.messages]}
    ]
- step: Values of flush.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: flush.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: flush.ms, value: "1"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: flush.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: flush.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: flush.ms, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: flush.ms, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: flush.ms, value: "1_000"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: flush.ms, value: "10"}]}
    ]
- step: What flush.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [flush.ms]}, {resourceType: 2, resourceName: t2, configurationKeys: [flush.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [flush.ms]}, {resourceType: 2, resourceName: t4, configurationKeys: [flush.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [flush.ms]}, {resourceType: 2, resourceName: t6, configurationKeys: [flush.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [flush.ms]}, {resourceType: 2, resourceName: t8, configurationKeys: [flush.ms]}
    ]
- step: Values of follower.replication.throttled.replicas are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: follower.replication.throttled.replicas, value: "*"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: follower.replication.throttled.replicas, value: "0:1,1:2"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: follower.replication.throttled.replicas, value: ""}]},
      {resourceType: 2, resourceName: t4, configs: [{name: follower.replication.throttled.replicas, value: "0:1,"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: follower.replication.throttled.replicas, value: "a:b"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: follower.replication.throttled.replicas, value: "*,0:1"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: follower.replication.throttled.replicas, value: "0"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: follower.replication.throttled.replicas, value: "-1:1"}]}
    ]
- step: What follower.replication.throttled.replicas is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t2, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t3, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t4, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t5, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t6, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t7, configurationKeys: [follower.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t8, configurationKeys: [follower.replication.throttled.replicas]}
    ]
- step: Values of index.interval.bytes are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: index.interval.bytes, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: index.interval.bytes, value: "4096"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: index.interval.bytes, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: index.interval.bytes, value: "2147483647"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: index.interval.bytes, value: "2147483648"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: index.interval.bytes, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: index.interval.bytes, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: index.interval.bytes, value: "4k"}]}
    ]
- step: What index.interval.bytes is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t2, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t3, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t4, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t5, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t6, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t7, configurationKeys: [index.interval.bytes]},
      {resourceType: 2, resourceName: t8, configurationKeys: [index.interval.bytes]}
    ]
- step: Values of leader.replication.throttled.replicas are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: leader.replication.throttled.replicas, value: "*"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: leader.replication.throttled.replicas, value: "0:1, 1:2"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: leader.replication.throttled.replicas, value: " "}]},
      {resourceType: 2, resourceName: t4, configs: [{name: leader.replication.throttled.replicas, value: "0:"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: leader.replication.throttled.replicas, value: "0:1:2"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: leader.replication.throttled.replicas, value: "**"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: leader.replication.throttled.replicas, value: "0-1"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: leader.replication.throttled.replicas, value: "0:99999999999"}]}
    ]
- step: What leader.replication.throttled.replicas is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t2, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t3, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t4, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t5, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t6, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t7, configurationKeys: [leader.replication.throttled.replicas]},
      {resourceType: 2, resourceName: t8, configurationKeys: [leader.replication.throttled.replicas]}
    ]
- step: Values of local.retention.bytes are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: local.retention.bytes, value: "-2"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: local.retention.bytes, value: "-1"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: local.retention.bytes, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: local.retention.bytes, value: "-3"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: local.retention.bytes, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: local.retention.bytes, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: local.retention.bytes, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: local.retention.bytes, value: "1"}]}
    ]
- step: What local.retention.bytes is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t2, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t3, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t4, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t5, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t6, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t7, configurationKeys: [local.retention.bytes]},
      {resourceType: 2, resourceName: t8, configurationKeys: [local.retention.bytes]}
    ]
- step: Values of local.retention.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: local.retention.ms, value: "-2"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: local.retention.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: local.retention.ms, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: local.retention.ms, value: "-3"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: local.retention.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: local.retention.ms, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: local.retention.ms, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: local.retention.ms, value: "1"}]}
    ]
- step: What local.retention.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [local.retention.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [local.retention.ms]}
    ]
- step: Values of max.compaction.lag.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: max.compaction.lag.ms, value: "1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: max.compaction.lag.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: max.compaction.lag.ms, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: max.compaction.lag.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: max.compaction.lag.ms, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: max.compaction.lag.ms, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: max.compaction.lag.ms, value: "1000"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: max.compaction.lag.ms, value: "1.5"}]}
    ]
- step: What max.compaction.lag.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [max.compaction.lag.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [max.compaction.lag.ms]}
    ]
- step: Values of max.message.bytes are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: max.message.bytes, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: max.message.bytes, value: "1048588"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: max.message.bytes, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: max.message.bytes, value: "2147483647"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: max.message.bytes, value: "2147483648"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: max.message.bytes, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: max.message.bytes, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: max.message.bytes, value: "1m"}]}
    ]
- step: What max.message.bytes is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t2, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t3, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t4, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t5, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t6, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t7, configurationKeys: [max.message.bytes]},
      {resourceType: 2, resourceName: t8, configurationKeys: [max.message.bytes]}
    ]
- step: Values of message.timestamp.after.max.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: message.timestamp.after.max.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: message.timestamp.after.max.ms, value: "3600000"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: message.timestamp.after.max.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: message.timestamp.after.max.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: message.timestamp.after.max.ms, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: message.timestamp.after.max.ms, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: message.timestamp.after.max.ms, value: "9223372036854775808"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: message.timestamp.after.max.ms, value: "5"}]}
    ]
- step: What message.timestamp.after.max.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [message.timestamp.after.max.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [message.timestamp.after.max.ms]}
    ]
- step: Values of message.timestamp.before.max.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: message.timestamp.before.max.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: message.timestamp.before.max.ms, value: "3600000"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: message.timestamp.before.max.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: message.timestamp.before.max.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: message.timestamp.before.max.ms, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: message.timestamp.before.max.ms, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: message.timestamp.before.max.ms, value: "9223372036854775808"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: message.timestamp.before.max.ms, value: "5"}]}
    ]
- step: What message.timestamp.before.max.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [message.timestamp.before.max.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [message.timestamp.before.max.ms]}
    ]
- step: Values of message.timestamp.type are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: message.timestamp.type, value: "CreateTime"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: message.timestamp.type, value: "LogAppendTime"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: message.timestamp.type, value: "createtime"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: message.timestamp.type, value: "LOGAPPENDTIME"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: message.timestamp.type, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: message.timestamp.type, value: " CreateTime"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: message.timestamp.type, value: "NoTimestampType"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: message.timestamp.type, value: "x"}]}
    ]
- step: What message.timestamp.type is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t2, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t3, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t4, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t5, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t6, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t7, configurationKeys: [message.timestamp.type]},
      {resourceType: 2, resourceName: t8, configurationKeys: [message.timestamp.type]}
    ]
- step: Values of min.cleanable.dirty.ratio are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: min.cleanable.dirty.ratio, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: min.cleanable.dirty.ratio, value: "1"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: min.cleanable.dirty.ratio, value: "0.5"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: min.cleanable.dirty.ratio, value: "-0.1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: min.cleanable.dirty.ratio, value: "1.1"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: min.cleanable.dirty.ratio, value: "NaN"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: min.cleanable.dirty.ratio, value: ".25"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: min.cleanable.dirty.ratio, value: "1e-4"}]}
    ]
- step: What min.cleanable.dirty.ratio is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t2, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t3, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t4, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t5, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t6, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t7, configurationKeys: [min.cleanable.dirty.ratio]},
      {resourceType: 2, resourceName: t8, configurationKeys: [min.cleanable.dirty.ratio]}
    ]
- step: Values of min.compaction.lag.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: min.compaction.lag.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: min.compaction.lag.ms, value: "1"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: min.compaction.lag.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: min.compaction.lag.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: min.compaction.lag.ms, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: min.compaction.lag.ms, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: min.compaction.lag.ms, value: "1000"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: min.compaction.lag.ms, value: "1.5"}]}
    ]
- step: What min.compaction.lag.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [min.compaction.lag.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [min.compaction.lag.ms]}
    ]
- step: Values of min.insync.replicas are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: min.insync.replicas, value: "1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: min.insync.replicas, value: "2"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: min.insync.replicas, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: min.insync.replicas, value: "-1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: min.insync.replicas, value: "2147483647"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: min.insync.replicas, value: "2147483648"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: min.insync.replicas, value: ""}]},
      {resourceType: 2, resourceName: t8, configs: [{name: min.insync.replicas, value: "two"}]}
    ]
- step: What min.insync.replicas is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t2, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t3, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t4, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t5, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t6, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t7, configurationKeys: [min.insync.replicas]},
      {resourceType: 2, resourceName: t8, configurationKeys: [min.insync.replicas]}
    ]
- step: Values of preallocate are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: preallocate, value: "true"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: preallocate, value: "FALSE"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: preallocate, value: "yes"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: preallocate, value: "1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: preallocate, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: preallocate, value: " true "}]},
      {resourceType: 2, resourceName: t7, configs: [{name: preallocate, value: "t"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: preallocate, value: "False"}]}
    ]
- step: What preallocate is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [preallocate]}, {resourceType: 2, resourceName: t2, configurationKeys: [preallocate]},
      {resourceType: 2, resourceName: t3, configurationKeys: [preallocate]}, {resourceType: 2, resourceName: t4, configurationKeys: [preallocate]},
      {resourceType: 2, resourceName: t5, configurationKeys: [preallocate]}, {resourceType: 2, resourceName: t6, configurationKeys: [preallocate]},
      {resourceType: 2, resourceName: t7, configurationKeys: [preallocate]}, {resourceType: 2, resourceName: t8, configurationKeys: [preallocate]}
    ]
- step: Values of remote.log.copy.disable are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: remote.log.copy.disable, value: "true"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: remote.log.copy.disable, value: "false"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: remote.log.copy.disable, value: "yes"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: remote.log.copy.disable, value: "1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: remote.log.copy.disable, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: remote.log.copy.disable, value: " true "}]},
      {resourceType: 2, resourceName: t7, configs: [{name: remote.log.copy.disable, value: "t"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: remote.log.copy.disable, value: "False"}]}
    ]
- step: What remote.log.copy.disable is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t2, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t3, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t4, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t5, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t6, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t7, configurationKeys: [remote.log.copy.disable]},
      {resourceType: 2, resourceName: t8, configurationKeys: [remote.log.copy.disable]}
    ]
- step: Values of remote.log.delete.on.disable are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: remote.log.delete.on.disable, value: "true"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: remote.log.delete.on.disable, value: "false"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: remote.log.delete.on.disable, value: "yes"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: remote.log.delete.on.disable, value: "1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: remote.log.delete.on.disable, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: remote.log.delete.on.disable, value: " true "}]},
      {resourceType: 2, resourceName: t7, configs: [{name: remote.log.delete.on.disable, value: "t"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: remote.log.delete.on.disable, value: "False"}]}
    ]
- step: What remote.log.delete.on.disable is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t2, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t3, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t4, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t5, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t6, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t7, configurationKeys: [remote.log.delete.on.disable]},
      {resourceType: 2, resourceName: t8, configurationKeys: [remote.log.delete.on.disable]}
    ]
- step: Values of remote.storage.enable are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: remote.storage.enable, value: "true"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: remote.storage.enable, value: "false"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: remote.storage.enable, value: "yes"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: remote.storage.enable, value: "0"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: remote.storage.enable, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: remote.storage.enable, value: " False "}]},
      {resourceType: 2, resourceName: t7, configs: [{name: remote.storage.enable, value: "f"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: remote.storage.enable, value: "FALSE"}]}
    ]
- step: What remote.storage.enable is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t2, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t3, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t4, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t5, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t6, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t7, configurationKeys: [remote.storage.enable]},
      {resourceType: 2, resourceName: t8, configurationKeys: [remote.storage.enable]}
    ]
- step: Values of retention.bytes are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: retention.bytes, value: "-1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: retention.bytes, value: "0"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: retention.bytes, value: "1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: retention.bytes, value: "-2"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: retention.bytes, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: retention.bytes, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: retention.bytes, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: retention.bytes, value: "1g"}]}
    ]
- step: What retention.bytes is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t2, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t3, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t4, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t5, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t6, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t7, configurationKeys: [retention.bytes]},
      {resourceType: 2, resourceName: t8, configurationKeys: [retention.bytes]}
    ]
- step: Values of retention.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: retention.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: retention.ms, value: "0"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: retention.ms, value: "1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: retention.ms, value: "-2"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: retention.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: retention.ms, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: retention.ms, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: retention.ms, value: " 5 "}]}
    ]
- step: What retention.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [retention.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [retention.ms]}
    ]
- step: Values of segment.bytes are taken or refused
  deviation: broker.small-segments
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: segment.bytes, value: "1048576"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: segment.bytes, value: "1073741824"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: segment.bytes, value: "1048575"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: segment.bytes, value: "14"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: segment.bytes, value: "2147483648"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: segment.bytes, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: segment.bytes, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: segment.bytes, value: "1g"}]}
    ]
- step: What segment.bytes is then
  deviation: broker.small-segments
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t2, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t3, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t4, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t5, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t6, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t7, configurationKeys: [segment.bytes]},
      {resourceType: 2, resourceName: t8, configurationKeys: [segment.bytes]}
    ]
- step: Values of segment.index.bytes are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: segment.index.bytes, value: "4"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: segment.index.bytes, value: "10485760"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: segment.index.bytes, value: "3"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: segment.index.bytes, value: "0"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: segment.index.bytes, value: "2147483647"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: segment.index.bytes, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: segment.index.bytes, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: segment.index.bytes, value: "10m"}]}
    ]
- step: What segment.index.bytes is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t2, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t3, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t4, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t5, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t6, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t7, configurationKeys: [segment.index.bytes]},
      {resourceType: 2, resourceName: t8, configurationKeys: [segment.index.bytes]}
    ]
- step: Values of segment.jitter.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: segment.jitter.ms, value: "0"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: segment.jitter.ms, value: "1000"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: segment.jitter.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: segment.jitter.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: segment.jitter.ms, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: segment.jitter.ms, value: "x"}]},
      {resourceType: 2, resourceName: t7, configs: [{name: segment.jitter.ms, value: "1.5"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: segment.jitter.ms, value: "5"}]}
    ]
- step: What segment.jitter.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t2, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t4, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t6, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [segment.jitter.ms]},
      {resourceType: 2, resourceName: t8, configurationKeys: [segment.jitter.ms]}
    ]
- step: Values of segment.ms are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: segment.ms, value: "1"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: segment.ms, value: "604800000"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: segment.ms, value: "0"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: segment.ms, value: "-1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: segment.ms, value: "9223372036854775807"}]},
      {resourceType: 2, resourceName: t6, configs: [{name: segment.ms, value: ""}]},
      {resourceType: 2, resourceName: t7, configs: [{name: segment.ms, value: "x"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: segment.ms, value: "7d"}]}
    ]
- step: What segment.ms is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [segment.ms]}, {resourceType: 2, resourceName: t2, configurationKeys: [segment.ms]},
      {resourceType: 2, resourceName: t3, configurationKeys: [segment.ms]}, {resourceType: 2, resourceName: t4, configurationKeys: [segment.ms]},
      {resourceType: 2, resourceName: t5, configurationKeys: [segment.ms]}, {resourceType: 2, resourceName: t6, configurationKeys: [segment.ms]},
      {resourceType: 2, resourceName: t7, configurationKeys: [segment.ms]}, {resourceType: 2, resourceName: t8, configurationKeys: [segment.ms]}
    ]
- step: Values of unclean.leader.election.enable are taken or refused
  IncrementalAlterConfigs all:
    resources: [
      {resourceType: 2, resourceName: t1, configs: [{name: unclean.leader.election.enable, value: "true"}]},
      {resourceType: 2, resourceName: t2, configs: [{name: unclean.leader.election.enable, value: "false"}]},
      {resourceType: 2, resourceName: t3, configs: [{name: unclean.leader.election.enable, value: "yes"}]},
      {resourceType: 2, resourceName: t4, configs: [{name: unclean.leader.election.enable, value: "1"}]},
      {resourceType: 2, resourceName: t5, configs: [{name: unclean.leader.election.enable, value: ""}]},
      {resourceType: 2, resourceName: t6, configs: [{name: unclean.leader.election.enable, value: " true "}]},
      {resourceType: 2, resourceName: t7, configs: [{name: unclean.leader.election.enable, value: "t"}]},
      {resourceType: 2, resourceName: t8, configs: [{name: unclean.leader.election.enable, value: "False"}]}
    ]
- step: What unclean.leader.election.enable is then
  DescribeConfigs 4:
    includeSynonyms: true
    resources: [
      {resourceType: 2, resourceName: t1, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t2, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t3, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t4, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t5, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t6, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t7, configurationKeys: [unclean.leader.election.enable]},
      {resourceType: 2, resourceName: t8, configurationKeys: [unclean.leader.election.enable]}
    ]
