"""No idempotence, which is librdkafka's default: the retry after a lost acknowledgement appends a second copy."""

from shop import REPAIRED, new_producer, send

settings = {"enable.idempotence": REPAIRED}
producer = new_producer(settings)
for number in range(1, 5):
    while not send(producer, f"order-{number}"):
        producer = new_producer(settings)
