"""A call to an HTTP service. The mistake: no idempotency key, so the provider charges each attempt."""

import os
from contextlib import closing
from http.client import HTTPConnection

from shop import REPAIRED, commit, new_consumer, orders

consumer = new_consumer()
for record, order in orders(consumer):
    with closing(HTTPConnection(os.environ["BELLWETHER_SERVICE_PAYMENTS"])) as provider:
        provider.request("POST", "/charges", order, {"Idempotency-Key": order} if REPAIRED else {})
        if (status := provider.getresponse().status) != 200:
            raise RuntimeError(f"the provider refused {order} with status {status}")
    commit(consumer, record)
