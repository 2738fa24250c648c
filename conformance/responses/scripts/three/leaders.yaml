# A leader goes, and comes back.
- step: A topic whose first replica is node 2
  CreateTopics 4: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3, 1]}]}], timeoutMs: 900}
- step: Node 2 leads
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 2, topics.0.partitions.0.isrNodes: [2, 3, 1]}
- kill: 2
- step: Node 3 leads
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 3}
- start: 2
- step: Node 2 is in sync again
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.isrNodes: [3, 1, 2]}
