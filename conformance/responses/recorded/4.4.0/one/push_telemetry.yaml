# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A client is told what to push
  0: {
    clientInstanceId: <id>, subscriptionId: $subscription, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: It pushes
  0: {}
- step: It pushes again at once
  0: {errorCode: THROTTLING_QUOTA_EXCEEDED}
- step: It asks again at once
  0: {errorCode: THROTTLING_QUOTA_EXCEEDED}
- step: It says goodbye
  0: {}
- step: It pushes after that
  0: {errorCode: INVALID_REQUEST}
- step: A client without an id pushes
  0: {errorCode: INVALID_REQUEST}
- step: A client that did not ask before
  0: {errorCode: UNKNOWN_SUBSCRIPTION_ID}
- step: It asks then
  0: {
    clientInstanceId: <id>, subscriptionId: $other, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: A third client asks
  0: {
    clientInstanceId: <id>, subscriptionId: $third, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: Its codec is none
  0: {errorCode: UNSUPPORTED_COMPRESSION_TYPE}
- step: A fourth client asks
  0: {
    clientInstanceId: <id>, subscriptionId: $fourth, acceptedCompressionTypes: [4, 3, 1, 2], pushIntervalMs: 300000, telemetryMaxBytes: 1048576,
    deltaTemporality: true,
  }
- step: It pushes something
  0: {}
