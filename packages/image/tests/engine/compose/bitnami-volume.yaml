# Tools on the PATH, and a named volume.
services:
  kafka:
    image: bitnami/kafka:3.9.0
    ports: ["9092:9092"]
    volumes: ["data:/bitnami"]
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
      test: kafka-topics.sh --list --bootstrap-server localhost:9092 || exit 1
      interval: 2s
      retries: 30
  seed:
    image: bitnami/kafka:3.9.0
    depends_on:
      kafka: {condition: service_healthy}
    command: bash -c "echo kept | kafka-console-producer.sh --bootstrap-server kafka:29092 --topic notes"
volumes:
  data:

x-expected:
  exits: [seed]
  keeps: kafka
  records: {notes: [kept]}
