"""One producer or consumer of confluent-kafka that takes commands on standard input: see ../README.md."""

import sys
from typing import Any

from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    KafkaException,
    Message,
    Producer,
    ShareConsumer,
    ThrottleEvent,
    TopicPartition,
)


class Writer:
    """The commands of a producer."""

    def __init__(self, topic: str, settings: dict[str, Any]) -> None:
        self.topic = topic
        self.throttle_ms = 0
        self.producer = Producer({**settings, "throttle_cb": self._on_throttle})
        if "transactional.id" in settings:
            self.producer.init_transactions()

    def _on_throttle(self, event: ThrottleEvent) -> None:
        self.throttle_ms = max(self.throttle_ms, round(event.throttle_time * 1000))

    def send(self, *values: str) -> str:
        outcomes: list[str] = []

        def delivered(error: KafkaError | None, message: Message) -> None:
            outcomes.append(error.name() if error else str(message.offset()))

        for value in values:
            self.producer.produce(self.topic, value.encode(), partition=0, on_delivery=delivered)
        self.producer.flush()
        return " ".join(outcomes)

    def leader(self) -> str:
        return str(self.producer.list_topics(self.topic).topics[self.topic].partitions[0].leader)

    def throttled(self) -> str:
        self.producer.poll(0)
        return str(self.throttle_ms)

    def begin(self) -> None:
        self.producer.begin_transaction()

    def commit(self) -> None:
        self.producer.commit_transaction()


class Reader:
    """The commands of a consumer."""

    def __init__(self, topic: str, settings: dict[str, Any]) -> None:
        self.position = TopicPartition(topic, 0, OFFSET_BEGINNING)
        if settings["auto.offset.reset"] == "none":
            settings["auto.offset.reset"] = "error"
        # The library wants a group id even from a consumer that joins no group.
        self.consumer = Consumer({"group.id": "unused", "enable.auto.commit": False, **settings})
        self.is_member = "group.id" in settings
        if self.is_member:
            self.consumer.subscribe([topic])
        else:
            self.consumer.assign([self.position])

    def read(self, last: str) -> str:
        values: list[str] = []
        while last not in values:
            message = self.consumer.poll(1)
            if message is None:
                continue
            if message.error():
                raise KafkaException(message.error())
            values.append((message.value() or b"").decode())
            self.position.offset = (message.offset() or 0) + 1
        return " ".join(values)

    def commit(self) -> None:
        self.consumer.commit(offsets=[self.position], asynchronous=False)

    def close(self) -> None:
        # While librdkafka looks for its coordinator, close() sends no LeaveGroup, and the next member waits until this
        # one's session has expired. committed() returns only when the coordinator is known.
        if self.is_member:
            self.consumer.committed([self.position])
        self.consumer.close()


class Worker:
    """The commands of a member of a share group."""

    def __init__(self, topic: str, settings: dict[str, Any]) -> None:
        self.consumer = ShareConsumer(settings)
        self.consumer.subscribe([topic])

    def read(self, last: str) -> str:
        values: list[str] = []
        while last not in values:
            values += [(message.value() or b"").decode() for message in self.consumer.poll(1) if not message.error()]
        return " ".join(values)

    def commit(self) -> None:
        for error in self.consumer.commit_sync().values():
            if error:
                raise error if isinstance(error, KafkaException) else KafkaException(error)

    def close(self) -> None:
        self.consumer.close()


def main() -> None:
    role, topic, *pairs = sys.argv[1:]
    settings = dict(pair.split("=", 1) for pair in pairs)
    client = {"producer": Writer, "consumer": Reader, "worker": Worker}[role](topic, settings)
    for line in sys.stdin:
        command, *words = line.split()
        try:
            reply = getattr(client, command)(*words) or "ok"
        except KafkaException as error:
            print(error, file=sys.stderr)
            reply = error.args[0].name()
        print(reply, flush=True)


if __name__ == "__main__":
    main()
