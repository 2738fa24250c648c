# A mounted server.properties, with Kafka's own commands to format the directory and to start the broker.
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    volumes: ["./files/server.properties:/opt/kafka/config/server.properties:ro"]
    working_dir: /opt/kafka
    command:
      - bash
      - -ec
      - |
        bin/kafka-storage.sh format --ignore-formatted -t "$$(bin/kafka-storage.sh random-uuid)" -c config/server.properties
        exec bin/kafka-server-start.sh config/server.properties --override num.partitions=5
    healthcheck:
      test: bin/kafka-topics.sh --bootstrap-server localhost:9192 --create --if-not-exists --topic health
      interval: 2s
      retries: 30

x-expected:
  topics: {health: {partitions: 5, replicas: 1}}
