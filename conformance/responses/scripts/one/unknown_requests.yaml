# Unknown APIs, unsupported versions and malformed requests. For most of them, the broker closes the connection.
- step: An API that nobody knows
  Raw: {key: 999, version: 0, bytes: "hex:00"}
- step: A negative one
  Raw: {key: -1, version: 0, bytes: "hex:00"}
- step: An API that was removed with ZooKeeper
  Raw: {key: 4, version: 0, bytes: "hex:00000001000000010000000000000000"}
- step: Another one that was
  Raw: {key: 7, version: 0, bytes: "hex:00000001"}
- step: A version of Metadata that is yet to come
  Raw: {key: 3, version: 99, bytes: "hex:00"}
- step: A version of Fetch that is no longer served
  Raw: {key: 1, version: 3, bytes: "hex:ffffffff00000000000000000000000000000000"}
- step: A version of JoinGroup that is yet to come
  Raw: {key: 11, version: 50, bytes: "hex:00"}
- step: A request of the quorum, on a listener of brokers
  Raw: {key: 52, version: 0, bytes: "hex:00"}
- step: A heartbeat of a broker, on a listener of brokers
  Raw: {key: 63, version: 0, bytes: "hex:000000010000000000000000000000000000000000000000000000"}
- step: A body that ends early
  Raw: {key: 3, version: 0, bytes: "hex:000000010005"}
- step: A body with bytes that are left over
  Raw: {key: 17, version: 0, bytes: "hex:000161ffff"}
- step: An array of more than there is
  Raw: {key: 3, version: 0, bytes: "hex:7fffffff"}
- step: The next connection is served
  Metadata 1: {topics: []}
