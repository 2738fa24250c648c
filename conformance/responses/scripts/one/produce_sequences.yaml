# Idempotent producers: the next sequence number, duplicates, and batches that are out of order.
# `producer` has the producer id, its epoch, and the sequence number of the first record.
- step: A topic, t
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.0.topicId}
- step: t is led
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}, {partitionIndex: 1, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0, topics.0.partitions.1.errorCode: 0}
- step: The first batch, and its duplicates
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: The next one, and its duplicates
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 1]}}]}]}
- step: The first one again
  Produce 3,13: {acks: -1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: A gap
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 3]}}]}]}
- step: A batch that begins with a duplicate
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b], producer: [1, 0, 1]}}]}]}
- step: Three records
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b, c], producer: [1, 0, 2]}}]}]}
- step: The last two of them
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [b, c], producer: [1, 0, 3]}}]}]}
- step: The first two of them
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b], producer: [1, 0, 2]}}]}]}
- step: The same numbers with other values
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [x, y, z], producer: [1, 0, 2]}}]}]}
- step: The same numbers, compressed
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b, c], producer: [1, 0, 2], codec: gzip}}]}]}
- step: Number 5
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 5]}}]}]}
- step: Number 6
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 6]}}]}]}
- step: Number 7
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 7]}}]}]}
- step: Number 8
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 8]}}]}]}
- step: Number 9
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 9]}}]}]}
- step: The oldest of the last five
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 5]}}]}]}
- step: A duplicate that is older than the last five
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b, c], producer: [1, 0, 2]}}]}]}
- step: The very first one
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: A newer epoch that does not begin at 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 1, 10]}}]}]}
- step: A newer epoch that begins at 0
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 1, 0]}}]}]}
- step: The epoch before
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 10]}}]}]}
- step: A duplicate of the epoch before
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 9]}}]}]}
- step: The next one of the newer epoch
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 1, 1]}}]}]}
- step: An epoch that skips some
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 7, 0]}}]}]}
- step: The largest epoch
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 32767, 0]}}]}]}
- step: An epoch below the largest
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [1, 32766, 0]}}]}]}
- step: Another partition knows nothing of it
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 1, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: An unknown producer may begin anywhere
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [2, 3, 70]}}]}]}
- step: The record before its first
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [2, 3, 69]}}]}]}
- step: The one after it
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [2, 3, 71]}}]}]}
- step: An unknown producer begins at the largest number
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [3, 0, 2147483647]}}]}]}
- step: After the largest number comes 0
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [3, 0, 0]}}]}]}
- step: After 0 comes 1, not the largest number
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b], producer: [3, 0, 2147483647]}}]}]}
- step: A batch over the largest number
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a, b, c], producer: [4, 0, 2147483646]}}]}]}
- step: The one after it comes next, at 1
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [4, 0, 1]}}]}]}
- step: It does not come next at 0
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [4, 0, 0]}}]}]}
- step: The largest id
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9223372036854775807, 0, 0]}}]}]}
- step: A producer without an epoch
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [6, -1, 0]}}]}]}
- step: It goes on anywhere
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [6, -1, 9]}}]}]}
- step: It gets an epoch
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [6, 0, 0]}}]}]}
- step: It loses its epoch
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [6, -1, 1]}}]}]}
- step: An epoch below -1
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [7, -2, 0]}}]}]}
- step: The smallest epoch
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [7, -32768, 0]}}]}]}
- step: It is transactional, and has no transaction
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [8, 0, 0], attributes: 16}}]}]}
- step: A refused batch does not count
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 0], attributes: 32}}]}]}
- step: The same number again, and good
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 0]}}]}]}
- step: A wrong number and a wrong checksum
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 5], damage: {17: "00000000"}}}]}]}
- step: A wrong number and a wrong count
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 5], count: 2}}]}]}
- step: What is known of the producers
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0, 1]}]}
- step: All that there is is deleted
  DeleteRecords 2: {topics: [{name: t, partitions: [{partitionIndex: 0, offset: -1}]}], timeoutMs: 900}
- step: A duplicate of what was deleted
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 0]}}]}]}
- step: The next one after what was deleted
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 1]}}]}]}
- step: A gap after what was deleted
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $t, partitionData: [{index: 0, records: {records: [a], producer: [9, 0, 7]}}]}]}
- step: A topic, dated
  CreateTopics 4: {topics: [{name: dated, numPartitions: 1, replicationFactor: 1, configs: [{name: message.timestamp.type, value: "LogAppendTime"}]}], timeoutMs: 900}
- step: The id of dated
  Metadata 12: {topics: [{name: dated}]}
  keep: {dated: topics.0.topicId}
- step: dated is led
  ListOffsets 7: {replicaId: -1, topics: [{name: dated, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A batch and its duplicates with the broker's time
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: dated, topicId: $dated, partitionData: [{index: 0, records: {records: [a], producer: [1, 0, 0]}}]}]}
- step: A topic, squeezed
  CreateTopics 4: {topics: [{name: squeezed, numPartitions: 1, replicationFactor: 1, configs: [{name: compression.type, value: "zstd"}]}], timeoutMs: 900}
- step: The id of squeezed
  Metadata 12: {topics: [{name: squeezed}]}
  keep: {squeezed: topics.0.topicId}
- step: squeezed is led
  ListOffsets 7: {replicaId: -1, topics: [{name: squeezed, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A batch that is compressed by the broker, and its duplicates
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: squeezed, topicId: $squeezed, partitionData: [{index: 0, records: {records: [a, b], producer: [1, 0, 0]}}]}]}
- step: The next one after a batch that the broker has compressed
  Produce 3,13: {acks: 1, timeoutMs: 900, topicData: [{name: squeezed, topicId: $squeezed, partitionData: [{index: 0, records: {records: [a, b], producer: [1, 0, 2]}}]}]}
- step: It keeps its producer
  Fetch 12: {maxWaitMs: 10, topics: [{topic: squeezed, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
