# Records that are malformed in a batch whose header is right, plain and compressed, and records without a key.
# The bytes of a good record: length 0e, attributes, time, offset, key 01 (none), value 02 61 (a), number of headers.
- step: A topic, t
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {id: topics.0.topicId}
- step: t is led
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The record of a good batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000001026100"}}}]}]}
- step: A record that is longer than the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "1000000001026100"}}}]}]}
- step: A record that is much longer than the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "fe01000001026100"}}}]}]}
- step: A record that ends before its headers
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0c00000001026100"}}}]}]}
- step: A record without any bytes
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0000000001026100"}}}]}]}
- step: A record with a negative length
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0d00000001026100"}}}]}]}
- step: A record with a byte behind its headers
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xx], patch: {61: "100000000102610000"}}}]}]}
- step: A byte behind the last record
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xx], patch: {61: "0e0000000102610000"}}}]}]}
- step: Attributes of a record, which mean nothing
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0eff000001026100"}}}]}]}
- step: A key that is longer than the record
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000008026100"}}}]}]}
- step: A key that is much longer than the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxx], patch: {61: "16000000feffffff0f026100"}}}]}]}
- step: A key of the length -2, which is none
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000003026100"}}}]}]}
- step: An empty key
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000000026100"}}}]}]}
- step: A value of the length -2
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [{value: null}], patch: {61: "0c000000010300"}}}]}]}
- step: A value that is longer than the record
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000001086100"}}}]}]}
- step: No value
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [{value: null}], patch: {61: "0c000000010100"}}}]}]}
- step: A negative number of headers
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000001026101"}}}]}]}
- step: More headers than there are
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000001026102"}}}]}]}
- step: Many more headers than there are
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxx], patch: {61: "16000000010261feffffff0f"}}}]}]}
- step: A header with a name and no value
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxx], patch: {61: "1400000001026102026801"}}}]}]}
- step: A header without a name
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxx], patch: {61: "12000000010261020101"}}}]}]}
- step: A header with an empty name
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxx], patch: {61: "12000000010261020001"}}}]}]}
- step: A header whose name is longer than the record
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxx], patch: {61: "1400000001026102206801"}}}]}]}
- step: A header whose value is longer than the record
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxx], patch: {61: "1400000001026102026820"}}}]}]}
- step: A header whose name is no text
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxx], patch: {61: "140000000102610202ff01"}}}]}]}
- step: The second header is cut off
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxx], patch: {61: "1400000001026104026801"}}}]}]}
- step: An offset that is not the record's place
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000201026100"}}}]}]}
- step: A negative offset in the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e00000101026100"}}}]}]}
- step: The largest offset in the batch
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxx], patch: {61: "160000feffffff0f01026100"}}}]}]}
- step: An offset with more bits than it has
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxx], patch: {61: "160000808080807001026100"}}}]}]}
- step: An offset of six bytes
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxx], patch: {61: "18000080808080800001026100"}}}]}]}
- step: A time of ten bytes
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxxxx], patch: {61: "2000808080808080808080000001026100"}}}]}]}
- step: A time of eleven bytes
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxxxxx], patch: {61: "220080808080808080808080000001026100"}}}]}]}
- step: A length of two bytes where one would do
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xx], patch: {61: "8e0000000001026100"}}}]}]}
- step: A length of five bytes with more bits than it has
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxx], patch: {61: "8e8080807000000001026100"}}}]}]}
- step: A length that does not end
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxx], patch: {61: "ffffffffffffffffffff"}}}]}]}
- step: Only zeros
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x], patch: {61: "0000000000000000"}}}]}]}
- step: Two records with the same offset
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxxx], patch: {61: "0e000000010261000e00000001026100"}, count: 2, lastOffsetDelta: 1}}]}]}
- step: Two records, the offsets turned round
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxxx], patch: {61: "0e000002010261000e00000001026100"}, count: 2, lastOffsetDelta: 1}}]}]}
- step: A gap between the offsets
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxxx], patch: {61: "0e000000010261000e00000401026100"}, count: 2, lastOffsetDelta: 1}}]}]}
- step: A good record, and one that is cut off
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxx], patch: {61: "0e000000010261000e000002010261"}, count: 2, lastOffsetDelta: 1}}]}]}
- step: A good record, and one with a negative number of headers
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [xxxxxxxxx], patch: {61: "0e000000010261000e00000201026101"}, count: 2, lastOffsetDelta: 1}}]}]}
- step: A topic, packed
  CreateTopics 4: {topics: [{name: packed, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of packed
  Metadata 12: {topics: [{name: packed}]}
  keep: {packed: topics.0.topicId}
- step: packed is led
  ListOffsets 7: {replicaId: -1, topics: [{name: packed, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A good record, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02f0dde58600010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b62476b708000000"}]}]}
- step: A record that is longer than the batch, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0206b4a40000010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031360606060644a640000af0747de08000000"}]}]}
- step: A record that is much longer than the batch, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02c1d08a9600010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203fbc7c8c0c0c894c80000483b6aee08000000"}]}]}
- step: A record that ends before its headers, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0274df4e2b00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e361606060644a640000cb2353f508000000"}]}]}
- step: A record without any bytes, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff021a535ea000010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002036360606060644a6400008436fca208000000"}]}]}
- step: A record with a negative length, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02112eb9db00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e365606060644a6400005523f93908000000"}]}]}
- step: A record with a byte behind its headers, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004effffffff0291f434fb00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031360606060644a64600000f316b59409000000"}]}]}
- step: A byte behind the last record, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004effffffff02b7fce48c00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a64600000108fb7f009000000"}]}]}
- step: Attributes of a record, which mean nothing, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0238202de300010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e3fbcfc0c0c894c80000866e402508000000"}]}]}
- step: A key that is longer than the record, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02bad97db000010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e3636060e0604a6400003c6b7eca08000000"}]}]}
- step: A key that is much longer than the batch, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000051ffffffff022d6c3fa700010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b080000000000020313636060f8f7ffff7f7ea6440600a53086e90c000000"}]}]}
- step: A key of the length -2, which is none, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02b28ab38200010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060664a6400003dec7f1d08000000"}]}]}
- step: An empty key, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004bffffffff022c30bfbb00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e3630002a6440600d343ca0f08000000"}]}]}
- step: A value of the length -2, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02608e74da00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e36160606064660000fe8c237007000000"}]}]}
- step: A value that is longer than the record, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02ec67cd1a00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060e44864000060a1e1ba08000000"}]}]}
- step: No value, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02b23be60f00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e361606060646400007cee154207000000"}]}]}
- step: A negative number of headers, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02fc46422a00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640400201471c008000000"}]}]}
- step: More headers than there are, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff023c70c06b00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a6402009a45785908000000"}]}]}
- step: Many more headers than there are, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000051ffffffff0291e2c03c00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031363606060644afcf7ffff7f7e00f87f6f940c000000"}]}]}
- step: A header with a name and no value, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff02340a5b7500010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031361606060644a6462ca6004003b3feb490b000000"}]}]}
- step: A header without a name, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff020212a0b800010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031362606060644a6462640400b9fc4f9f0a000000"}]}]}
- step: A header with an empty name, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff0228d0978d00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031362606060644a6462600400f8cd54860a000000"}]}]}
- step: A header whose name is longer than the record, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff02ab58635500010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031361606060644a6452c8600400b5ad22720b000000"}]}]}
- step: A header whose value is longer than the record, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff0214104c7f00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031361606060644a6462ca500000652f82050b000000"}]}]}
- step: A header whose name is no text, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff0256953b8200010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031361606060644a6462facf0800e623eb770b000000"}]}]}
- step: The second header is cut off, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff0205bf8b6100010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031361606060644a6461ca600400e760806c0b000000"}]}]}
- step: An offset that is not the record's place, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0215a8effb00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606062644a640000d677b6cd08000000"}]}]}
- step: A negative offset in the batch, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0201672d6f00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606064644a640000060d168a08000000"}]}]}
- step: The largest offset in the batch, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000051ffffffff02bad1f05d00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203136360f8f7ffff7f7e46a64406005d0ff3d30c000000"}]}]}
- step: An offset with more bits than it has, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff0231b16ebb00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002031363606800820246a6440600eefc34050c000000"}]}]}
- step: An offset of six bytes, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff02eab6f74300010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002039360606800010646a644060066a863630d000000"}]}]}
- step: A time of ten bytes, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff023b0db57700010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002035360688001060646a6440600fd2c570111000000"}]}]}
- step: A time of eleven bytes, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff022544fb1500010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08000000000002035362688003060646a6440600b01e6f8512000000"}]}]}
- step: A length of two bytes where one would do, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff024d9e555000010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203eb63000246a64406009e26408f09000000"}]}]}
- step: A length of five bytes with more bits than it has, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000051ffffffff024e8590b100010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203eb6b68682860606060644a6400003d3e1c6e0c000000"}]}]}
- step: A length that does not end, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff029cd52aac00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203fbff1f06005cb3e40f0a000000"}]}]}
- step: Only zeros, under gzip
  Produce 3,9,13: {acks: 1, timeoutMs: 900, topicData: [{name: packed, topicId: $packed, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff029030813900010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203636080000069df226508000000"}]}]}
- step: A topic, compact
  CreateTopics 4: {topics: [{name: compact, numPartitions: 1, replicationFactor: 1, configs: [{name: cleanup.policy, value: "compact"}]}], timeoutMs: 900}
- step: The id of compact
  Metadata 12: {topics: [{name: compact}]}
  keep: {compact: topics.0.topicId}
- step: compact is led
  ListOffsets 7: {replicaId: -1, topics: [{name: compact, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A compacted topic takes a record with a key
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: a}]}}]}]}
- step: It takes one without a value
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: null}]}}]}]}
- step: It takes an empty key
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: "", value: a}]}}]}]}
- step: It takes none without a key
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: One record of three has no key
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: a}, a, {key: k, value: a}]}}]}]}
- step: No record has a key
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [a, b, c, d, e]}}]}]}
- step: Records without a key, compressed with gzip
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: a}, a, b], codec: gzip}}]}]}
- step: Records without a key, compressed with snappy
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: a}, a, b], codec: snappy}}]}]}
- step: Records without a key, compressed with lz4
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: a}, a, b], codec: lz4}}]}]}
- step: Records without a key, compressed with zstd
  Produce 7-13: {acks: 1, timeoutMs: 900, topicData: [{name: compact, topicId: $compact, partitionData: [{index: 0, records: {records: [{key: k, value: a}, a, b], codec: zstd}}]}]}
- step: A topic, kept
  CreateTopics 4: {topics: [{name: kept, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of kept
  Metadata 12: {topics: [{name: kept}]}
  keep: {kept: topics.0.topicId}
- step: kept is led
  ListOffsets 7: {replicaId: -1, topics: [{name: kept, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: Odd offsets are stored as they are
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [xxxxxxxxx], patch: {61: "0e000002010261000e00000001026100"}, count: 2, lastOffsetDelta: 1}}]}]}
- step: Attributes of a record are stored
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [x], patch: {61: "0e07000001026100"}}}]}]}
- step: A length of two bytes is stored
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [xx], patch: {61: "8e0000000001026100"}}}]}]}
- step: They are read as they were sent
  Fetch 12: {maxWaitMs: 10, topics: [{topic: kept, topicId: $kept, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
