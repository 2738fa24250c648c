# A TLS listener from key stores, which the health check reaches with a trust store.
services:
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    ports: ["9092:9092"]
    volumes: ["./stores:/etc/kafka/secrets:ro", "./files/tls.properties:/etc/kafka/client.properties:ro"]
    environment:
      CLUSTER_ID: Y29tcG9zZS1zZXQtdXBzIQ
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:SSL
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/keys.p12
      KAFKA_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_SSL_KEYSTORE_PASSWORD: store-secret
    healthcheck:
      test: >
        kafka-topics --bootstrap-server localhost:9092 --command-config /etc/kafka/client.properties
        --create --if-not-exists --topic encrypted
      interval: 2s
      retries: 30

x-expected:
  client: {security.protocol: SSL, ssl.ca.location: stores/ca.pem}
  topics: {encrypted: {partitions: 1, replicas: 1}}
