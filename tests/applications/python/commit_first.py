"""Commit before processing: after a crash between the two, nobody processes the order."""

from shop import REPAIRED, charge, commit, new_consumer, orders

consumer = new_consumer()
for order in orders(consumer):
    if REPAIRED:
        charge(order)
        commit(consumer, order)
    else:
        commit(consumer, order)
        charge(order)
