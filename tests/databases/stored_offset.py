"""The offset in the same transaction. The mistake: two transactions, so a crash between them repeats the charge."""

from database import execute, transaction
from offsets import advance, resume, store
from shop import REPAIRED, new_consumer, orders

for record, order in orders(new_consumer(on_assign=resume)):
    if REPAIRED:
        with transaction():
            if advance(record):
                execute("INSERT INTO charges (order_id) VALUES (?)", order)
    else:
        with transaction():
            execute("INSERT INTO charges (order_id) VALUES (?)", order)
        with transaction():
            store(record)
