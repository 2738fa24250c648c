# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: The voter that there is
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: A voter that there is not
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
- step: A voter of another cluster
  0: {errorCode: INCONSISTENT_CLUSTER_ID, errorMessage: <text>}
