# A broker that is configured for ZooKeeper, which runs from the same image. Both health checks use nc.
services:
  zookeeper:
    image: confluentinc/cp-kafka:7.9.0
    command: zookeeper-server-start /etc/kafka/zookeeper.properties
    user: root
    healthcheck:
      test: nc -z localhost 2181 || exit -1
      interval: 2s
      retries: 30
  kafka:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      zookeeper: {condition: service_healthy}
    ports: ["9092:9092"]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    healthcheck:
      test: ["CMD", "nc", "-zv", "localhost", "9092"]
      interval: 2s
      retries: 30
  init:
    image: confluentinc/cp-kafka:7.9.0
    depends_on:
      kafka: {condition: service_healthy}
    command: kafka-topics --create --topic legacy --partitions 2 --replication-factor 1 --bootstrap-server kafka:29092

x-expected:
  exits: [init]
  topics: {legacy: {partitions: 2, replicas: 1}}
