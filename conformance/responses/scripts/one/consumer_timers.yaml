# The session and rebalance timeouts of the consumer protocol (KIP-848).
- step: The topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}, {name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: Their ids
  Metadata 12: {topics: [{name: t}, {name: u}]}
  keep: {t: topics.name=t.topicId, u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: It has loaded all its partitions
  DescribeGroups 5: {groups: [x, y, z]}

- step: A member
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A static member
  ConsumerGroupHeartbeat 1: {groupId: static, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], instanceId: i, topicPartitions: []}
- step: It leaves for a while
  ConsumerGroupHeartbeat 1: {groupId: static, memberId: a, memberEpoch: -2, instanceId: i}
- wait: 2000
- step: The first has its partition
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2, topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: The static member keeps its own
  ConsumerGroupDescribe 1: {groupIds: [static]}
- wait: 2000
- step: The heartbeat has renewed the session
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2}
- step: The static member is gone
  ConsumerGroupDescribe 1: {groupIds: [static]}
- wait: 2000
- step: So has one that changed nothing
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2}
- wait: 4000
- step: The session is over
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2}
- step: The group is empty
  ConsumerGroupDescribe 1: {groupIds: [g]}

- step: A member of slow
  ConsumerGroupHeartbeat 1: {groupId: slow, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 2000, subscribedTopicNames: [t], topicPartitions: []}
- step: It must give up its partition in slow
  ConsumerGroupHeartbeat 1: {groupId: slow, memberId: a, memberEpoch: 2, subscribedTopicNames: [u], topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: A member of quick
  ConsumerGroupHeartbeat 1: {groupId: quick, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 2000, subscribedTopicNames: [t], topicPartitions: []}
- step: It must give up its partition in quick
  ConsumerGroupHeartbeat 1: {groupId: quick, memberId: a, memberEpoch: 2, subscribedTopicNames: [u], topicPartitions: [{topicId: $t, partitions: [0]}]}
- wait: 1000
- step: One keeps it
  ConsumerGroupHeartbeat 1: {groupId: slow, memberId: a, memberEpoch: 2, topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: The other gives it up
  ConsumerGroupHeartbeat 1: {groupId: quick, memberId: a, memberEpoch: 2, topicPartitions: []}
- wait: 1800
- step: The first is removed
  ConsumerGroupHeartbeat 1: {groupId: slow, memberId: a, memberEpoch: 2, topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: The other stays
  ConsumerGroupHeartbeat 1: {groupId: quick, memberId: a, memberEpoch: 3, topicPartitions: [{topicId: $u, partitions: [0]}]}

- step: The session of one group is longer
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: long, configs: [{name: consumer.session.timeout.ms, configOperation: 0, value: "60000"}, {name: consumer.heartbeat.interval.ms, configOperation: 0, value: "900"}]}]}
- step: A member of that group
  ConsumerGroupHeartbeat 1: {groupId: long, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A classic member joins it, named nosync
  JoinGroup 3: {groupId: long, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [nosync]}}}]}
  keep: {b: memberId, bEpoch: generationId}
- step: A classic member joins it, named nojoin
  JoinGroup 3: {groupId: long, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 2000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [nojoin]}}}]}
  keep: {c: memberId, cEpoch: generationId}
- step: The member nojoin gets its assignment
  SyncGroup 4: {groupId: long, memberId: $c, generationId: $cEpoch}
- step: A classic member joins it, named silent
  JoinGroup 3: {groupId: long, sessionTimeoutMs: 2000, rebalanceTimeoutMs: 60000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [silent]}}}]}
  keep: {d: memberId, dEpoch: generationId}
- step: The member silent gets its assignment
  SyncGroup 4: {groupId: long, memberId: $d, generationId: $dEpoch}
- step: A classic member joins it, named alive
  JoinGroup 3: {groupId: long, sessionTimeoutMs: 3000, rebalanceTimeoutMs: 2000, protocolType: consumer, protocols: [{name: range, metadata: {ConsumerProtocolSubscription 1: {topics: [alive]}}}]}
  keep: {e: memberId, eEpoch: generationId}
- step: The member alive gets its assignment
  SyncGroup 4: {groupId: long, memberId: $e, generationId: $eEpoch}
- step: One is told to join again
  Heartbeat 4: {groupId: long, memberId: $c, generationId: $cEpoch}
- step: The last one need not
  Heartbeat 4: {groupId: long, memberId: $e, generationId: $eEpoch}
- wait: 1000
- step: All are still there
  Heartbeat 4: {groupId: long, memberId: $b, generationId: $bEpoch}
- step: The last one renews its session
  Heartbeat 4: {groupId: long, memberId: $e, generationId: $eEpoch}
- wait: 2300
- step: The member without an assignment is removed
  Heartbeat 4: {groupId: long, memberId: $b, generationId: $bEpoch}
- step: So is the one that did not join again
  Heartbeat 4: {groupId: long, memberId: $c, generationId: $cEpoch}
- step: So is the silent one
  Heartbeat 4: {groupId: long, memberId: $d, generationId: $dEpoch}
- step: The last one must join again
  Heartbeat 4: {groupId: long, memberId: $e, generationId: $eEpoch}
  deviation: broker.assigns-at-once
- step: The first member has outlived the usual session
  ConsumerGroupHeartbeat 1: {groupId: long, memberId: a, memberEpoch: 2}

- step: A member before a restart
  ConsumerGroupHeartbeat 1: {groupId: loaded, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A classic one
  JoinGroup 3: {groupId: classic, sessionTimeoutMs: 3000, rebalanceTimeoutMs: 60000, protocolType: test, protocols: [{name: p, metadata: m}]}
  keep: {f: memberId}
- step: The classic one gets its assignment
  SyncGroup 4: {groupId: classic, memberId: $f, generationId: 1, assignments: [{memberId: $f, assignment: x}]}
- step: A member that will not give up its partition
  IncrementalAlterConfigs 1: {resources: [{resourceType: 32, resourceName: keeps, configs: [{name: consumer.session.timeout.ms, configOperation: 0, value: "60000"}]}]}
- step: It joins
  ConsumerGroupHeartbeat 1: {groupId: keeps, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 3000, subscribedTopicNames: [t], topicPartitions: []}
- step: It is told to
  ConsumerGroupHeartbeat 1: {groupId: keeps, memberId: a, memberEpoch: 2, subscribedTopicNames: [u], topicPartitions: [{topicId: $t, partitions: [0]}]}
- kill: 1
- start: 1
- wait: 4500
- step: The timers of loaded groups run again
  ConsumerGroupDescribe 1: {groupIds: [loaded, keeps]}
  on: again
- step: So does that of the classic one
  DescribeGroups 5: {groups: [classic]}
  on: again
