# Topics and their partitions, as many at a time as a client wants.
- step: Nothing is there
  DescribeTopicPartitions 0: {topics: []}
- step: Topics
  CreateTopics 4: {topics: [{name: a, numPartitions: 3, replicationFactor: 1}, {name: b, numPartitions: 1, replicationFactor: 1}, {name: c, numPartitions: 2, replicationFactor: 1}]}
- step: One topic
  DescribeTopicPartitions 0: {topics: [{name: a}]}
- step: All topics
  DescribeTopicPartitions 0: {topics: []}
- step: Topics come by their names, in whatever order they are asked for
  DescribeTopicPartitions 0: {topics: [{name: c}, {name: a}]}
- step: The same topic twice
  DescribeTopicPartitions 0: {topics: [{name: b}, {name: b}]}
- step: A topic that is not there, and names that no topic can have
  DescribeTopicPartitions 0: {topics: [{name: none}, {name: "a b"}, {name: b}]}
- step: An empty name
  DescribeTopicPartitions 0: {topics: [{name: none}, {name: ""}, {name: b}, {name: b}]}
- step: An empty name with a cursor
  DescribeTopicPartitions 0: {topics: [{name: ""}, {name: b}], cursor: {topicName: "", partitionIndex: 0}}
- step: An empty name before the cursor
  DescribeTopicPartitions 0: {topics: [{name: ""}, {name: b}], cursor: {topicName: b, partitionIndex: 0}}
- step: Internal topics that are not there
  DescribeTopicPartitions 0: {topics: [{name: __consumer_offsets}, {name: __cluster_metadata}]}
- step: No list of topics
  DescribeTopicPartitions 0: {topics: null}
- step: A topic without a name
  DescribeTopicPartitions 0: {topics: [{name: null}]}
# Limits.
- step: Two partitions at most, within a topic
  DescribeTopicPartitions 0: {topics: [], responsePartitionLimit: 2}
- step: As many partitions as the first topic has
  DescribeTopicPartitions 0: {topics: [], responsePartitionLimit: 3}
- step: As many partitions as two topics have
  DescribeTopicPartitions 0: {topics: [], responsePartitionLimit: 4}
- step: As many partitions as there are
  DescribeTopicPartitions 0: {topics: [], responsePartitionLimit: 6}
- step: No partitions at most are one
  DescribeTopicPartitions 0: {topics: [], responsePartitionLimit: 0}
- step: Less than none are one
  DescribeTopicPartitions 0: {topics: [{name: b}, {name: c}], responsePartitionLimit: -5}
- step: The limit is reached, and a topic that is not there is next
  DescribeTopicPartitions 0: {topics: [{name: a}, {name: a1}, {name: b}], responsePartitionLimit: 3}
- step: The limit is reached, and only topics that are not there follow
  DescribeTopicPartitions 0: {topics: [{name: c}, {name: d}, {name: e}], responsePartitionLimit: 2}
- step: A topic that is not there counts for nothing
  DescribeTopicPartitions 0: {topics: [{name: a1}, {name: b}, {name: c}], responsePartitionLimit: 1}
# Cursors.
- step: From the second partition of a topic
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: a, partitionIndex: 1}}
- step: From the second partition, one at most
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: a, partitionIndex: 1}, responsePartitionLimit: 1}
- step: From a topic in the middle
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: b, partitionIndex: 0}}
- step: From a partition that is not there
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: a, partitionIndex: 3}}
- step: From a partition far behind the last one
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: a, partitionIndex: 100}, responsePartitionLimit: 2}
- step: From a topic that is not there
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: a1, partitionIndex: 1}}
- step: From behind the last topic
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: z, partitionIndex: 0}}
- step: From before the first topic
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: "", partitionIndex: 0}}
- step: From a negative partition
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: a, partitionIndex: -1}}
- step: From a negative partition of a topic that is named
  DescribeTopicPartitions 0: {topics: [{name: a}, {name: b}], cursor: {topicName: a, partitionIndex: -1}}
- step: Of named topics, from one of them
  DescribeTopicPartitions 0: {topics: [{name: a}, {name: b}, {name: c}], cursor: {topicName: b, partitionIndex: 0}}
- step: Of named topics, from another one
  DescribeTopicPartitions 0: {topics: [{name: a}, {name: c}], cursor: {topicName: b, partitionIndex: 0}}
- step: Of named topics, from one that is named and not there
  DescribeTopicPartitions 0: {topics: [{name: a}, {name: a1}, {name: c}], cursor: {topicName: a1, partitionIndex: 5}}
- step: A cursor without a name
  DescribeTopicPartitions 0: {topics: [], cursor: {topicName: null, partitionIndex: 0}}
