# Compressed records: each codec, and streams that their readers take or refuse.
# The bytes given whole are a batch of one record with the value a, its checksum right, the compressed stream from place 61 on.
- step: A topic, t
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {id: topics.0.topicId}
- step: t is led
  ListOffsets 7: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record compressed with gzip
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: gzip}}]}]}
- step: Many records compressed with gzip
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}, c, d, e, f], codec: gzip}}]}]}
- step: A record compressed with snappy
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: snappy}}]}]}
- step: Many records compressed with snappy
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}, c, d, e, f], codec: snappy}}]}]}
- step: A record compressed with lz4
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4}}]}]}
- step: Many records compressed with lz4
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}, c, d, e, f], codec: lz4}}]}]}
- step: A record compressed with zstd
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: zstd}}]}]}
- step: Many records compressed with zstd
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}, c, d, e, f], codec: zstd}}]}]}
- step: LZ4 blocks that refer to those before them
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4-linked}}]}]}
- step: Plain records that are said to be gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 1}}]}]}
- step: Nothing, said to be gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000031ffffffff023db428dc00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001"}]}]}
- step: No record under gzip, and one is said
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: gzip, count: 1, lastOffsetDelta: 0}}]}]}
- step: No record under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: gzip}}]}]}
- step: A record too few under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: gzip, count: 2, lastOffsetDelta: 1}}]}]}
- step: A record too many under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b], codec: gzip, count: 1, lastOffsetDelta: 0}}]}]}
- step: Two billion records are said under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: gzip, count: 2147483647, lastOffsetDelta: 2147483646}}]}]}
- step: Offsets with a gap under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: gzip, lastOffsetDelta: 1}}]}]}
- step: An offset that does not begin at 0 under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [{value: b, offset: 1}], codec: gzip, lastOffsetDelta: 0}}]}]}
- step: A damaged checksum over gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: gzip, damage: {17: "00000000"}}}]}]}
- step: A wrong largest time over gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: gzip, maxTime: 5}}]}]}
- step: A control batch under gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: gzip, attributes: 32}}]}]}
- step: Plain records that are said to be snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 2}}]}]}
- step: Nothing, said to be snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000031ffffffff025cb62b5e00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001"}]}]}
- step: No record under snappy, and one is said
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: snappy, count: 1, lastOffsetDelta: 0}}]}]}
- step: No record under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: snappy}}]}]}
- step: A record too few under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2, lastOffsetDelta: 1}}]}]}
- step: A record too many under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b], codec: snappy, count: 1, lastOffsetDelta: 0}}]}]}
- step: Two billion records are said under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: snappy, count: 2147483647, lastOffsetDelta: 2147483646}}]}]}
- step: Offsets with a gap under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: snappy, lastOffsetDelta: 1}}]}]}
- step: An offset that does not begin at 0 under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [{value: b, offset: 1}], codec: snappy, lastOffsetDelta: 0}}]}]}
- step: A damaged checksum over snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: snappy, damage: {17: "00000000"}}}]}]}
- step: A wrong largest time over snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: snappy, maxTime: 5}}]}]}
- step: A control batch under snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: snappy, attributes: 32}}]}]}
- step: Plain records that are said to be lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 3}}]}]}
- step: Nothing, said to be lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000031ffffffff027c482a2000030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001"}]}]}
- step: No record under lz4, and one is said
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: No record under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: lz4}}]}]}
- step: A record too few under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4, count: 2, lastOffsetDelta: 1}}]}]}
- step: A record too many under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b], codec: lz4, count: 1, lastOffsetDelta: 0}}]}]}
- step: Two billion records are said under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4, count: 2147483647, lastOffsetDelta: 2147483646}}]}]}
- step: Offsets with a gap under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: lz4, lastOffsetDelta: 1}}]}]}
- step: An offset that does not begin at 0 under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [{value: b, offset: 1}], codec: lz4, lastOffsetDelta: 0}}]}]}
- step: A damaged checksum over lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4, damage: {17: "00000000"}}}]}]}
- step: A wrong largest time over lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4, maxTime: 5}}]}]}
- step: A control batch under lz4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: lz4, attributes: 32}}]}]}
- step: Plain records that are said to be zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], attributes: 4}}]}]}
- step: Nothing, said to be zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000031ffffffff029eb22c5a00040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001"}]}]}
- step: No record under zstd, and one is said
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: zstd, count: 1, lastOffsetDelta: 0}}]}]}
- step: No record under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [], codec: zstd}}]}]}
- step: A record too few under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: zstd, count: 2, lastOffsetDelta: 1}}]}]}
- step: A record too many under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, b], codec: zstd, count: 1, lastOffsetDelta: 0}}]}]}
- step: Two billion records are said under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: zstd, count: 2147483647, lastOffsetDelta: 2147483646}}]}]}
- step: Offsets with a gap under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a, {value: b, offset: 2}], codec: zstd, lastOffsetDelta: 1}}]}]}
- step: An offset that does not begin at 0 under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [{value: b, offset: 1}], codec: zstd, lastOffsetDelta: 0}}]}]}
- step: A damaged checksum over zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: zstd, damage: {17: "00000000"}}}]}]}
- step: A wrong largest time over zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: zstd, maxTime: 5}}]}]}
- step: A control batch under zstd
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a], codec: zstd, attributes: 32}}]}]}
- step: A gzip stream
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02f0dde58600010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b62476b708000000"}]}]}
- step: Gzip without its last byte
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02eb0371a000010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b62476b7080000"}]}]}
- step: Gzip without its trailer
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000045ffffffff0258d026d400010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000"}]}]}
- step: Gzip that ends inside of the data
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000043ffffffff024f0e275800010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a64"}]}]}
- step: Gzip that is only a header
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003bffffffff026181280a00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203"}]}]}
- step: Gzip with a wrong checksum
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02b9e198a100010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b72476b708000000"}]}]}
- step: Gzip with a wrong size
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0202b6668500010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b62476b708000001"}]}]}
- step: Bytes behind the gzip stream
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff022651353f00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b62476b708000000616263"}]}]}
- step: Many bytes behind the gzip stream
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000075ffffffff02f72e621700010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606060644a640000b62476b70800000000000000000000000000000000000000000000000000000000000000000000000000000000000000"}]}]}
- step: A gzip stream in two parts
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000061ffffffff02aa6f4a1600010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606000002fa89bc1040000001f8b080000000000020363644a640000f1369ae604000000"}]}]}
- step: Two gzip streams with a record each
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000069ffffffff0281d648f000010000000100000000000003e800000000000003e8ffffffffffffffffffffffffffff000000021f8b0800000000000203e363606060644a640000b62476b7080000001f8b0800000000000203e363606062644a62000015249be608000000"}]}]}
- step: A second gzip stream that is cut off
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000058ffffffff026daa781b00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203e363606000002fa89bc1040000001f8b080000000000020363644a6400"}]}]}
- step: A gzip header with a name
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000052ffffffff02ac63218d00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08080000000002036e616d6500e363606060644a640000b62476b708000000"}]}]}
- step: A gzip header with a name that does not end
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003fffffffff02d6d6927200010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b08080000000002036e616d65"}]}]}
- step: A gzip header with more
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000051ffffffff02c2ab75fe00010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b080400000000020302006162e363606060644a640000b62476b708000000"}]}]}
- step: A flag of gzip that means nothing
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02adfa04c100010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0880000000000203e363606060644a640000b62476b708000000"}]}]}
- step: A method of gzip that is unknown
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02580c2f2200010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0700000000000203e363606060644a640000b62476b708000000"}]}]}
- step: Zlib in place of gzip
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000041ffffffff020b831d1400010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001789ce363606060644a64000001440073"}]}]}
- step: A gzip stream that brings a broken block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff0240a1dec200010000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000011f8b0800000000000203ff63606060644a640000b62476b708000000"}]}]}
- step: An LZ4 frame with a stored block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff02fd7de31300030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082080000800e0000000102610000000000"}]}]}
- step: An LZ4 frame with a compressed block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000049ffffffff0230c986b300030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d1860408209000000800e0000000102610000000000"}]}]}
- step: A frame of the legacy LZ4 format
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff02e040828100030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000102214c1809000000800e00000001026100"}]}]}
- step: A skippable frame before the LZ4 frame
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff02b41e792600030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001502a4d180000000004224d18604082080000800e0000000102610000000000"}]}]}
- step: LZ4 with linked blocks, and one of them
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff029cead08d00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d184040c0080000800e0000000102610000000000"}]}]}
- step: LZ4 with a wrong checksum of the header
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff023bb25d5200030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604000080000800e0000000102610000000000"}]}]}
- step: LZ4 without its end mark
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000044ffffffff026467577200030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082080000800e00000001026100"}]}]}
- step: LZ4 with half of its end mark
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000046ffffffff02ec9249e400030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082080000800e000000010261000000"}]}]}
- step: LZ4 that is cut off inside of a block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff025ed823e400030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082080000800e0000000102"}]}]}
- step: LZ4 that is only a header
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000038ffffffff02268d69db00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082"}]}]}
- step: LZ4 without a block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003cffffffff024ab1f85700030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d1860408200000000"}]}]}
- step: LZ4 of version 0
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff021bc85ffd00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18204003080000800e0000000102610000000000"}]}]}
- step: LZ4 with a reserved flag
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff02ba87432b00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186240f0080000800e0000000102610000000000"}]}]}
- step: LZ4 with a dictionary
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02b872002400030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18614001000000d0080000800e0000000102610000000000"}]}]}
- step: LZ4 with blocks of 256 KiB
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff022f5ee55f00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186050fb080000800e0000000102610000000000"}]}]}
- step: LZ4 with blocks of 4 MiB
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff024a6adf2b00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18607073080000800e0000000102610000000000"}]}]}
- step: LZ4 with a size of blocks that there is not
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff02a0860c1000030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186030d4080000800e0000000102610000000000"}]}]}
- step: LZ4 with a reserved bit in the size of blocks
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff02ad6442f000030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186041bd080000800e0000000102610000000000"}]}]}
- step: LZ4 with the size of its content
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff02ef8f303600030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186840080000000000000070080000800e0000000102610000000000"}]}]}
- step: LZ4 with a wrong size of its content
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff02bed64b5c00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186840050000000000000061080000800e0000000102610000000000"}]}]}
- step: LZ4 with a checksum of its content
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02701657a900030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186440a7080000800e0000000102610000000000964098e8"}]}]}
- step: LZ4 with a wrong checksum of its content
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02995e422600030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186440a7080000800e000000010261000000000001020304"}]}]}
- step: LZ4 without the checksum of its content
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff02ea1f41c400030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d186440a7080000800e0000000102610000000000"}]}]}
- step: LZ4 with a checksum of the block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff025ecc1aab00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d187040ad080000800e00000001026100964098e800000000"}]}]}
- step: LZ4 with a wrong checksum of the block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff025194353c00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d187040ad080000800e000000010261000102030400000000"}]}]}
- step: LZ4 with a checksum of a compressed block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004dffffffff02740d8c6100030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d187040ad09000000800e0000000102610086f3747800000000"}]}]}
- step: LZ4 with a block larger than it may be
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000048ffffffff024165597800030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082701101800e0000000102610000000000"}]}]}
- step: LZ4 with a broken block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000044ffffffff02c3aa0d3100030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082040000001061ffff00000000"}]}]}
- step: LZ4 with bytes behind the frame
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004bffffffff022dcfed0b00030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082080000800e0000000102610000000000616263"}]}]}
- step: Two LZ4 frames with a record each
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000005fffffffff02ddae778800030000000100000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000204224d18604082080000800e000000010261000000000004224d18604082080000800e0000020102620000000000"}]}]}
- step: A record in two blocks of LZ4
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff02d7c2487200030000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000104224d18604082030000800e000005000080000102610000000000"}]}]}
- step: A raw block of snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003bffffffff02484f63ab00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001081c0e00000001026100"}]}]}
- step: A framed block of snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff024717825600020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000a081c0e00000001026100"}]}]}
- step: A record in two blocks of snappy
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000055ffffffff022893cb6600020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000503080e00000000000705100001026100"}]}]}
- step: Snappy frames one after the other
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000065ffffffff02f9f5fc9400020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000503080e000082534e415050590000000001000000010000000705100001026100"}]}]}
- step: Only the header of a snappy frame
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000041ffffffff02a76671b500020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e41505059000000000100000001"}]}]}
- step: Half of the header of a snappy frame
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003dffffffff02539a83dd00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000001"}]}]}
- step: A snappy frame of another version
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff028b72cbe000020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000007000000070000000a081c0e00000001026100"}]}]}
- step: A snappy frame that is cut off
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004effffffff02264bc52500020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000a081c0e000000010261"}]}]}
- step: A snappy frame with a byte behind it
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000050ffffffff02b613698900020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000a081c0e0000000102610061"}]}]}
- step: A snappy frame with a negative length
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004fffffffff0249b2b6e700020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000182534e41505059000000000100000001ffffffff081c0e00000001026100"}]}]}
- step: A snappy block that is cut off
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003affffffff02484ccf7a00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001081c0e000000010261"}]}]}
- step: A snappy block with a byte behind it
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003cffffffff02fa5a12ce00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001081c0e0000000102610061"}]}]}
- step: A snappy block that says too little
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003bffffffff0275ee073c00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001071c0e00000001026100"}]}]}
- step: A snappy block that says too much
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003bffffffff028319180e00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001091c0e00000001026100"}]}]}
- step: A snappy block that says 4 GiB
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003fffffffff022df35b8200020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001ffffffff0f1c0e00000001026100"}]}]}
- step: A snappy block that refers to what is before it
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000003cffffffff02c1ec91b100020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff000000010801010e00000001026100"}]}]}
- step: An empty snappy block
  Produce 3,7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000032ffffffff02af7c808e00020000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000100"}]}]}
