"""The whole test with aiokafka and its default settings: `with_aiokafka.py BOOTSTRAP TIMES SYSTEM`.

Prints the microseconds of each run on a line.
"""

import asyncio
import sys
import time

# aiokafka does not declare its types.
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer  # type: ignore[import-untyped]
from aiokafka.admin import AIOKafkaAdminClient, NewTopic  # type: ignore[import-untyped]

BOOTSTRAP, TIMES, SYSTEM = sys.argv[1:]
VALUES = [str(nth).encode() for nth in range(10)]


async def create(topic: str) -> None:
    admin = AIOKafkaAdminClient(bootstrap_servers=BOOTSTRAP)
    await admin.start()
    response = await admin.create_topics([NewTopic(topic, 1, 1)])
    await admin.close()
    if any(code for _, code, *_ in response.topic_errors):
        sys.exit(f"the topic was not created: {response}")


async def write(topic: str) -> None:
    async with AIOKafkaProducer(bootstrap_servers=BOOTSTRAP) as producer:
        for value in VALUES:
            await producer.send_and_wait(topic, value)


async def read(topic: str) -> None:
    consumer = AIOKafkaConsumer(topic, bootstrap_servers=BOOTSTRAP, group_id=topic, auto_offset_reset="earliest")
    async with consumer:
        found = [(await consumer.getone()).value for _ in VALUES]
    # The mock's topics have several partitions.
    if sorted(found) != VALUES:
        sys.exit(f"expected {VALUES}, found {found}")


async def main() -> None:
    for nth in range(int(TIMES)):
        began, name = time.perf_counter_ns(), f"test-{nth}"
        # The mock has no CreateTopics, and creates a topic on its first use.
        if SYSTEM != "mock":
            await create(name)
        await write(name)
        await read(name)
        print((time.perf_counter_ns() - began) // 1000, flush=True)


asyncio.run(main())
