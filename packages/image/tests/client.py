"""A real client, confluent-kafka, outside the containers."""

import socket
import struct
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


def number_of_voters(host: str) -> int:
    """Sends DescribeQuorum version 0, which confluent-kafka lacks. Returns 0 for a response with an error."""
    header = struct.pack(">hhihb", 55, 0, 1, -1, 0)
    one_partition = b"\x02\x13__cluster_metadata\x02" + struct.pack(">i", 0) + bytes(3)
    with socket.create_connection((host, 9092), PATIENCE) as connection, connection.makefile("rb") as stream:
        connection.sendall(struct.pack(">i", len(header + one_partition)) + header + one_partition)
        response = stream.read(int.from_bytes(stream.read(4), "big"))
    _, found, partitions = response.partition(b"__cluster_metadata")
    if not found:
        return 0
    # This skips the partition's index, leader, epoch and high watermark. A compact array stores its length plus one.
    error, voters = struct.unpack_from(">5xh16xB", partitions)
    return 0 if error else int(voters) - 1
