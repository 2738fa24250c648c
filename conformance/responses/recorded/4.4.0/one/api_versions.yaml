# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A client without a name is told all up to version 2
  0-2: {apiKeys: [
    {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 10, maxVersion: 6}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4},
    {apiKey: 13, maxVersion: 5}, {apiKey: 14, maxVersion: 5}, {apiKey: 15, maxVersion: 6}, {apiKey: 16, maxVersion: 5}, {apiKey: 17, maxVersion: 1},
    {apiKey: 18, maxVersion: 5}, {apiKey: 19, minVersion: 2, maxVersion: 7}, {apiKey: 2, minVersion: 1, maxVersion: 11},
    {apiKey: 20, minVersion: 1, maxVersion: 6}, {apiKey: 21, maxVersion: 2}, {apiKey: 22, maxVersion: 5}, {apiKey: 23, minVersion: 2, maxVersion: 4},
    {apiKey: 24, maxVersion: 5}, {apiKey: 25, maxVersion: 4}, {apiKey: 26, maxVersion: 5}, {apiKey: 27, minVersion: 1, maxVersion: 2},
    {apiKey: 28, maxVersion: 6}, {apiKey: 29, minVersion: 1, maxVersion: 3}, {apiKey: 3, maxVersion: 13}, {apiKey: 30, minVersion: 1, maxVersion: 3},
    {apiKey: 31, minVersion: 1, maxVersion: 3}, {apiKey: 32, minVersion: 1, maxVersion: 4}, {apiKey: 33, maxVersion: 2},
    {apiKey: 34, minVersion: 1, maxVersion: 2}, {apiKey: 35, minVersion: 1, maxVersion: 5}, {apiKey: 36, maxVersion: 2}, {apiKey: 37, maxVersion: 3},
    {apiKey: 38, minVersion: 1, maxVersion: 3}, {apiKey: 39, minVersion: 1, maxVersion: 2}, {apiKey: 40, minVersion: 1, maxVersion: 2},
    {apiKey: 41, minVersion: 1, maxVersion: 3}, {apiKey: 42, maxVersion: 3}, {apiKey: 43, maxVersion: 2}, {apiKey: 44, maxVersion: 1},
    {apiKey: 45, maxVersion: 1}, {apiKey: 46}, {apiKey: 47}, {apiKey: 48, maxVersion: 1}, {apiKey: 49, maxVersion: 1}, {apiKey: 50}, {apiKey: 51},
    {apiKey: 55, maxVersion: 2}, {apiKey: 57, maxVersion: 2}, {apiKey: 60, maxVersion: 2}, {apiKey: 61}, {apiKey: 64}, {apiKey: 65},
    {apiKey: 66, maxVersion: 2}, {apiKey: 68, maxVersion: 1}, {apiKey: 69, maxVersion: 1}, {apiKey: 74, maxVersion: 1}, {apiKey: 75},
    {apiKey: 76, minVersion: 1, maxVersion: 1}, {apiKey: 77, minVersion: 1, maxVersion: 1}, {apiKey: 78, minVersion: 1, maxVersion: 2},
    {apiKey: 79, minVersion: 1, maxVersion: 2}, {apiKey: 8, minVersion: 2, maxVersion: 10}, {apiKey: 80, maxVersion: 1}, {apiKey: 81}, {apiKey: 83},
    {apiKey: 84}, {apiKey: 85, maxVersion: 1}, {apiKey: 86}, {apiKey: 87, maxVersion: 1}, {apiKey: 88, maxVersion: 1}, {apiKey: 89, maxVersion: 1},
    {apiKey: 9, minVersion: 1, maxVersion: 10}, {apiKey: 90, maxVersion: 1}, {apiKey: 91}, {apiKey: 92}, {apiKey: 93}, {apiKey: 94}, {maxVersion: 13},
  ]}
- step: From version 3 it has to have a name
  3-5: {errorCode: INVALID_REQUEST}
- step: A name alone is not enough
  3-5: {errorCode: INVALID_REQUEST}
- step: A version alone is not enough
  3-5: {errorCode: INVALID_REQUEST}
