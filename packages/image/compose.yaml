# Three brokers in one container. Clients on this machine use localhost:9092, and other services kafka:19092.
# Faults and the page are at http://localhost:9090.
services:
  kafka:
    # Only Docker's classic image store gets the tag `latest` from the archive. Otherwise set the variable.
    image: bellwether:${BELLWETHER_VERSION:-latest}
    pull_policy: never
    ports:
      - 127.0.0.1:9090:9090
      - 127.0.0.1:9092:9092
      - 127.0.0.1:9093:9093
      - 127.0.0.1:9094:9094
    environment:
      BELLWETHER_ARGS: --nodes 3 --topic orders:3
      BELLWETHER_CONTROL: 0.0.0.0:9090
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:19092,HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
