# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Nothing is asked
  0: {}
- step: A credential
  0: {results: [{user: a, errorMessage: null}]}
- step: It is there
  0: {results: [{user: a, credentialInfos: [{mechanism: 1, iterations: 4096}]}]}
- step: It is changed
  0: {results: [{user: a, errorMessage: null}]}
- step: The change is there
  0: {results: [{user: a, credentialInfos: [{mechanism: 1, iterations: 16384}]}]}
- step: Too few iterations
  0: {results: [{user: b, errorCode: UNACCEPTABLE_CREDENTIAL, errorMessage: <text>}]}
- step: Too many iterations
  0: {results: [{user: b, errorCode: UNACCEPTABLE_CREDENTIAL, errorMessage: <text>}]}
- step: An empty name
  0: {results: [{errorCode: UNACCEPTABLE_CREDENTIAL, errorMessage: <text>}]}
- step: A mechanism that there is not
  0: {results: [{user: b, errorCode: UNSUPPORTED_SASL_MECHANISM, errorMessage: <text>}]}
- step: An unknown mechanism
  0: {results: [{user: b, errorCode: UNSUPPORTED_SASL_MECHANISM, errorMessage: <text>}]}
- step: No salt
  0: {results: [{user: s, errorMessage: null}]}
- step: No password
  0: {results: [{user: p, errorCode: UNKNOWN_SERVER_ERROR, errorMessage: null}]}
- step: The same credential twice
  0: {results: [{user: b, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
- step: Two mechanisms of one user
  0: {results: [{user: c, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
- step: One of them is deleted while the other is changed
  0: {results: [{user: a, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
- step: The same one is deleted and made
  0: {results: [{user: a, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
- step: One good and one bad user
  0: {results: [{user: d, errorMessage: null}, {user: e, errorCode: UNACCEPTABLE_CREDENTIAL, errorMessage: <text>}]}
- step: A user with one good and one bad credential
  0: {results: [{user: f, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
- step: A credential that is not there is deleted
  0: {results: [{user: nobody, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
- step: One of another mechanism is deleted
  0: {results: [{user: d, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
- step: One of no mechanism is deleted
  0: {results: [{user: d, errorCode: UNSUPPORTED_SASL_MECHANISM, errorMessage: <text>}]}
- step: One of nobody is deleted
  0: {results: [{errorCode: UNACCEPTABLE_CREDENTIAL, errorMessage: <text>}]}
- step: One is deleted twice
  0: {results: [{user: d, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
- step: One is deleted
  0: {results: [{user: d, errorMessage: null}]}
- step: What is left
  0: {results: [{user: a, credentialInfos: [{mechanism: 1, iterations: 16384}]}, {user: s, credentialInfos: [{mechanism: 1, iterations: 4096}]}]}
