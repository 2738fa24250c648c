"""An aborted transaction without a rewind: the consumer continues, and the next commit passes the aborted order."""

from contextlib import suppress

from confluent_kafka import KafkaException, TopicPartition
from shop import REPAIRED, new_consumer, new_producer, orders


def restart():
    """A new producer aborts the transaction of the previous producer, whatever the error was."""
    producer = new_producer({"transactional.id": "billing"})
    # Without a connection and the topic's metadata, librdkafka waits for its timers.
    producer.list_topics("invoices")
    producer.init_transactions()
    return producer


consumer, producer = new_consumer(), restart()
for order in orders(consumer):
    try:
        producer.begin_transaction()
        producer.produce("invoices", order.value())
        done = [TopicPartition("orders", 0, order.offset() + 1)]
        producer.send_offsets_to_transaction(done, consumer.consumer_group_metadata())
        producer.commit_transaction()
    except KafkaException:
        producer = restart()
        if REPAIRED:
            (committed,) = consumer.committed([TopicPartition("orders", 0)])
            # Without the partition, the next assignment starts there anyway.
            with suppress(KafkaException):
                consumer.seek(TopicPartition("orders", 0, max(committed.offset, 0)))
