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
- step: A member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A static member
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It leaves for a while
  1: {memberId: <member>, memberEpoch: -2}
- step: The first has its partition
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500}
- step: The static member keeps its own
  1: {groups: [{
    groupId: static, groupState: Reconciling, groupEpoch: 2, assignmentEpoch: 2, assignorName: uniform,
    members: [{
      memberId: <member>, instanceId: i, memberEpoch: -2, clientId: answers, clientHost: <host>, subscribedTopicNames: [t], subscribedTopicRegex: "",
      assignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]},
      targetAssignment: {topicPartitions: [{topicId: $t, topicName: t, partitions: [0]}]}, memberType: 1,
    }],
  }]}
- step: The heartbeat has renewed the session
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500}
- step: The static member is gone
  1: {groups: [{groupId: static, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
- step: So has one that changed nothing
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500}
- step: The session is over
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The group is empty
  1: {groups: [{groupId: g, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform}]}
- step: A member of slow
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It must give up its partition in slow
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {}}
- step: A member of quick
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It must give up its partition in quick
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {}}
- step: One keeps it
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500}
- step: The other gives it up
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $u, partitions: [0]}]}}
- step: The first is removed
  1: {errorCode: UNKNOWN_MEMBER_ID, errorMessage: <text>}
- step: The other stays
  1: {memberId: <member>, memberEpoch: 3, heartbeatIntervalMs: 500}
- step: The session of one group is longer
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: long}]}
- step: A member of that group
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 900, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: "A classic member joins it, named nosync"
  3: {generationId: $bEpoch, protocolName: range, memberId: $b}
- step: "A classic member joins it, named nojoin"
  3: {generationId: $cEpoch, protocolName: range, memberId: $c}
- step: The member nojoin gets its assignment
  4: {assignment: "hex:000100000000ffffffff"}
- step: "A classic member joins it, named silent"
  3: {generationId: $dEpoch, protocolName: range, memberId: $d}
- step: The member silent gets its assignment
  4: {assignment: "hex:000100000000ffffffff"}
- step: "A classic member joins it, named alive"
  3: {generationId: $eEpoch, protocolName: range, memberId: $e}
- step: The member alive gets its assignment
  4: {assignment: "hex:000100000000ffffffff"}
- step: One is told to join again
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The last one need not
  4: {}
- step: All are still there
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The last one renews its session
  4: {}
- step: The member without an assignment is removed
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: So is the one that did not join again
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: So is the silent one
  4: {errorCode: UNKNOWN_MEMBER_ID}
- step: The last one must join again
  4: {}
- step: The first member has outlived the usual session
  1: {memberId: <member>, memberEpoch: 9, heartbeatIntervalMs: 900}
- step: A member before a restart
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: A classic one
  3: {generationId: 1, protocolName: p, leader: $f, memberId: $f, members: [{memberId: $f, metadata: m}]}
- step: The classic one gets its assignment
  4: {assignment: x}
- step: A member that will not give up its partition
  1: {responses: [{errorMessage: null, resourceType: 32, resourceName: keeps}]}
- step: It joins
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: It is told to
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 500, assignment: {}}
- step: The timers of loaded groups run again
  1: {groups: [
    {groupId: keeps, groupState: Empty, groupEpoch: 4, assignmentEpoch: 4, assignorName: uniform},
    {groupId: loaded, groupState: Empty, groupEpoch: 3, assignmentEpoch: 3, assignorName: uniform},
  ]}
- step: So does that of the classic one
  5: {groups: [{groupId: classic, groupState: Empty, protocolType: test}]}
