# Containers that follow each other: one writes, one reads in a group, and one moves the group's offset back.
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    ports: ["9092:9092"]
    environment:
      CLUSTER_ID: Y29tcG9zZS1zZXQtdXBzIQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
    healthcheck:
      test: ["CMD", "/bin/kafka-topics", "--list", "--bootstrap-server", "kafka:29092"]
      interval: 2s
      retries: 30
  write:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      kafka: {condition: service_healthy}
    command: bash -c "seq 5 | /usr/bin/kafka-console-producer --bootstrap-server kafka:29092 --topic numbers"
  copy:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      write: {condition: service_completed_successfully}
    command: >
      bash -c "kafka-console-consumer --bootstrap-server kafka:29092 --topic numbers --group copiers --from-beginning
      --max-messages 3 | kafka-console-producer --bootstrap-server kafka:29092 --topic copies"
  rewind:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      copy: {condition: service_completed_successfully}
    command: >
      kafka-consumer-groups --bootstrap-server kafka:29092 --group copiers --topic numbers
      --reset-offsets --shift-by -1 --execute

x-expected:
  exits: [write, copy, rewind]
  records: {copies: ["1", "2", "3"]}
  offsets: {copiers: 2}
