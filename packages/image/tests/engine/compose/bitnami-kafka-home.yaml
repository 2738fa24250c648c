# Tools by their full path and below KAFKA_HOME, and an init container that polls the broker.
services:
  kafka:
    image: bitnami/kafka:3.9.0
    ports: ["9092:9092"]
    environment:
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_PROCESS_ROLES: broker,controller
      KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CFG_LISTENERS: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
      KAFKA_CFG_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
      KAFKA_CFG_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    healthcheck:
      test: ["CMD", "/opt/bitnami/kafka/bin/kafka-cluster.sh", "cluster-id", "--bootstrap-server", "localhost:9092"]
      interval: 2s
      retries: 30
  init:
    image: bitnami/kafka:3.9.0
    environment:
      TOPICS: first second
    command:
      - bash
      - -ec
      - |
        until $$KAFKA_HOME/bin/kafka-broker-api-versions.sh --bootstrap-server kafka:29092 &> /dev/null; do sleep 1; done
        echo $$TOPICS | xargs -n 1 $$KAFKA_HOME/bin/kafka-topics.sh --bootstrap-server kafka:29092 --create --topic

x-expected:
  exits: [init]
  topics: {first: {partitions: 1, replicas: 1}, second: {partitions: 1, replicas: 1}}
