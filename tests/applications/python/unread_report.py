"""An unread delivery report: `flush` also returns when a write has failed."""

from shop import REPAIRED, commit, new_consumer, new_producer, orders, send

consumer, producer = new_consumer(), new_producer({})
for order in orders(consumer):
    if REPAIRED:
        while not send(producer, order.value()):
            producer = new_producer({})
    else:
        producer.produce("invoices", order.value())
        producer.flush()
    commit(consumer, order)
