# SASL/PLAIN from a JAAS file. The health check and the init container log in with --command-config.
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    volumes: ["./files:/etc/kafka/secrets:ro"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:SASL_PLAINTEXT,EXTERNAL:SASL_PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf
    healthcheck:
      test: >
        /opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server kafka:29092
        --command-config /etc/kafka/secrets/admin.properties
      interval: 2s
      retries: 30
  init:
    image: apache/kafka:4.1.0
    depends_on:
      kafka: {condition: service_healthy}
    volumes: ["./files/admin.properties:/admin.properties:ro"]
    entrypoint: /opt/kafka/bin/kafka-topics.sh
    command: --bootstrap-server kafka:29092 --command-config /admin.properties --create --topic private --partitions 2

x-expected:
  exits: [init]
  client: {security.protocol: SASL_PLAINTEXT, sasl.mechanism: PLAIN, sasl.username: admin, sasl.password: admin-secret}
  topics: {private: {partitions: 2, replicas: 1}}
  logins: {"PLAIN:alice:alice-secret": stored, "PLAIN:alice:wrong": _AUTHENTICATION}
