"""Writes transactions of one record each with confluent-kafka (librdkafka).

Each round commits one and aborts one. A last transaction is left open.
"""

import argparse
import sys

from confluent_kafka import Producer

TIMEOUT_SECONDS = 30


def begin(producer: Producer, topic: str) -> None:
    producer.begin_transaction()
    producer.produce(topic, b"value", partition=0)
    if producer.flush(TIMEOUT_SECONDS) != 0:
        sys.exit("a record was neither acknowledged nor refused")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bootstrap", required=True)
    parser.add_argument("--topic", required=True)
    parser.add_argument("--rounds", type=int, required=True)
    args = parser.parse_args()
    producer = Producer({"bootstrap.servers": args.bootstrap, "transactional.id": "tx"})
    producer.init_transactions(TIMEOUT_SECONDS)
    for _ in range(args.rounds):
        for end in (producer.commit_transaction, producer.abort_transaction):
            begin(producer, args.topic)
            end(TIMEOUT_SECONDS)
    begin(producer, args.topic)


if __name__ == "__main__":
    main()
