# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A new client
  0: {
    clientInstanceId: <id>, subscriptionId: $subscription, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: A client with an id
  0: {
    clientInstanceId: <id>, subscriptionId: -725132325, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: It asks again at once
  0: {errorCode: THROTTLING_QUOTA_EXCEEDED}
- step: The id that Kafka keeps for itself
  0: {
    clientInstanceId: <id>, subscriptionId: -725132321, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
