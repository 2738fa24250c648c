"""The whole test with librdkafka and its default settings: `with_confluent.py BOOTSTRAP TIMES SYSTEM`.

Prints the microseconds of each run on a line.
"""

import sys
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic

BOOTSTRAP, TIMES, SYSTEM = sys.argv[1:]
VALUES = [str(nth).encode() for nth in range(10)]


def create(topic: str) -> None:
    with AdminClient({"bootstrap.servers": BOOTSTRAP}) as admin:
        admin.create_topics([NewTopic(topic, 1, 1)])[topic].result()


def check_delivery(error: KafkaError | None, _: Message) -> None:
    if error:
        raise KafkaException(error)


def write(topic: str) -> None:
    with Producer({"bootstrap.servers": BOOTSTRAP}) as producer:
        for value in VALUES:
            producer.produce(topic, value, on_delivery=check_delivery)
            producer.flush()


def read(topic: str) -> None:
    with Consumer({"bootstrap.servers": BOOTSTRAP, "group.id": topic, "auto.offset.reset": "earliest"}) as consumer:
        consumer.subscribe([topic])
        found: list[bytes] = []
        while len(found) < len(VALUES):
            if (message := consumer.poll(0.1)) is not None:
                check_delivery(message.error(), message)
                found.append(message.value() or b"")
    # The mock's topics have several partitions.
    if sorted(found) != VALUES:
        sys.exit(f"expected {VALUES}, found {found}")


for nth in range(int(TIMES)):
    began, name = time.perf_counter_ns(), f"test-{nth}"
    # The mock has no CreateTopics, and creates a topic on its first use.
    if SYSTEM != "mock":
        create(name)
    write(name)
    read(name)
    print((time.perf_counter_ns() - began) // 1000, flush=True)
