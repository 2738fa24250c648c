# Answers of Apache Kafka 4.4.0, recorded by `cargo xtask responses --record`.
- step: Topics
  4: {topics: [{name: a, errorMessage: null}, {name: b, errorMessage: null}]}
- step: The preferred replica leads already
  0-2: {replicaElectionResults: [{topic: a, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]}]}
- step: "There is a leader already, whoever it is"
  1-2: {replicaElectionResults: [
    {
      topic: a,
      partitionResult: [
        {errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}, {partitionId: 1, errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>},
      ],
    },
    {topic: b, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]},
  ]}
- step: All partitions
  0-2: {replicaElectionResults: [{topic: a}, {topic: b}]}
- step: All partitions without a leader
  1-2: {replicaElectionResults: [{topic: a}, {topic: b}]}
- step: No partitions
  0-2: {}
- step: A topic without partitions
  0-2: {replicaElectionResults: [{topic: a}, {topic: none}]}
- step: Topics and partitions that are not there
  0-2: {replicaElectionResults: [
    {partitionResult: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
    {
      topic: a,
      partitionResult: [
        {partitionId: -1, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
        {partitionId: 2, errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>},
      ],
    },
    {topic: none, partitionResult: [{errorCode: UNKNOWN_TOPIC_OR_PARTITION, errorMessage: <text>}]},
  ]}
- step: The same partition twice
  0-2: {replicaElectionResults: [{
    topic: a, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}, {errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}],
  }]}
- step: The same topic twice
  0-2: {replicaElectionResults: [
    {topic: a, partitionResult: [{errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]},
    {topic: a, partitionResult: [{partitionId: 1, errorCode: ELECTION_NOT_NEEDED, errorMessage: <text>}]},
  ]}
- step: A kind of election that nobody knows
  1-2: {
    errorCode: INVALID_REQUEST,
    replicaElectionResults: [
      {
        topic: a,
        partitionResult: [{errorCode: INVALID_REQUEST, errorMessage: <text>}, {partitionId: 1, errorCode: INVALID_REQUEST, errorMessage: <text>}],
      },
      {topic: none, partitionResult: [{errorCode: INVALID_REQUEST, errorMessage: <text>}]},
    ],
  }
- step: "A negative kind of election, for all"
  1-2: {errorCode: INVALID_REQUEST}
- step: A topic without a name
  0-2: closed
- step: A list of partitions that is missing
  0-2: closed
