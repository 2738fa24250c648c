"""An agent of Faust, with exactly_once."""

import os
import sys

import faust

app = faust.App(
    "billing",
    broker=[f"kafka://{address}" for address in os.environ["BELLWETHER_BOOTSTRAP"].split(",")],
    processing_guarantee="exactly_once",
    broker_commit_interval=0.3,
    datadir=os.environ["BELLWETHER_DIR"],
)
orders, invoices = app.topic("orders"), app.topic("invoices")


@app.agent(orders)
async def bill(stream):
    async for order in stream:
        await invoices.send(value={"invoice": order["order"]})


sys.argv[1:] = ["worker", "--without-web"]
app.main()
