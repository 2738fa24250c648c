# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Two topics that node 1 leads
  4: {topics: [{name: __consumer_offsets, errorMessage: null}, {name: t, errorMessage: null}]}
- step: The leader is ready
  7: {topics: [{name: t, partitions: [{offset: 0, leaderEpoch: 0}]}]}
- step: The coordinator has loaded its partitions
  5: {groups: [{groupId: x, groupState: Dead}, {groupId: y, groupState: Dead}, {groupId: z, groupState: Dead}]}
- step: A member
  3: {generationId: 1, protocolName: p, leader: $a, memberId: $a, members: [{memberId: $a, metadata: a}]}
- step: Its assignment
  4: {assignment: x}
- step: A second member waits for it
  3: {errorCode: NOT_COORDINATOR, memberId: <member>}
- step: The group rebalances
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The leader of another group
  3: {generationId: 1, protocolName: p, leader: $c, memberId: $c, members: [{memberId: $c, metadata: c}]}
- step: It is alone
  4: {assignment: x}
- step: A second member gets its id
  5: {errorCode: MEMBER_ID_REQUIRED, memberId: $d}
- step: It joins
  5: {generationId: 2, protocolName: p, leader: $c, memberId: $d}
- step: That group rebalances
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: Its leader joins again
  3: {generationId: 2, protocolName: p, leader: $c, memberId: $c, members: [{memberId: $c, metadata: c}, {memberId: $d, metadata: d}]}
- step: The second member waits for its assignment
  4: {errorCode: NOT_COORDINATOR}
- step: A fetch waits
  10: {responses: [{topic: t, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, abortedTransactions: null, records: []}]}]}
- step: Node 2 is preferred
  0: {
    errorMessage: null,
    responses: [
      {name: __consumer_offsets, partitions: [{errorMessage: null}, {partitionIndex: 1, errorMessage: null}, {partitionIndex: 2, errorMessage: null}]},
      {name: t, partitions: [{errorMessage: null}]},
    ],
  }
- step: Node 2 is to lead
  2: {replicaElectionResults: [
    {topic: __consumer_offsets, partitionResult: [{errorMessage: null}, {partitionId: 1, errorMessage: null}, {partitionId: 2, errorMessage: null}]},
    {topic: t, partitionResult: [{errorMessage: null}]},
  ]}
- step: Node 2 knows the last generation that was stored
  4: {}
