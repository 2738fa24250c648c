# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: All users of a new cluster
  0: {}
- step: "An empty list means all, too"
  0: {}
- step: A user who is not there
  0: {results: [{user: a, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
- step: A user who is asked for twice
  0: {results: [{user: a, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}, {user: b, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
- step: A user without a name
  0: {results: [{errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>}]}
- step: Two users come
  0: {results: [{user: a, errorMessage: null}, {user: b, errorMessage: null}]}
- step: A user with another mechanism
  0: {results: [{user: a, errorMessage: null}]}
- step: All that are there
  0: {results: [
    {user: a, credentialInfos: [{mechanism: 1, iterations: 4096}, {mechanism: 2, iterations: 5000}]},
    {user: b, credentialInfos: [{mechanism: 2, iterations: 8192}]},
  ]}
- step: One who is there and one who is not
  0: {results: [
    {user: a, credentialInfos: [{mechanism: 1, iterations: 4096}, {mechanism: 2, iterations: 5000}]},
    {user: c, errorCode: RESOURCE_NOT_FOUND, errorMessage: <text>},
  ]}
- step: "One who is there, twice"
  0: {results: [{user: a, errorCode: DUPLICATE_RESOURCE, errorMessage: <text>}]}
