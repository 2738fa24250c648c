"""kafka-python, old and new, as a client program that follows ../README.md."""

import logging
import os
import sys
import threading
import time
from argparse import Namespace
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent))

import kafka
from kafka import ConsumerRebalanceListener, KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.consumer.fetcher import ConsumerRecord
from kafka.errors import KafkaError, KafkaTimeoutError

import contract
import scripted

NEW = int(kafka.__version__.split(".")[0]) >= 3
PATIENT = {"reconnect_backoff_ms": 10, "reconnect_backoff_max_ms": 200, "retry_backoff_ms": 50}

if NEW:
    from kafka.net.sasl.oauth import AbstractTokenProvider
else:
    from kafka.oauth import AbstractTokenProvider


class Token(AbstractTokenProvider):
    def __init__(self, value: str) -> None:
        self.value = value

    def token(self) -> str:
        return self.value


def login(args: Namespace) -> dict[str, object]:
    return contract.python_login(args, Token(args.password))


def attempt(args: Namespace) -> None:
    limits = {"bootstrap_timeout_ms": 5000} if NEW else {"api_version_auto_timeout_ms": 5000}
    try:
        producer = KafkaProducer(**login(args), **limits, bootstrap_servers=args.bootstrap, max_block_ms=5000)
        producer.send(args.topic, b"attempt").get(timeout=30)
    except (KafkaError, OSError) as error:
        contract.refused(type(error).__name__, error)


def produce(args):
    idempotent = args.idempotence == "on"
    # The old library drops batches that have been queued for longer than the request timeout.
    settings = (
        {"enable_idempotence": idempotent, "delivery_timeout_ms": 90000, "request_timeout_ms": 10000}
        if NEW
        else {"retries": 1000, "request_timeout_ms": 60000}
    )
    producer = KafkaProducer(
        **PATIENT,
        **login(args),
        **settings,
        bootstrap_servers=args.bootstrap.split(","),
        acks="all",
        # Without idempotence, a retried record must not overtake another one.
        max_in_flight_requests_per_connection=5 if idempotent else 1,
        compression_type=None if args.compression == "none" else args.compression,
        linger_ms=5,
        max_block_ms=60000,
    )
    pace, room = contract.Pace(args), threading.Semaphore(contract.MAX_PENDING)
    for record in contract.records(args):
        while (ahead := pace.ahead(record.number)) > 0:
            time.sleep(ahead)
        room.acquire()
        sent = producer.send(args.topic, record.value, record.key, record.headers, partition=record.partition)
        sent.add_callback(lambda told, number=record.number: contract.acknowledged(number, told.partition, told.offset))
        sent.add_errback(lambda error, number=record.number: contract.failed(number, error))
        sent.add_both(lambda _: room.release())
    producer.flush(timeout=90)
    producer.close(timeout=30)


class Scripted:
    """A producer of the mode `producers`."""

    def __init__(self, name: str, bootstrap: str, timeout_ms: int, settings: dict[str, str]) -> None:
        self.topic = name
        words = {"true": True, "false": False, "all": "all"}
        typed = {key: words[value] if value in words else int(value) for key, value in settings.items()}
        self.producer = KafkaProducer(**PATIENT, **typed, bootstrap_servers=bootstrap.split(","), linger_ms=0,
                                      request_timeout_ms=timeout_ms)

    def send(self, number: int, partition: int) -> None:
        sent = self.producer.send(self.topic, str(number).encode(), partition=partition)
        sent.add_callback(lambda _: scripted.settled(self.topic, number, None))
        sent.add_errback(lambda error: scripted.settled(self.topic, number, error))

    def poll(self) -> None:
        """The library's own thread runs the callbacks."""

    def close(self) -> None:
        self.producer.close(timeout=1)


def producers(_: Namespace) -> None:
    scripted.serve(Scripted)


def asked(consumer, what, partitions):
    """Calls `what`, and retries with new metadata: kafka-python 3.0.12 asks a former leader until it times out."""
    while True:
        consumer.topics()
        try:
            return what(partitions)
        except KafkaTimeoutError:
            pass


def consume(args):
    told = contract.until_told()
    consumer = KafkaConsumer(
        **PATIENT,
        **login(args),
        bootstrap_servers=args.bootstrap.split(","),
        group_id=None,
        enable_auto_commit=False,
        auto_offset_reset="none",
        fetch_max_wait_ms=50,
        request_timeout_ms=10000,
    )
    partitions = [TopicPartition(args.topic, partition) for partition in range(args.partitions)]
    consumer.assign(partitions)
    beginnings = asked(consumer, consumer.beginning_offsets, partitions)
    ends = asked(consumer, consumer.end_offsets, partitions)
    for partition in partitions:
        contract.in_range(partition.partition, beginnings[partition], ends[partition])
        consumer.seek(partition, beginnings[partition])
    while not told.is_set():
        for messages in consumer.poll(timeout_ms=100, max_records=1000).values():
            for message in messages:
                contract.read(message.partition, message.offset, message.key, message.value, message.headers)
        sys.stdout.flush()
    consumer.close()


