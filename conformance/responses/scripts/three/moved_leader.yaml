# A leader moves while all brokers live: the old one, the new one and a follower are asked, with right and wrong epochs.
- step: A topic that node 1 leads
  CreateTopics 7: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [1, 2, 3]}]}], timeoutMs: 10000}
  keep: {id: topics.0.topicId}
- step: Node 1 leads
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 1, topics.0.partitions.0.isrNodes: [1, 2, 3]}
- step: Two records in the first epoch
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a, b]}}]}]}
- step: Node 2 is to be preferred
  AlterPartitionReassignments 0: {topics: [{name: t, partitions: [{partitionIndex: 0, replicas: [2, 3, 1]}]}], timeoutMs: 10000}
- step: That another replica is preferred changes no leader
  Metadata 12: {topics: [{name: t}]}
- step: The preferred replica is elected
  ElectLeaders 2: {topicPartitions: [{topic: t, partitions: [0]}], timeoutMs: 10000}
- step: The old leader knows the new one
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 2}
- step: The new leader knows itself
  Metadata 12: {topics: [{name: t}]}
  at: 2
  until: {topics.0.partitions.0.leaderId: 2}
- step: The new leader takes records in its epoch
  Produce 9: {acks: -1, timeoutMs: 9000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [c, d, e]}}]}]}
  at: 2
# The old leader.
- step: The old leader takes no records
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x]}}]}]}
- step: The old leader takes no records that all replicas are to have
  Produce all: {acks: -1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x]}}]}]}
- step: The old leader closes the connection to those who want no answer
  Produce all: {acks: 0, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [x]}}]}]}
  on: silent$v
- step: The old leader has all records soon
  Fetch 12: {maxWaitMs: 10, topics: [{topic: t, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1000}]}]}
  until: {responses.0.partitions.0.highWatermark: 5}
- step: Consumers read from the old leader since they tell their rack
  Fetch all: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
- step: Consumers in a rack read from the old leader
  Fetch 11-18: {maxWaitMs: 10, rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1000}]}]}
- step: The old leader is asked for the end of the log
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The old leader is asked for the beginning of the log, as if by a debugger
  ListOffsets all: {replicaId: -2, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
- step: The old leader is asked where an epoch ends
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
- step: The old leader is asked to delete records
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}]}
- step: The old leader is asked for producers
  DescribeProducers 0: {topics: [{name: t, partitionIndexes: [0]}]}
# Epochs, at the leader.
- step: A fetch with the leader's epoch
  Fetch 9-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 4, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A fetch with the epoch of the old leader
  Fetch 9-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 0, fetchOffset: 4, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A fetch with an epoch that is still to come
  Fetch 9-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 2, fetchOffset: 4, partitionMaxBytes: 1000}]}]}
  at: 2
- step: Offsets with the leader's epoch
  ListOffsets 4-10: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 1, timestamp: -1}]}]}
  at: 2
- step: Offsets with the epoch of the old leader
  ListOffsets 4-10: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 0, timestamp: -1}]}]}
  at: 2
- step: Offsets with an epoch that is still to come
  ListOffsets 4-10: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 2, timestamp: -2}]}]}
  at: 2
- step: Offsets tell the epoch that they are from
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -2}]}]}
  at: 2
- step: Ends of epochs with the leader's epoch
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 1, leaderEpoch: 0}]}]}
  at: 2
- step: Ends of epochs with the epoch of the old leader
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 0, leaderEpoch: 0}]}]}
  at: 2
- step: Ends of epochs with an epoch that is still to come
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 2, leaderEpoch: 0}]}]}
  at: 2
- step: The end of the present epoch
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 1}]}]}
  at: 2
- step: The end of an epoch that is still to come
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 7}]}]}
  at: 2
- step: The end of no epoch
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: -1}]}]}
  at: 2
- step: The end of an epoch of an unknown partition
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 5, leaderEpoch: 0}]}, {topic: none, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 2
# Epochs, at a follower.
- step: A fetch from a follower with the leader's epoch
  Fetch 9-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 4, partitionMaxBytes: 1000}]}]}
- step: A fetch from a follower with the epoch of the old leader
  Fetch 9-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 0, fetchOffset: 4, partitionMaxBytes: 1000}]}]}
- step: A fetch from a follower with an epoch that is still to come
  Fetch 9-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 2, fetchOffset: 4, partitionMaxBytes: 1000}]}]}
- step: Offsets of a follower with three epochs
  ListOffsets 4-10: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 0, timestamp: -1}]}]}
- step: Offsets of a follower with an epoch that is still to come
  ListOffsets 4-10: {replicaId: -1, timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 2, timestamp: -1}]}]}
- step: Ends of epochs of a follower with the epoch of the old leader
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 0, leaderEpoch: 0}]}]}
- step: Ends of epochs of a follower with an epoch that is still to come
  OffsetForLeaderEpoch all: {topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 2, leaderEpoch: 0}]}]}
# Positions that the log does not have.
- step: A position that goes with its epoch
  Fetch 12-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 2, lastFetchedEpoch: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A position behind the end of its epoch
  Fetch 12-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 3, lastFetchedEpoch: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A position behind the end of its epoch at a follower
  Fetch 12-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 3, lastFetchedEpoch: 0, partitionMaxBytes: 1000}]}]}
- step: A position in an epoch that is still to come
  Fetch 12-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 1, fetchOffset: 3, lastFetchedEpoch: 4, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A position behind the end of the log
  Fetch 11-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 9, partitionMaxBytes: 1000}]}]}
  at: 2
- step: A position behind the end of a follower's log
  Fetch 11-18: {maxWaitMs: 10, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 9, partitionMaxBytes: 1000}]}]}
# A broker that is no replica.
- step: A topic on nodes 2 and 3
  CreateTopics 7: {topics: [{name: u, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3]}]}], timeoutMs: 10000}
  keep: {u: topics.0.topicId}
- step: Another broker takes no records of it
  Produce all: {acks: 1, timeoutMs: 900, topicData: [{name: u, topicId: $u, partitionData: [{index: 0, records: {records: [x]}}]}]}
- step: Another broker gives no records of it
  Fetch all: {maxWaitMs: 10, topics: [{topic: u, topicId: $u, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
- step: Another broker knows no offsets of it
  ListOffsets all: {replicaId: -1, timeoutMs: 900, topics: [{name: u, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: Another broker knows no epochs of it
  OffsetForLeaderEpoch all: {topics: [{topic: u, partitions: [{partition: 0, leaderEpoch: 0}]}]}
- step: Another broker deletes no records of it
  DeleteRecords all: {timeoutMs: 900, topics: [{name: u, partitions: [{partitionIndex: 0, offset: 0}]}]}
- step: Another broker knows no producers of it
  DescribeProducers 0: {topics: [{name: u, partitionIndexes: [0]}]}
