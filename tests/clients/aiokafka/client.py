"""aiokafka as a client program that follows ../README.md."""

import asyncio
import contextlib
import sys
import threading
from argparse import Namespace
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent))

from aiokafka.abc import AbstractTokenProvider
from aiokafka.consumer.fetcher import Fetcher
from aiokafka.errors import KafkaError
from aiokafka.protocol.commit import OffsetFetchRequest

import aiokafka
import contract
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, ConsumerRebalanceListener, ConsumerRecord, TopicPartition

# Since version 2, OffsetFetch responses have a top-level error, which aiokafka 0.14.0 ignores: if the coordinator has
# moved, a member concludes that nothing is committed, and reads from the start. Version 1 has an error per partition.
OffsetFetchRequest._CLASSES = OffsetFetchRequest._CLASSES[:1]

close_fetcher = Fetcher.close


async def close_fetcher_quietly(fetcher: Fetcher) -> None:
    """A consumer of aiokafka 0.14.0 cancels its fetches when it stops. If one of them is waiting to retry, `stop`
    raises CancelledError, on Kafka too. Just after a failover, we have seen that more often on our broker."""
    with contextlib.suppress(asyncio.CancelledError):
        await close_fetcher(fetcher)


Fetcher.close = close_fetcher_quietly


class Token(AbstractTokenProvider):
    def __init__(self, value: str) -> None:
        self.value = value

    async def token(self) -> str:
        return self.value


def login(args: Namespace) -> dict[str, object]:
    return contract.python_login(args, Token(args.password))


def common(args: Namespace) -> dict[str, object]:
    """The settings that members and the mode `write` share."""
    return contract.given({
        "bootstrap_servers": args.bootstrap,
        "client_id": args.name,
        "metadata_max_age_ms": args.metadata_age,
        "retry_backoff_ms": 50 if args.backoffs == "short" else None,
    })


async def attempt(args: Namespace) -> None:
    producer = AIOKafkaProducer(**login(args), bootstrap_servers=args.bootstrap, request_timeout_ms=10000)
    try:
        await producer.start()
        await producer.send_and_wait(args.topic, b"attempt")
    except KafkaError as error:
        contract.refused(type(error).__name__, error)
    finally:
        await producer.stop()


async def produce(args):
    producer = AIOKafkaProducer(
        **login(args),
        bootstrap_servers=args.bootstrap,
        acks="all",
        enable_idempotence=args.idempotence == "on",
        compression_type=None if args.compression == "none" else args.compression,
        linger_ms=5,
        retry_backoff_ms=50,
        request_timeout_ms=60000,
    )

    def delivered(number):
        def report(sent):
            if sent.exception() is not None:
                contract.failed(number, sent.exception())
            else:
                contract.acknowledged(number, sent.result().partition, sent.result().offset)
        return report

    async with producer:
        pace = contract.Pace(args)
        for record in contract.records(args):
            while (ahead := pace.ahead(record.number)) > 0:
                await asyncio.sleep(ahead)
            sent = await producer.send(args.topic, record.value, record.key, partition=record.partition,
                                       headers=record.headers)
            sent.add_done_callback(delivered(record.number))
        await producer.flush()


async def write(args: Namespace) -> None:
    producer = AIOKafkaProducer(**common(args), enable_idempotence=True, transactional_id=args.transactional_id)
    await producer.start()
    contract.ready()
    while line := await asyncio.to_thread(sys.stdin.readline):
        batch = contract.Batch(line)
        if batch.command == "send":
            batch.report(await send(producer, args.topic, batch))
        else:
            await send_in_transaction(producer, args.topic, batch)
    await producer.stop()


async def send(producer: AIOKafkaProducer, topic: str, batch: contract.Batch) -> dict[int, tuple[int, int] | str]:
    """Returns each record's partition and offset, or its error."""

    async def send_one(number: int, key: bytes, value: bytes) -> tuple[int, tuple[int, int] | str]:
        try:
            stored = await producer.send_and_wait(topic, value, key)
        except KafkaError as error:
            return number, repr(error)
        return number, (stored.partition, stored.offset)

    return dict(await asyncio.gather(*(send_one(*record) for record in batch.records)))


async def send_in_transaction(producer: AIOKafkaProducer, topic: str, batch: contract.Batch) -> None:
    """The library retries a commit by itself, so any error from it is fatal."""
    await producer.begin_transaction()
    results = await send(producer, topic, batch)
    errors = [result for result in results.values() if isinstance(result, str)]
    if batch.command == "commit" and not errors:
        await producer.commit_transaction()
        batch.report(results)
    else:
        await producer.abort_transaction()
        batch.aborted(errors[0] if errors else "aborted")


