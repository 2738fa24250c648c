# OffsetFetch: of one group, of several, of all topics.
- step: Topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 3, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: Offsets of two topics
  OffsetCommit 9: {groupId: g, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5, committedLeaderEpoch: 3, committedMetadata: note}, {partitionIndex: 2, committedOffset: 7}]}, {name: u, partitions: [{partitionIndex: 0, committedOffset: 0}]}]}
- step: Offsets of another group
  OffsetCommit 9: {groupId: h, topics: [{name: u, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- step: Offsets of a third one, of a single topic
  OffsetCommit 9: {groupId: j, topics: [{name: u, partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- step: What was committed, and -1 for what was not
  OffsetFetch 1-9: {groupId: g, topics: [{name: t, partitionIndexes: [0, 1, 2]}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0, 1, 2]}]}]}
- step: Stable offsets are the same without transactions
  OffsetFetch 7-9: {requireStable: true, groupId: g, topics: [{name: t, partitionIndexes: [0]}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: All topics
  OffsetFetch 2-9: {groupId: g, topics: null, groups: [{groupId: g, topics: null}]}
- step: No topics
  OffsetFetch 1-9: {groupId: g, topics: [], groups: [{groupId: g, topics: []}]}
- step: No partitions
  OffsetFetch 1-9: {groupId: g, topics: [{name: t, partitionIndexes: []}], groups: [{groupId: g, topics: [{name: t, partitionIndexes: []}]}]}
- step: A topic and a partition that are not there
  OffsetFetch 1-9: {groupId: g, topics: [{name: none, partitionIndexes: [0]}, {name: t, partitionIndexes: [9, -1]}], groups: [{groupId: g, topics: [{name: none, partitionIndexes: [0]}, {name: t, partitionIndexes: [9, -1]}]}]}
- step: An unknown group
  OffsetFetch 1-9: {groupId: none, topics: [{name: t, partitionIndexes: [0]}], groups: [{groupId: none, topics: [{name: t, partitionIndexes: [0]}]}]}
- step: All topics of an unknown group
  OffsetFetch 2-9: {groupId: none, topics: null, groups: [{groupId: none, topics: null}]}
- step: The empty group
  OffsetFetch 1-9: {groupId: "", topics: [{name: t, partitionIndexes: [0]}], groups: [{groupId: "", topics: [{name: t, partitionIndexes: [0]}]}]}
- step: All topics of the empty group
  OffsetFetch 2-9: {groupId: "", topics: null, groups: [{groupId: "", topics: null}]}
- step: Several groups at once
  OffsetFetch 8-9: {groups: [{groupId: g, topics: [{name: u, partitionIndexes: [0]}]}, {groupId: h, topics: null}, {groupId: none, topics: null}]}
- step: No group
  OffsetFetch 8-9: {groups: []}
- step: A member epoch without a group
  OffsetFetch 9: {groups: [{groupId: none, memberId: m, memberEpoch: 1, topics: null}]}
- step: A member id in a group that is none of consumers
  OffsetFetch 9: {groups: [{groupId: g, memberId: m, memberEpoch: 1, topics: [{name: u, partitionIndexes: [0]}]}]}
- step: A topic is deleted
  DeleteTopics 5: {topicNames: [u], timeoutMs: 900}
- step: After a while its offsets are gone
  OffsetFetch 9: {groups: [{groupId: j, topics: null}]}
  until: {groups.0.topics: []}
- step: Those of other topics are still there
  OffsetFetch 2-9: {groupId: g, topics: null, groups: [{groupId: g, topics: null}]}
