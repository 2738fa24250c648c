# Client telemetry (KIP-714) on a broker without a receiver for it.
- step: A client is told what to push
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ}
  keep: {subscription: subscriptionId}
- step: It pushes
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ, subscriptionId: $subscription, metrics: ""}
- step: It pushes again at once
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ, subscriptionId: $subscription, metrics: ""}
- step: It asks again at once
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ}
- step: It says goodbye
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ, subscriptionId: $subscription, terminating: true, metrics: ""}
- step: It pushes after that
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABQ, subscriptionId: $subscription, metrics: ""}
- step: A client without an id pushes
  PushTelemetry 0: {subscriptionId: 1, metrics: ""}
- step: A client that did not ask before
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABg, subscriptionId: 1, metrics: ""}
- step: It asks then
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAABg}
  keep: {other: subscriptionId}
- step: A third client asks
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAACA}
  keep: {third: subscriptionId}
- step: Its codec is none
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAACA, subscriptionId: $third, compressionType: 9, metrics: ""}
- step: A fourth client asks
  GetTelemetrySubscriptions 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAACQ}
  keep: {fourth: subscriptionId}
- step: It pushes something
  PushTelemetry 0: {clientInstanceId: AAAAAAAAAAAAAAAAAAAACQ, subscriptionId: $fourth, metrics: "hex:0a00"}
