# FindCoordinator. The first request for a kind of coordinator creates its internal topic.
- step: The coordinator of a group is found
  FindCoordinator 0: {key: g}
- step: It is found in every version
  FindCoordinator all: {key: g, coordinatorKeys: [g]}
- step: Several groups are looked up at once, also one that is named twice
  FindCoordinator 4-6: {coordinatorKeys: [g, h, g, i]}
- step: The empty group has a coordinator, too
  FindCoordinator all: {key: "", coordinatorKeys: [""]}
- step: So has any other name
  FindCoordinator all: {key: "größe / %2F\n", coordinatorKeys: ["größe / %2F\n", " "]}
- step: Nobody is asked for
  FindCoordinator 4-6: {coordinatorKeys: []}
- step: A share group's state has no coordinator before version 6, nor has a key without topic and partition
  FindCoordinator 1-6: {key: g, keyType: 2, coordinatorKeys: [g]}
- step: A share group's partition has none while there are too few brokers for the topic of its state
  FindCoordinator 5-6: {keyType: 2, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAA-_Yw:0"]}
- step: Its key needs a group, a topic id and a number
  FindCoordinator 6: {keyType: 2, coordinatorKeys: [" :AAAAAAAAAAAAAAAAAAAAYw:0", "g:t:0", "g:AAAAAAAAAAAAAAAAAAAA!w:0", "g:AAAAAAAAAAAAAAAAAAAAYw:x"]}
- step: Such a key does not make another type valid
  FindCoordinator 6: {keyType: 3, coordinatorKeys: ["g:AAAAAAAAAAAAAAAAAAAAYw:0"]}
- step: An unknown type of key is refused
  FindCoordinator 1-6: {key: g, keyType: 3, coordinatorKeys: [g]}
- step: A negative one is refused as well
  FindCoordinator 1-6: {key: g, keyType: -1, coordinatorKeys: [g]}
- step: The topic of the offsets has been created
  Metadata 12: {topics: [{name: __consumer_offsets}]}
- step: It has the configurations that the coordinator asks for
  DescribeConfigs 4: {resources: [{resourceType: 2, resourceName: __consumer_offsets, configurationKeys: [cleanup.policy, compression.type, segment.bytes]}]}
- step: A transactional id, with fewer brokers than the default replication factor
  FindCoordinator 1,4: {key: t, keyType: 1, coordinatorKeys: [t]}
  deviation: broker.offsets-topic-replicas
