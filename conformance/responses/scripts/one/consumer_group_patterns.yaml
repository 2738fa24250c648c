# Subscriptions by pattern (KIP-848): a pattern that is new to its group is resolved after the response.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.errorCode: 0}
  keep: {t: topics.name=t.topicId}
- step: Another topic
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 10000}
- step: The id of u
  Metadata 12: {topics: [{name: u}]}
  until: {topics.0.errorCode: 0}
  keep: {u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}

- step: A member with a name and a pattern gets the named topic
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], subscribedTopicRegex: "u+", topicPartitions: []}
- step: The pattern starts another epoch
  ConsumerGroupDescribe 1: {groupIds: [g]}
  until: {groups.0.groupState: Assigning}
- step: The next answer has the topic of the pattern
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: a, memberEpoch: 2}
- step: A member with the same pattern starts an epoch at once
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: b, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "u+", topicPartitions: []}

- step: A member with only a pattern gets nothing at first
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "u+", topicPartitions: []}
- step: Its pattern starts another epoch
  ConsumerGroupDescribe 1: {groupIds: [h]}
  until: {groups.0.groupState: Assigning}
- step: Then it gets its topic
  ConsumerGroupHeartbeat 1: {groupId: h, memberId: a, memberEpoch: 1}

- step: A member with a name
  ConsumerGroupHeartbeat 1: {groupId: i, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A second member with a new pattern joins in the same epoch
  ConsumerGroupHeartbeat 1: {groupId: i, memberId: b, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "u+", topicPartitions: []}
- step: The new epoch follows
  ConsumerGroupDescribe 1: {groupIds: [i]}
  until: {groups.0.groupState: Assigning}
- step: The first member moves to it
  ConsumerGroupHeartbeat 1: {groupId: i, memberId: a, memberEpoch: 2}
- step: The second member gets its topic
  ConsumerGroupHeartbeat 1: {groupId: i, memberId: b, memberEpoch: 2}

- step: A member whose pattern matches nothing
  ConsumerGroupHeartbeat 1: {groupId: j, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], subscribedTopicRegex: "x+", topicPartitions: []}
- step: It stays in its epoch
  ConsumerGroupHeartbeat 1: {groupId: j, memberId: a, memberEpoch: 2}
