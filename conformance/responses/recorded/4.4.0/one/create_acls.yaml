# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: None
  1-3: {}
- step: One
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: Two that are equal
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}, {errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: One for names that begin so
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: One for any resource
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: One for any operation
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: A principal that is none
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: An empty name
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
- step: An unknown type of resource
  1-3: closed
- step: An unknown permission
  1-3: {results: [{errorCode: SECURITY_DISABLED, errorMessage: <text>}]}
