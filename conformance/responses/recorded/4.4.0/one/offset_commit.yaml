# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic with two partitions
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: Whoever assigns partitions himself commits without a group
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: Then there is a group
  6: {groups: [{groupId: alone2, groupState: Empty}, {groupId: alone9, groupState: Empty}]}
- step: A group needs a name
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: A topic that is not there
  2-9: {topics: [{name: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: Partitions that are not there
  2-9: {topics: [{
    name: t,
    partitions: [
      {partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 1}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION},
    ],
  }]}
- step: Topics and partitions that are named twice
  2-9: {topics: [{name: t, partitions: [{partitionIndex: 1}, {partitionIndex: 1}]}, {name: t, partitions: [{partitionIndex: 1}]}]}
- step: The last one counts
  9: {groups: [{groupId: alone2, topics: [{name: t, partitions: [{partitionIndex: 1, committedOffset: 8}]}]}]}
- step: Nothing to commit
  2-9: {}
- step: A topic without partitions
  2-9: {}
- step: "An offset may be negative, and the metadata null"
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: Both are kept
  9: {groups: [{groupId: alone3, topics: [{name: t, partitions: [{committedOffset: -5, committedLeaderEpoch: -7}]}]}]}
- step: Metadata of 4096 characters fits
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: One more is too much for that partition
  2-9: {topics: [{name: t, partitions: [{errorCode: OFFSET_METADATA_TOO_LARGE}, {partitionIndex: 1}]}]}
- step: The others are committed
  5: {topics: [{name: t, partitions: [{partitionIndex: 1, committedOffset: 2}]}]}
- step: A generation needs a group
  2-8: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  9: {topics: [{name: t, partitions: [{errorCode: GROUP_ID_NOT_FOUND}]}]}
- step: A member id without a generation needs no group
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: In an empty group a generation needs a member
  2-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: A member joins
  5: {
    generationId: 1, protocolName: range, leader: $m, memberId: $m,
    members: [{memberId: $m, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: Before its assignment it cannot commit
  2-9: {topics: [{name: t, partitions: [{errorCode: REBALANCE_IN_PROGRESS}]}]}
- step: Nor can others
  2-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: It gets its assignment
  5: {protocolType: consumer, protocolName: range, assignment: a}
- step: The member commits
  2-9: {topics: [{name: t, partitions: [{}]}]}
- step: It names its instance
  7-9: {topics: [{name: t, partitions: [{}]}]}
- step: Another instance is unknown
  7-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: A stranger is refused
  2-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: An older generation is refused
  2-9: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: A later one as well
  2-9: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: The member without its generation
  2-9: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: Nobody commits past the members
  2-9: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "A refusal is for every partition, also for those that are not there"
  2-9: {topics: [
    {name: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}, {partitionIndex: 7, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
