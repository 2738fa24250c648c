# Where a broker keeps its logs, and how large they are.
- step: Nothing is kept
  DescribeLogDirs all: {topics: null}
- step: Topics
  CreateTopics 4: {topics: [{name: a, numPartitions: 2, replicationFactor: 1}, {name: b, numPartitions: 1, replicationFactor: 1}]}
- step: Logs are there soon after their topics
  DescribeLogDirs 4: {topics: null}
  until: {results.0.topics.name=a.partitions.partitionIndex=0.partitionSize: 0, results.0.topics.name=a.partitions.partitionIndex=1.partitionSize: 0, results.0.topics.name=b.partitions.0.partitionSize: 0}
- step: Empty logs
  DescribeLogDirs all: {topics: null}
- step: A record
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: a, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A log with a record
  DescribeLogDirs all: {topics: null}
- step: One partition
  DescribeLogDirs all: {topics: [{topic: a, partitions: [0]}]}
- step: Partitions of two topics
  DescribeLogDirs all: {topics: [{topic: b, partitions: [0]}, {topic: a, partitions: [1, 0]}]}
- step: Partitions and topics that are not there
  DescribeLogDirs all: {topics: [{topic: a, partitions: [5, -1]}, {topic: none, partitions: [0]}]}
- step: A partition that is there beside one that is not
  DescribeLogDirs all: {topics: [{topic: a, partitions: [5, 1]}, {topic: none, partitions: [0]}]}
- step: No topics
  DescribeLogDirs all: {topics: []}
- step: A topic without partitions
  DescribeLogDirs all: {topics: [{topic: a, partitions: []}]}
- step: The same partition twice
  DescribeLogDirs 1,4: {topics: [{topic: a, partitions: [0, 0]}]}
- step: A topic without a name
  DescribeLogDirs all: {topics: [{topic: null, partitions: [0]}]}
- step: A topic is deleted
  DeleteTopics 5: {topicNames: [a], timeoutMs: 10000}
- step: Logs are gone soon after their topics
  DescribeLogDirs 4: {topics: [{topic: a, partitions: [0, 1]}]}
  until: {results.0.topics: []}
- step: The log of a deleted topic is not told of by its name
  DescribeLogDirs all: {topics: [{topic: a, partitions: [0, 1]}]}
