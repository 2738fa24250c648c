# Moving replicas between log directories (KIP-113), on a broker that has only one.
- step: A topic
  CreateTopics 4: {topics: [{name: t, numPartitions: 2, replicationFactor: 1}]}
- step: The folder that there is
  DescribeLogDirs 4: {topics: []}
  keep: {folder: results.0.logDir}
- step: Nothing is asked
  AlterReplicaLogDirs all: {dirs: []}
- step: A folder without topics
  AlterReplicaLogDirs all: {dirs: [{path: $folder, topics: []}]}
- step: A replica stays where it is
  AlterReplicaLogDirs all: {dirs: [{path: $folder, topics: [{name: t, partitions: [0, 1]}]}]}
  until: {results.0.partitions.0.errorCode: 0, results.0.partitions.1.errorCode: 0}
- step: A folder that there is not
  AlterReplicaLogDirs all: {dirs: [{path: /nowhere, topics: [{name: t, partitions: [0]}]}]}
- step: A folder without a name
  AlterReplicaLogDirs all: {dirs: [{path: "", topics: [{name: t, partitions: [0]}]}]}
- step: A relative folder
  AlterReplicaLogDirs all: {dirs: [{path: here, topics: [{name: t, partitions: [0]}]}]}
- step: A partition that there is not
  AlterReplicaLogDirs all: {dirs: [{path: $folder, topics: [{name: t, partitions: [0, 2, -1]}]}]}
- step: A topic that there is not
  AlterReplicaLogDirs all: {dirs: [{path: $folder, topics: [{name: nowhere, partitions: [0]}]}]}
- step: A topic that there is not, to a folder that there is not
  AlterReplicaLogDirs all: {dirs: [{path: /nowhere, topics: [{name: nowhere, partitions: [0]}]}]}
- step: A topic without a name
  AlterReplicaLogDirs all: {dirs: [{path: $folder, topics: [{name: "", partitions: [0]}]}]}
- step: The same replica twice
  AlterReplicaLogDirs all: {dirs: [{path: $folder, topics: [{name: t, partitions: [0]}]}, {path: /nowhere, topics: [{name: t, partitions: [0]}]}]}
