# Node 3 stands still for a while, is fenced, and goes on as if nothing had happened.
- step: Topics that node 3 leads and follows
  CreateTopics 4:
    timeoutMs: 10000
    topics:
    - {name: led, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [3, 1, 2]}]}
    - {name: followed, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 3]}]}
- step: The topics have ids
  Metadata 12: {topics: [{name: followed}, {name: led}]}
  keep: {followed: topics.0.topicId, led: topics.1.topicId}
- step: One leader is ready
  ListOffsets 9: {replicaId: -1, topics: [{name: followed, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  until: {topics.0.partitions.0.errorCode: 0}
- step: The other leader is ready
  ListOffsets 9: {replicaId: -1, topics: [{name: led, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 3
  until: {topics.0.partitions.0.errorCode: 0}
- step: A record for the topic that node 3 leads
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: led, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 3
- step: A record for the topic that it follows
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: followed, partitionData: [{index: 0, records: {records: [a]}}]}]}
- pause: 3
- step: A record waits in vain for the replica that stands still
  Produce 9: {acks: -1, timeoutMs: 200, topicData: [{name: followed, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: A record waits until the replica counts no longer
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: followed, partitionData: [{index: 0, records: {records: [c]}}]}]}
- step: Another broker leads
  Metadata all: {topics: [{name: followed}, {name: led}]}
  until: {topics.name=led.partitions.0.leaderId: 1}
- step: The new leader takes a record
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: led, partitionData: [{index: 0, records: {records: [b]}}]}]}
- step: The cluster goes on without node 3
  DescribeCluster all: {includeFencedBrokers: true}
- resume: 3
- step: It is back in sync
  DescribeTopicPartitions 0: {topics: []}
  until: {topics.0.partitions.0.isrNodes: [1, 3], topics.1.partitions.0.isrNodes: [1, 2, 3]}
- step: It knows that it leads no longer
  Metadata all: {topics: [{name: followed}, {name: led}]}
  at: 3
  until:
    topics.name=led.partitions.0.leaderId: 1
    topics.name=led.partitions.0.isrNodes: [1, 2, 3]
    topics.name=followed.partitions.0.isrNodes: [1, 3]
- step: It takes no records as the old leader
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: led, topicId: $led, partitionData: [{index: 0, records: {records: [x]}}]}]}
  at: 3
- step: It has what the new leader has
  Fetch 11-18: {maxWaitMs: 10, topics: [{topic: led, topicId: $led, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 3
  until: {responses.0.partitions.0.highWatermark: 2}
- step: It has what it missed as a follower
  Fetch 11-18: {maxWaitMs: 10, topics: [{topic: followed, topicId: $followed, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 3
  until: {responses.0.partitions.0.highWatermark: 3}
- step: It is elected again
  ElectLeaders 2: {topicPartitions: [{topic: led, partitions: [0]}], timeoutMs: 10000}
- step: It leads again
  Metadata 12: {topics: [{name: led}]}
  until: {topics.0.partitions.0.leaderId: 3}
