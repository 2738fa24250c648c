"""Exit on a failed commit: the error is routine in a rebalance, but nothing catches it."""

from shop import REPAIRED, charge, commit, new_consumer, orders

consumer = new_consumer()
for order in orders(consumer):
    charge(order)
    if REPAIRED:
        commit(consumer, order)
    else:
        consumer.commit(order, asynchronous=False)
