"""confluent-kafka (librdkafka) as a client program that follows ../README.md."""

import os
import sys
import time
from argparse import Namespace
from collections.abc import Callable
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent))

import confluent_kafka
from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition

import contract
import scripted

PATIENT = {"reconnect.backoff.ms": 10, "reconnect.backoff.max.ms": 200, "retry.backoff.ms": 20}


def login(args: Namespace) -> dict[str, object]:
    settings: dict[str, object] = {**contract.librdkafka_login(args)}
    if args.mechanism == "OAUTHBEARER":
        settings["oauth_cb"] = lambda _: (args.password, time.time() + 3600)
    return settings


def common(args: Namespace) -> dict[str, object]:
    """The settings that members and the mode `write` share."""
    return contract.given({
        **(PATIENT if args.backoffs == "short" else {}),
        "bootstrap.servers": args.bootstrap,
        "client.id": args.name,
        "topic.metadata.refresh.interval.ms": args.metadata_age,
    })


def attempt(args: Namespace) -> None:
    # The library retries a refused login for ever, and tells only this callback.
    errors: list[KafkaError | None] = []
    producer = Producer({**login(args), "bootstrap.servers": args.bootstrap, "error_cb": errors.append})
    producer.produce(args.topic, b"attempt", on_delivery=lambda error, _: errors.append(error))
    while not errors:
        producer.poll(0.05)
    if errors[0] is not None:
        contract.refused(errors[0].name(), errors[0].str())


def produce(args):
    producer = Producer({
        **PATIENT,
        **login(args),
        "bootstrap.servers": args.bootstrap,
        "acks": "all",
        "enable.idempotence": args.idempotence == "on",
        # Without idempotence, a retried record must not overtake another one.
        **({} if args.idempotence == "on" else {"max.in.flight.requests.per.connection": 1}),
        "compression.type": args.compression,
        "linger.ms": 5,
        "message.timeout.ms": 60000,
        "queue.buffering.max.messages": contract.MAX_PENDING,
    })

    def delivered(number):
        def report(error, message):
            if error is not None:
                contract.failed(number, error)
            else:
                contract.acknowledged(number, message.partition(), message.offset())
        return report

    pace = contract.Pace(args)
    for record in contract.records(args):
        while (ahead := pace.ahead(record.number)) > 0:
            producer.poll(ahead)
        while True:
            try:
                producer.produce(args.topic, record.value, record.key, partition=record.partition,
                                 headers=record.headers, on_delivery=delivered(record.number))
                break
            except BufferError:
                producer.poll(0.05)
        producer.poll(0)
    if producer.flush(90) != 0:
        sys.exit("records were neither acknowledged nor refused")


def write(args: Namespace) -> None:
    producer = Producer(contract.given({
        **common(args), "enable.idempotence": True, "transactional.id": args.transactional_id}))
    if args.transactional_id:
        retry(producer.init_transactions)
    contract.ready()
    for batch in map(contract.Batch, sys.stdin):
        if batch.command == "send":
            batch.report(send(producer, args.topic, batch))
        else:
            send_in_transaction(producer, args.topic, batch)


def send(producer: Producer, topic: str, batch: contract.Batch) -> dict[int, tuple[int, int] | str]:
    """Returns each record's partition and offset, or its error. Raises a fatal error."""
    results: dict[int, tuple[int, int] | str] = {}

    def delivered(number: int, error: KafkaError | None, message: Message) -> None:
        results[number] = str(error) if error else (message.partition() or 0, message.offset() or 0)

    for number, key, value in batch.records:
        try:
            producer.produce(topic, value, key, on_delivery=partial(delivered, number))
        except KafkaException as error:
            if error.args[0].code() == KafkaError._FATAL:
                raise
            results[number] = str(error)
    try:
        producer.flush()
    except SystemError as error:
        # The binding wraps a fatal error if it still has callbacks to run.
        raise (error.__cause__ or error) from None
    return results


def send_in_transaction(producer: Producer, topic: str, batch: contract.Batch) -> None:
    producer.begin_transaction()
    results = send(producer, topic, batch)
    errors = [result for result in results.values() if isinstance(result, str)]
    if batch.command == "commit" and not errors:
        try:
            retry(producer.commit_transaction)
            batch.report(results)
            return
        except KafkaException as error:
            errors.append(str(error))
            contract.not_committed(error)
    # After a fatal error this fails too, and ends the program.
    retry(producer.abort_transaction)
    batch.aborted(errors[0] if errors else "aborted")


class Scripted:
    """A producer of the mode `producers`."""

    def __init__(self, name: str, bootstrap: str, timeout_ms: int, settings: dict[str, str]) -> None:
        self.topic = name
        timing = {**PATIENT, "retry.backoff.max.ms": 20, "linger.ms": 0, "socket.timeout.ms": timeout_ms}
        self.producer = Producer({**timing, **settings, "bootstrap.servers": bootstrap, "log_level": 0})

    def send(self, number: int, partition: int) -> None:
        self.producer.produce(self.topic, str(number).encode(), partition=partition,
                              on_delivery=lambda error, _: scripted.settled(self.topic, number, error))

    def poll(self) -> None:
        self.producer.poll(0)

    def close(self) -> None:
        self.producer.purge()
        self.producer.close()


