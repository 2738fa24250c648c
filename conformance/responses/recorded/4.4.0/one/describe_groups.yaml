# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: There is no group to list
  0-5: {}
- step: An empty group has nothing but offsets
  9: {topics: [{name: t, partitions: [{}]}]}
- step: A group gets its first member
  5: {
    generationId: 1, protocolName: range, leader: $m, memberId: $m,
    members: [{memberId: $m, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: So does another one
  5: {generationId: 1, protocolName: p, leader: $n, memberId: $n, members: [{memberId: $n, groupInstanceId: i, metadata: m}]}
- step: That one gets its assignment
  5: {protocolType: connect, protocolName: p, assignment: a}
- step: A group of the newer protocol
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: <id>, partitions: [0, 1]}]}}
- step: "Another one, which loses its only member"
  1: {memberId: <member>, memberEpoch: 2, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: <id>, partitions: [0, 1]}]}}
- step: It leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: An empty group is described
  0-6: {groups: [{groupId: empty, groupState: Empty}]}
- step: A group that waits for its assignment is described
  0-3: {groups: [{
    groupId: joined, groupState: CompletingRebalance, protocolType: consumer, members: [{memberId: $m, clientId: answers, clientHost: <host>}],
  }]}
  4-6: {groups: [{
    groupId: joined, groupState: CompletingRebalance, protocolType: consumer,
    members: [{memberId: $m, groupInstanceId: i, clientId: answers, clientHost: <host>}],
  }]}
- step: A stable group is described
  0-3: {groups: [{
    groupId: stable, groupState: Stable, protocolType: connect, protocolData: p,
    members: [{memberId: $n, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
  4-6: {groups: [{
    groupId: stable, groupState: Stable, protocolType: connect, protocolData: p,
    members: [{memberId: $n, groupInstanceId: i, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
  }]}
- step: With what everybody may do with it
  0-2: {groups: [
    {groupId: empty, groupState: Empty},
    {
      groupId: stable, groupState: Stable, protocolType: connect, protocolData: p,
      members: [{memberId: $n, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
    },
  ]}
  3: {groups: [
    {groupId: empty, groupState: Empty, authorizedOperations: 3400},
    {
      groupId: stable, groupState: Stable, protocolType: connect, protocolData: p,
      members: [{memberId: $n, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}], authorizedOperations: 3400,
    },
  ]}
  4-6: {groups: [
    {groupId: empty, groupState: Empty, authorizedOperations: 3400},
    {
      groupId: stable, groupState: Stable, protocolType: connect, protocolData: p,
      members: [{memberId: $n, groupInstanceId: i, clientId: answers, clientHost: <host>, memberMetadata: m, memberAssignment: a}],
      authorizedOperations: 3400,
    },
  ]}
- step: There is no such group
  0-2: {groups: [{groupId: none, groupState: Dead}]}
  3-5: {groups: [{groupId: none, groupState: Dead, authorizedOperations: 3400}]}
  6: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none, groupState: Dead}]}
- step: Those of the newer protocol are described elsewhere
  0-2: {groups: [{groupId: left, groupState: Dead}, {groupId: new, groupState: Dead}]}
  3-5: {groups: [{groupId: left, groupState: Dead, authorizedOperations: 3400}, {groupId: new, groupState: Dead, authorizedOperations: 3400}]}
  6: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: left, groupState: Dead},
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: new, groupState: Dead},
  ]}
- step: The empty name is a group like any other here
  0-5: {groups: [{groupState: Dead}]}
  6: {groups: [{errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupState: Dead}]}
- step: Nothing is described
  0-6: {}
- step: A group that is named twice
  0-5: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: empty, groupState: Empty}, {groupId: none, groupState: Dead}, {groupId: none, groupState: Dead},
  ]}
  6: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none, groupState: Dead},
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: none, groupState: Dead}, {groupId: empty, groupState: Empty},
    {groupId: empty, groupState: Empty},
  ]}
