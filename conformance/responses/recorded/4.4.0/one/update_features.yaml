# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Nothing is asked
  0-2: {errorMessage: null}
- step: A feature that nobody knows
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A feature that nobody knows goes
  1-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A feature without a name
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: The level that it has
  0-1: {errorMessage: null, results: [{feature: group.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: A level that it cannot have
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A negative level
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A lower level without a word that this is meant
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: A lower level is only asked about
  1: {errorMessage: null, results: [{feature: group.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: A higher level as a way down
  1: {errorMessage: null, results: [{feature: group.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: A way that there is not
  1-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: An unknown way
  1-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: The same feature twice
  0-1: {errorMessage: null, results: [{feature: group.version, errorMessage: <text>}, {feature: group.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: One good and one bad update
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: The format of the metadata is too old
  1-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: The format of the metadata is yet to come
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: The format of the metadata stays
  0-1: {errorMessage: null, results: [{feature: metadata.version, errorMessage: <text>}]}
  2: {errorMessage: null}
- step: The quorum's own feature
  0-2: {errorCode: INVALID_UPDATE_VERSION, errorMessage: <text>}
- step: It goes down
  1: {errorMessage: null, results: [{feature: group.version, errorMessage: <text>}]}
- step: "Without it, nobody uses the new protocol of consumers"
  1: {errorCode: UNSUPPORTED_VERSION}
- step: Nor are its groups described
  0-1: {groups: [{errorCode: UNSUPPORTED_VERSION, groupId: g}]}
- step: It goes up again
  2: {errorMessage: null}
