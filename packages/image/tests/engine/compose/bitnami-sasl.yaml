# Users from Bitnami's variables. The init container writes its own client configuration.
services:
  kafka:
    image: bitnami/kafka:3.9.0
    ports: ["9092:9092"]
    volumes: ["./files/admin.properties:/opt/bitnami/kafka/config/admin.properties:ro"]
    environment:
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_PROCESS_ROLES: broker,controller
      KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_CFG_LISTENERS: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
      KAFKA_CFG_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:SASL_PLAINTEXT,EXTERNAL:SASL_PLAINTEXT
      KAFKA_CFG_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_INTER_BROKER_USER: node
      KAFKA_INTER_BROKER_PASSWORD: node-secret
      KAFKA_CLIENT_LISTENER_NAME: EXTERNAL
      KAFKA_CLIENT_USERS: admin,alice
      KAFKA_CLIENT_PASSWORDS: admin-secret,alice-secret
    healthcheck:
      test: kafka-topics.sh --bootstrap-server localhost:9092 --command-config /opt/bitnami/kafka/config/admin.properties --list
      interval: 2s
      retries: 30
  seed:
    image: bitnami/kafka:3.9.0
    depends_on:
      kafka: {condition: service_healthy}
    command:
      - bash
      - -ec
      - |
        cat > /tmp/alice.properties << END
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=SCRAM-SHA-256
        sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="alice" password="alice-secret";
        END
        kafka-console-producer.sh --bootstrap-server kafka:29092 --producer.config /tmp/alice.properties --topic mail <<< signed

x-expected:
  exits: [seed]
  client: {security.protocol: SASL_PLAINTEXT, sasl.mechanism: PLAIN, sasl.username: admin, sasl.password: admin-secret}
  records: {mail: [signed]}
