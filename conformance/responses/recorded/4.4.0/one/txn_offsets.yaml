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
    topics: [{
      name: t, topicId: $t,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 2, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: "Producer id 0 is used up, because recordings omit a 0"
  5: {producerId: <producer>}
- step: Producers
  0: {producerId: $a0}
  1: {producerId: $a1}
  2: {producerId: $a2}
  3: {producerId: $a3}
  4: {producerId: $a4}
  5: {producerId: $a5}
- step: They move to epoch 1
  0: {producerId: $a0, producerEpoch: 1}
  1: {producerId: $a1, producerEpoch: 1}
  2: {producerId: $a2, producerEpoch: 1}
  3: {producerId: $a3, producerEpoch: 1}
  4: {producerId: $a4, producerEpoch: 1}
  5: {producerId: $a5, producerEpoch: 1}
- step: An offset with an empty transactional id
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_REQUEST}]}]}
- step: An offset with an unknown transactional id
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_ID_MAPPING}]}]}
- step: An offset with another producer id
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_ID_MAPPING}]}]}
- step: An offset with no producer id
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_ID_MAPPING}]}]}
- step: An offset with an earlier epoch
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: An offset with a later epoch
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: No topics
  0-5: {}
- step: Only unknown partitions
  0-5: {topics: [
    {name: nothing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {name: t, partitions: [{partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
- step: None of this has opened a transaction
  0: {transactionStates: [
    {transactionalId: a4, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a4, producerEpoch: 1},
    {transactionalId: a5, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a5, producerEpoch: 1},
  ]}
- step: Nor has it created a group
  5: {}
- step: The group was not added
  0-3: {topics: [{name: t, partitions: [{errorCode: INVALID_TXN_STATE}]}]}
  4: {topics: [{name: t, partitions: [{errorCode: TRANSACTION_ABORTABLE}]}]}
  5: {topics: [{name: t, partitions: [{}]}]}
- step: Version 5 has added it
  0: {transactionStates: [
    {transactionalId: a4, transactionState: Empty, transactionTimeoutMs: 600000, transactionStartTimeMs: -1, producerId: $a4, producerEpoch: 1},
    {
      transactionalId: a5, transactionState: Ongoing, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $a5, producerEpoch: 1,
      topics: [{topic: __consumer_offsets, partitions: [0]}],
    },
  ]}
- step: The others add it
  0-4: {}
- step: An offset with leader epoch and metadata
  0-5: {topics: [{name: t, partitions: [{}]}]}
- step: "A negative offset, beside unknown partitions"
  0-5: {topics: [
    {name: nothing, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
    {name: t, partitions: [{partitionIndex: 1}, {partitionIndex: 3, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]},
  ]}
- step: Too much metadata
  0-5: {topics: [{name: t, partitions: [{partitionIndex: 2, errorCode: OFFSET_METADATA_TOO_LARGE}]}]}
- step: An earlier epoch during the transaction
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: A later epoch during the transaction
  0-5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: The groups exist
  5: {groups: [
    {groupId: g0, groupState: Empty, groupType: classic}, {groupId: g1, groupState: Empty, groupType: classic},
    {groupId: g2, groupState: Empty, groupType: classic}, {groupId: g3, groupState: Empty, groupType: classic},
    {groupId: g4, groupState: Empty, groupType: classic}, {groupId: g5, groupState: Empty, groupType: classic},
  ]}
- step: Pending offsets are not returned
  1-7: {topics: [{name: t, partitions: [{committedOffset: -1}, {partitionIndex: 2, committedOffset: -1}]}]}
  8-9: {groups: [{groupId: g5, topics: [{name: t, partitions: [{committedOffset: -1}, {partitionIndex: 2, committedOffset: -1}]}]}]}
- step: They are unstable
  7: {topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 2, committedOffset: -1}]}]}
  8-9: {groups: [{
    groupId: g5,
    topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 2, committedOffset: -1}]}],
  }]}
- step: They are missing from the list of all offsets
  7: {}
  8-9: {groups: [{groupId: g5}]}
- step: The transactions commit
  0-4: {}
  5: {producerId: $a5, producerEpoch: 2}
- step: The commits complete
  0: {}
- step: The offsets count
  9: {groups: [
    {groupId: g0, topics: [{name: t, partitions: [{committedOffset: 6, metadata: note}, {partitionIndex: 1, committedOffset: -5}]}]},
    {groupId: g1, topics: [{name: t, partitions: [{committedOffset: 6, metadata: note}, {partitionIndex: 1, committedOffset: -5}]}]},
    {
      groupId: g2,
      topics: [{name: t, partitions: [{committedOffset: 6, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 1, committedOffset: -5}]}],
    },
    {
      groupId: g3,
      topics: [{name: t, partitions: [{committedOffset: 6, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 1, committedOffset: -5}]}],
    },
    {
      groupId: g4,
      topics: [{name: t, partitions: [{committedOffset: 6, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 1, committedOffset: -5}]}],
    },
    {
      groupId: g5,
      topics: [{name: t, partitions: [{committedOffset: 6, committedLeaderEpoch: 3, metadata: note}, {partitionIndex: 1, committedOffset: -5}]}],
    },
  ]}
- step: A late offset
  0-3: {topics: [{name: t, partitions: [{errorCode: INVALID_TXN_STATE}]}]}
  4: {topics: [{name: t, partitions: [{errorCode: TRANSACTION_ABORTABLE}]}]}
  5: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: Producer b
  5: {producerId: $b}
- step: Producer c
  5: {producerId: $c}
- step: Two plain offsets
  9: {topics: [{name: t, partitions: [{partitionIndex: 1}, {}]}]}
