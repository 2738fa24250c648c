"""The mode `producers` of the Python client programs: producers that follow commands on standard input (README.md)."""

import json
import os
import queue
import sys
import threading
from collections.abc import Callable
from typing import Protocol


class Producer(Protocol):
    def send(self, number: int, partition: int) -> None: ...

    def poll(self) -> None:
        """Runs the callbacks of the records that are settled."""

    def close(self) -> None: ...


# Takes a name, the bootstrap servers, the request timeout in ms and the settings.
Open = Callable[[str, str, int, dict[str, str]], Producer]


def tell(*what: object) -> None:
    # A single short write to a pipe is atomic, so the lines of two threads never mix.
    os.write(1, (json.dumps(what) + "\n").encode())


def settled(name: str, number: int, error: object) -> None:
    tell("settled", name, number, None if error is None else repr(error)[:300])


def serve(open_producer: Open) -> None:
    """Gives each producer a thread, because opening one and sending with it can block."""
    sys.stdout.flush()
    queues: dict[str, queue.SimpleQueue[list[str]]] = {}
    for line in sys.stdin:
        command, name, *words = line.split()
        if command == "open":
            queues[name] = queue.SimpleQueue()
            threading.Thread(target=follow, args=(open_producer, name, words, queues[name]), daemon=True).start()
        elif command == "send":
            queues[name].put(words)
        else:
            queues.pop(name).put([])


def follow(open_producer: Open, name: str, words: list[str], sends: queue.SimpleQueue[list[str]]) -> None:
    """Runs one producer, until it gets an empty list of records."""
    bootstrap, timeout_ms, *settings = words
    try:
        producer = open_producer(name, bootstrap, int(timeout_ms), dict(pair.split("=") for pair in settings))
    except Exception as error:  # noqa: BLE001 - each library has its own types, and the harness judges the refusal
        tell("rejected", name, repr(error))
        return
    tell("opened", name)
    while True:
        producer.poll()
        try:
            records = sends.get(timeout=0.02)
        except queue.Empty:
            continue
        if not records:
            break
        for record in records:
            number, partition = map(int, record.split(":"))
            try:
                producer.send(number, partition)
            except Exception as error:  # noqa: BLE001 - as above
                settled(name, number, error)
        tell("queued", name)
    producer.close()
