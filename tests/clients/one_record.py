"""Writes one record to partition 0 of a topic, or reads that partition, with confluent-kafka (librdkafka).

A write prints `acknowledged`. A read prints the values on one line.
"""

import argparse
import sys

from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    Producer,
    TopicPartition,
)

TIMEOUT_SECONDS = 60


def write(bootstrap: str, topic: str, value: str, settings: list[str]) -> None:
    producer = Producer({"bootstrap.servers": bootstrap} | dict(setting.split("=", 1) for setting in settings))
    errors = []
    producer.produce(topic, value.encode(), partition=0, on_delivery=lambda error, _: errors.append(error))
    producer.flush(TIMEOUT_SECONDS)
    if errors != [None]:
        sys.exit(f"not acknowledged: {errors}")
    print("acknowledged")


def read(bootstrap: str, topic: str) -> None:
    consumer = Consumer(
        {"bootstrap.servers": bootstrap, "group.id": "unused", "enable.auto.commit": False, "enable.partition.eof": True}
    )
    consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING)])
    values = []
    while (message := consumer.poll(TIMEOUT_SECONDS)) is not None:
        if message.error() is None:
            values.append(message.value().decode())
        elif message.error().code() == KafkaError._PARTITION_EOF:
            print(" ".join(values))
            return
    sys.exit("the end of the partition was not reached")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bootstrap", required=True)
    parser.add_argument("--topic", required=True)
    parser.add_argument("--write", metavar="VALUE")
    parser.add_argument("settings", nargs="*", metavar="KEY=VALUE")
    args = parser.parse_args()
    if args.write is None:
        read(args.bootstrap, args.topic)
    else:
        write(args.bootstrap, args.topic, args.write, args.settings)


if __name__ == "__main__":
    main()
