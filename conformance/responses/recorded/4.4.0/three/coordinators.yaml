# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The topic of the offsets has a leader for each partition
  4: {topics: [{name: __consumer_offsets, errorMessage: null}]}
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: Each group has its coordinator
  0: {nodeId: 2, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 2, host: <host>, port: <port>}
  4-6: {coordinators: [
    {key: a, nodeId: 2, host: <host>, port: <port>}, {key: b, nodeId: 3, host: <host>, port: <port>}, {key: c, nodeId: 1, host: <host>, port: <port>},
  ]}
- step: Every broker says the same
  0: {nodeId: 3, host: <host>, port: <port>}
  1-3: {errorMessage: <text>, nodeId: 3, host: <host>, port: <port>}
  4-6: {coordinators: [
    {key: a, nodeId: 2, host: <host>, port: <port>}, {key: b, nodeId: 3, host: <host>, port: <port>}, {key: c, nodeId: 1, host: <host>, port: <port>},
  ]}
- step: A commit at the coordinator
  9: {topics: [{name: t, partitions: [{}]}]}
- step: No other broker lets a member join
  0-6: {errorCode: NOT_COORDINATOR}
  7-9: {errorCode: NOT_COORDINATOR, protocolName: null}
- step: None gives an assignment
  0-5: {errorCode: NOT_COORDINATOR}
- step: None hears a heartbeat
  0-4: {errorCode: NOT_COORDINATOR}
- step: None lets a member leave
  0-5: {errorCode: NOT_COORDINATOR}
- step: None takes a commit
  2-9: {topics: [{name: none, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}, {name: t, partitions: [{errorCode: NOT_COORDINATOR}]}]}
- step: None tells of offsets
  1: {topics: [{name: t, partitions: [{committedOffset: -1, errorCode: NOT_COORDINATOR}]}]}
  2-7: {errorCode: NOT_COORDINATOR}
  8-9: {groups: [{groupId: a, errorCode: NOT_COORDINATOR}]}
- step: None tells of the offsets of all topics
  2-7: {errorCode: NOT_COORDINATOR}
  8-9: {groups: [{groupId: a, errorCode: NOT_COORDINATOR}]}
- step: None deletes offsets
  0: {errorCode: NOT_COORDINATOR}
- step: None describes the group
  0-6: {groups: [{errorCode: NOT_COORDINATOR, groupId: a}]}
- step: None deletes it
  0-3: {results: [{groupId: a, errorCode: NOT_COORDINATOR}]}
- step: None lets a newer member join
  0-1: {errorCode: NOT_COORDINATOR}
- step: None describes a newer group
  0-1: {groups: [{errorCode: NOT_COORDINATOR, groupId: a}]}
- step: None lists it
  0-5: {}
- step: The coordinator lists it
  0-3: {groups: [{groupId: a}]}
  4: {groups: [{groupId: a, groupState: Empty}]}
  5: {groups: [{groupId: a, groupState: Empty, groupType: classic}]}
- step: Another broker is the coordinator
  4: {coordinators: [{key: a, nodeId: 3, host: <host>, port: <port>}]}
- step: It knows what was committed
  9: {groups: [{groupId: a, topics: [{name: t, partitions: [{committedOffset: 5}]}]}]}
