"""A real client, confluent-kafka, outside the containers."""

from confluent_kafka import Consumer, Producer, TopicPartition

from container import PATIENCE

FAST = {"broker.address.family": "v4", "retry.backoff.ms": 10, "topic.metadata.refresh.interval.ms": 100}


def write_and_read(bootstrap: str) -> None:
    producer = Producer({"bootstrap.servers": bootstrap, **FAST})
    producer.produce("greetings", b"hello")
    assert producer.flush(PATIENCE) == 0
    read(bootstrap)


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
