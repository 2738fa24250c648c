"""A real client, confluent-kafka, outside the containers."""

import time
from collections.abc import Mapping

from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition

from container import PATIENCE

FAST = {"broker.address.family": "v4", "retry.backoff.ms": 10, "topic.metadata.refresh.interval.ms": 100}


def write_and_read(bootstrap: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, **FAST})
    producer.produce("greetings", b"hello")
    assert producer.flush(PATIENCE) == 0
    read(bootstrap)


def write(settings: Mapping[str, str]) -> str:
    """Writes a record. Returns the first error that the client reports, or else "stored"."""
    outcomes: list[KafkaError | None] = []
    producer = Producer({**settings, **FAST, "error_cb": outcomes.append, "log_level": 0})
    producer.produce("greetings", b"hello", on_delivery=lambda error, _: outcomes.append(error))
    deadline = time.monotonic() + PATIENCE
    while not outcomes:
        assert time.monotonic() < deadline
        producer.poll(0.01)
    producer.purge()
    return "stored" if outcomes[0] is None else str(outcomes[0])


def read(bootstrap: str) -> None:
    settings = {"group.id": "unused", "enable.auto.commit": False}
    consumer = Consumer({"bootstrap.servers": bootstrap, "fetch.wait.max.ms": 10, **settings, **FAST})
    try:
        consumer.assign([TopicPartition("greetings", 0, 0)])
        message = consumer.poll(PATIENCE)
        assert message is not None and message.value() == b"hello"
    finally:
        consumer.close()


def cluster_id(bootstrap: str) -> str:
    return str(Producer({"bootstrap.servers": bootstrap, **FAST}).list_topics(timeout=PATIENCE).cluster_id)
