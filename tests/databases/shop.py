"""The Kafka clients that the applications share. They retry after 10 ms, to keep the runs short."""

import os
import sys
from contextlib import suppress

from confluent_kafka import Consumer, KafkaException, Producer

REPAIRED = "--repaired" in sys.argv
CLIENT = {
    "bootstrap.servers": os.environ["BELLWETHER_BOOTSTRAP"],
    "client.id": "billing",
    "retry.backoff.ms": 10,
    "reconnect.backoff.ms": 10,
    "topic.metadata.refresh.fast.interval.ms": 10,
    "log_level": 2,
}


def new_consumer(**callbacks):
    own = {"group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    quick = {"heartbeat.interval.ms": 50, "fetch.wait.max.ms": 20, "fetch.error.backoff.ms": 10}
    consumer = Consumer({**CLIENT, **own, **quick})
    consumer.subscribe(["orders"], **callbacks)
    return consumer


def orders(consumer):
    """Yields each record with its value, which is the id of an order."""
    while True:
        record = consumer.poll(0.1)
        if record is not None and not record.error():
            yield record, record.value().decode()


def commit(consumer, record):
    """If the commit fails, the consumer joins its group again, and the record comes once more."""
    with suppress(KafkaException):
        consumer.commit(record, asynchronous=False)


def new_producer():
    producer = Producer({**CLIENT, "enable.idempotence": True, "linger.ms": 0})
    # Without a connection and the topic's metadata, librdkafka waits for its timers.
    producer.list_topics("invoices")
    return producer


def send(producer, order):
    """Writes the invoice of an order. Returns when Kafka has acknowledged it, and raises if it has not."""
    errors = []
    producer.produce("invoices", order, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if errors[0]:
        raise KafkaException(errors[0])
