# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics to delete
  4: {topics: [
    {name: d1, errorMessage: null}, {name: d2, errorMessage: null}, {name: d3, errorMessage: null}, {name: d4, errorMessage: null},
    {name: d5, errorMessage: null}, {name: d6, errorMessage: null},
  ]}
- step: A topic is deleted
  1: {responses: [{name: d1}]}
  2: {responses: [{name: d2}]}
  3: {responses: [{name: d3}]}
  4: {responses: [{name: d4}]}
  5: {responses: [{name: d5}]}
  6: {responses: [{name: d6, topicId: <id>}]}
- step: Deleted topics are gone
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: d1}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: d2},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: d6},
    ],
  }
- step: A deleted topic cannot be deleted again
  1-4: {responses: [{name: d1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  5-6: {responses: [{name: d1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}
- step: A topic that never was
  1-4: {responses: [{name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  5-6: {responses: [{name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}
- step: Names that no topic can have
  1-4: {responses: [
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: "..", errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {name: a b, errorCode: UNKNOWN_TOPIC_OR_PARTITION},
  ]}
  5-6: {responses: [
    {errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}, {name: "..", errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
    {name: a b, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
  ]}
- step: The metadata log cannot be deleted
  1-4: {responses: [{name: __cluster_metadata, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  5-6: {responses: [{name: __cluster_metadata, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]}
- step: No topic is named
  1-6: {}
- step: No list of topics
  1-6: closed
- step: A name that is missing
  1-5: closed
  6: {responses: [{name: null, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: More topics to delete
  4: {topics: [
    {name: e0, errorMessage: null}, {name: e1, errorMessage: null}, {name: e2, errorMessage: null}, {name: e3, errorMessage: null},
    {name: e4, errorMessage: null}, {name: e5, errorMessage: null}, {name: e6, errorMessage: null},
  ]}
- step: A topic that is named twice is not deleted
  1-4: {responses: [{name: e0, errorCode: INVALID_REQUEST}]}
  5-6: {responses: [{name: e0, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "A topic that is named three times is not deleted, and others are"
  1: {responses: [{name: e0, errorCode: INVALID_REQUEST}, {name: e1}, {name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  2: {responses: [{name: e0, errorCode: INVALID_REQUEST}, {name: e2}, {name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  3: {responses: [{name: e0, errorCode: INVALID_REQUEST}, {name: e3}, {name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  4: {responses: [{name: e0, errorCode: INVALID_REQUEST}, {name: e4}, {name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}
  5: {responses: [
    {name: e0, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: e5},
    {name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
  ]}
  6: {responses: [
    {name: e0, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: e6, topicId: <id>},
    {name: never, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
  ]}
- step: Only the topic that was named more than once is left
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: e1}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: e6},
      {name: e0, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]},
    ],
  }
- step: "It is named twice, and is not there"
  1-4: {responses: [{name: e1, errorCode: INVALID_REQUEST}]}
  5-6: {responses: [{name: e1, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: A topic whose id is known
  4: {topics: [{name: by-id, errorMessage: null}, {name: other, errorMessage: null}]}
- step: Its id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: by-id, topicId: $id, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: The other's id
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{name: other, topicId: $other, partitions: [{leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: A name and an id for the same topic in one item
  6: {responses: [{name: by-id, topicId: $id, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "A name and an id in one item, neither of a topic"
  6: {responses: [{name: never, topicId: <id>, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The same id twice
  6: {responses: [{name: null, topicId: $id, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: A topic by its id and by its name
  6: {responses: [{name: by-id, topicId: $id, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "A topic by its name, and twice by its id"
  6: {responses: [
    {name: by-id, topicId: $id, errorCode: INVALID_REQUEST, errorMessage: <text>},
    {name: null, topicId: $id, errorCode: INVALID_REQUEST, errorMessage: <text>},
  ]}
- step: "A topic by its name twice, and by its id"
  6: {responses: [{name: other, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: other, topicId: $other}]}
- step: What is left of the two
  4: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: other}, {name: by-id, partitions: [{leaderId: 1, replicaNodes: [1], isrNodes: [1]}]}],
  }
- step: A topic by its id
  6: {responses: [{name: by-id, topicId: $id}]}
- step: An id that is no longer there
  6: {responses: [{name: null, topicId: $id, errorCode: UNKNOWN_TOPIC_ID, errorMessage: <text>}]}
- step: Ids that never were
  6: {responses: [
    {name: null, topicId: <id>, errorCode: UNKNOWN_TOPIC_ID, errorMessage: <text>},
    {name: null, topicId: <id>, errorCode: UNKNOWN_TOPIC_ID, errorMessage: <text>},
    {name: null, topicId: <id>, errorCode: UNKNOWN_TOPIC_ID, errorMessage: <text>},
  ]}
- step: "Neither a name nor an id, twice"
  6: {responses: [{name: null, errorCode: INVALID_REQUEST, errorMessage: <text>}, {name: null, errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: A topic of the same name can be created anew
  4: {topics: [{name: by-id, errorMessage: null}]}
- step: "It has another id, and is empty"
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [{
      name: by-id, topicId: $new,
      partitions: [
        {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
      ],
    }],
  }
- step: The old id is still unknown
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: UNKNOWN_TOPIC_ID, name: null, topicId: $id},
      {
        name: by-id, topicId: $new,
        partitions: [
          {leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
          {partitionIndex: 1, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]},
        ],
      },
    ],
  }
- step: A record in a topic that is to be deleted
  9: {responses: [{name: by-id, partitionResponses: [{logStartOffset: 0}]}]}
- step: A topic with records is deleted
  5: {responses: [{name: by-id}]}
- step: Nothing can be written to a deleted topic
  9: {responses: [{name: by-id, partitionResponses: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, baseOffset: -1}]}]}
- step: An offset of a deleted topic is unknown
  7: {topics: [{name: by-id, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: The configuration of a deleted topic is unknown
  4: {results: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, resourceType: 2, resourceName: by-id}]}
- step: The topic of offsets is there
  4: {coordinators: [{key: g, nodeId: 1, host: <host>, port: <port>}]}
- step: The topic of offsets can be deleted
  5: {responses: [{name: __consumer_offsets}]}
