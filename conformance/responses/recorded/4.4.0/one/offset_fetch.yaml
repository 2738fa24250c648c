# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: Offsets of two topics
  9: {topics: [{name: t, partitions: [{partitionIndex: 2}, {}]}, {name: u, partitions: [{}]}]}
- step: Offsets of another group
  9: {topics: [{name: u, partitions: [{}]}]}
- step: "Offsets of a third one, of a single topic"
  9: {topics: [{name: u, partitions: [{}]}]}
- step: "What was committed, and -1 for what was not"
  1-4: {topics: [{
    name: t, partitions: [{committedOffset: 5, metadata: note}, {partitionIndex: 1, committedOffset: -1}, {partitionIndex: 2, committedOffset: 7}],
  }]}
  5-7: {topics: [{
    name: t,
    partitions: [
      {committedOffset: 5, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 1, committedOffset: -1},
      {partitionIndex: 2, committedOffset: 7},
    ],
  }]}
  8-9: {groups: [{
    groupId: g,
    topics: [{
      name: t,
      partitions: [
        {committedOffset: 5, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 1, committedOffset: -1},
        {partitionIndex: 2, committedOffset: 7},
      ],
    }],
  }]}
- step: Stable offsets are the same without transactions
  7: {topics: [{name: t, partitions: [{committedOffset: 5, committedLeaderEpoch: 3, metadata: note}]}]}
  8-9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 5, committedLeaderEpoch: 3, metadata: note}]}]}]}
- step: All topics
  2-4: {topics: [{name: t, partitions: [{committedOffset: 5, metadata: note}, {partitionIndex: 2, committedOffset: 7}]}, {name: u, partitions: [{}]}]}
  5-7: {topics: [
    {name: t, partitions: [{committedOffset: 5, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 2, committedOffset: 7}]},
    {name: u, partitions: [{}]},
  ]}
  8-9: {groups: [{
    groupId: g,
    topics: [
      {name: t, partitions: [{committedOffset: 5, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 2, committedOffset: 7}]},
      {name: u, partitions: [{}]},
    ],
  }]}
- step: No topics
  1-7: {}
  8-9: {groups: [{groupId: g}]}
- step: No partitions
  1-7: {topics: [{name: t}]}
  8-9: {groups: [{groupId: g, topics: [{name: t}]}]}
- step: A topic and a partition that are not there
  1-7: {topics: [
    {name: none, partitions: [{committedOffset: -1}]},
    {name: t, partitions: [{partitionIndex: -1, committedOffset: -1}, {partitionIndex: 9, committedOffset: -1}]},
  ]}
  8-9: {groups: [{
    groupId: g,
    topics: [
      {name: none, partitions: [{committedOffset: -1}]},
      {name: t, partitions: [{partitionIndex: -1, committedOffset: -1}, {partitionIndex: 9, committedOffset: -1}]},
    ],
  }]}
- step: An unknown group
  1-7: {topics: [{name: t, partitions: [{committedOffset: -1}]}]}
  8-9: {groups: [{groupId: none, topics: [{name: t, partitions: [{committedOffset: -1}]}]}]}
- step: All topics of an unknown group
  2-7: {}
  8-9: {groups: [{groupId: none}]}
- step: The empty group
  1-7: {topics: [{name: t, partitions: [{committedOffset: -1}]}]}
  8-9: {groups: [{topics: [{name: t, partitions: [{committedOffset: -1}]}]}]}
- step: All topics of the empty group
  2-7: {}
  8-9: {groups: [{}]}
- step: Several groups at once
  8-9: {groups: [
    {groupId: g, topics: [{name: u, partitions: [{}]}]}, {groupId: h, topics: [{name: u, partitions: [{committedOffset: 9}]}]}, {groupId: none},
  ]}
- step: No group
  8-9: {}
- step: A member epoch without a group
  9: {groups: [{groupId: none}]}
- step: A member id in a group that is none of consumers
  9: {groups: [{groupId: g, topics: [{name: u, partitions: [{}]}]}]}
- step: A topic is deleted
  5: {responses: [{name: u}]}
- step: After a while its offsets are gone
  9: {groups: [{groupId: j}]}
- step: Those of other topics are still there
  2-4: {topics: [{name: t, partitions: [{committedOffset: 5, metadata: note}, {partitionIndex: 2, committedOffset: 7}]}]}
  5-7: {topics: [{name: t, partitions: [{committedOffset: 5, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 2, committedOffset: 7}]}]}
  8-9: {groups: [{
    groupId: g,
    topics: [{name: t, partitions: [{committedOffset: 5, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 2, committedOffset: 7}]}],
  }]}
