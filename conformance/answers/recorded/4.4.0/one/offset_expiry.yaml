# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask answers --record`.
- step: A member of the newer protocol
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: Its offsets
  9: {topics: [{name: t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}, {name: u, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: Nothing has expired
  8: {groups: [
    {groupId: brief, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: left, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]}, {groupId: newer},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
  ]}
- step: Only the brief one has expired
  8: {groups: [
    {groupId: brief}, {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: left, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]}, {groupId: newer},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
  ]}
- step: A minute after the commits
  8: {groups: [
    {groupId: brief}, {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: left, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]}, {groupId: newer},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
  ]}
- step: A minute after the member has left
  8: {groups: [
    {groupId: brief}, {groupId: lasting, topics: [{name: t, partitions: [{committedOffset: 5}]}]}, {groupId: left}, {groupId: newer},
    {groupId: other, topics: [{name: t, partitions: [{committedOffset: 5}]}, {name: u, partitions: [{committedOffset: 5}]}]},
    {groupId: pending, topics: [{name: t, partitions: [{committedOffset: 5}]}]}, {groupId: simple},
    {groupId: stable, topics: [{name: t, partitions: [{committedOffset: 5}]}]},
  ]}
