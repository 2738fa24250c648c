# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: app logs in
  2: {}
- step: "Reading a topic, and writing for another user"
  3: {results: [{}, {}]}
- step: "Reading a topic, and writing for another user: the producer gets no id"
  4: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: Writing to a topic
  3: {results: [{}]}
- step: "Writing to a topic: the producer gets an id"
  4: {producerId: <producer>}
- step: A denial of that topic
  3: {results: [{}]}
- step: "A denial of that topic: the producer gets no id"
  4: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: Writing to a prefix of that name
  3: {results: [{}]}
- step: "Writing to a prefix of that name: the producer gets an id"
  4: {producerId: <producer>}
- step: A denial of a longer prefix
  3: {results: [{}]}
- step: "A denial of a longer prefix: the producer gets an id"
  4: {producerId: <producer>}
- step: A denial of a shorter prefix
  3: {results: [{}]}
- step: "A denial of a shorter prefix: the producer gets no id"
  4: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: Writing to a topic below the denied prefix
  3: {results: [{}]}
- step: "Writing to a topic below the denied prefix: the producer gets no id"
  4: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}
- step: All operations on another topic
  3: {results: [{}]}
- step: "All operations on another topic: the producer gets an id"
  4: {producerId: <producer>}
- step: A denial of all topics for another user
  3: {results: [{}]}
- step: "A denial of all topics for another user: the producer gets an id"
  4: {producerId: <producer>}
- step: A denial of all topics for all users
  3: {results: [{}]}
- step: "A denial of all topics for all users: the producer gets no id"
  4: {errorCode: CLUSTER_AUTHORIZATION_FAILED, producerEpoch: -1}
