# Topics are deleted: by name, by id, twice, and those that are not there.
- step: Topics to delete
  CreateTopics 4:
    topics: [{name: d1, numPartitions: 1, replicationFactor: 1}, {name: d2, numPartitions: 2, replicationFactor: 1}, {name: d3, numPartitions: 1, replicationFactor: 1}, {name: d4, numPartitions: 1, replicationFactor: 1}, {name: d5, numPartitions: 1, replicationFactor: 1}, {name: d6, numPartitions: 1, replicationFactor: 1}]
- step: A topic is deleted
  DeleteTopics all: {topicNames: [d$v], topics: [{name: d$v}], timeoutMs: 10000}
- step: Deleted topics are gone
  Metadata 4: {topics: [{name: d1}, {name: d2}, {name: d6}], allowAutoTopicCreation: false}
- step: A deleted topic cannot be deleted again
  DeleteTopics all: {topicNames: [d1], topics: [{name: d1}], timeoutMs: 10000}
- step: A topic that never was
  DeleteTopics all: {topicNames: [never], topics: [{name: never}], timeoutMs: 10000}
- step: Names that no topic can have
  DeleteTopics all: {topicNames: ["", a b, ".."], topics: [{name: ""}, {name: a b}, {name: ".."}], timeoutMs: 10000}
- step: The metadata log cannot be deleted
  DeleteTopics all: {topicNames: [__cluster_metadata], topics: [{name: __cluster_metadata}], timeoutMs: 10000}
- step: No topic is named
  DeleteTopics all: {topicNames: [], topics: [], timeoutMs: 10000}
- step: No list of topics
  DeleteTopics all: {topicNames: null, topics: null, timeoutMs: 10000}
- step: A name that is missing
  DeleteTopics all: {topicNames: [null], topics: [{name: null}], timeoutMs: 10000}
- step: More topics to delete
  CreateTopics 4:
    topics: [{name: e0, numPartitions: 1, replicationFactor: 1}, {name: e1, numPartitions: 1, replicationFactor: 1}, {name: e2, numPartitions: 2, replicationFactor: 1}, {name: e3, numPartitions: 1, replicationFactor: 1}, {name: e4, numPartitions: 1, replicationFactor: 1}, {name: e5, numPartitions: 1, replicationFactor: 1}, {name: e6, numPartitions: 1, replicationFactor: 1}]
- step: A topic that is named twice is not deleted
  DeleteTopics all: {topicNames: [e0, e0], topics: [{name: e0}, {name: e0}], timeoutMs: 10000}
- step: A topic that is named three times is not deleted, and others are
  DeleteTopics all: {topicNames: [e0, never, e$v, e0, e0], topics: [{name: e0}, {name: never}, {name: e$v}, {name: e0}, {name: e0}], timeoutMs: 10000}
- step: Only the topic that was named more than once is left
  Metadata 4: {topics: [{name: e0}, {name: e1}, {name: e6}], allowAutoTopicCreation: false}
- step: It is named twice, and is not there
  DeleteTopics all: {topicNames: [e1, e1], topics: [{name: e1}, {name: e1}], timeoutMs: 10000}
# Ids, since version 6.
- step: A topic whose id is known
  CreateTopics 4: {topics: [{name: by-id, numPartitions: 1, replicationFactor: 1}, {name: other, numPartitions: 1, replicationFactor: 1}]}
- step: Its id
  Metadata 12: {topics: [{name: by-id}]}
  keep: {id: topics.0.topicId}
- step: The other's id
  Metadata 12: {topics: [{name: other}]}
  keep: {other: topics.0.topicId}
- step: A name and an id for the same topic in one item
  DeleteTopics 6: {topics: [{name: by-id, topicId: $id}], timeoutMs: 10000}
- step: A name and an id in one item, neither of a topic
  DeleteTopics 6: {topics: [{name: never, topicId: AAAAAAAAAAAAAAAAAAAAAw}], timeoutMs: 10000}
- step: The same id twice
  DeleteTopics 6: {topics: [{topicId: $id}, {topicId: $id}], timeoutMs: 10000}
- step: A topic by its id and by its name
  DeleteTopics 6: {topics: [{topicId: $id}, {name: by-id}], timeoutMs: 10000}
- step: A topic by its name, and twice by its id
  DeleteTopics 6: {topics: [{name: by-id}, {topicId: $id}, {topicId: $id}], timeoutMs: 10000}
- step: A topic by its name twice, and by its id
  DeleteTopics 6: {topics: [{name: other}, {name: other}, {topicId: $other}], timeoutMs: 10000}
- step: What is left of the two
  Metadata 4: {topics: [{name: by-id}, {name: other}], allowAutoTopicCreation: false}
- step: A topic by its id
  DeleteTopics 6: {topics: [{topicId: $id}], timeoutMs: 10000}
- step: An id that is no longer there
  DeleteTopics 6: {topics: [{topicId: $id}], timeoutMs: 10000}
- step: Ids that never were
  DeleteTopics 6: {topics: [{topicId: AAAAAAAAAAAAAAAAAAAAAQ}, {topicId: AAAAAAAAAAAAAAAAAAAAAg}, {topicId: zzzzzzzzzzzzzzzzzzzzzw}], timeoutMs: 10000}
- step: Neither a name nor an id, twice
  DeleteTopics 6: {topics: [{name: null}, {name: null}], timeoutMs: 10000}
# Again.
- step: A topic of the same name can be created anew
  CreateTopics 4: {topics: [{name: by-id, numPartitions: 2, replicationFactor: 1}]}
- step: It has another id, and is empty
  Metadata 12: {topics: [{name: by-id}]}
  keep: {new: topics.0.topicId}
- step: The old id is still unknown
  Metadata 12: {topics: [{topicId: $id, name: null}, {topicId: $new, name: null}]}
- step: A record in a topic that is to be deleted
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: by-id, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: A topic with records is deleted
  DeleteTopics 5: {topicNames: [by-id], timeoutMs: 10000}
- step: Nothing can be written to a deleted topic
  Produce 9: {acks: -1, timeoutMs: 900, topicData: [{name: by-id, partitionData: [{index: 0, records: {records: [a]}}]}]}
- step: An offset of a deleted topic is unknown
  ListOffsets 7: {replicaId: -1, topics: [{name: by-id, partitions: [{partitionIndex: 0, timestamp: -1}]}]}
- step: The configuration of a deleted topic is unknown
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: by-id}]}
# Internal topics.
- step: The topic of offsets is there
  FindCoordinator 4: {coordinatorKeys: [g]}
  until: {coordinators.0.errorCode: 0}
- step: The topic of offsets can be deleted
  DeleteTopics 5: {topicNames: [__consumer_offsets], timeoutMs: 10000}
