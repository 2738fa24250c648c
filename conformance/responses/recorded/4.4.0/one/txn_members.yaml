# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  4: {coordinators: [{key: a, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded all its partitions
  0: {transactionStates: [
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: x}, {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: y},
    {errorCode: TRANSACTIONAL_ID_NOT_FOUND, transactionalId: z},
  ]}
- step: The coordinator of groups is found
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: It has loaded its partitions too
  9: {groups: [{groupId: x}, {groupId: y}, {groupId: z}]}
- step: The id of the topic
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: t, topicId: $t, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: A producer
  5: {producerId: $a}
- step: It adds group g
  4: {}
- step: It adds group h
  4: {}
- step: It adds group i
  4: {}
- step: A generation of an unknown group
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: GROUP_ID_NOT_FOUND}]}]}
- step: "A member of an unknown group, without a generation"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: A generation of a group without members
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: A static member joins
  5: {
    generationId: 1, protocolName: range, leader: $member, memberId: $member,
    members: [{memberId: $member, groupInstanceId: i, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: It commits before it has its assignment
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: It gets its assignment
  3: {assignment: a}
- step: "The member, in a classic group"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: "The member with its instance, in a classic group"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: "An earlier generation, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: "A later generation, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: "The member without a generation, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: "A generation without a member, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "An unknown member, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "Another member with the instance, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: FENCED_INSTANCE_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: FENCED_INSTANCE_ID}]}]}
- step: "The member with an unknown instance, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "Only an instance, in a classic group"
  3-5: {topics: [{name: t, partitions: [{errorCode: FENCED_INSTANCE_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: FENCED_INSTANCE_ID}]}]}
- step: "Only a generation below -1, in a classic group"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: "No member at all, in a classic group"
  0-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: A second member joins
  5: {
    generationId: 2, protocolName: range, leader: <member>, memberId: <member>,
    members: [{memberId: <member>, groupInstanceId: k, metadata: "hex:000100000001000174ffffffff00000000"}],
  }
- step: The group rebalances
  4: {errorCode: REBALANCE_IN_PROGRESS}
- step: The first member commits during the rebalance
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: It leaves
  2: {}
- step: It commits after it has left
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: A consumer joins
  1: {memberId: <member>, memberEpoch: $epoch, heartbeatIntervalMs: 5000, assignment: {topicPartitions: [{topicId: $t, partitions: [0]}]}}
- step: "The member, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: "The member with its instance, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: "An earlier generation, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: "A later generation, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: "The member without a generation, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: STALE_MEMBER_EPOCH}]}]}
- step: "A generation without a member, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "An unknown member, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "Another member with the instance, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "The member with an unknown instance, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: "Only an instance, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "Only a generation below -1, in a consumer group"
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: "No member at all, in a consumer group"
  0-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: The consumer finds its offset unstable
  9: {groups: [{groupId: h, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
- step: A classic member joins the consumer group
  5: {generationId: $generation, protocolName: range, memberId: $classic}
- step: The classic member commits
  3-5: {topics: [{name: t, partitions: [{}]}]}
  6: {topics: [{topicId: $t, partitions: [{}]}]}
- step: It commits with an earlier generation
  3-5: {topics: [{name: t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: ILLEGAL_GENERATION}]}]}
- step: The consumer leaves
  1: {memberId: <member>, memberEpoch: -1}
- step: The consumer commits after it has left
  3-5: {topics: [{name: t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
  6: {topics: [{topicId: $t, partitions: [{errorCode: UNKNOWN_MEMBER_ID}]}]}
- step: The transaction commits
  5: {producerId: $a, producerEpoch: 1}
- step: The commit completes
  0: {transactionStates: [{
    transactionalId: a, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a,
    producerEpoch: 1,
  }]}
- step: The last accepted offset of g counts
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 17}]}]}]}
- step: The last accepted offset of h counts
  9: {groups: [{groupId: h, topics: [{name: t, partitions: [{committedOffset: 31}]}]}]}
- step: The last accepted offset of i counts
  9: {groups: [{groupId: i, topics: [{name: t, partitions: [{committedOffset: 2}]}]}]}
