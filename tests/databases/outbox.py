"""An outbox. The mistake: the relay marks a row as sent before Kafka has acknowledged its record."""

from database import execute, transaction
from shop import REPAIRED, commit, new_consumer, new_producer, orders, send


def mark_as_sent(order):
    with transaction():
        execute("UPDATE outbox SET sent = TRUE WHERE order_id = ?", order)


def relay(producer):
    for (order,) in execute("SELECT order_id FROM outbox WHERE NOT sent").fetchall():
        if REPAIRED:
            send(producer, order)
            mark_as_sent(order)
        else:
            mark_as_sent(order)
            send(producer, order)


producer, consumer = new_producer(), new_consumer()
for record, order in orders(consumer):
    with transaction():
        charge = execute("INSERT INTO charges (id, order_id) VALUES (?, ?) ON CONFLICT (id) DO NOTHING", order, order)
        if charge.rowcount == 1:
            execute("INSERT INTO outbox (order_id) VALUES (?)", order)
    # A relay usually has a loop of its own. Here it runs before the commit, so the test knows when it is done.
    relay(producer)
    commit(consumer, record)
