# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A new cluster
  0: {}
  1: {configResources: [{resourceName: "1", resourceType: 4}, {resourceName: "1", resourceType: 8}]}
- step: Something of each kind
  1: {responses: [{errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 32, resourceName: g}]}
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: All of it
  0: {configResources: [{resourceName: m}]}
  1: {configResources: [
    {resourceName: "1", resourceType: 4}, {resourceName: "1", resourceType: 8}, {resourceName: g, resourceType: 32}, {resourceName: m},
    {resourceName: t, resourceType: 2},
  ]}
- step: Topics
  1: {configResources: [{resourceName: t, resourceType: 2}]}
- step: Brokers
  1: {configResources: [{resourceName: "1", resourceType: 4}]}
- step: Loggers of brokers
  1: {configResources: [{resourceName: "1", resourceType: 8}]}
- step: Subscriptions to the metrics of clients
  1: {configResources: [{resourceName: m}]}
- step: Groups
  1: {configResources: [{resourceName: g, resourceType: 32}]}
- step: "Two kinds, and one of them twice"
  1: {configResources: [{resourceName: g, resourceType: 32}, {resourceName: t, resourceType: 2}]}
- step: An unknown kind
  1: {errorCode: UNSUPPORTED_VERSION}
- step: A kind that is yet to come
  1: {errorCode: UNSUPPORTED_VERSION}
- step: What a group had is taken away
  1: {responses: [{errorMessage: null, resourceType: 16, resourceName: m}, {errorMessage: null, resourceType: 32, resourceName: g}]}
- step: The group is not listed any more
  1: {}
