# Batches that are truncated, damaged, in an old format or too large, or whose headers are impossible.
# A batch of one record with the value a has 69 bytes: its length is at 8, the format at 16, the checksum at 17, the record at 61.
- step: A topic, t
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {id: topics.0.topicId}
- step: t is led
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A good batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: Nothing of a batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 69}}]}]}
- step: One byte of a batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 68}}]}]}
- step: Less than offset and length
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 58}}]}]}
- step: Offset and length alone
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 57}}]}]}
- step: A batch that ends before its magic
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 53}}]}]}
- step: A batch that ends behind its magic
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 52}}]}]}
- step: A batch that ends inside of its header
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 9}}]}]}
- step: A header without the record
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 8}}]}]}
- step: A batch whose last byte is missing
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], cut: 1}}]}]}
- step: Only a byte that is no batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00"}]}]}
- step: A length of 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "00000000"}}}]}]}
- step: A length below that of the smallest old message
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "0000000d"}}}]}]}
- step: The length of the smallest old message
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "0000000e"}}}]}]}
- step: A length that cuts the header
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "00000030"}}}]}]}
- step: A length that ends with the header
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "00000031"}}}]}]}
- step: A length that is one too short
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "00000038"}}}]}]}
- step: A length that is one too long
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "0000003a"}}}]}]}
- step: A length of -1
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "ffffffff"}}}]}]}
- step: The largest length
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "7fffffff"}}}]}]}
- step: A length that overflows just not
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {8: "7ffffff3"}}}]}]}
- step: A byte behind the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, "hex:00"]}]}]}
- step: Eleven bytes behind the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, "hex:0000000000000000000000"]}]}]}
- step: An impossible length behind the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, "hex:000000000000000000000000"]}]}]}
- step: Two batches
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b]}]}]}]}
- step: A second batch that is cut off
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b], cut: 1}]}]}]}
- step: The front of a second batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b], cut: 52}]}]}]}
- step: A second batch that ends before its magic
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b], cut: 53}]}]}]}
- step: An old message behind the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b], magic: 1}]}]}]}
- step: An unknown magic behind the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b], patch: {16: "03"}}]}]}]}
- step: A damaged batch behind a good one
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b], damage: {17: "00000000"}}]}]}]}
- step: Three batches
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a]}, {records: [b]}, {records: [c]}]}]}]}
- step: A message of format 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], magic: 0}}]}]}
- step: A message of format 1
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], magic: 1}}]}]}
- step: Several messages of format 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b, c], magic: 0}}]}]}
- step: Several messages of format 1
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b, c], magic: 1}}]}]}
- step: A message of format 1 that is cut off
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], magic: 1, cut: 1}}]}]}
- step: A message of format 1 with a wrong checksum
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: [{records: [a], magic: 1}, "hex:00"]}]}]}
- step: A batch that says it is of format 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {16: "00"}}}]}]}
- step: A batch that says it is of format 1
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {16: "01"}}}]}]}
- step: A format that is not there yet
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {16: "03"}}}]}]}
- step: The last possible format
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {16: "7f"}}}]}]}
- step: A negative format
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], patch: {16: "ff"}}}]}]}
- step: A checksum of 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: A codec that was damaged on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {22: "01"}}}]}]}
- step: A batch that became transactional on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {22: "10"}}}]}]}
- step: A codec that became impossible on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {22: "07"}}}]}]}
- step: A last offset that was damaged on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {26: "05"}}}]}]}
- step: A sequence that was damaged on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {53: "00000007"}}}]}]}
- step: A count that was damaged on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {60: "00"}}}]}]}
- step: A value that was damaged on the way
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], damage: {67: "62"}}}]}]}
- step: A leader epoch of 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], leaderEpoch: 0}}]}]}
- step: A leader epoch ahead of the partition's
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], leaderEpoch: 7}}]}]}
- step: A negative leader epoch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], leaderEpoch: -2}}]}]}
- step: A base offset of 1
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], baseOffset: 1}}]}]}
- step: A negative base offset
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], baseOffset: -1}}]}]}
- step: The largest base offset
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], baseOffset: 9223372036854775807}}]}]}
- step: The smallest base offset
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], baseOffset: -9223372036854775808}}]}]}
- step: A producer that sets the time of the append
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 8}}]}]}
- step: A transactional batch without a transactional id
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 16}}]}]}
- step: A control batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 32}}]}]}
- step: A control batch of a transaction
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 48}}]}]}
- step: A delete horizon
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: A bit of the attributes that means nothing
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 128}}]}]}
- step: The sign of the attributes
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: -32768}}]}]}
- step: All bits of the attributes that mean nothing
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 32640}}]}]}
- step: Codec 5
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 5}}]}]}
- step: Codec 6
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 6}}]}]}
- step: Codec 7
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 7}}]}]}
- step: A last offset before the first
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: -1}}]}]}
- step: A last offset far before the first
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: -2}}]}]}
- step: More offsets than records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: 1}}]}]}
- step: The largest last offset
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: 2147483647}}]}]}
- step: The smallest last offset
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: -2147483648}}]}]}
- step: No record, by the header
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], count: 0}}]}]}
- step: A negative number of records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], count: -1}}]}]}
- step: A record more than there are offsets
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], count: 2}}]}]}
- step: The largest number of records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], count: 2147483647}}]}]}
- step: A record too few
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: 1, count: 2}}]}]}
- step: Far too few records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: 999, count: 1000}}]}]}
- step: As many records as a header can say
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], lastOffsetDelta: 2147483646, count: 2147483647}}]}]}
- step: A record too many
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b], lastOffsetDelta: 0, count: 1}}]}]}
- step: A batch without records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: []}}]}]}
- step: A batch without records, by a header that is right
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], lastOffsetDelta: -1}}]}]}
- step: A batch without the record that it says
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], count: 1, lastOffsetDelta: 0}}]}]}
- step: A transactional batch of a producer
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 16, producer: [5, 0, 0]}}]}]}
- step: A control batch of a producer
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 32, producer: [5, 0, 0]}}]}]}
- step: A control batch of a producer without a sequence
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 32, producer: [5, 0, -1]}}]}]}
- step: A producer without a sequence
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], producer: [5, 0, -1]}}]}]}
- step: A producer with a negative sequence
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], producer: [5, 0, -7]}}]}]}
- step: A negative producer
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: The smallest producer
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], producer: [-9223372036854775808, 0, 0]}}]}]}
- step: A sequence without a producer
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: An epoch without a producer
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], producer: [-1, 5, -1]}}]}]}
- step: A plain batch in a request with a transactional id
  Produce all: {transactionalId: x, acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A topic, small
  CreateTopics 4: {topics: [{name: small, numPartitions: 1, replicationFactor: 1, configs: [{name: max.message.bytes, value: "70"}]}], timeoutMs: 900}
- step: The id of small
  Metadata 12: {topics: [{name: small}]}
  keep: {small: topics.0.topicId}
- step: small is led
  ListOffsets 7: {replicaId: -1, topics: [{name: small, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A batch as large as is allowed
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aa]}}]}]}
- step: A batch one byte larger
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aaa]}}]}]}
- step: A batch much larger
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, bbbbbbbbbbbbbbbbbbbbbbbbbbbbb, ccccccccccccccccccccccc]}}]}]}
- step: Too large, and damaged
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aaa], damage: {17: "00000000"}}}]}]}
- step: Too large, and not at offset 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aaa], baseOffset: 1}}]}]}
- step: Too large, and a control batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aaa], attributes: 32}}]}]}
- step: Too large, and one of two
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: [{records: [aaa]}, {records: [b]}]}]}]}
- step: As large as is allowed, with bytes behind it
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: [{records: [aa]}, "hex:0000"]}]}]}
- step: Damaged, and not at offset 0
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [a], baseOffset: 1, damage: {17: "00000000"}}}]}]}
- step: Damaged, and of an unknown codec
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [a], attributes: 6, damage: {17: "00000000"}}}]}]}
- step: Not at offset 0, and of an unknown codec
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [a], attributes: 6, baseOffset: 1}}]}]}
- step: An unknown codec, and a wrong number of records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [a], attributes: 6, count: 5}}]}]}
- step: A message of format 1 that is too large
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: small, topicId: $small, partitionData: [{index: 0, records: {records: [aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa], magic: 1}}]}]}
- step: A topic, kept
  CreateTopics 4: {topics: [{name: kept, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of kept
  Metadata 12: {topics: [{name: kept}]}
  keep: {kept: topics.0.topicId}
- step: kept is led
  ListOffsets 7: {replicaId: -1, topics: [{name: kept, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Two records, which are kept as they are
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a, {key: k, value: null, headers: {h: x, i: null}, time: 7}]}}]}]}
- step: A leader epoch, which is overwritten
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], leaderEpoch: 9}}]}]}
- step: Attributes that mean nothing, which are kept
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], attributes: 1152}}]}]}
- step: A delete horizon, which is kept
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], attributes: 64}}]}]}
- step: Attributes that mean nothing under a wrong largest time
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], attributes: 1152, maxTime: 5}}]}]}
- step: A delete horizon under a wrong largest time
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], attributes: 64, maxTime: 5}}]}]}
- step: A sequence without a producer, which is kept
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], producer: [-1, -1, 5]}}]}]}
- step: A negative producer, which is kept
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], producer: [-2, 0, 0]}}]}]}
- step: What the log has of them
  Fetch 12: {maxWaitMs: 10, topics: [{topic: kept, topicId: $kept, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
- step: The log starts at 3
  DeleteRecords 2: {topics: [{name: kept, partitions: [{partitionIndex: 0, offset: 3}]}], timeoutMs: 900}
- step: A refused batch is told where the log starts
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], count: 5}}]}]}
- step: A damaged batch is not told where the log starts
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a], damage: {17: "00000000"}}}]}]}
- step: A good batch is told where the log starts
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a]}}]}]}
