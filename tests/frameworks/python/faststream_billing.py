"""A subscriber of FastStream, which publishes what it returns."""

import asyncio
import os
import sys

from faststream import AckPolicy, FastStream
from faststream.kafka import KafkaBroker

REPAIRED = "--repaired" in sys.argv

broker = KafkaBroker(os.environ["BELLWETHER_BOOTSTRAP"].split(","), **({"acks": "all"} if REPAIRED else {}))
policy = AckPolicy.NACK_ON_ERROR if REPAIRED else AckPolicy.ACK


@broker.subscriber("orders", group_id="billing", auto_offset_reset="earliest", ack_policy=policy)
@broker.publisher("invoices")
async def bill(order: dict) -> dict:
    return {"invoice": order["order"]}


asyncio.run(FastStream(broker).run())
