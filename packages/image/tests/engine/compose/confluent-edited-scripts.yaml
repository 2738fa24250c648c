# A command that edits the image's start scripts, as KRaft needed in older versions, and a container for tools.
services:
  kafka:
    image: confluentinc/cp-kafka:7.3.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: INTERNAL://:29092,CONTROLLER://:9093,EXTERNAL://:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
    command:
      - bash
      - -ec
      - |
        sed -i /KAFKA_ZOOKEEPER_CONNECT/d /etc/confluent/docker/configure
        echo 'kafka-storage format -g -t "$$(kafka-storage random-uuid)" -c /etc/kafka/kafka.properties' \
          > /etc/confluent/docker/ensure
        exec /etc/confluent/docker/run
    healthcheck:
      test: nc localhost 9092 -z -w 1
      interval: 2s
      retries: 30
  tools:
    image: confluentinc/cp-kafka:7.3.0
    depends_on:
      kafka: {condition: service_healthy}
    command: bash -c "kafka-topics --bootstrap-server kafka:29092 --create --topic scratch && sleep infinity"

x-expected:
  topics: {scratch: {partitions: 1, replicas: 1}}
