# Listeners for containers, for this machine, and for another name of it. kafka-configs changes a topic.
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    hostname: broker
    ports: ["9092:9092", "39092:39092"]
    environment:
      CLUSTER_ID: Y29tcG9zZS1zZXQtdXBzIQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:29093
      KAFKA_LISTENERS: PLAINTEXT://broker:29092,CONTROLLER://broker:29093,HOST://0.0.0.0:9092,OTHER://0.0.0.0:39092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,HOST://localhost:9092,OTHER://127.0.0.1:39092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,OTHER:PLAINTEXT
      KAFKA_JMX_PORT: 9101
    healthcheck:
      test: ["CMD", "kafka-cluster", "cluster-id", "--bootstrap-server", "broker:29092"]
      interval: 2s
      retries: 30
  init:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      kafka: {condition: service_healthy}
    command: >
      sh -c "kafka-topics --bootstrap-server kafka:29092 --create --topic large --config retention.ms=1000 &&
      kafka-topics --bootstrap-server kafka:29092 --alter --topic large --partitions 3 &&
      kafka-configs --bootstrap-server kafka:29092 --alter --entity-type topics --entity-name large
      --add-config 'max.message.bytes=5000000,cleanup.policy=[compact,delete]' --delete-config retention.ms"

x-expected:
  exits: [init]
  brokers: {"localhost:9092": ["localhost:9092"], "localhost:39092": ["127.0.0.1:39092"]}
  topics: {large: {partitions: 3, replicas: 1}}
  configs: {large: {max.message.bytes: "5000000", cleanup.policy: "compact,delete"}}
