# SCRAM users from kafka-configs, over a listener that needs no login.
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
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:SASL_PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-256,SCRAM-SHA-512
      KAFKA_LISTENER_NAME_EXTERNAL_SCRAM___SHA___256_SASL_JAAS_CONFIG: &login
        org.apache.kafka.common.security.scram.ScramLoginModule required;
      KAFKA_LISTENER_NAME_EXTERNAL_SCRAM___SHA___512_SASL_JAAS_CONFIG: *login
    healthcheck:
      test: kafka-configs --bootstrap-server kafka:29092 --describe --entity-type brokers --entity-name 1
      interval: 2s
      retries: 30
  users:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      kafka: {condition: service_healthy}
    command:
      - bash
      - -ec
      - |
        kafka-configs --bootstrap-server kafka:29092 --alter --entity-type users --entity-name alice \
          --add-config 'SCRAM-SHA-256=[iterations=8192,password=alice-secret]'
        kafka-configs --bootstrap-server kafka:29092 --alter --user bob --add-config 'SCRAM-SHA-512=[password=bob-secret]'
        kafka-configs --bootstrap-server kafka:29092 --describe --entity-type users

x-expected:
  exits: [users]
  client: {security.protocol: SASL_PLAINTEXT, sasl.mechanism: SCRAM-SHA-512, sasl.username: bob, sasl.password: bob-secret}
  logins:
    "SCRAM-SHA-256:alice:alice-secret": stored
    "SCRAM-SHA-512:bob:bob-secret": stored
    "SCRAM-SHA-512:alice:alice-secret": _AUTHENTICATION
