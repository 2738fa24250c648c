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
- step: Offsets
  9: {topics: [{name: t, partitions: [{}]}]}
- step: A static member
  5: {generationId: 1, protocolName: p, leader: $a, memberId: $a, members: [{memberId: $a, groupInstanceId: i, metadata: m}]}
- step: Its assignment
  4: {assignment: x}
- step: A newer member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: The topic takes no batch any more
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: __consumer_offsets}]}
- step: No group is created
  3: {errorCode: UNKNOWN_SERVER_ERROR}
- step: No offset is deleted
  0: {errorCode: UNKNOWN_SERVER_ERROR}
- step: No group is deleted
  2: {results: [{groupId: simple, errorCode: UNKNOWN_SERVER_ERROR}]}
- step: The static member cannot return
  5: {errorCode: UNKNOWN_SERVER_ERROR, generationId: 1, protocolName: p, leader: $a}
- step: Its old id still counts
  4: {}
- step: The newer member cannot change its topics
  1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: It cannot leave
  1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: The topic takes batches again
  1: {responses: [{errorMessage: null, resourceType: 2, resourceName: __consumer_offsets}]}
- step: The groups are as before
  5: {groups: [
    {
      groupId: g, groupState: Stable, protocolType: test, protocolData: p,
      members: [{memberId: $a, groupInstanceId: i, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: x}],
    },
    {groupId: new, groupState: Dead}, {groupId: simple, groupState: Empty},
  ]}
- step: So is the offset
  8: {groups: [{groupId: simple, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
- step: So is the newer member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000}
