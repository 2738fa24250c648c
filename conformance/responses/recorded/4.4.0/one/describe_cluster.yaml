# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The brokers
  0-2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}]}
- step: What may be done with the cluster
  0-2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}], clusterAuthorizedOperations: 8096}
- step: "Fenced brokers, too, of which there are none"
  2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}]}
- step: A broker is asked for brokers
  1-2: {clusterId: <cluster>, controllerId: <broker>, brokers: [{brokerId: 1, host: <host>, port: <port>}]}
- step: A broker is asked for controllers
  1-2: {errorCode: MISMATCHED_ENDPOINT_TYPE, errorMessage: <text>}
- step: "A broker is asked for controllers, and what may be done with the cluster"
  1-2: {errorCode: MISMATCHED_ENDPOINT_TYPE, errorMessage: <text>}
- step: A broker is asked for what nobody knows
  1-2: {errorCode: UNSUPPORTED_ENDPOINT_TYPE, errorMessage: <text>}
- step: A broker is asked for what nobody can know
  1-2: {errorCode: UNSUPPORTED_ENDPOINT_TYPE, errorMessage: <text>}
- step: A broker is asked for a negative kind
  1-2: {errorCode: UNSUPPORTED_ENDPOINT_TYPE, errorMessage: <text>}
- step: "Fenced brokers, and a wrong kind"
  2: {errorCode: MISMATCHED_ENDPOINT_TYPE, errorMessage: <text>}