- step: "A client that says what it is is told all, and the features"
  3: {
    apiKeys: [
      {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 10, maxVersion: 6}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4},
      {apiKey: 13, maxVersion: 5}, {apiKey: 14, maxVersion: 5}, {apiKey: 15, maxVersion: 6}, {apiKey: 16, maxVersion: 5}, {apiKey: 17, maxVersion: 1},
      {apiKey: 18, maxVersion: 5}, {apiKey: 19, minVersion: 2, maxVersion: 7}, {apiKey: 2, minVersion: 1, maxVersion: 11},
      {apiKey: 20, minVersion: 1, maxVersion: 6}, {apiKey: 21, maxVersion: 2}, {apiKey: 22, maxVersion: 5},
      {apiKey: 23, minVersion: 2, maxVersion: 4}, {apiKey: 24, maxVersion: 5}, {apiKey: 25, maxVersion: 4}, {apiKey: 26, maxVersion: 5},
      {apiKey: 27, minVersion: 1, maxVersion: 2}, {apiKey: 28, maxVersion: 6}, {apiKey: 29, minVersion: 1, maxVersion: 3},
      {apiKey: 3, maxVersion: 13}, {apiKey: 30, minVersion: 1, maxVersion: 3}, {apiKey: 31, minVersion: 1, maxVersion: 3},
      {apiKey: 32, minVersion: 1, maxVersion: 4}, {apiKey: 33, maxVersion: 2}, {apiKey: 34, minVersion: 1, maxVersion: 2},
      {apiKey: 35, minVersion: 1, maxVersion: 5}, {apiKey: 36, maxVersion: 2}, {apiKey: 37, maxVersion: 3},
      {apiKey: 38, minVersion: 1, maxVersion: 3}, {apiKey: 39, minVersion: 1, maxVersion: 2}, {apiKey: 40, minVersion: 1, maxVersion: 2},
      {apiKey: 41, minVersion: 1, maxVersion: 3}, {apiKey: 42, maxVersion: 3}, {apiKey: 43, maxVersion: 2}, {apiKey: 44, maxVersion: 1},
      {apiKey: 45, maxVersion: 1}, {apiKey: 46}, {apiKey: 47}, {apiKey: 48, maxVersion: 1}, {apiKey: 49, maxVersion: 1}, {apiKey: 50}, {apiKey: 51},
      {apiKey: 55, maxVersion: 2}, {apiKey: 57, maxVersion: 2}, {apiKey: 60, maxVersion: 2}, {apiKey: 61}, {apiKey: 64}, {apiKey: 65},
      {apiKey: 66, maxVersion: 2}, {apiKey: 68, maxVersion: 1}, {apiKey: 69, maxVersion: 1}, {apiKey: 74, maxVersion: 1}, {apiKey: 75},
      {apiKey: 76, minVersion: 1, maxVersion: 1}, {apiKey: 77, minVersion: 1, maxVersion: 1}, {apiKey: 78, minVersion: 1, maxVersion: 2},
      {apiKey: 79, minVersion: 1, maxVersion: 2}, {apiKey: 8, minVersion: 2, maxVersion: 10}, {apiKey: 80, maxVersion: 1}, {apiKey: 81}, {apiKey: 83},
      {apiKey: 84}, {apiKey: 85, maxVersion: 1}, {apiKey: 86}, {apiKey: 87, maxVersion: 1}, {apiKey: 88, maxVersion: 1}, {apiKey: 89, maxVersion: 1},
      {apiKey: 9, minVersion: 1, maxVersion: 10}, {apiKey: 90, maxVersion: 1}, {apiKey: 91}, {apiKey: 92}, {apiKey: 93}, {apiKey: 94},
      {maxVersion: 13},
    ],
    supportedFeatures: [{name: metadata.version, minVersion: 7, maxVersion: 33}], finalizedFeaturesEpoch: <epoch>,
    finalizedFeatures: [
      {name: eligible.leader.replicas.version, maxVersionLevel: 1, minVersionLevel: 1}, {name: group.version, maxVersionLevel: 1, minVersionLevel: 1},
      {name: metadata.version, maxVersionLevel: 33, minVersionLevel: 33}, {name: share.version, maxVersionLevel: 2, minVersionLevel: 2},
      {name: streams.version, maxVersionLevel: 1, minVersionLevel: 1}, {name: transaction.version, maxVersionLevel: 2, minVersionLevel: 2},
    ],
  }
  4-5: {
    apiKeys: [
      {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 10, maxVersion: 6}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4},
      {apiKey: 13, maxVersion: 5}, {apiKey: 14, maxVersion: 5}, {apiKey: 15, maxVersion: 6}, {apiKey: 16, maxVersion: 5}, {apiKey: 17, maxVersion: 1},
      {apiKey: 18, maxVersion: 5}, {apiKey: 19, minVersion: 2, maxVersion: 7}, {apiKey: 2, minVersion: 1, maxVersion: 11},
      {apiKey: 20, minVersion: 1, maxVersion: 6}, {apiKey: 21, maxVersion: 2}, {apiKey: 22, maxVersion: 5},
      {apiKey: 23, minVersion: 2, maxVersion: 4}, {apiKey: 24, maxVersion: 5}, {apiKey: 25, maxVersion: 4}, {apiKey: 26, maxVersion: 5},
      {apiKey: 27, minVersion: 1, maxVersion: 2}, {apiKey: 28, maxVersion: 6}, {apiKey: 29, minVersion: 1, maxVersion: 3},
      {apiKey: 3, maxVersion: 13}, {apiKey: 30, minVersion: 1, maxVersion: 3}, {apiKey: 31, minVersion: 1, maxVersion: 3},
      {apiKey: 32, minVersion: 1, maxVersion: 4}, {apiKey: 33, maxVersion: 2}, {apiKey: 34, minVersion: 1, maxVersion: 2},
      {apiKey: 35, minVersion: 1, maxVersion: 5}, {apiKey: 36, maxVersion: 2}, {apiKey: 37, maxVersion: 3},
      {apiKey: 38, minVersion: 1, maxVersion: 3}, {apiKey: 39, minVersion: 1, maxVersion: 2}, {apiKey: 40, minVersion: 1, maxVersion: 2},
      {apiKey: 41, minVersion: 1, maxVersion: 3}, {apiKey: 42, maxVersion: 3}, {apiKey: 43, maxVersion: 2}, {apiKey: 44, maxVersion: 1},
      {apiKey: 45, maxVersion: 1}, {apiKey: 46}, {apiKey: 47}, {apiKey: 48, maxVersion: 1}, {apiKey: 49, maxVersion: 1}, {apiKey: 50}, {apiKey: 51},
      {apiKey: 55, maxVersion: 2}, {apiKey: 57, maxVersion: 2}, {apiKey: 60, maxVersion: 2}, {apiKey: 61}, {apiKey: 64}, {apiKey: 65},
      {apiKey: 66, maxVersion: 2}, {apiKey: 68, maxVersion: 1}, {apiKey: 69, maxVersion: 1}, {apiKey: 74, maxVersion: 1}, {apiKey: 75},
      {apiKey: 76, minVersion: 1, maxVersion: 1}, {apiKey: 77, minVersion: 1, maxVersion: 1}, {apiKey: 78, minVersion: 1, maxVersion: 2},
      {apiKey: 79, minVersion: 1, maxVersion: 2}, {apiKey: 8, minVersion: 2, maxVersion: 10}, {apiKey: 80, maxVersion: 1}, {apiKey: 81}, {apiKey: 83},
      {apiKey: 84}, {apiKey: 85, maxVersion: 1}, {apiKey: 86}, {apiKey: 87, maxVersion: 1}, {apiKey: 88, maxVersion: 1}, {apiKey: 89, maxVersion: 1},
      {apiKey: 9, minVersion: 1, maxVersion: 10}, {apiKey: 90, maxVersion: 1}, {apiKey: 91}, {apiKey: 92}, {apiKey: 93}, {apiKey: 94},
      {maxVersion: 13},
    ],
    supportedFeatures: [
      {name: eligible.leader.replicas.version, maxVersion: 1}, {name: group.version, maxVersion: 1}, {name: kraft.version, maxVersion: 1},
      {name: metadata.version, minVersion: 7, maxVersion: 33}, {name: share.version, maxVersion: 2}, {name: streams.version, maxVersion: 1},
      {name: transaction.version, maxVersion: 2},
    ],
    finalizedFeaturesEpoch: <epoch>,
    finalizedFeatures: [
      {name: eligible.leader.replicas.version, maxVersionLevel: 1, minVersionLevel: 1}, {name: group.version, maxVersionLevel: 1, minVersionLevel: 1},
      {name: metadata.version, maxVersionLevel: 33, minVersionLevel: 33}, {name: share.version, maxVersionLevel: 2, minVersionLevel: 2},
      {name: streams.version, maxVersionLevel: 1, minVersionLevel: 1}, {name: transaction.version, maxVersionLevel: 2, minVersionLevel: 2},
    ],
  }
