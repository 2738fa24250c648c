# With three brokers, __transaction_state gets the default replication factor and minimum ISR.
- step: A Metadata request creates the topic
  Metadata 12: {topics: [{name: __transaction_state}], allowAutoTopicCreation: true}
- step: Its configuration
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: __transaction_state, configurationKeys: [cleanup.policy, compression.type, min.insync.replicas, retention.ms, segment.bytes, unclean.leader.election.enable]}]}
  until: {results.0.errorCode: 0}
- step: Node 1 has a replica
  DescribeProducers 0: {topics: [{name: __transaction_state, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 1
- step: Node 2 has a replica
  DescribeProducers 0: {topics: [{name: __transaction_state, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 2
- step: Node 3 has a replica
  DescribeProducers 0: {topics: [{name: __transaction_state, partitionIndexes: [0]}]}
  until: {topics.0.partitions.0.errorCode: 0}
  at: 3
