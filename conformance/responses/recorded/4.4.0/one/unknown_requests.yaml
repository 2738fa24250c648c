# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: An API that nobody knows
  0: closed
- step: A negative one
  0: closed
- step: An API that was removed with ZooKeeper
  0: closed
- step: Another one that was
  0: closed
- step: A version of Metadata that is yet to come
  99: closed
- step: A version of Fetch that is no longer served
  3: closed
- step: A version of JoinGroup that is yet to come
  50: closed
- step: "A request of the quorum, on a listener of brokers"
  0: closed
- step: "A heartbeat of a broker, on a listener of brokers"
  0: closed
- step: A body that ends early
  0: closed
- step: A body with bytes that are left over
  0: "hex:002200000000"
- step: An array of more than there is
  0: closed
- step: The next connection is served
  1: {brokers: [{nodeId: 1, host: <host>, port: <port>}], controllerId: <broker>}
