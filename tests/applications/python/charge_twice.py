"""A side effect that is not idempotent: an order that comes again is charged again."""

from shop import REPAIRED, charge, commit, new_consumer, orders

consumer = new_consumer()
for order in orders(consumer):
    charge(order, idempotent=REPAIRED)
    commit(consumer, order)
