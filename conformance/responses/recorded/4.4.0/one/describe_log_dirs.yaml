# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Nothing is kept
  1-3: {results: [{logDir: <path>}]}
  4-5: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: Topics
  4: {topics: [{name: a, errorMessage: null}, {name: b, errorMessage: null}]}
- step: Logs are there soon after their topics
  4: {results: [{
    logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {}]}, {name: b, partitions: [{}]}], totalBytes: <bytes>,
    usableBytes: <bytes>,
  }]}
- step: Empty logs
  1-3: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {}]}, {name: b, partitions: [{}]}]}]}
  4-5: {results: [{
    logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {}]}, {name: b, partitions: [{}]}], totalBytes: <bytes>,
    usableBytes: <bytes>,
  }]}
- step: A record
  9: {responses: [{name: a, partitionResponses: [{logStartOffset: 0}]}]}
- step: A log with a record
  1-3: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {partitionSize: 69}]}, {name: b, partitions: [{}]}]}]}
  4-5: {results: [{
    logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {partitionSize: 69}]}, {name: b, partitions: [{}]}], totalBytes: <bytes>,
    usableBytes: <bytes>,
  }]}
- step: One partition
  1-3: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionSize: 69}]}]}]}
  4-5: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionSize: 69}]}], totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: Partitions of two topics
  1-3: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {partitionSize: 69}]}, {name: b, partitions: [{}]}]}]}
  4-5: {results: [{
    logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}, {partitionSize: 69}]}, {name: b, partitions: [{}]}], totalBytes: <bytes>,
    usableBytes: <bytes>,
  }]}
- step: Partitions and topics that are not there
  1-3: {results: [{logDir: <path>}]}
  4-5: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: A partition that is there beside one that is not
  1-3: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}]}]}]}
  4-5: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionIndex: 1}]}], totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: No topics
  1-3: {results: [{logDir: <path>}]}
  4-5: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: A topic without partitions
  1-3: {results: [{logDir: <path>}]}
  4-5: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: The same partition twice
  1: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionSize: 69}]}]}]}
  4: {results: [{logDir: <path>, topics: [{name: a, partitions: [{partitionSize: 69}]}], totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: A topic without a name
  1-5: closed
- step: A topic is deleted
  5: {responses: [{name: a}]}
- step: Logs are gone soon after their topics
  4: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: The log of a deleted topic is not told of by its name
  1-3: {results: [{logDir: <path>}]}
  4-5: {results: [{logDir: <path>, totalBytes: <bytes>, usableBytes: <bytes>}]}
