# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics
  4: {topics: [{name: t, errorMessage: null}, {name: u, errorMessage: null}]}
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: Offsets
  9: {topics: [{name: t, partitions: [{partitionIndex: 2}, {}]}, {name: u, partitions: [{}]}]}
- step: A group needs a name
  0: {errorCode: INVALID_GROUP_ID}
- step: There is no such group
  0: {errorCode: GROUP_ID_NOT_FOUND}
- step: Nothing to delete
  0: {}
- step: A topic without partitions
  0: {}
- step: "Partitions that are not there, and one without an offset"
  0: {topics: [
    {name: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {
      name: t,
      partitions: [
        {partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 1}, {partitionIndex: 9, errorCode: UNKNOWN_TOPIC_OR_PARTITION},
      ],
    },
  ]}
- step: An offset goes
  0: {topics: [{name: t, partitions: [{}]}]}
- step: It is gone
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{partitionIndex: 2, committedOffset: 7}]}, {name: u, partitions: [{committedOffset: 1}]}]}]}
- step: What is named twice goes once
  0: {topics: [{name: t, partitions: [{partitionIndex: 2}, {partitionIndex: 2}]}, {name: t, partitions: [{partitionIndex: 2}]}]}
- step: A consumer joins the group
  5: {
    generationId: 1, protocolName: range, leader: $m, memberId: $m,
    members: [{memberId: $m, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: "Offsets of what it reads are in use, others are not"
  0: {topics: [{name: t, partitions: [{errorCode: GROUP_SUBSCRIBED_TO_TOPIC}]}, {name: u, partitions: [{}]}]}
- step: Something else than a consumer joins another group
  5: {generationId: 1, protocolName: p, leader: <member>, memberId: <member>, members: [{memberId: <member>, groupInstanceId: i, metadata: m}]}
- step: Its offsets are all in use
  0: {errorCode: NON_EMPTY_GROUP}
- step: A consumer of the newer protocol joins
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: <id>, partitions: [0, 1, 2]}]}}
- step: The same is so for it
  0: {topics: [{name: t, partitions: [{errorCode: GROUP_SUBSCRIBED_TO_TOPIC}]}, {name: u, partitions: [{}]}]}
- step: A consumer with metadata that cannot be read joins
  5: {
    generationId: 1, protocolName: range, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: i, metadata: "hex:00"}],
  }
- step: It may read anything
  0: {topics: [{name: t, partitions: [{errorCode: GROUP_SUBSCRIBED_TO_TOPIC}]}, {name: u, partitions: [{errorCode: GROUP_SUBSCRIBED_TO_TOPIC}]}]}