- step: A name does not begin with a hyphen
  3-5: {errorCode: INVALID_REQUEST}
- step: A name does not end with a dot
  3-5: {errorCode: INVALID_REQUEST}
- step: A name has no spaces
  3-5: {errorCode: INVALID_REQUEST}
- step: A name has no underscores
  3-5: {errorCode: INVALID_REQUEST}
- step: A name has no letters of other alphabets
  3-5: {errorCode: INVALID_REQUEST}
- step: A name does not end with a new line
  3-5: {errorCode: INVALID_REQUEST}
- step: A version is checked like a name
  3-5: {errorCode: INVALID_REQUEST}
- step: A name of null closes the connection
  3-5: closed
- step: A version that nobody has is answered in version 0
  99: "hex:002300000001001200000005"
- step: The id of the cluster
  12: {brokers: [{nodeId: 1, host: <host>, port: <port>}], clusterId: $cluster, controllerId: <broker>}
- step: A cluster without a node
  5: {errorCode: INVALID_REQUEST}
- step: A node without a cluster
  5: {errorCode: INVALID_REQUEST}
- step: Another cluster
  5: {errorCode: REBOOTSTRAP_REQUIRED}
- step: Another node
  5: {errorCode: REBOOTSTRAP_REQUIRED}
- step: This node
  5: {
    apiKeys: [
      {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 10, maxVersion: 6}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4},
      {apiKey: 13, maxVersion: 5}, {apiKey: 14, maxVersion: 5}, {apiKey: 15, maxVersion: 6}, {apiKey: 16, maxVersion: 5}, {apiKey: 17, maxVersion: 1},
      {apiKey: 18, maxVersion: 5}, {apiKey: 19, minVersion: 2, maxVersion: 7}, {apiKey: 2, minVersion: 1, maxVersion: 11},
      {apiKey: 20, minVersion: 1, maxVersion: 6}, {apiKey: 21, maxVersion: 2}, {apiKey: 22, maxVersion: 5},
      {apiKey: 23, minVersion: 2, maxVersion: 4}, {apiKey: 24, maxVersion: 5}, {apiKey: 25, maxVersion: 4}, {apiKey: 26, maxVersion: 5},
      {apiKey: 27, minVersion: 1, maxVersion: 2}, {apiKey: 28, maxVersion: 6}, {apiKey: 29, minVersion: 1, maxVersion: 3},
      {apiKey: 3, maxVersion: 13}, {apiKey: 30, minVersion: 1, maxVersion: 3}, {apiKey: 31, minVersion: 1, maxVersion: 3},
      {apiKey: 32, minVersion: 1, maxVersion: 4}, {apiKey: 33, maxVersion: 2}, {apiKey: 34, minVersion: 1, maxVersion: 2},
      {apiKey: 35, minVersion: 1, maxVersion: 5}, {apiKey: 36, maxVersion: 2}, {apiKey: 37, maxVersion: 3},
      {apiKey: 38, minVersion: 1, maxVersion: 3}, {apiKey: 39, minVersion: 1, maxVersion: 2}, {apiKey: 40, minVersion: 1, maxVersion: 2},
      {apiKey: 41, minVersion: 1, maxVersion: 3}, {apiKey: 42, maxVersion: 3}, {apiKey: 43, maxVersion: 2}, {apiKey: 44, maxVersion: 1},
      {apiKey: 45, maxVersion: 1}, {apiKey: 46}, {apiKey: 47}, {apiKey: 48, maxVersion: 1}, {apiKey: 49, maxVersion: 1}, {apiKey: 50}, {apiKey: 51},
      {apiKey: 55, maxVersion: 2}, {apiKey: 57, maxVersion: 2}, {apiKey: 60, maxVersion: 2}, {apiKey: 61}, {apiKey: 64}, {apiKey: 65},
      {apiKey: 66, maxVersion: 2}, {apiKey: 68, maxVersion: 1}, {apiKey: 69, maxVersion: 1}, {apiKey: 74, maxVersion: 1}, {apiKey: 75},
      {apiKey: 76, minVersion: 1, maxVersion: 1}, {apiKey: 77, minVersion: 1, maxVersion: 1}, {apiKey: 78, minVersion: 1, maxVersion: 2},
      {apiKey: 79, minVersion: 1, maxVersion: 2}, {apiKey: 8, minVersion: 2, maxVersion: 10}, {apiKey: 80, maxVersion: 1}, {apiKey: 81}, {apiKey: 83},
      {apiKey: 84}, {apiKey: 85, maxVersion: 1}, {apiKey: 86}, {apiKey: 87, maxVersion: 1}, {apiKey: 88, maxVersion: 1}, {apiKey: 89, maxVersion: 1},
      {apiKey: 9, minVersion: 1, maxVersion: 10}, {apiKey: 90, maxVersion: 1}, {apiKey: 91}, {apiKey: 92}, {apiKey: 93}, {apiKey: 94},
      {maxVersion: 13},
    ],
    supportedFeatures: [
      {name: eligible.leader.replicas.version, maxVersion: 1}, {name: group.version, maxVersion: 1}, {name: kraft.version, maxVersion: 1},
      {name: metadata.version, minVersion: 7, maxVersion: 33}, {name: share.version, maxVersion: 2}, {name: streams.version, maxVersion: 1},
      {name: transaction.version, maxVersion: 2},
    ],
    finalizedFeaturesEpoch: <epoch>,
    finalizedFeatures: [
      {name: eligible.leader.replicas.version, maxVersionLevel: 1, minVersionLevel: 1}, {name: group.version, maxVersionLevel: 1, minVersionLevel: 1},
      {name: metadata.version, maxVersionLevel: 33, minVersionLevel: 33}, {name: share.version, maxVersionLevel: 2, minVersionLevel: 2},
      {name: streams.version, maxVersionLevel: 1, minVersionLevel: 1}, {name: transaction.version, maxVersionLevel: 2, minVersionLevel: 2},
    ],
  }
