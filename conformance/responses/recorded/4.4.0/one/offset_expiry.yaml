# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: Their ids
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
      {name: u, topicId: $u, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: Offsets without a member
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: Offsets with a retention of their own
  4: {topics: [{name: t, partitions: [{}]}]}
- step: Offsets with a longer one
  4: {topics: [{name: t, partitions: [{}]}]}
- step: A member of stable
  3: {generationId: 1, protocolName: range, leader: $a, memberId: $a, members: [{memberId: $a, metadata: "hex:000100000001000174ffffffff00000000"}]}
- step: Its assignment in stable
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: Its offsets in stable
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: A member of left
  3: {generationId: 1, protocolName: range, leader: $b, memberId: $b, members: [{memberId: $b, metadata: "hex:000100000001000174ffffffff00000000"}]}
- step: Its assignment in left
  4: {assignment: "hex:0001000000010001740000000100000000ffffffff"}
- step: Its offsets in left
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: A member of other
  3: {generationId: 1, protocolName: p, leader: $c, memberId: $c, members: [{memberId: $c, metadata: m}]}
- step: Its assignment in other
  4: {assignment: x}
- step: Its offsets in other
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: A member of the newer protocol
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: Its offsets
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: Offsets that a transaction will change
  9: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $producer}
- step: Its transaction stays open
  5: {topics: [{name: t, partitions: [{}]}]}
- step: Nothing has expired
  8: {groups: [
    {groupId: brief, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: left, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: newer, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
  ]}
- step: A member leaves
  4: {members: [{memberId: $b, groupInstanceId: null}]}
- step: One offset is committed again
  9: {topics: [{name: t, partitions: [{}]}]}
- step: Only the brief one has expired
  8: {groups: [
    {groupId: brief}, {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: left, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: newer, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
  ]}
- step: A minute after the commits
  8: {groups: [
    {groupId: brief}, {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: left, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: newer, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
  ]}
- step: The groups at that time
  5: {groups: [
    {groupId: lasting, groupState: Empty, groupType: classic}, {groupId: left, protocolType: consumer, groupState: Empty, groupType: classic},
    {groupId: newer, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: other, protocolType: test, groupState: Stable, groupType: classic}, {groupId: pending, groupState: Empty, groupType: classic},
    {groupId: simple, groupState: Empty, groupType: classic}, {groupId: stable, protocolType: consumer, groupState: Stable, groupType: classic},
  ]}
- step: A minute after the member has left
  8: {groups: [
    {groupId: brief}, {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]}, {groupId: left},
    {groupId: newer, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}]}, {groupId: simple},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
  ]}
- step: The groups that are left
  5: {groups: [
    {groupId: lasting, groupState: Empty, groupType: classic}, {groupId: newer, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: other, protocolType: test, groupState: Stable, groupType: classic}, {groupId: pending, groupState: Empty, groupType: classic},
    {groupId: stable, protocolType: consumer, groupState: Stable, groupType: classic},
  ]}
