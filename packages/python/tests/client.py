"""Writes a record to the topic `orders` and reads the topic. The crate's tests run this as a program."""

import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition


def write_and_read(address: str, value: str) -> list[str]:
    producer = Producer({"bootstrap.servers": address, "enable.idempotence": True})
    producer.produce("orders", value.encode(), partition=0)
    assert producer.flush(60) == 0
    consumer = Consumer(
        {"bootstrap.servers": address, "group.id": "readers", "enable.auto.commit": False, "fetch.wait.max.ms": 10}
    )
    consumer.assign([TopicPartition("orders", 0, OFFSET_BEGINNING)])
    values: list[str] = []
    while value not in values:
        message = consumer.poll(60)
        assert message is not None
        if not message.error():
            values.append((message.value() or b"").decode())
    consumer.close()
    return values


if __name__ == "__main__":
    print(*write_and_read(sys.argv[1], sys.argv[2]))
