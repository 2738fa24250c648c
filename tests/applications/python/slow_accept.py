"""A member of a share group whose work is not idempotent: an order whose accept fails is charged again."""

from confluent_kafka import ShareConsumer
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource
from shop import CLIENT, REPAIRED, charge

admin = AdminClient(CLIENT)
earliest = ConfigEntry("share.auto.offset.reset", "earliest", incremental_operation=AlterConfigOpType.SET)
group = ConfigResource(ConfigResource.Type.GROUP, "billing", incremental_configs=[earliest])
admin.incremental_alter_configs([group])[group].result()

consumer = ShareConsumer({**CLIENT, "group.id": "billing", "fetch.wait.max.ms": 20})
consumer.subscribe(["orders"])
while True:
    orders = [order for order in consumer.poll(0.1) if not order.error()]
    for order in orders:
        charge(order, idempotent=REPAIRED)
    if orders:
        consumer.commit_sync()