def producers(_: Namespace) -> None:
    scripted.serve(Scripted)


def consume(args):
    told = contract.until_told()
    consumer = Consumer({
        **PATIENT,
        **login(args),
        "bootstrap.servers": args.bootstrap,
        # The library requires a group id, but this consumer neither joins nor commits.
        "group.id": "unused",
        "enable.auto.commit": False,
        "auto.offset.reset": "error",
        "fetch.wait.max.ms": 50,
    })
    if args.mechanism == "OAUTHBEARER":
        # Version 2.0.2 asks for the token only during a poll.
        consumer.poll(0)
    starts = []
    for partition in range(args.partitions):
        beginning, end = ends_of(consumer, TopicPartition(args.topic, partition))
        contract.in_range(partition, beginning, end)
        starts.append(TopicPartition(args.topic, partition, beginning))
    consumer.assign(starts)
    while not told.is_set():
        for message in consumer.consume(1000, timeout=0.1):
            error = message.error()
            if error is not None and not recovers(error):
                raise KafkaException(error)
            if error is None:
                contract.read(message.partition(), message.offset(), message.key(), message.value(), message.headers())
        sys.stdout.flush()
    consumer.close()


def member(args):
    told, group = contract.until_told(), contract.Group()
    # Old versions do not know group.protocol, and in the new protocol the broker sets the timeouts.
    settings = {"group.protocol": "consumer"} if args.protocol == "consumer" else {
        "session.timeout.ms": args.session, "heartbeat.interval.ms": args.session // 10}
    consumer = Consumer(contract.given({
        **common(args),
        **settings,
        "group.id": args.group,
        "group.instance.id": args.instance,
        "partition.assignment.strategy": "cooperative-sticky" if args.assignor == "cooperative" else None,
        # The library refuses a value below the session timeout.
        "max.poll.interval.ms": args.rebalance_timeout and max(args.rebalance_timeout, args.session),
        "isolation.level": args.isolation,
        "enable.auto.commit": False,
        "auto.offset.reset": "earliest",
        "fetch.wait.max.ms": 50,
    }))
    consumer.subscribe([args.topic], on_lost=lambda _, lost: group.lost([p.partition for p in lost]))
    while not told.is_set():
        messages = [message for message in consumer.consume(100, timeout=0.1) if is_record(message)]
        group.assigned(p.partition for p in consumer.assignment())
        for message in messages:
            contract.process(message.partition(), message.offset(), message.key(), message.value(), message.headers())
        if messages:
            try:
                for done in consumer.commit(asynchronous=False):
                    if done.error is None and done.offset >= 0:
                        group.committed(done.partition, done.offset)
            except KafkaException as error:
                contract.not_committed(error)
    partitions = [TopicPartition(args.topic, partition) for partition in range(args.partitions)]
    for found in consumer.committed(partitions, timeout=30) if partitions else []:
        group.lag(found.partition, found.offset, ends_of(consumer, found)[1])
    if partitions:
        leave(consumer)
    consumer.close()


def leave(consumer: Consumer) -> None:
    """Gives up all partitions. If an assignment has arrived since the last poll, `close` can hang: it runs two rebalance
    callbacks, and the second waits for a group that the first has already ended (librdkafka's issue 4041)."""
    consumer.unsubscribe()
    while consumer.assignment():
        consumer.poll(0.05)


def is_record(message: Message) -> bool:
    """Raises a fatal error. The consumer recovers from other errors by itself."""
    error = message.error()
    if error is None:
        return True
    if error.fatal() or error.code() == KafkaError._FATAL:
        raise KafkaException(error)
    print(f"poll: {error}", file=sys.stderr)
    return False


def transform(args: Namespace) -> None:
    told = contract.until_told()
    producer = Producer({
        **PATIENT,
        "bootstrap.servers": args.bootstrap,
        "transactional.id": args.transactional_id,
        "transaction.timeout.ms": args.timeout,
        **({"debug": "eos,broker,protocol"} if os.environ.get("CLIENT_LOG") else {}),
    })
    retry(producer.init_transactions)
    consumer = Consumer({
        **PATIENT,
        "bootstrap.servers": args.bootstrap,
        "group.id": args.group,
        "session.timeout.ms": args.session,
        "heartbeat.interval.ms": args.session // 10,
        "enable.auto.commit": False,
        "auto.offset.reset": "earliest",
        "isolation.level": "read_committed",
        "fetch.wait.max.ms": 50,
    })
    # Inputs stay here until they are committed, or until a rebalance revokes all partitions.
    pending: list[Message] = []
    consumer.subscribe([args.topic], on_revoke=lambda *_: pending.clear())
    transactions = 0
    while not told.is_set():
        while (message := consumer.poll(0 if pending else 0.1)) is not None:
            if message.error() is None:
                pending.append(message)
        if not pending:
            continue
        transactions += 1
        # If the group's coordinator has left the cluster, librdkafka 2.16.0 may never send the offsets.
        with contract.watchdog(args.timeout):
            if transact(args, producer, consumer, pending, commit=transactions % contract.ABORT_EVERY != 0):
                pending.clear()
    consumer.close()


def transact(args: Namespace, producer: Producer, consumer: Consumer, inputs: list[Message], commit: bool) -> bool:
    """Processes the inputs in one transaction, and returns whether it was committed."""
    membership = consumer.consumer_group_metadata()
    producer.begin_transaction()
    try:
        offsets = {}
        for message in inputs:
            partition, offset, value = message.partition(), message.offset(), message.value()
            assert partition is not None and offset is not None and value is not None
            producer.produce(args.output, value.upper(), partition=offset % args.partitions)
            offsets[partition] = TopicPartition(args.topic, partition, offset + 1)
        producer.flush()
        retry(lambda: producer.send_offsets_to_transaction(list(offsets.values()), membership))
        contract.opened()
        time.sleep(contract.HOLD)
        if commit:
            retry(producer.commit_transaction)
            return True
    except KafkaException as error:
        contract.not_committed(error)
    # After a fatal error this fails too, and ends the program.
    retry(producer.abort_transaction)
    return False


def retry(call: Callable[[], None]) -> None:
    """Repeats a call of the transactional API while its error is retriable."""
    while True:
        try:
            return call()
        except KafkaException as error:
            if not error.args[0].retriable():
                raise


def follow(args: Namespace) -> None:
    told = contract.until_told()
    consumer = Consumer({
        **PATIENT,
        "bootstrap.servers": args.bootstrap,
        "group.id": "unused",
        "enable.auto.commit": False,
        "enable.partition.eof": True,
        "auto.offset.reset": "error",
        "isolation.level": args.isolation,
        "fetch.wait.max.ms": 50,
    })
    consumer.assign([TopicPartition(args.topic, partition, 0) for partition in range(args.partitions)])
    while not told.is_set():
        for message in consumer.consume(1000, timeout=0.1):
            error = message.error()
            if error is None:
                contract.tell("output", message.partition(), message.offset(), contract.text(message.value()))
            elif error.code() == KafkaError._PARTITION_EOF:
                contract.tell("end", message.partition(), message.offset())
            elif not recovers(error):
                raise KafkaException(error)
        sys.stdout.flush()
    consumer.close()


def share(args: Namespace) -> None:
    """A member of a share group. Only recent versions have one."""
    told = contract.until_told()
    settings = {"bootstrap.servers": args.bootstrap, "group.id": args.group, "fetch.wait.max.ms": 50}
    consumer = confluent_kafka.ShareConsumer({**settings, "share.acknowledgement.mode": "explicit", **PATIENT})
    consumer.subscribe([args.topic])
    while not told.is_set():
        contract.tell("poll")
        sys.stdout.flush()
        messages = [message for message in consumer.poll(0.1) if not message.error()]
        if not messages:
            continue
        accepted = []
        for message in messages:
            contract.tell("delivered", message.partition(), message.offset(), contract.text(message.value()))
            if (message.offset() or 0) % 10 == 0 and message.delivery_count() == 1:
                consumer.acknowledge(message, confluent_kafka.AcknowledgeType.RELEASE)
            else:
                consumer.acknowledge(message)
                accepted.append(message)
        contract.opened()
        time.sleep(contract.HOLD)
        confirmed = {place.partition for place, error in consumer.commit_sync(5).items() if error is None}
        for message in accepted:
            if message.partition() in confirmed:
                contract.tell("accepted", message.partition(), message.offset())
    consumer.close()


def recovers(error: KafkaError) -> bool:
    """Whether an error is only informational: the consumer recovers by itself."""
    return error.retriable() or error.name() in ("_TRANSPORT", "_ALL_BROKERS_DOWN")


def ends_of(consumer, partition):
    """The start and end of a partition. The library asks only once, and the leader may just have changed."""
    deadline = time.monotonic() + 30
    while True:
        try:
            return consumer.get_watermark_offsets(partition, timeout=30)
        except KafkaException:
            if time.monotonic() > deadline:
                raise
            consumer.list_topics(partition.topic, timeout=30)
            time.sleep(0.05)


def main():
    args = contract.arguments()
    contract.tell("versions", f"confluent-kafka {confluent_kafka.__version__}, "
                              f"librdkafka {confluent_kafka.libversion()[0]}")
    modes = [produce, consume, member, transform, follow, share, attempt, producers, write]
    {mode.__name__: mode for mode in modes}[args.mode](args)
    contract.finish()


main()
