"""An idempotent write. The mistake: a key that is new for each delivery, so the database never sees a conflict."""

from uuid import uuid4

from database import execute, transaction
from shop import REPAIRED, commit, new_consumer, orders

consumer = new_consumer()
for record, order in orders(consumer):
    key = order if REPAIRED else str(uuid4())
    with transaction():
        execute("INSERT INTO charges (id, order_id) VALUES (?, ?) ON CONFLICT (id) DO NOTHING", key, order)
    commit(consumer, record)
