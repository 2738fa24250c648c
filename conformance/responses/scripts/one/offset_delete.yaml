# OffsetDelete (KIP-496).
- step: Topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: Offsets
  OffsetCommit 9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}, {partitionIndex: 2, committedOffset: 7}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- step: A group needs a name
  OffsetDelete 0: {groupId: "", topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
- step: There is no such group
  OffsetDelete 0: {groupId: none, topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
- step: Nothing to delete
  OffsetDelete 0: {groupId: g, topics: []}
- step: A topic without partitions
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: []}]}
- step: Partitions that are not there, and one without an offset
  OffsetDelete 0: {groupId: g, topics: [{name: none, partitions: [{partitionIndex: 0}]}, {name: t, partitions: [{partitionIndex: 9}, {partitionIndex: -1}, {partitionIndex: 1}]}]}
- step: An offset goes
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}]}
- step: It is gone
  OffsetFetch 9: {groups: [{groupId: g, topics: null}]}
- step: What is named twice goes once
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 2}, {partitionIndex: 2}]}, {name: t, partitions: [{partitionIndex: 2}]}]}
- step: A consumer joins the group
  JoinGroup 5: {groupId: g, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {m: memberId}
- step: Offsets of what it reads are in use, others are not
  OffsetDelete 0: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
- step: Something else than a consumer joins another group
  JoinGroup 5: {groupId: connect, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: connect, protocols: [{name: p, metadata: m}]}
- step: Its offsets are all in use
  OffsetDelete 0: {groupId: connect, topics: [{name: u, partitions: [{partitionIndex: 0}]}]}
- step: A consumer of the newer protocol joins
  ConsumerGroupHeartbeat 1: {groupId: new, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: The same is so for it
  OffsetDelete 0: {groupId: new, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
- step: A consumer with metadata that cannot be read joins
  JoinGroup 5: {groupId: unreadable, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: "hex:00"}]}
- step: It may read anything
  OffsetDelete 0: {groupId: unreadable, topics: [{name: t, partitions: [{partitionIndex: 0}]}, {name: u, partitions: [{partitionIndex: 0}]}]}
