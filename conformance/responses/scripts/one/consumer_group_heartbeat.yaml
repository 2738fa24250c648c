# ConsumerGroupHeartbeat (KIP-848): joining, staying, leaving, and what is refused.
- step: Topics
  CreateTopics 4: {topics: [{name: t, numPartitions: 4, replicationFactor: 1}], timeoutMs: 900}
- step: The id of t
  Metadata 12: {topics: [{name: t}]}
  keep: {t: topics.name=t.topicId}
- step: Another topic
  CreateTopics 4: {topics: [{name: u, numPartitions: 1, replicationFactor: 1}], timeoutMs: 900}
- step: The id of u
  Metadata 12: {topics: [{name: u}]}
  keep: {u: topics.name=u.topicId}
- step: The coordinator is found
  FindCoordinator 4: {coordinatorKeys: [g]}
- step: A group needs a name
  ConsumerGroupHeartbeat all: {groupId: "", memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: An instance needs a name
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, instanceId: "", rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A rack needs a name
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, rackId: "", rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A new member says how long it may take
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, subscribedTopicNames: [t], topicPartitions: []}
- step: A new member says that it has nothing
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t]}
- step: A new member has nothing
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: [{topicId: $t, partitions: [0]}]}
- step: A new member subscribes
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, topicPartitions: []}
- step: There is no such assignor
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: [], serverAssignor: sticky}
- step: An assignor without a name
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: [], serverAssignor: ""}
- step: There is no such epoch
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: -3}
- step: A static member that leaves for a while has an instance
  ConsumerGroupHeartbeat all: {groupId: g, memberId: m, memberEpoch: -2}
- step: Whoever has an epoch has an id
  ConsumerGroupHeartbeat all: {groupId: g, memberId: "", memberEpoch: 1}
- step: So has whoever leaves
  ConsumerGroupHeartbeat all: {groupId: g, memberId: "", memberEpoch: -1}
- step: Without an id a member gets one, which it must make itself in version 1
  ConsumerGroupHeartbeat all: {groupId: nameless$v, memberId: "", memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: There is no group to stay in
  ConsumerGroupHeartbeat all: {groupId: none, memberId: m, memberEpoch: 1}
  deviation: broker.members-of-a-lost-group
- step: There is no group to leave
  ConsumerGroupHeartbeat all: {groupId: none, memberId: m, memberEpoch: -1}
- step: A pattern that nobody can read
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "orders**", topicPartitions: []}
- step: An open bracket
  ConsumerGroupHeartbeat 1: {groupId: g, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "orders(", topicPartitions: []}
- step: A quoted pattern, as Java quotes it
  ConsumerGroupHeartbeat 1: {groupId: quoted, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: '\Qno.topic\E', topicPartitions: []}
- step: A hyphen in a class, a category and an octal number
  ConsumerGroupHeartbeat 1: {groupId: hyphen, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: 'z[\w-.]+\p{L}\061', topicPartitions: []}
- step: An empty pattern is no subscription
  ConsumerGroupHeartbeat 1: {groupId: blank, memberId: m, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicRegex: "", topicPartitions: []}
- step: A member joins
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
  keep: {first: memberEpoch}
- step: It lives, and has nothing new to say
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first}
- step: It says what it has, and is told again
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}
- step: A stranger is unknown
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: stranger, memberEpoch: $first}
- step: A stranger cannot leave
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: stranger, memberEpoch: -1}
- step: A later epoch is fenced
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: 7}
- step: It joins again, which changes nothing
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
- step: A second member waits for what the first has
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: b, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t], topicPartitions: []}
  keep: {second: memberEpoch}
- step: The first is told to give half of it up
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first, topicPartitions: [{topicId: $t, partitions: [0, 1, 2, 3]}]}
- step: As long as it has that it stays at its epoch
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first}
- step: The second still waits
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: b, memberEpoch: $second}
- step: A group that is under way
  ConsumerGroupDescribe all: {groupIds: [g$v]}
- step: The first has given it up
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first, topicPartitions: [{topicId: $t, partitions: [0, 1]}]}
- step: The second gets it
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: b, memberEpoch: $second}
- step: Epochs behind are fenced, unless the answer was lost
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first}
- step: It has lost the answer
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $first, topicPartitions: [{topicId: $t, partitions: [0, 1]}]}
- step: A subscription changes
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $second, subscribedTopicNames: [u, t, none], topicPartitions: [{topicId: $t, partitions: [0, 1]}]}
  keep: {third: memberEpoch}
- step: The second leaves
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: b, memberEpoch: -1}
- step: The first gets all
  ConsumerGroupHeartbeat all: {groupId: g$v, memberId: a, memberEpoch: $third, topicPartitions: []}
- step: A member without topics
  ConsumerGroupHeartbeat all: {groupId: idle$v, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [], topicPartitions: []}
- step: The range assignor
  ConsumerGroupHeartbeat all: {groupId: range$v, memberId: a, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [t, u], topicPartitions: [], serverAssignor: range, rackId: r}
- step: A static member joins
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: a, instanceId: i, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], topicPartitions: []}
- step: Its place is taken
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: b, instanceId: i, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], topicPartitions: []}
- step: Somebody else has its instance
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: b, instanceId: i, memberEpoch: $first}
- step: An instance that is not there
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: a, instanceId: j, memberEpoch: $first}
- step: It leaves for a while
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: a, instanceId: i, memberEpoch: -2}
- step: Its place is kept
  ConsumerGroupDescribe all: {groupIds: [static$v]}
- step: Meanwhile it cannot go on
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: a, instanceId: i, memberEpoch: $first}
- step: Another one takes its place
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: b, instanceId: i, memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: [u], topicPartitions: []}
- step: The first is fenced
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: a, instanceId: i, memberEpoch: $first}
- step: It cannot leave either
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: a, instanceId: i, memberEpoch: -1}
- step: A static member leaves for good
  ConsumerGroupHeartbeat all: {groupId: static$v, memberId: b, instanceId: i, memberEpoch: -1}
- step: The group has nobody
  ConsumerGroupDescribe all: {groupIds: [static$v]}
