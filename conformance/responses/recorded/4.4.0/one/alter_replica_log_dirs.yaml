# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: A topic
  4: {topics: [{name: t, errorMessage: null}]}
- step: The folder that there is
  4: {results: [{logDir: $folder, totalBytes: <bytes>, usableBytes: <bytes>}]}
- step: Nothing is asked
  1-2: {}
- step: A folder without topics
  1-2: {}
- step: A replica stays where it is
  1-2: {results: [{topicName: t, partitions: [{partitionIndex: 1}, {}]}]}
- step: A folder that there is not
  1-2: {results: [{topicName: t, partitions: [{errorCode: LOG_DIR_NOT_FOUND}]}]}
- step: A folder without a name
  1-2: {results: [{topicName: t, partitions: [{errorCode: LOG_DIR_NOT_FOUND}]}]}
- step: A relative folder
  1-2: {results: [{topicName: t, partitions: [{errorCode: LOG_DIR_NOT_FOUND}]}]}
- step: A partition that there is not
  1-2: {results: [{
    topicName: t,
    partitions: [{partitionIndex: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {partitionIndex: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION}, {}],
  }]}
- step: A topic that there is not
  1-2: {results: [{topicName: nowhere, partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: "A topic that there is not, to a folder that there is not"
  1-2: {results: [{topicName: nowhere, partitions: [{errorCode: LOG_DIR_NOT_FOUND}]}]}
- step: A topic without a name
  1-2: {results: [{partitions: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION}]}]}
- step: The same replica twice
  1-2: {results: [{topicName: t, partitions: [{errorCode: LOG_DIR_NOT_FOUND}]}]}
