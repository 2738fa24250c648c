# DescribeGroups, ListGroups and DeleteGroups: groups of every kind and state.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}], timeoutMs: 900}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: There is no group to list
  ListGroups all: {}
- step: An empty group has nothing but offsets
  OffsetCommit 9: {groupId: empty, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: A group gets its first member
  JoinGroup 5: {groupId: joined, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [t]}}}]}
  keep: {m: memberId}
- step: So does another one
  JoinGroup 5: {groupId: stable, groupInstanceId: i, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, protocolType: connect, protocols: [{name: p, metadata: m}]}
  keep: {n: memberId}
- step: That one gets its assignment
  SyncGroup 5: {groupId: stable, memberId: $n, generationId: 1, protocolType: connect, protocolName: p, assignments: [{memberId: $n, assignment: a}]}
- step: A group of the newer protocol
  ConsumerGroupHeartbeat 1: {groupId: new, memberId: one, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: Another one, which loses its only member
  ConsumerGroupHeartbeat 1: {groupId: left, memberId: one, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: It leaves
  ConsumerGroupHeartbeat 1: {groupId: left, memberId: one, memberEpoch: -1}
- step: An empty group is described
  DescribeGroups all: {groups: [empty]}
- step: A group that waits for its assignment is described
  DescribeGroups all: {groups: [joined]}
- step: A stable group is described
  DescribeGroups all: {groups: [stable]}
- step: With what everybody may do with it
  DescribeGroups all: {groups: [stable, empty], includeAuthorizedOperations: true}
- step: There is no such group
  DescribeGroups all: {groups: [none], includeAuthorizedOperations: true}
- step: Those of the newer protocol are described elsewhere
  DescribeGroups all: {groups: [new, left], includeAuthorizedOperations: true}
- step: The empty name is a group like any other here
  DescribeGroups all: {groups: [""]}
- step: Nothing is described
  DescribeGroups all: {groups: []}
- step: A group that is named twice
  DescribeGroups all: {groups: [empty, empty, none, none]}
  deviation: broker.answers-once
- step: All groups are listed
  ListGroups all: {}
- step: Stable groups
  ListGroups all: {statesFilter: [Stable]}
- step: States in any case
  ListGroups all: {statesFilter: [stable, EMPTY, completingrebalance]}
- step: States that groups of one protocol have
  ListGroups all: {statesFilter: [Assigning, Reconciling, PreparingRebalance, CompletingRebalance, Dead]}
- step: A state that there is not
  ListGroups all: {statesFilter: [Happy]}
- step: One that there is, and one that there is not
  ListGroups all: {statesFilter: [Happy, Stable]}
- step: An empty state
  ListGroups 4-5: {statesFilter: [""]}
- step: Classic groups
  ListGroups all: {typesFilter: [classic]}
- step: Groups of the newer protocol
  ListGroups all: {typesFilter: [consumer]}
- step: Types in any case
  ListGroups all: {typesFilter: [CONSUMER, Classic]}
- step: Types that there are not here
  ListGroups all: {typesFilter: [share, streams]}
- step: A type that there is not anywhere
  ListGroups all: {typesFilter: [Happy]}
- step: One that there is, and one that there is not anywhere
  ListGroups all: {typesFilter: [Happy, consumer]}
- step: An empty type
  ListGroups 5: {typesFilter: [""]}
- step: State and type
  ListGroups all: {statesFilter: [Stable], typesFilter: [consumer]}
- step: Groups with members stay
  DeleteGroups all: {groupsNames: [joined, stable, new]}
- step: There is no such group to delete
  DeleteGroups all: {groupsNames: [none, ""]}
- step: Nothing is deleted
  DeleteGroups all: {groupsNames: []}
- step: Empty groups go
  DeleteGroups 0: {groupsNames: [empty, left, none, stable]}
- step: They are gone
  DeleteGroups 1-3: {groupsNames: [empty, left]}
- step: So are its offsets
  OffsetFetch 9: {groups: [{groupId: empty, topics: null}]}
- step: An empty group again
  OffsetCommit 9: {groupId: empty, topics: [{name: t, partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- step: What is named twice goes once
  DeleteGroups 2: {groupsNames: [empty, empty]}
- step: The others are still there
  ListGroups 5: {}