async def consume(args):
    told = contract.until_told()
    consumer = AIOKafkaConsumer(
        **login(args),
        bootstrap_servers=args.bootstrap,
        group_id=None,
        enable_auto_commit=False,
        auto_offset_reset="none",
        fetch_max_wait_ms=50,
        retry_backoff_ms=50,
    )
    async with consumer:
        partitions = [TopicPartition(args.topic, partition) for partition in range(args.partitions)]
        consumer.assign(partitions)
        beginnings, ends = await consumer.beginning_offsets(partitions), await consumer.end_offsets(partitions)
        for partition in partitions:
            contract.in_range(partition.partition, beginnings[partition], ends[partition])
            consumer.seek(partition, beginnings[partition])
        while not told.is_set():
            for messages in (await consumer.getmany(timeout_ms=100, max_records=1000)).values():
                for message in messages:
                    contract.read(message.partition, message.offset, message.key, message.value, message.headers)
            sys.stdout.flush()


class Listener(ConsumerRebalanceListener):
    def __init__(self, group):
        self.group = group
        # The library rejoins in the background. A commit that it retried meanwhile would succeed in the next
        # generation, after the member has fetched the older offset. So a rebalance waits for the member's commit.
        self.processing = asyncio.Lock()

    async def on_partitions_revoked(self, revoked):
        async with self.processing:
            # This or another member reads them again from the committed offset.
            self.group.due.clear()

    async def on_partitions_assigned(self, assigned):
        self.group.assigned(partition.partition for partition in assigned)


async def member(args):
    told, group = contract.until_told(), contract.Group()
    consumer = AIOKafkaConsumer(
        **common(args),
        **contract.given({"rebalance_timeout_ms": args.rebalance_timeout, "isolation_level": args.isolation}),
        group_id=args.group,
        group_instance_id=args.instance,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
        session_timeout_ms=args.session,
        heartbeat_interval_ms=args.session // 10,
        fetch_max_wait_ms=50,
    )
    listener = Listener(group)
    consumer.subscribe([args.topic], listener=listener)
    async with consumer:
        while not told.is_set():
            fetched = await consumer.getmany(timeout_ms=100, max_records=100)
            async with listener.processing:
                await process_and_commit(consumer, group, fetched)
        partitions = [TopicPartition(args.topic, partition) for partition in range(args.partitions)]
        ends = await consumer.end_offsets(partitions)
        for partition in partitions:
            group.lag(partition.partition, await consumer.committed(partition), ends[partition])


async def process_and_commit(
    consumer: AIOKafkaConsumer, group: contract.Group, fetched: dict[TopicPartition, list[ConsumerRecord]]
) -> None:
    for partition, messages in fetched.items():
        for message in messages:
            contract.process(message.partition, message.offset, message.key, message.value, message.headers)
        # The library sends heartbeats from this thread.
        await asyncio.sleep(0)
        group.due[partition] = messages[-1].offset + 1
    if not group.due:
        return
    try:
        await consumer.commit(group.due)
    except KafkaError as error:
        contract.not_committed(error)
        return
    for partition, offset in group.due.items():
        group.committed(partition.partition, offset)
    group.due.clear()


async def transform(args: Namespace) -> None:
    told = contract.until_told()
    await asyncio.gather(*(transform_partition(args, TopicPartition(args.topic, p), told) for p in args.inputs))


async def transform_partition(args: Namespace, partition: TopicPartition, told: threading.Event) -> None:
    """The library neither sends a member's generation with its offsets nor asks for stable offsets (KIP-447)."""
    producer = AIOKafkaProducer(
        bootstrap_servers=args.bootstrap,
        transactional_id=f"{args.transactional_id}-{partition.partition}",
        transaction_timeout_ms=args.timeout,
        retry_backoff_ms=50,
    )
    consumer = AIOKafkaConsumer(
        bootstrap_servers=args.bootstrap,
        group_id=args.group,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
        isolation_level="read_committed",
        fetch_max_wait_ms=50,
        retry_backoff_ms=50,
    )
    # The producer starts first: that ends the transaction of its predecessor, so the committed offset is final.
    async with producer, consumer:
        consumer.assign([partition])
        transactions = 0
        while not told.is_set():
            messages = (await consumer.getmany(timeout_ms=100)).get(partition)
            if not messages:
                continue
            transactions += 1
            await producer.begin_transaction()
            sent = [await producer.send(args.output, message.value.upper(), partition=message.offset % args.partitions)
                    for message in messages]
            await asyncio.gather(*sent)
            await producer.send_offsets_to_transaction({partition: messages[-1].offset + 1}, args.group)
            contract.opened()
            await asyncio.sleep(contract.HOLD)
            if transactions % contract.ABORT_EVERY != 0:
                await producer.commit_transaction()
            else:
                await producer.abort_transaction()
                consumer.seek(partition, messages[0].offset)


def main():
    args = contract.arguments()
    contract.tell("versions", f"aiokafka {aiokafka.__version__}")
    modes = [produce, consume, member, transform, attempt, write]
    asyncio.run({mode.__name__: mode for mode in modes}[args.mode](args))
    contract.finish()


main()
