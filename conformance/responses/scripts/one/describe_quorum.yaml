# The quorum of the metadata log: its leader, voters and observers (KIP-595, KIP-836).
- step: The metadata log
  DescribeQuorum 0-1: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  keep: {end$v: topics.0.partitions.0.currentVoters.0.logEndOffset, committed$v: topics.0.partitions.0.highWatermark}
- step: The voters have addresses
  DescribeQuorum 2: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}]}
  keep: {end2: topics.0.partitions.0.currentVoters.0.logEndOffset, committed2: topics.0.partitions.0.highWatermark, port: nodes.0.listeners.0.port}
- step: A partition that it has not
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1}]}]}
- step: Its partition and another one
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}
- step: Another topic
  DescribeQuorum all: {topics: [{topicName: t, partitions: [{partitionIndex: 0}]}]}
- step: It and another topic
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 0}]}, {topicName: t, partitions: [{partitionIndex: 0}]}]}
- step: No topic
  DescribeQuorum all: {topics: []}
- step: No partition
  DescribeQuorum all: {topics: [{topicName: __cluster_metadata, partitions: []}]}