- step: All groups are listed
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {groups: [
    {groupId: empty, groupState: Empty, groupType: classic},
    {groupId: joined, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: left, protocolType: consumer, groupState: Empty, groupType: consumer},
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
- step: Stable groups
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [{groupId: new, protocolType: consumer, groupState: Stable}, {groupId: stable, protocolType: connect, groupState: Stable}]}
  5: {groups: [
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
- step: States in any case
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {groups: [
    {groupId: empty, groupState: Empty, groupType: classic},
    {groupId: joined, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: left, protocolType: consumer, groupState: Empty, groupType: consumer},
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
- step: States that groups of one protocol have
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [{groupId: joined, protocolType: consumer, groupState: CompletingRebalance}]}
  5: {groups: [{groupId: joined, protocolType: consumer, groupState: CompletingRebalance, groupType: classic}]}
- step: A state that there is not
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4-5: {}
- step: "One that there is, and one that there is not"
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [{groupId: new, protocolType: consumer, groupState: Stable}, {groupId: stable, protocolType: connect, groupState: Stable}]}
  5: {groups: [
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
- step: An empty state
  4-5: {}
- step: Classic groups
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {groups: [
    {groupId: empty, groupState: Empty, groupType: classic},
    {groupId: joined, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
- step: Groups of the newer protocol
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {groups: [
    {groupId: left, protocolType: consumer, groupState: Empty, groupType: consumer},
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
  ]}
- step: Types in any case
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {groups: [
    {groupId: empty, groupState: Empty, groupType: classic},
    {groupId: joined, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: left, protocolType: consumer, groupState: Empty, groupType: consumer},
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
- step: Types that there are not here
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {}
- step: A type that there is not anywhere
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {}
- step: "One that there is, and one that there is not anywhere"
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [
    {groupId: empty, groupState: Empty}, {groupId: joined, protocolType: consumer, groupState: CompletingRebalance},
    {groupId: left, protocolType: consumer, groupState: Empty}, {groupId: new, protocolType: consumer, groupState: Stable},
    {groupId: stable, protocolType: connect, groupState: Stable},
  ]}
  5: {groups: [
    {groupId: left, protocolType: consumer, groupState: Empty, groupType: consumer},
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
  ]}
- step: An empty type
  5: {}
- step: State and type
  0-3: {groups: [
    {groupId: empty}, {groupId: joined, protocolType: consumer}, {groupId: left, protocolType: consumer}, {groupId: new, protocolType: consumer},
    {groupId: stable, protocolType: connect},
  ]}
  4: {groups: [{groupId: new, protocolType: consumer, groupState: Stable}, {groupId: stable, protocolType: connect, groupState: Stable}]}
  5: {groups: [{groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer}]}
- step: Groups with members stay
  0-3: {results: [
    {groupId: joined, errorCode: NON_EMPTY_GROUP}, {groupId: new, errorCode: NON_EMPTY_GROUP}, {groupId: stable, errorCode: NON_EMPTY_GROUP},
  ]}
- step: There is no such group to delete
  0-3: {results: [{errorCode: GROUP_ID_NOT_FOUND}, {groupId: none, errorCode: GROUP_ID_NOT_FOUND}]}
- step: Nothing is deleted
  0-3: {}
- step: Empty groups go
  0: {results: [{groupId: empty}, {groupId: left}, {groupId: none, errorCode: GROUP_ID_NOT_FOUND}, {groupId: stable, errorCode: NON_EMPTY_GROUP}]}
- step: They are gone
  1-3: {results: [{groupId: empty, errorCode: GROUP_ID_NOT_FOUND}, {groupId: left, errorCode: GROUP_ID_NOT_FOUND}]}
- step: So are its offsets
  9: {groups: [{groupId: empty}]}
- step: An empty group again
  9: {topics: [{name: t, partitions: [{}]}]}
- step: What is named twice goes once
  2: {results: [{groupId: empty}]}
- step: The others are still there
  5: {groups: [
    {groupId: joined, protocolType: consumer, groupState: CompletingRebalance, groupType: classic},
    {groupId: new, protocolType: consumer, groupState: Stable, groupType: consumer},
    {groupId: stable, protocolType: connect, groupState: Stable, groupType: classic},
  ]}
