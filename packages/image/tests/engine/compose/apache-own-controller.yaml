# A controller and a broker in separate containers, and a health check that lists the groups.
services:
  controller:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: controller
      KAFKA_LISTENERS: CONTROLLER://:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
    healthcheck:
      test: nc -vz controller 9093
      interval: 2s
      retries: 30
  kafka:
    image: apache/kafka:4.1.0
    depends_on:
      controller: {condition: service_healthy}
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 2
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_LISTENERS: INTERNAL://:29092,EXTERNAL://:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    healthcheck:
      test: ["CMD", "/opt/kafka/bin/kafka-consumer-groups.sh", "--bootstrap-server", "localhost:9092", "--list"]
      interval: 2s
      retries: 30
  init:
    image: apache/kafka:4.1.0
    depends_on:
      kafka: {condition: service_healthy}
    command: sh -c "cd /opt/kafka && bin/kafka-topics.sh --bootstrap-server=kafka:29092 --create --topic=audit"

x-expected:
  exits: [init]
  topics: {audit: {partitions: 1, replicas: 1}}
