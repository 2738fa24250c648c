# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: app chooses PLAIN
  1: {mechanisms: [PLAIN, SCRAM-SHA-256, OAUTHBEARER]}
- step: app logs in
  2: {}
- step: The host 127.0.0.0/8
  3: {results: [{}]}
- step: The host 127.0.0.1/32
  3: {results: [{}]}
- step: The host 127.9.9.9/8
  3: {results: [{}]}
- step: The host 0.0.0.0/0
  3: {results: [{}]}
- step: The host 127.0.0.2/31
  3: {results: [{}]}
- step: The host 192.0.2.0/24
  3: {results: [{}]}
- step: "The host ::/0"
  3: {results: [{}]}
- step: "The host ::ffff:127.0.0.0/104"
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "The host 2001:db8::/32"
  3: {results: [{}]}
- step: The host 127.000.0.01/32
  3: {results: [{}]}
- step: The host 127.0.0.1/33
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The host 127.0.0/8
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The host 127.0.0.256/8
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The host 127.0.0.1/
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The host 127.0.0.1/+8
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The host 127.0.0.1/008
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: "The host ::1/129"
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: The host a/b
  3: {results: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]}
- step: A denial for a network
  3: {results: [{}, {}]}
- step: What the client may see
  12: {
    brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: <cluster>, controllerId: <broker>,
    topics: [
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: denied}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t4},
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t5}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t6},
      {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t7}, {errorCode: TOPIC_AUTHORIZATION_FAILED, name: t8},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t0}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t1},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t2}, {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t3},
      {errorCode: UNKNOWN_TOPIC_OR_PARTITION, name: t9},
    ],
  }
- step: A filter does not look into networks
  3: {}
