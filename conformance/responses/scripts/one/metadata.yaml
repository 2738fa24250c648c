# Metadata of topics and brokers.
- step: A cluster without topics
  Metadata all: {topics: null}
- step: An empty list is no topic, in version 0 all of them
  Metadata all: {topics: []}
- step: Topics
  CreateTopics 4: {topics: [{name: a, numPartitions: 2, replicationFactor: 1}, {name: b, numPartitions: 1, replicationFactor: 1}]}
- step: All topics
  Metadata 1-13: {topics: null}
- step: An empty list where there are topics
  Metadata all: {topics: []}
- step: One topic by its name
  Metadata all: {topics: [{name: a}]}
- step: Two topics by their names, in another order
  Metadata all: {topics: [{name: b}, {name: a}]}
- step: The same topic twice
  Metadata all: {topics: [{name: a}, {name: a}]}
- step: What may be done with a topic
  Metadata 8-13: {topics: [{name: a}], includeTopicAuthorizedOperations: true}
- step: What may be done with a topic that is not there
  Metadata 8-13: {topics: [{name: none}, {name: "a b"}], includeTopicAuthorizedOperations: true, allowAutoTopicCreation: false}
- step: What may be done with all topics
  Metadata 8-13: {topics: null, includeTopicAuthorizedOperations: true}
- step: What may be done with the cluster
  Metadata 8-10: {topics: [], includeClusterAuthorizedOperations: true}
- step: What may be done with cluster and topics
  Metadata 8-10: {topics: [{name: a}], includeClusterAuthorizedOperations: true, includeTopicAuthorizedOperations: true}
# Ids.
- step: The id of a topic
  Metadata 12: {topics: [{name: a}]}
  keep: {a: topics.0.topicId}
- step: A topic by its id
  Metadata 12-13: {topics: [{topicId: $a, name: null}]}
- step: A topic by its id, with another name beside it
  Metadata 12-13: {topics: [{topicId: $a, name: b}]}
- step: A topic by its id, and another by its name
  Metadata 12-13: {topics: [{topicId: $a, name: null}, {name: b}]}
- step: An id that is not there
  Metadata 12-13: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, name: null}]}
- step: An id that is not there, asked what may be done
  Metadata 12-13: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAABQ, name: null}, {topicId: $a, name: null}], includeTopicAuthorizedOperations: true}
- step: The same id twice
  Metadata 12-13: {topics: [{topicId: $a, name: null}, {topicId: $a, name: null}]}
- step: The id of the metadata log
  Metadata 12-13: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ, name: null}]}
- step: Ids in versions that have them and do not take them
  Metadata 10-11: {topics: [{topicId: $a, name: a}]}
- step: Ids without names in versions that do not take them
  Metadata 10-11: {topics: [{topicId: $a, name: null}, {name: a}]}
- step: Such a request that asks what may be done
  Metadata 10: {topics: [{topicId: $a, name: a}], includeClusterAuthorizedOperations: true, includeTopicAuthorizedOperations: true}
- step: Neither a name nor an id
  Metadata 12-13: {topics: [{name: null}]}
- step: A name that is missing
  Metadata 0-11: {topics: [{name: null}]}
# Topics that are not there.
- step: A topic that is not there and is not to be created
  Metadata 4-13: {topics: [{name: none}], allowAutoTopicCreation: false}
- step: Names that no topic can have
  Metadata all: {topics: [{name: ""}, {name: a b}, {name: "."}, {name: "tür"}]}
- step: A known topic, an unknown one and an impossible one
  Metadata 4-13: {topics: [{name: none}, {name: b}, {name: "?"}], allowAutoTopicCreation: false}
- step: Internal topics that are not there
  Metadata 4-13: {topics: [{name: __transaction_state}, {name: __share_group_state}, {name: __consumer_offsets}, {name: __cluster_metadata}], allowAutoTopicCreation: false}
- step: A topic that is not there is created
  Metadata all: {topics: [{name: new$v}]}
- step: It is there soon
  Metadata all: {topics: [{name: new$v}]}
  until: {topics.0.errorCode: 0}
- step: Two topics that are not there beside one that is
  Metadata 12: {topics: [{name: c}, {name: a}, {name: d}]}
- step: Both are there soon
  Metadata 12: {topics: [{name: c}, {name: d}]}
  until: {topics.0.errorCode: 0, topics.1.errorCode: 0}
- step: A name that collides with that of a topic
  CreateTopics 4: {topics: [{name: x.y, numPartitions: 1, replicationFactor: 1}]}
- step: A colliding name is unknown
  Metadata all: {topics: [{name: x_y}]}
- step: The topic of offsets can be created this way
  Metadata 12: {topics: [{name: __consumer_offsets}]}
- step: It is there soon, with the number of partitions that is configured for it
  Metadata 12: {topics: [{name: __consumer_offsets}]}
  until: {topics.0.errorCode: 0}
- step: An internal topic is known as one
  Metadata all: {topics: [{name: __consumer_offsets}]}
