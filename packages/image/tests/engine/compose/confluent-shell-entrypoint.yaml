# No health check: the init container's first command waits for the broker. Its script is one quoted word.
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
  init:
    image: confluentinc/cp-kafka:7.9.0
    depends_on: [kafka]
    entrypoint: ["/bin/sh", "-c"]
    command: |
      "
      kafka-topics --bootstrap-server kafka:29092 --list
      kafka-topics --bootstrap-server kafka:29092 --create --if-not-exists --topic clicks --partitions 6 --replication-factor 1
      kafka-topics --bootstrap-server kafka:29092 --create --if-not-exists --topic users --config cleanup.policy=compact
      "

x-expected:
  exits: [init]
  topics: {clicks: {partitions: 6, replicas: 1}}
  configs: {users: {cleanup.policy: compact}}
