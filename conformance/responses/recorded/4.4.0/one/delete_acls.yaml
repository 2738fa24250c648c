# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: No filter
  1-3: {}
- step: All of them
  1-3: {filterResults: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: Two filters
  1-3: {filterResults: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}, {errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: An unknown type of resource
  1-3: closed
- step: An unknown pattern
  1-3: {filterResults: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: An unknown operation
  1-3: closed
