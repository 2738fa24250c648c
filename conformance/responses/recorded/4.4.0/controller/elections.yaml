# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A pre-vote is granted
  2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, voteGranted: true}]}]}
- step: So is that of another voter
  2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, voteGranted: true}]}]}
- step: A pre-vote brings its epoch
  2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 1, voteGranted: true}]}]}
- step: "A vote is granted, and granted again"
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 2, voteGranted: true}]}]}
- step: Another candidate is refused
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 2}]}]}
- step: A pre-vote after the vote
  2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 2, voteGranted: true}]}]}
- step: The same candidate with a directory
  1-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 2, voteGranted: true}]}]}
- step: A vote in an older epoch
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: -1, leaderEpoch: 2}]}]}
- step: A candidate with a negative id
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: -1, leaderEpoch: 2}]}]}
- step: A negative log end
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: -1, leaderEpoch: 2}]}]}
- step: A negative last epoch
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: -1, leaderEpoch: 2}]}]}
- step: A log that has the election's epoch
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: -1, leaderEpoch: 2}]}]}
- step: A vote meant for another id
  1-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_VOTER_KEY, leaderId: -1, leaderEpoch: 3}]}]}
- step: A vote meant for another directory
  1-2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_VOTER_KEY, leaderId: -1, leaderEpoch: 4}]}]}
- step: A candidate that is no voter
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 5, voteGranted: true}]}]}
- step: A candidate with a directory
  1-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 6, voteGranted: true}]}]}
- step: Its id with another directory
  1-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 6}]}]}
- step: Fetch without a leader
  13-18: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderEpoch: 6}, records: []}],
  }]}
- step: FetchSnapshot without a leader
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: DescribeQuorum without a leader
  0-1: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
  2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, errorMessage: <text>}]}]}
- step: AddRaftVoter without a leader
  0: {errorCode: NOT_LEADER_OR_FOLLOWER}
- step: RemoveRaftVoter without a leader
  0: {errorCode: NOT_LEADER_OR_FOLLOWER}
- step: UpdateRaftVoter without a leader
  0: {errorCode: NOT_LEADER_OR_FOLLOWER, currentLeader: {leaderEpoch: 6}}
- step: UnregisterBroker without a leader
  0: {errorCode: NOT_CONTROLLER, errorMessage: <text>}
- step: UpdateFeatures without a leader
  2: {errorCode: NOT_CONTROLLER, errorMessage: <text>}
- step: An older epoch begins
  0-1: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: -1, leaderEpoch: 6}]}]}
- step: A leader with a negative id
  0-1: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: -1, leaderEpoch: 6}]}]}
- step: Another candidate has won
  0: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 3, leaderEpoch: 6}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 3, leaderEpoch: 6}]}], nodeEndpoints: [{nodeId: 3, host: <host>, port: $silent}],
  }
- step: A newer epoch begins
  0: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 7}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 7}]}], nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: A follower refuses a vote in its epoch
  0: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 7}]}]}
  1-2: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 7}]}], nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: A follower that has not fetched yet grants a pre-vote
  2: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 7, voteGranted: true}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: Fetch at a follower
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 2, leaderEpoch: 7}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{
        errorCode: NOT_LEADER_OR_FOLLOWER, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 2, leaderEpoch: 7}, records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: FetchSnapshot at a follower
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: DescribeQuorum at a follower
  0-1: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER}]}]}
  2: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: NOT_LEADER_OR_FOLLOWER, errorMessage: <text>}]}]}
- step: AddRaftVoter at a follower
  0: {errorCode: NOT_LEADER_OR_FOLLOWER}
- step: RemoveRaftVoter at a follower
  0: {errorCode: NOT_LEADER_OR_FOLLOWER}
- step: UpdateRaftVoter at a follower
  0: {errorCode: NOT_LEADER_OR_FOLLOWER, currentLeader: {leaderId: 2, leaderEpoch: 7, host: <host>, port: $silent}}
- step: UnregisterBroker at a follower
  0: {errorCode: NOT_CONTROLLER, errorMessage: <text>}
- step: UpdateFeatures at a follower
  2: {errorCode: NOT_CONTROLLER, errorMessage: <text>}
- step: An epoch meant for another id
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_VOTER_KEY, leaderId: 2, leaderEpoch: 8}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: An epoch meant for another directory
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_VOTER_KEY, leaderId: 2, leaderEpoch: 9}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: A leader that is no voter gives its address
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 9, leaderEpoch: 10}]}],
    nodeEndpoints: [{nodeId: 9, host: <host>, port: $silent}],
  }
- step: An older epoch ends
  0: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 9, leaderEpoch: 10}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 9, leaderEpoch: 10}]}],
    nodeEndpoints: [{nodeId: 9, host: <host>, port: $silent}],
  }
- step: An epoch ends whose leader has a negative id
  0: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: 9, leaderEpoch: 10}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: INVALID_REQUEST, leaderId: 9, leaderEpoch: 10}]}],
    nodeEndpoints: [{nodeId: 9, host: <host>, port: $silent}],
  }
- step: A newer epoch ends
  0: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 101}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 2, leaderEpoch: 111}]}],
    nodeEndpoints: [{nodeId: 2, host: <host>, port: $silent}],
  }
- step: The successor gets the vote
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 200, voteGranted: true}]}]}
- step: The vote survives a kill
  0-2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 200}]}]}
