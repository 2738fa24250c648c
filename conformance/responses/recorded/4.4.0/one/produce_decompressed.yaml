# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics with a limit of 20 bytes
  4: {topics: [{name: lz4, errorMessage: null}, {name: plain, errorMessage: null}, {name: t, errorMessage: null}]}
- step: The leader of t is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record at the limit of t
  12: {responses: [{name: t, partitionResponses: [{logStartOffset: 0}]}]}
- step: A record above the limit of t
  12: {responses: [{name: t, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: An uncompressed record above the limit of t
  12: {responses: [{name: t, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: The leader of lz4 is ready
  7: {topics: [{name: lz4, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record at the limit of lz4
  12: {responses: [{name: lz4, partitionResponses: [{logStartOffset: 0}]}]}
- step: A record above the limit of lz4
  12: {responses: [{name: lz4, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: An uncompressed record above the limit of lz4
  12: {responses: [{name: lz4, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
- step: The leader of plain is ready
  7: {topics: [{name: plain, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: A record at the limit of plain
  12: {responses: [{name: plain, partitionResponses: [{logStartOffset: 0}]}]}
- step: A record above the limit of plain
  12: {responses: [{name: plain, partitionResponses: [{errorCode: INVALID_RECORD, baseOffset: -1, logStartOffset: 0}]}]}
- step: An uncompressed record above the limit of plain
  12: {responses: [{name: plain, partitionResponses: [{baseOffset: 2, logStartOffset: 0}]}]}
