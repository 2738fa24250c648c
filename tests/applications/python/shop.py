"""What the Python applications share: clients that retry quickly, and a payment provider."""

import os
import sys
from contextlib import suppress
from pathlib import Path

from confluent_kafka import Consumer, KafkaException, Producer

REPAIRED = "--repaired" in sys.argv
CHARGES = Path(os.environ["BELLWETHER_DIR"], "charges")
CLIENT = {
    "bootstrap.servers": os.environ["BELLWETHER_BOOTSTRAP"],
    "client.id": "billing",
    "retry.backoff.ms": 10,
    "reconnect.backoff.ms": 10,
    "topic.metadata.refresh.fast.interval.ms": 10,
    "log_level": 2,
}


def new_producer(settings):
    return Producer({**CLIENT, "linger.ms": 0, **settings})


def new_consumer(settings=()):
    own = {"group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    quick = {"heartbeat.interval.ms": 50, "fetch.wait.max.ms": 20, "fetch.error.backoff.ms": 10}
    consumer = Consumer({**CLIENT, **own, **quick, **dict(settings)})
    consumer.subscribe(["orders"])
    return consumer


def orders(consumer):
    while True:
        order = consumer.poll(0.1)
        if order is not None and not order.error():
            yield order


def commit(consumer, order):
    """If the commit fails, the consumer joins its group again, and gets the order once more."""
    with suppress(KafkaException):
        consumer.commit(order, asynchronous=False)


def charge(order, idempotent=False):
    """The provider can skip an order that it has charged before."""
    line = order.value().decode() + "\n"
    with CHARGES.open("a") as charges:
        if not (idempotent and line in CHARGES.read_text()):
            charges.write(line)


def send(producer, value):
    """Writes an invoice, and returns whether it was acknowledged."""
    errors = []
    try:
        producer.produce("invoices", value, on_delivery=lambda error, _: errors.append(error))
    except KafkaException:
        return False
    producer.flush()
    return errors[0] is None