class Listener(ConsumerRebalanceListener):
    def __init__(self, group):
        self.group = group

    def on_partitions_revoked(self, revoked):
        # This or another member reads them again from the committed offset.
        self.group.due.clear()

    def on_partitions_assigned(self, assigned):
        pass


def group_consumer(args: Namespace, **settings: object) -> KafkaConsumer:
    return KafkaConsumer(
        **PATIENT,
        **settings,
        bootstrap_servers=args.bootstrap.split(","),
        group_id=args.group,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
        session_timeout_ms=args.session,
        heartbeat_interval_ms=args.session // 10,
        fetch_max_wait_ms=50,
        request_timeout_ms=10000,
    )


def member(args):
    told, group = contract.until_told(), contract.Group()
    consumer = group_consumer(args, max_poll_records=100)
    consumer.subscribe([args.topic], listener=Listener(group))
    # Wait for the topic. A leader that does not know it yet assigns nothing, and rejoins at once. If a poll ends in the
    # meantime, kafka-python 3.0.12 forgets that it has joined, sends no heartbeats, and stays without partitions.
    consumer.topics()
    more = ["", -1] if NEW else [""]
    while not told.is_set():
        polled = consumer.poll(timeout_ms=100)
        group.assigned(p.partition for p in consumer.assignment())
        for partition, messages in polled.items():
            for message in messages:
                contract.process(message.partition, message.offset, message.key, message.value, message.headers)
            group.due[partition] = messages[-1].offset + 1
        if group.due:
            due = dict(group.due)
            try:
                consumer.commit({partition: OffsetAndMetadata(offset, *more) for partition, offset in due.items()})
                for partition, offset in due.items():
                    group.committed(partition.partition, offset)
                group.due.clear()
            except KafkaError as error:
                contract.not_committed(error)
    partitions = [TopicPartition(args.topic, partition) for partition in range(args.partitions)]
    ends = asked(consumer, consumer.end_offsets, partitions)
    for partition in partitions:
        group.lag(partition.partition, consumer.committed(partition), ends[partition])
    consumer.close()


def transform(args: Namespace) -> None:
    logging.basicConfig(level=logging.WARNING)
    told = contract.until_told()
    producer = KafkaProducer(
        **PATIENT,
        bootstrap_servers=args.bootstrap.split(","),
        transactional_id=args.transactional_id,
        transaction_timeout_ms=args.timeout,
        request_timeout_ms=10000,
    )
    producer.init_transactions()
    consumer = group_consumer(args, isolation_level="read_committed")
    consumer.subscribe([args.topic])
    # Wait for the topic, as a member does.
    consumer.topics()
    transactions = 0
    while not told.is_set():
        polled = consumer.poll(timeout_ms=100)
        if not polled:
            continue
        transactions += 1
        # kafka-python 3.0.12 drops a request if it cannot connect to the coordinator, and then waits for the response.
        with contract.watchdog(args.timeout):
            if not transact(args, producer, consumer, polled, commit=transactions % contract.ABORT_EVERY != 0):
                for partition, messages in polled.items():
                    consumer.seek(partition, messages[0].offset)
    consumer.close()
    producer.close(timeout=30)


def transact(args: Namespace, producer: KafkaProducer, consumer: KafkaConsumer,
             inputs: dict[TopicPartition, list[ConsumerRecord]], commit: bool) -> bool:
    """Processes the inputs in one transaction, and returns whether it was committed."""
    membership = consumer.group_metadata()
    producer.begin_transaction()
    try:
        offsets = {}
        for partition, messages in inputs.items():
            for message in messages:
                producer.send(args.output, message.value.upper(), partition=message.offset % args.partitions)
            offsets[partition] = OffsetAndMetadata(messages[-1].offset + 1, "", -1)
        producer.flush()
        producer.send_offsets_to_transaction(offsets, membership)
        contract.opened()
        time.sleep(contract.HOLD)
        if commit:
            producer.commit_transaction()
            return True
    except KafkaError as error:
        contract.not_committed(error)
    # After a fatal error this fails too, and ends the program.
    producer.abort_transaction()
    return False


def main():
    args = contract.arguments()
    if os.environ.get("CLIENT_LOG"):
        logging.basicConfig(level=logging.DEBUG, format="%(asctime)s %(threadName)s %(name)s %(message)s")
    contract.tell("versions", f"kafka-python {kafka.__version__}")
    {mode.__name__: mode for mode in [produce, consume, member, transform, attempt, producers]}[args.mode](args)
    contract.finish()


main()
