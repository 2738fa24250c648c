# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The three of them
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3},
    ],
  }
- step: The third is missed
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3, isFenced: true},
    ],
  }
- step: It is unregistered
  0: {}
- step: That cannot be done twice
  0: {errorCode: BROKER_ID_NOT_REGISTERED, errorMessage: <text>}
- step: Two are left
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [{brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2}],
  }
- step: The third has come back
  2: {
    clusterId: <cluster>, controllerId: <broker>,
    brokers: [
      {brokerId: 1, host: <host>, port: <port>, rack: r1}, {brokerId: 2, host: <host>, port: <port>, rack: r2},
      {brokerId: 3, host: <host>, port: <port>, rack: r3},
    ],
  }
