# Records on a named volume, from a file that the console producer reads.
services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    volumes: ["data:/var/lib/kafka/data"]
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
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    healthcheck:
      test: ["CMD", "nc", "-z", "-w", "2", "localhost", "9092"]
      interval: 2s
      retries: 30
  seed:
    image: apache/kafka:4.1.0
    depends_on:
      kafka: {condition: service_healthy}
    volumes: ["./files/customers.txt:/seed/customers.txt:ro"]
    command: >
      bash -c "/opt/kafka/bin/kafka-console-producer.sh --bootstrap-server kafka:29092 --topic customers
      --property parse.key=true --property key.separator=: < /seed/customers.txt"
volumes:
  data:

x-expected:
  exits: [seed]
  keeps: kafka
  records: {customers: ['1={"name":"first"}', '2={"name":"second"}']}
