# No variables at all, and a health check with the tool's full path.
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    healthcheck:
      test: /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --create --if-not-exists --topic health
      interval: 2s
      retries: 30

x-expected:
  topics: {health: {partitions: 1, replicas: 1}}
