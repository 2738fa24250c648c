"""A StreamingDataFrame of Quix Streams, with exactly-once."""

import os

from quixstreams import Application

app = Application(
    broker_address=os.environ["BELLWETHER_BOOTSTRAP"],
    consumer_group="billing",
    auto_offset_reset="earliest",
    processing_guarantee="exactly-once",
    commit_interval=0.2,
    consumer_poll_timeout=0.1,
    state_dir=os.environ["BELLWETHER_DIR"],
)
orders, invoices = app.topic("orders"), app.topic("invoices")
app.dataframe(orders).apply(lambda order: {"invoice": order["order"]}).to_topic(invoices)
app.run()
