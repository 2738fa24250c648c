# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The controller is active
  1: {endpointType: 2, clusterId: $cluster, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}]}
- step: "The controllers, with the allowed operations"
  1-2: {
    endpointType: 2, clusterId: $cluster, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: $own}],
    clusterAuthorizedOperations: 8096,
  }
- step: It does not describe brokers
  0: {errorCode: INVALID_REQUEST, errorMessage: <text>}
  1-2: {errorCode: MISMATCHED_ENDPOINT_TYPE, errorMessage: <text>}
- step: An unknown type of endpoint
  1-2: {errorCode: UNSUPPORTED_ENDPOINT_TYPE, errorMessage: <text>}
- step: Metadata is for brokers
  0-13: closed
- step: The quorum
  0: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{leaderId: 1, leaderEpoch: 1, highWatermark: $committed, currentVoters: [{replicaId: 1, logEndOffset: $end}]}],
  }]}
  1: {topics: [{
    topicName: __cluster_metadata,
    partitions: [{
      leaderId: 1, leaderEpoch: 1, highWatermark: $committed,
      currentVoters: [{replicaId: 1, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
    }],
  }]}
  2: {
    topics: [{
      topicName: __cluster_metadata,
      partitions: [{
        leaderId: 1, leaderEpoch: 1, highWatermark: $committed,
        currentVoters: [{replicaId: 1, logEndOffset: $end, lastFetchTimestamp: <now>, lastCaughtUpTimestamp: <now>}],
      }],
    }],
    nodes: [{nodeId: 1, listeners: [{name: CONTROLLER, host: <host>, port: $own}]}],
  }
- step: Vote from another cluster
  0-2: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: Vote for another topic
  0-2: {errorCode: INVALID_REQUEST}
- step: Vote for another partition
  0-2: {errorCode: INVALID_REQUEST}
- step: Vote for two partitions
  0-2: {errorCode: INVALID_REQUEST}
- step: Vote without topics
  0-2: {errorCode: INVALID_REQUEST}
- step: BeginQuorumEpoch from another cluster
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: BeginQuorumEpoch for another topic
  0-1: {errorCode: INVALID_REQUEST}
- step: BeginQuorumEpoch for another partition
  0-1: {errorCode: INVALID_REQUEST}
- step: BeginQuorumEpoch for two partitions
  0-1: {errorCode: INVALID_REQUEST}
- step: BeginQuorumEpoch without topics
  0-1: {errorCode: INVALID_REQUEST}
- step: EndQuorumEpoch from another cluster
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: EndQuorumEpoch for another topic
  0-1: {errorCode: INVALID_REQUEST}
- step: EndQuorumEpoch for another partition
  0-1: {errorCode: INVALID_REQUEST}
- step: EndQuorumEpoch for two partitions
  0-1: {errorCode: INVALID_REQUEST}
- step: EndQuorumEpoch without topics
  0-1: {errorCode: INVALID_REQUEST}
- step: Fetch from another cluster
  12-18: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: Fetch for another topic
  13-18: {errorCode: INVALID_REQUEST}
- step: Fetch for another partition
  13-18: {errorCode: INVALID_REQUEST}
- step: Fetch for two partitions
  13-18: {errorCode: INVALID_REQUEST}
- step: Fetch without topics
  13-18: {errorCode: INVALID_REQUEST}
- step: FetchSnapshot from another cluster
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID}
- step: FetchSnapshot for another topic
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: FetchSnapshot for another partition
  0-1: {errorCode: UNKNOWN_SERVER_ERROR}
- step: FetchSnapshot for two partitions
  0-1: {errorCode: INVALID_REQUEST}
- step: DescribeQuorum for another topic
  0-1: {topics: [{topicName: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
  2: {topics: [{topicName: t, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: DescribeQuorum for another partition
  0-1: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
  2: {topics: [{topicName: __cluster_metadata, partitions: [{partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}]}
- step: DescribeQuorum for two partitions
  0-1: {topics: [{
    topicName: __cluster_metadata, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}],
  }]}
  2: {topics: [{
    topicName: __cluster_metadata,
    partitions: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {partitionIndex: 1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    ],
  }]}
- step: DescribeQuorum without topics
  0-2: {}
- step: A leader refuses a vote in its epoch
  0: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 1, leaderEpoch: 1}]}]}
  1-2: {
    topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 1, leaderEpoch: 1}]}], nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A leader refuses a pre-vote
  2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: 1, leaderEpoch: 1}]}], nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}]}
- step: A pre-vote in an older epoch
  2: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 1, leaderEpoch: 1}]}],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: An older epoch begins
  0: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 1, leaderEpoch: 1}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 1, leaderEpoch: 1}]}],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: An older epoch ends
  0: {topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 1, leaderEpoch: 1}]}]}
  1: {
    topics: [{topicName: __cluster_metadata, partitions: [{errorCode: FENCED_LEADER_EPOCH, leaderId: 1, leaderEpoch: 1}]}],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch that names the topic
  4-6: {}
  7-12: {errorCode: INVALID_REQUEST}
- step: A fetch from the start
  13-16: {responses: [{
    topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: $records}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: $records}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch at the end
  13-16: {responses: [{
    topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch at the end waits
  18: {
    waited: true,
    responses: [{
      topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A newer high watermark ends the wait
  18: {
    responses: [{
      topicId: <id>, partitions: [{highWatermark: $committed, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch beyond the end diverges
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{
      highWatermark: $committed, logStartOffset: 0, divergingEpoch: {epoch: 1, endOffset: $diverges}, currentLeader: {leaderId: 1, leaderEpoch: 1},
      records: [],
    }],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{
        highWatermark: $committed, logStartOffset: 0, divergingEpoch: {epoch: 1, endOffset: $diverges}, currentLeader: {leaderId: 1, leaderEpoch: 1},
        records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch after an epoch that the log does not have
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{
      highWatermark: $committed, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 0}, currentLeader: {leaderId: 1, leaderEpoch: 1},
      records: [],
    }],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{
        highWatermark: $committed, logStartOffset: 0, divergingEpoch: {epoch: 0, endOffset: 0}, currentLeader: {leaderId: 1, leaderEpoch: 1},
        records: [],
      }],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch in an older epoch
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: FENCED_LEADER_EPOCH, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch in a newer epoch
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: UNKNOWN_LEADER_EPOCH, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch without an epoch
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch at a negative offset
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch without a last epoch
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch whose last epoch is after its current one
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: A fetch with a negative wait
  13-16: {responses: [{
    topicId: <id>,
    partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
  }]}
  17-18: {
    responses: [{
      topicId: <id>,
      partitions: [{errorCode: INVALID_REQUEST, highWatermark: -1, logStartOffset: 0, currentLeader: {leaderId: 1, leaderEpoch: 1}, records: []}],
    }],
    nodeEndpoints: [{nodeId: 1, host: <host>, port: $own}],
  }
- step: The only voter hears of a newer election
  2: {topics: [{topicName: __cluster_metadata, partitions: [{leaderId: -1, leaderEpoch: 5}]}]}
