# An authorizer, and ACLs from kafka-acls.
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    ports: ["9092:9092"]
    volumes: ["./files/jaas.conf:/etc/kafka/jaas.conf:ro"]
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
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:admin;User:ANONYMOUS
    healthcheck:
      test: kafka-acls --bootstrap-server kafka:29092 --list
      interval: 2s
      retries: 30
  acls:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      kafka: {condition: service_healthy}
    entrypoint: ["bash", "-ec"]
    command:
      - |
        kafka-topics --bootstrap-server kafka:29092 --create --topic greetings
        kafka-acls --bootstrap-server kafka:29092 --add --allow-principal User:alice --producer --topic greetings
        kafka-acls --bootstrap-server kafka:29092 --add --allow-principal User:bob --operation Read --topic greet \
          --group readers- --resource-pattern-type prefixed

x-expected:
  exits: [acls]
  client: {security.protocol: SASL_PLAINTEXT, sasl.mechanism: PLAIN, sasl.username: admin, sasl.password: admin-secret}
  acls:
    "User:alice": [CREATE TOPIC greetings, DESCRIBE TOPIC greetings, WRITE TOPIC greetings]
    "User:bob": [READ GROUP readers-, READ TOPIC greet]
  logins: {"PLAIN:alice:alice-secret": stored, "PLAIN:bob:bob-secret": TOPIC_AUTHORIZATION_FAILED}
