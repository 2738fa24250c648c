"""The offset in the same transaction. The mistake: no guard against a copy that lost its partition in a pause."""

from database import execute, transaction
from offsets import advance, resume, store
from shop import REPAIRED, new_consumer, orders

for record, order in orders(new_consumer(on_assign=resume)):
    with transaction():
        if not REPAIRED:
            store(record)
        elif not advance(record):
            continue
        execute("INSERT INTO charges (order_id) VALUES (?)", order)
