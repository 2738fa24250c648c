# Leader elections for partitions whose only replica already leads.
- step: Topics
  CreateTopics 4: {topics: [{name: a, numPartitions: 2, replicationFactor: 1}, {name: b, numPartitions: 1, replicationFactor: 1}]}
- step: The preferred replica leads already
  ElectLeaders all: {topicPartitions: [{topic: a, partitions: [0]}]}
- step: There is a leader already, whoever it is
  ElectLeaders 1-2: {electionType: 1, topicPartitions: [{topic: a, partitions: [0, 1]}, {topic: b, partitions: [0]}]}
- step: All partitions
  ElectLeaders all: {topicPartitions: null}
- step: All partitions without a leader
  ElectLeaders 1-2: {electionType: 1, topicPartitions: null}
- step: No partitions
  ElectLeaders all: {topicPartitions: []}
- step: A topic without partitions
  ElectLeaders all: {topicPartitions: [{topic: a, partitions: []}, {topic: none, partitions: []}]}
- step: Topics and partitions that are not there
  ElectLeaders all: {topicPartitions: [{topic: none, partitions: [0]}, {topic: a, partitions: [2, -1]}, {topic: "", partitions: [0]}]}
- step: The same partition twice
  ElectLeaders all: {topicPartitions: [{topic: a, partitions: [0, 0]}]}
- step: The same topic twice
  ElectLeaders all: {topicPartitions: [{topic: a, partitions: [0]}, {topic: a, partitions: [1]}]}
- step: A kind of election that nobody knows
  ElectLeaders 1-2: {electionType: 2, topicPartitions: [{topic: a, partitions: [0, 1]}, {topic: none, partitions: [0]}]}
- step: A negative kind of election, for all
  ElectLeaders 1-2: {electionType: -1, topicPartitions: null}
- step: A topic without a name
  ElectLeaders all: {topicPartitions: [{topic: null, partitions: [0]}]}
- step: A list of partitions that is missing
  ElectLeaders all: {topicPartitions: [{topic: a, partitions: null}]}