- step: One gets a pending successor
  5: {topics: [{name: t, partitions: [{}]}]}
- step: The earlier offset is returned
  1-7: {topics: [{name: t, partitions: [{committedOffset: 1}, {partitionIndex: 1, committedOffset: 1}]}]}
  8-9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 1}, {partitionIndex: 1, committedOffset: 1}]}]}]}
- step: Unless it must be stable
  7: {topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 1, committedOffset: 1}]}]}
  8-9: {groups: [{
    groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 1, committedOffset: 1}]}],
  }]}
- step: The same holds for the list of all offsets
  7: {topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 1, committedOffset: 1}]}]}
  8-9: {groups: [{
    groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 1, committedOffset: 1}]}],
  }]}
- step: The first transaction is aborted
  5: {producerId: $b, producerEpoch: 1}
- step: The first transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 1,
  }]}
- step: The earlier offset is stable again
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 1}]}]}]}
- step: Two pending offsets
  5: {topics: [{name: t, partitions: [{partitionIndex: 1}, {}]}]}
- step: A plain commit overtakes one
  9: {topics: [{name: t, partitions: [{}]}]}
- step: That one is unstable all the same
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
- step: The second transaction is committed
  5: {producerId: $b, producerEpoch: 2}
- step: The second transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 2,
  }]}
- step: The offset that was written last counts
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 4}, {partitionIndex: 1, committedOffset: 3}]}]}]}
- step: Producer c writes an offset
  5: {topics: [{name: t, partitions: [{}]}]}
- step: Producer b writes a later one
  5: {topics: [{name: t, partitions: [{}]}]}
- step: The third transaction is committed
  5: {producerId: $b, producerEpoch: 3}
- step: The third transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 3,
  }]}
- step: The offset of c keeps the partition unstable
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}]}
- step: Producer c commits
  5: {producerId: $c, producerEpoch: 1}
- step: Its commit completes
  0: {transactionStates: [{
    transactionalId: c, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $c,
    producerEpoch: 1,
  }]}
- step: "The order of the offsets counts, not that of the markers"
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 6}]}]}]}
- step: Three pending offsets
  5: {topics: [{name: t, partitions: [{partitionIndex: 1}, {partitionIndex: 2}, {}]}]}
- step: "Two are deleted, of which one had no earlier offset"
  0: {topics: [{name: t, partitions: [{partitionIndex: 2}, {}]}]}
- step: Only the third is unstable
  9: {groups: [{
    groupId: g,
    topics: [{
      name: t,
      partitions: [
        {committedOffset: -1}, {partitionIndex: 1, committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}, {partitionIndex: 2, committedOffset: -1},
      ],
    }],
  }]}
- step: The fourth transaction is committed
  5: {producerId: $b, producerEpoch: 4}
- step: The fourth transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 4,
  }]}
- step: The deleted offsets stay deleted
  9: {groups: [{
    groupId: g,
    topics: [{name: t, partitions: [{committedOffset: -1}, {partitionIndex: 1, committedOffset: 7}, {partitionIndex: 2, committedOffset: -1}]}],
  }]}
- step: Pending offsets in a group with offsets
  5: {topics: [{name: t, partitions: [{partitionIndex: 1}, {}]}]}
- step: A pending offset in a new group
  5: {topics: [{name: t, partitions: [{}]}]}
- step: Both groups are deleted
  2: {results: [{groupId: g}, {groupId: h}]}
- step: Nothing is unstable
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1}, {partitionIndex: 1, committedOffset: -1}]}]}]}
- step: The fifth transaction is committed
  5: {producerId: $b, producerEpoch: 5}
- step: The fifth transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 5,
  }]}
- step: The first group has no offsets
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: -1}, {partitionIndex: 1, committedOffset: -1}]}]}]}
- step: Nor has the second
  9: {groups: [{groupId: h, topics: [{name: t, partitions: [{committedOffset: -1}]}]}]}
- step: Both groups stay deleted
  6: {groups: [
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: g, groupState: Dead},
    {errorCode: GROUP_ID_NOT_FOUND, errorMessage: <text>, groupId: h, groupState: Dead},
  ]}
- step: Another topic
  4: {topics: [{name: u, errorMessage: null}]}
- step: It has a leader
  0: {topics: [{name: u, partitions: [{}]}]}
- step: Pending offsets of both topics
  5: {topics: [{name: t, partitions: [{}]}, {name: u, partitions: [{}]}]}
- step: The other topic is deleted
  5: {responses: [{name: u}]}
- step: Its pending offset goes with it
  9: {groups: [{groupId: g, topics: [{name: u, partitions: [{committedOffset: -1}]}]}]}
- step: The sixth transaction is committed
  5: {producerId: $b, producerEpoch: 6}
- step: The sixth transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteCommit, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 6,
  }]}
- step: Only the offset of the first topic counts
  9: {groups: [{groupId: g, topics: [{name: t, partitions: [{committedOffset: 9}]}]}]}
- step: An offset of the empty group
  5: {topics: [{name: t, partitions: [{errorCode: INVALID_GROUP_ID}]}]}
- step: The only offset of a group
  5: {topics: [{name: t, partitions: [{}]}]}
- step: The seventh transaction is aborted
  5: {producerId: $b, producerEpoch: 7}
- step: The seventh transaction completes
  0: {transactionStates: [{
    transactionalId: b, transactionState: CompleteAbort, transactionTimeoutMs: 600000, transactionStartTimeMs: <now>, producerId: $b,
    producerEpoch: 7,
  }]}
- step: The group outlives its aborted offset
  6: {groups: [{groupId: i, groupState: Empty}]}
