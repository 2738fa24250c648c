# The script plays brokers 2 and 3: they register, change an ISR, and stop (KIP-631, KIP-497, KIP-903).
- step: The controller is active
  DescribeCluster 1: {endpointType: 2}
  until: {controllerId: 1}
  keep: {cluster: clusterId}
- step: A broker of another cluster
  BrokerRegistration 4: {brokerId: 2, clusterId: other, incarnationId: AAAAAAAAAAAAAAAAAAABAA, logDirs: [AAAAAAAAAAAAAAAAAADAAA], listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}],
    features: [{name: metadata.version, minSupportedVersion: 1, maxSupportedVersion: 99}, {name: kraft.version, maxSupportedVersion: 9}, {name: group.version, maxSupportedVersion: 9}, {name: transaction.version, maxSupportedVersion: 9}, {name: eligible.leader.replicas.version, maxSupportedVersion: 9}, {name: share.version, maxSupportedVersion: 9}, {name: streams.version, maxSupportedVersion: 9}]}
- step: Broker 2 registers
  BrokerRegistration 4: {brokerId: 2, clusterId: $cluster, incarnationId: AAAAAAAAAAAAAAAAAAABAA, logDirs: [AAAAAAAAAAAAAAAAAADAAA], listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}],
    features: [{name: metadata.version, minSupportedVersion: 1, maxSupportedVersion: 99}, {name: kraft.version, maxSupportedVersion: 9}, {name: group.version, maxSupportedVersion: 9}, {name: transaction.version, maxSupportedVersion: 9}, {name: eligible.leader.replicas.version, maxSupportedVersion: 9}, {name: share.version, maxSupportedVersion: 9}, {name: streams.version, maxSupportedVersion: 9}]}
  keep: {two: brokerEpoch}
- step: Broker 3 registers
  BrokerRegistration 4: {brokerId: 3, clusterId: $cluster, incarnationId: AAAAAAAAAAAAAAAAAAACAA, logDirs: [AAAAAAAAAAAAAAAAAAEAAA], listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}],
    features: [{name: metadata.version, minSupportedVersion: 1, maxSupportedVersion: 99}, {name: kraft.version, maxSupportedVersion: 9}, {name: group.version, maxSupportedVersion: 9}, {name: transaction.version, maxSupportedVersion: 9}, {name: eligible.leader.replicas.version, maxSupportedVersion: 9}, {name: share.version, maxSupportedVersion: 9}, {name: streams.version, maxSupportedVersion: 9}]}
  keep: {three: brokerEpoch}
- step: A heartbeat with another epoch
  BrokerHeartbeat 1-2: {brokerId: 2, brokerEpoch: 1, currentMetadataOffset: 1000000}
- step: A broker that has not caught up stays fenced
  BrokerHeartbeat 1: {brokerId: 2, brokerEpoch: $two, currentMetadataOffset: 0}
- step: One that has its registration is unfenced
  BrokerHeartbeat 1: {brokerId: 2, brokerEpoch: $two, currentMetadataOffset: $two}
- step: So is the other
  BrokerHeartbeat 1: {brokerId: 3, brokerEpoch: $three, currentMetadataOffset: 1000000}
- step: Another process cannot register beside it
  BrokerRegistration 4: {brokerId: 2, clusterId: $cluster, incarnationId: AAAAAAAAAAAAAAAAAAADAA, logDirs: [AAAAAAAAAAAAAAAAAADAAA], listeners: [{name: PLAINTEXT, host: 127.0.0.1, port: $silent}],
    features: [{name: metadata.version, minSupportedVersion: 1, maxSupportedVersion: 99}, {name: kraft.version, maxSupportedVersion: 9}, {name: group.version, maxSupportedVersion: 9}, {name: transaction.version, maxSupportedVersion: 9}, {name: eligible.leader.replicas.version, maxSupportedVersion: 9}, {name: share.version, maxSupportedVersion: 9}, {name: streams.version, maxSupportedVersion: 9}]}
- step: Producer ids
  AllocateProducerIds 0: {brokerId: 2, brokerEpoch: $two}
- step: The next ones
  AllocateProducerIds 0: {brokerId: 3, brokerEpoch: $three}
- step: None for another epoch
  AllocateProducerIds 0: {brokerId: 2, brokerEpoch: 1}

- step: A topic
  CreateTopics 7: {timeoutMs: 900, topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3]}]}]}
  keep: {t: topics.0.topicId}
  later: true
- collect: main
- step: A change from another broker epoch
  AlterPartition 3: {brokerId: 2, brokerEpoch: 1, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: For an unknown topic
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: AAAAAAAAAAAAAAAAAAAAZA, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: For an unknown partition
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 1, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: From a later leader epoch
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 1, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: From an earlier one
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: -1, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: From a later partition epoch
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 1, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: From a follower
  AlterPartition 3: {brokerId: 3, brokerEpoch: $three, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 3, brokerEpoch: $three}]}]}]}
- step: Without the leader
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 3, brokerEpoch: $three}]}]}]}
- step: With a stranger
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}, {brokerId: 4, brokerEpoch: 1}]}]}]}
- step: With a broker twice
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}, {brokerId: 2, brokerEpoch: $two}]}]}]}
- step: The ISR shrinks
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}]}]}]}
- step: From the earlier partition epoch
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 0, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}, {brokerId: 3, brokerEpoch: $three}]}]}]}
- step: With an earlier process of the follower
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 1, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}, {brokerId: 3, brokerEpoch: 1}]}]}]}

- step: The follower stops at once, because it leads nothing
  BrokerHeartbeat 1: {brokerId: 3, brokerEpoch: $three, currentMetadataOffset: 1000000, wantShutDown: true}
- step: The leader must hand over first
  BrokerHeartbeat 1: {brokerId: 2, brokerEpoch: $two, currentMetadataOffset: 1000000, wantShutDown: true}
- step: Then it may stop
  BrokerHeartbeat 1: {brokerId: 2, brokerEpoch: $two, currentMetadataOffset: 1000000, wantShutDown: true}
- step: It is no leader any more
  AlterPartition 3: {brokerId: 2, brokerEpoch: $two, topics: [{topicId: $t, partitions: [{partitionIndex: 0, leaderEpoch: 0, partitionEpoch: 1, newIsrWithEpochs: [{brokerId: 2, brokerEpoch: $two}, {brokerId: 3, brokerEpoch: $three}]}]}]}
