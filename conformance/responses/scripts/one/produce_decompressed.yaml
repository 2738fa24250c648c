# max.decompressed.message.bytes limits each record of a compressed batch. These records are 6 bytes longer than their values.
- step: Topics with a limit of 20 bytes
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1, configs: [{name: max.decompressed.message.bytes, value: "20"}, {name: compression.type, value: producer}]}, {name: lz4, numPartitions: 1, replicationFactor: 1, configs: [{name: max.decompressed.message.bytes, value: "20"}, {name: compression.type, value: lz4}]}, {name: plain, numPartitions: 1, replicationFactor: 1, configs: [{name: max.decompressed.message.bytes, value: "20"}, {name: compression.type, value: uncompressed}]}], timeoutMs: 10000}
- step: The leader of t is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record at the limit of t
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxx], codec: gzip}}]}]}
- step: A record above the limit of t
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxxx], codec: gzip}}]}]}
- step: An uncompressed record above the limit of t
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxxx], codec: none}}]}]}
- step: The leader of lz4 is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: lz4, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record at the limit of lz4
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: lz4, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxx], codec: gzip}}]}]}
- step: A record above the limit of lz4
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: lz4, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxxx], codec: gzip}}]}]}
- step: An uncompressed record above the limit of lz4
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: lz4, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxxx], codec: none}}]}]}
- step: The leader of plain is ready
  ListOffsets 7: {replicaId: -1, topics: [{name: plain, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record at the limit of plain
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxx], codec: gzip}}]}]}
- step: A record above the limit of plain
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxxx], codec: gzip}}]}]}
- step: An uncompressed record above the limit of plain
  Produce 12: {acks: 1, timeoutMs: 10000, topicData: [{name: plain, partitionData: [{index: 0, records: {records: [a, xxxxxxxxxxxxxxx], codec: none}}]}]}
