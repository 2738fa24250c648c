# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic whose segments do not roll between old records and new markers
  4: {topics: [{name: t, errorMessage: null}]}
- step: The coordinator of transactions is found
  2: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
- step: "Producer id 0 is used up, because recordings omit a 0"
  1: {producerId: <producer>}
- step: The coordinator of groups is found
  2: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
- step: Producers in each version
  0: {producerId: $a0}
  1: {producerId: $a1}
  2: {producerId: $a2}
  3: {producerId: $a3}
  4: {producerId: $a4}
- step: Each adds its group
  0-4: {}
- step: Each sends an offset
  0-4: {topics: [{name: t, partitions: [{}]}]}
- step: A pending offset is not returned
  1-7: {topics: [{name: t, partitions: [{committedOffset: -1}]}]}
- step: It is unstable
  7: {topics: [{name: t, partitions: [{committedOffset: -1, errorCode: UNSTABLE_OFFSET_COMMIT}]}]}
- step: The transactions commit
  0-4: {}
- step: The offsets count
  1-4: {topics: [{name: t, partitions: [{committedOffset: 5}]}]}
- step: A producer adds its group again
  1: {}
- step: It sends a later offset
  1: {topics: [{name: t, partitions: [{}]}]}
- step: The earlier offset is returned
  1-7: {topics: [{name: t, partitions: [{committedOffset: 5}]}]}
- step: The producer aborts
  1: {}
- step: The earlier offset is stable again
  7: {topics: [{name: t, partitions: [{committedOffset: 5}]}]}
- step: Another producer adds its group again
  2: {}
- step: It sends an offset before it is fenced
  2: {topics: [{name: t, partitions: [{}]}]}
- step: A new producer takes over
  1: {producerId: $a2, producerEpoch: $epoch}
- step: The offset of the fenced producer does not count
  7: {topics: [{name: t, partitions: [{committedOffset: 5}]}]}
- step: The fenced producer cannot send another
  0-4: {topics: [{name: t, partitions: [{errorCode: INVALID_PRODUCER_EPOCH}]}]}
- step: The committed offset stays
  7: {topics: [{name: t, partitions: [{committedOffset: 5}]}]}
