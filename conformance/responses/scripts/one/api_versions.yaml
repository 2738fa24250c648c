# What a client is told first: APIs with their versions, and features. KIP-511 wants to know the client's software.
- step: A client without a name is told all up to version 2
  ApiVersions 0-2: {}
  deviation: broker.apis
- step: From version 3 it has to have a name
  ApiVersions 3-5: {}
- step: A name alone is not enough
  ApiVersions 3-5: {clientSoftwareName: bellwether}
- step: A version alone is not enough
  ApiVersions 3-5: {clientSoftwareVersion: "1"}
- step: A client that says what it is is told all, and the features
  ApiVersions 3-5: {clientSoftwareName: a.b-c--d..e, clientSoftwareVersion: 1-.2}
  deviation: broker.apis
- step: A name does not begin with a hyphen
  ApiVersions 3-5: {clientSoftwareName: -a, clientSoftwareVersion: "1"}
- step: A name does not end with a dot
  ApiVersions 3-5: {clientSoftwareName: a., clientSoftwareVersion: "1"}
- step: A name has no spaces
  ApiVersions 3-5: {clientSoftwareName: a b, clientSoftwareVersion: "1"}
- step: A name has no underscores
  ApiVersions 3-5: {clientSoftwareName: a_b, clientSoftwareVersion: "1"}
- step: A name has no letters of other alphabets
  ApiVersions 3-5: {clientSoftwareName: é, clientSoftwareVersion: "1"}
- step: A name does not end with a new line
  ApiVersions 3-5: {clientSoftwareName: "a\n", clientSoftwareVersion: "1"}
- step: A version is checked like a name
  ApiVersions 3-5: {clientSoftwareName: a, clientSoftwareVersion: "1.0+git"}
- step: A name of null closes the connection
  ApiVersions 3-5: {clientSoftwareName: null, clientSoftwareVersion: "1"}
- step: A version that nobody has is answered in version 0
  Raw: {key: 18, version: 99, bytes: "hex:00"}

# A client may say which node it wants to reach (KIP-1242).
- step: The id of the cluster
  Metadata 12: {topics: []}
  keep: {cluster: clusterId}
- step: A cluster without a node
  ApiVersions 5: {clientSoftwareName: a, clientSoftwareVersion: "1", clusterId: $cluster}
- step: A node without a cluster
  ApiVersions 5: {clientSoftwareName: a, clientSoftwareVersion: "1", nodeId: 1}
- step: Another cluster
  ApiVersions 5: {clientSoftwareName: a, clientSoftwareVersion: "1", clusterId: other, nodeId: 1}
- step: Another node
  ApiVersions 5: {clientSoftwareName: a, clientSoftwareVersion: "1", clusterId: $cluster, nodeId: 2}
- step: This node
  ApiVersions 5: {clientSoftwareName: a, clientSoftwareVersion: "1", clusterId: $cluster, nodeId: 1}
  deviation: broker.apis
