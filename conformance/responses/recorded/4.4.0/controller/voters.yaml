# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The controller is active
  1: {endpointType: 2, clusterId: $cluster, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}]}
- step: A static quorum adds no voter
  0: {errorCode: UNSUPPORTED_VERSION, errorMessage: <text>}
- step: A static quorum removes no voter
  0: {errorCode: UNSUPPORTED_VERSION, errorMessage: <text>}
- step: A static quorum updates no stranger
  0: {errorCode: VOTER_NOT_FOUND, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: The upgrade is validated
  2: {errorMessage: null}
- step: Validation changes nothing
  0: {errorCode: UNSUPPORTED_VERSION, errorMessage: <text>}
- step: The upgrade
  2: {errorMessage: null}
- step: A stranger is not removed
  0: {errorCode: VOTER_NOT_FOUND, errorMessage: <text>}
- step: The upgrade again
  2: {errorMessage: null}
- step: A downgrade
  2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: The voter has a directory
  2: {
    topics: [{
      topicName: __cluster_metadata,
      partitions: [{
        leaderId: 1, leaderEpoch: 1, highWatermark: $committed,
        currentVoters: [{replicaId: 1, replicaDirectoryId: $directory, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
      }],
    }],
    nodes: [{nodeId: 1, listeners: [{name: CONTROLLER, host: <host>, port: $own}]}],
  }
- step: Adding in another cluster
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: Adding a negative id
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Adding without a directory
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Adding the voter with another directory
  0: {errorCode: DUPLICATE_VOTER, errorMessage: <text>}
- step: Adding without listeners
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Adding with another listener only
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Removing in another cluster
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: Removing a negative id
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Removing without a directory
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
- step: Removing the voter with another directory
  0: {errorCode: VOTER_NOT_FOUND, errorMessage: <text>}
- step: Updating in another cluster
  0: {errorCode: INCONSISTENT_CLUSTER_ID, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating a negative id
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating without a directory
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating the voter with another directory
  0: {errorCode: VOTER_NOT_FOUND, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating without listeners
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating with another listener only
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating a stranger
  0: {errorCode: VOTER_NOT_FOUND, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating in an older epoch
  0: {errorCode: FENCED_LEADER_EPOCH, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating in a newer epoch
  0: {errorCode: UNKNOWN_LEADER_EPOCH, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating to a negative version
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating to an empty range of versions
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Updating to versions below the current one
  0: {errorCode: INVALID_REQUEST, currentLeader: {leaderId: 1, leaderEpoch: 1, host: <host>, port: $own}}
- step: Adding the voter again
  0: {errorCode: DUPLICATE_VOTER, errorMessage: <text>}
- step: Removing the only voter
  0: {errorCode: VOTER_NOT_FOUND, errorMessage: <text>}
- step: A replica fetches
  17: {
    responses: [{
      topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: It is an observer
  0: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{
      leaderId: 1, leaderEpoch: 1, highWatermark: $committed, currentVoters: [{replicaId: 1, logEndOffset: $end}],
      observers: [{replicaId: 2, logEndOffset: $end}],
    }],
  }]}
  1: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{
      leaderId: 1, leaderEpoch: 1, highWatermark: $committed,
      currentVoters: [{replicaId: 1, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
      observers: [{replicaId: 2, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
    }],
  }]}
  2: {
    topics: [{
      topicName: __cluster_metadata,
      partitions: [{
        leaderId: 1, leaderEpoch: 1, highWatermark: $committed,
        currentVoters: [{replicaId: 1, replicaDirectoryId: $directory, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
        observers: [{replicaId: 2, replicaDirectoryId: <id>, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
      }],
    }],
    nodes: [{nodeId: 1, listeners: [{name: CONTROLLER, host: <host>, port: $own}]}],
  }
- step: "Adding the observer, which does not answer"
  0: {errorCode: REQUEST_TIMED_OUT, errorMessage: <text>}
- step: Adding a replica that has never fetched
  0: {errorCode: REQUEST_TIMED_OUT, errorMessage: <text>}
- step: The voters are unchanged
  2: {
    topics: [{
      topicName: __cluster_metadata,
      partitions: [{
        leaderId: 1, leaderEpoch: 1, highWatermark: $committed,
        currentVoters: [{replicaId: 1, replicaDirectoryId: $directory, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
        observers: [{replicaId: 2, replicaDirectoryId: <id>, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
      }],
    }],
    nodes: [{nodeId: 1, listeners: [{name: CONTROLLER, host: <host>, port: $own}]}],
  }
