# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A new voter
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: A voter of another cluster
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: The voter that there is
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: A voter with a negative id
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: A voter without a listener
  0-1: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
