"""Auto-commit with a worker thread: the consumer commits orders that still wait in the queue."""

import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from confluent_kafka import KafkaException
from shop import REPAIRED, charge, new_consumer


def work(order):
    time.sleep(0.1)
    charge(order)
    return order


automatic = {"enable.auto.commit": True, "auto.commit.interval.ms": 10, "enable.auto.offset.store": not REPAIRED}
consumer, worker, begun = new_consumer(automatic), ThreadPoolExecutor(1), deque()
while True:
    order = consumer.poll(0.02)
    if order is not None and not order.error():
        begun.append(worker.submit(work, order))
    while REPAIRED and begun and begun[0].done():
        # This fails while the partition is revoked. The order then comes again.
        with suppress(KafkaException):
            consumer.store_offsets(begun.popleft().result())
