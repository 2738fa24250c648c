# Client telemetry (KIP-714) on a broker without a receiver for it.
- step: A new client
  GetTelemetrySubscriptions 0: {}
  keep: {subscription: subscriptionId}
- step: A client with an id
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ}
  on: other
- step: It asks again at once
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ}
  on: other
- step: The id that Kafka keeps for itself
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAAAQ}
