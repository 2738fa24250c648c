# Reads from followers, and what their responses say about the leader.
- step: A topic that node 2 leads
  CreateTopics 4: {topics: [{name: t, numPartitions: -1, replicationFactor: -1, assignments: [{partitionIndex: 0, brokerIds: [2, 3]}]}], timeoutMs: 10000}
- step: Its replicas are in sync
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 2, topics.0.partitions.0.isrNodes: [2, 3]}
  keep: {id: topics.0.topicId}
- step: A record
  Produce 9: {acks: -1, timeoutMs: 10000, topicData: [{name: t, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 2
  until: {responses.0.partitionResponses.0.errorCode: 0}
- step: The follower learns that it is committed
  Fetch 12: {maxWaitMs: 100, minBytes: 1, topics: [{topic: t, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 3
  until: {responses.0.partitions.0.highWatermark: 1}
- step: A follower gives records to consumers that may read from any replica
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 3
- step: A follower knows the leader's epoch
  Fetch 9-18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, currentLeaderEpoch: 3, partitionMaxBytes: 1000}]}]}
  at: 3
- step: A follower has an end, too
  Fetch 11-18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1000}]}]}
  at: 3
- step: A consumer in the follower's rack is sent there
  Fetch all: {rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: At the end of the log, too
  Fetch 11,13,18: {rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1000}]}]}
  at: 2
- step: Not in the leader's own rack
  Fetch 11,13,18: {rackId: r2, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: Nor in one without a replica
  Fetch 11,13,18: {rackId: r1, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: Nor in one that nobody has
  Fetch 11,13,18: {rackId: r9, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- step: Nor above the end of the log
  Fetch 11,13,18: {rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1000}]}]}
  at: 2
- step: An epoch that is yet to come is told first
  Fetch 11,13,18: {rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, currentLeaderEpoch: 4, partitionMaxBytes: 1000}]}]}
  at: 2
- step: What was read last is for the follower to judge
  Fetch 12,13,18: {rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, lastFetchedEpoch: 4, partitionMaxBytes: 1000}]}]}
  at: 2
- step: Who has no replica says who leads
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, partitionMaxBytes: 1000}]}]}
  at: 1
- step: A partition that nobody has
  Fetch all: {topics: [{topic: t, topicId: $id, partitions: [{partition: 4, partitionMaxBytes: 1000}]}]}
  at: 1
- step: Followers take no records
  Produce 9-13: {acks: -1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 3
- step: Nor does a broker without a replica
  Produce 9-13: {acks: -1, timeoutMs: 900, topicData: [{name: t, topicId: $id, partitionData: [{index: 0, records: {records: [a]}}]}]}
  at: 1
- step: Offsets are the leader's business
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 3
- step: And not that of a broker without a replica
  ListOffsets all: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: 5}]}]}
  at: 1
- step: For debugging a follower tells them
  ListOffsets 1,4,10: {replicaId: -2, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 3
- step: Only the leader knows where epochs end
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 3
- step: A broker without a replica knows nothing of epochs
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 1
- step: Only the leader deletes records
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}]}
  at: 3
- step: A broker without a replica cannot delete them
  DeleteRecords all: {timeoutMs: 900, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}]}
  at: 1
- step: The leader deletes them everywhere
  DeleteRecords all: {timeoutMs: 10000, topics: [{name: t, partitions: [{partitionIndex: 0, offset: 1}]}]}
  at: 2
- step: What the follower has deleted, it cannot give
  Fetch 11,13,18: {rackId: r3, topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}]}]}
  at: 2
- kill: 2
- step: The follower leads
  Metadata 12: {topics: [{name: t}]}
  until: {topics.0.partitions.0.leaderId: 3}
- step: It is ready to lead
  ListOffsets 7: {replicaId: -2, topics: [{name: t, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
  at: 3
  until: {topics.0.partitions.0.leaderEpoch: 1}
- step: An epoch that is over
  Fetch 9-18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 1, currentLeaderEpoch: 0, partitionMaxBytes: 1000}]}]}
  at: 3
- step: Offsets for an epoch that is over
  ListOffsets 4-10: {replicaId: -1, topics: [{name: t, partitions: [{partitionIndex: 0, currentLeaderEpoch: 0, timestamp: -1}]}]}
  at: 3
- step: The end of an epoch, for one that is over
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, currentLeaderEpoch: 0, leaderEpoch: 0}]}]}
  at: 3
- step: A record of the new epoch
  Produce 9: {acks: 1, timeoutMs: 900, topicData: [{name: t, partitionData: [{index: 0, records: {records: [b]}}]}]}
  at: 3
- step: Where the old epoch ended
  OffsetForLeaderEpoch all: {replicaId: -1, topics: [{topic: t, partitions: [{partition: 0, leaderEpoch: 0}]}]}
  at: 3
- step: What the old epoch wrote further on is gone
  Fetch 12-18: {topics: [{topic: t, topicId: $id, partitions: [{partition: 0, fetchOffset: 2, lastFetchedEpoch: 0, partitionMaxBytes: 1000}]}]}
  at: 3
