# Three nodes with a volume each. The init container tries until all three have joined.
x-environment: &environment
  KAFKA_KRAFT_CLUSTER_ID: Y29tcG9zZS1zZXQtdXBzIQ
  KAFKA_CFG_PROCESS_ROLES: controller,broker
  KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka-0:9093,1@kafka-1:9093,2@kafka-2:9093
  KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT

services:
  kafka-0:
    image: bitnami/kafka:3.9.0
    ports: ["9092:9094"]
    volumes: ["data-0:/bitnami/kafka"]
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 0
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://:9092,EXTERNAL://localhost:9092
  kafka-1:
    image: bitnami/kafka:3.9.0
    ports: ["9093:9094"]
    volumes: ["data-1:/bitnami/kafka"]
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 1
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://:9092,EXTERNAL://localhost:9093
  kafka-2:
    image: bitnami/kafka:3.9.0
    ports: ["9094:9094"]
    volumes: ["data-2:/bitnami/kafka"]
    environment:
      <<: *environment
      KAFKA_CFG_NODE_ID: 2
      KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://:9092,EXTERNAL://localhost:9094
  init:
    image: bitnami/kafka:3.9.0
    depends_on: [kafka-0, kafka-1, kafka-2]
    command:
      - bash
      - -ec
      - |
        until kafka-topics.sh --bootstrap-server kafka-0:9092 --create --if-not-exists --topic stock --partitions 3 \
          --replication-factor 3 --config min.insync.replicas=2; do sleep 1; done
        printf 'a\nb\nc\n' | kafka-console-producer.sh --bootstrap-server kafka-1:9092 --topic stock --request-required-acks all
volumes:
  data-0:
  data-1:
  data-2:

x-expected:
  exits: [init]
  keeps: kafka-1
  topics: {stock: {partitions: 3, replicas: 3}}
  records: {stock: [a, b, c]}
