# Our answers where a deviation is declared, kept by `cargo xtask responses --declare`.
- step: "A transactional id, with fewer brokers than the default replication factor"
  1: {errorMessage: <text>, nodeId: 1, host: <host>, port: <port>}
  4: {coordinators: [{key: t, nodeId: 1, host: <host>, port: <port>}]}
