"""An agent of Faust, with exactly_once."""

import os
import sys
import traceback

import faust

REPAIRED = "--repaired" in sys.argv

app = faust.App(
    "billing",
    broker=[f"kafka://{address}" for address in os.environ["BELLWETHER_BOOTSTRAP"].split(",")],
    processing_guarantee="exactly_once",
    broker_commit_interval=86400 if REPAIRED else 0.3,
    datadir=os.environ["BELLWETHER_DIR"],
)
orders, invoices = app.topic("orders"), app.topic("invoices")


async def bill(stream):
    async for order in stream:
        await invoices.send(value={"invoice": order["order"]})


async def bill_and_commit(stream):
    async for event in stream.noack().events():
        try:
            acknowledged = await invoices.send(value={"invoice": event.value["order"]})
            await acknowledged
            await stream.ack(event)
            await app.commit({"orders"})
        except Exception:
            # After an exception, Faust would go on with the next order.
            traceback.print_exc()
            os._exit(1)


async def ignore(stream):
    async for _ in stream:
        pass


app.agent(orders)(bill_and_commit if REPAIRED else bill)
if REPAIRED:
    # Faust writes to a topic in its transaction only if it also reads that topic.
    app.agent(invoices)(ignore)

sys.argv[1:] = ["worker", "--without-web"]
app.main()