- step: A zstd frame
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff023f22dd9100040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084100000e00000001026100"}]}]}
- step: A record in two zstd frames
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004bffffffff02ef3d299400040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20031900000e000028b52ffd20052900000001026100"}]}]}
- step: A zstd frame that is cut off
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000041ffffffff02a1cfce2c00040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084100000e000000010261"}]}]}
- step: Only the header of a zstd frame
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000037ffffffff020916f17f00040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd2008"}]}]}
- step: Half of the header of a zstd frame
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000034ffffffff021eb817dd00040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52f"}]}]}
- step: Bytes behind the zstd frame
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004affffffff02c470433d00040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084100000e000000010261006162636465666768"}]}]}
- step: A second zstd frame that is cut off
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000052ffffffff024379c3c900040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084100000e0000000102610028b52ffd20084100000e000000010261"}]}]}
- step: A skippable frame before the zstd frame
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff020e3cf13800040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff00000001502a4d1802000000616228b52ffd20084100000e00000001026100"}]}]}
- step: A skippable frame behind the zstd frame
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:00000000000000000000004cffffffff0207de710300040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084100000e00000001026100502a4d18020000006162"}]}]}
- step: A zstd frame with a wrong size of its content
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff020e5309a100040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20094100000e00000001026100"}]}]}
- step: A zstd frame with a reserved flag
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff02bc5f684800040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd28084100000e00000001026100"}]}]}
- step: A zstd frame without its last block
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff02a8532a5000040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084000000e00000001026100"}]}]}
- step: A zstd block of the reserved kind
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000042ffffffff024232760400040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd20084700000e00000001026100"}]}]}
- step: A zstd frame with its checksum
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000046ffffffff02b84d6a7900040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd24084100000e0000000102610090178758"}]}]}
- step: A zstd frame with a wrong checksum
  Produce 7,13: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: "hex:000000000000000000000046ffffffff023cde7d0b00040000000000000000000003e800000000000003e8ffffffffffffffffffffffffffff0000000128b52ffd24084100000e0000000102610001020304"}]}]}
- step: A topic, kept
  CreateTopics 4: {topics: [{name: kept, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of kept
  Metadata 12: {topics: [{name: kept}]}
  keep: {kept: topics.0.topicId}
- step: kept is led
  ListOffsets 7: {replicaId: -1, topics: [{name: kept, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: It is kept under gzip
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: gzip}}]}]}
- step: It is kept under snappy
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: snappy}}]}]}
- step: It is kept under lz4
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: lz4}}]}]}
- step: It is kept under zstd
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: kept, topicId: $kept, partitionData: [{index: 0, records: {records: [a, {key: k, value: b, headers: {h: x}, time: 5}], codec: zstd}}]}]}
- step: Compressed batches are read as they were sent
  Fetch 12: {maxWaitMs: 10, topics: [{topic: kept, topicId: $kept, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
