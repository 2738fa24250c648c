"""Shared code of the Python client programs: arguments, records and output (see README.md)."""

import argparse
import json
import os
import ssl
import sys
import threading
import time
import zlib
from collections.abc import Iterator
from contextlib import contextmanager

# Seconds for which a processor keeps each transaction open.
HOLD = 0.05
# A processor aborts every n-th transaction.
ABORT_EVERY = 10
# The mode `produce` has at most this many records without a result. With a longer queue, a record can time out on a
# slow machine before the library has sent it.
MAX_PENDING = 5000


def tell(*what):
    sys.stdout.write(json.dumps(what) + "\n")


def arguments():
    parser = argparse.ArgumentParser()
    modes = ["produce", "consume", "member", "transform", "follow", "share", "attempt", "producers", "write"]
    parser.add_argument("--mode", choices=modes, required=True)
    parser.add_argument("--bootstrap")
    parser.add_argument("--topic")
    parser.add_argument("--partitions", type=int)
    parser.add_argument("--records", type=int, default=0)
    parser.add_argument("--values", help="file with the concatenated values")
    parser.add_argument("--size", type=int, default=1024)
    parser.add_argument("--compression", default="none")
    parser.add_argument("--idempotence", choices=["on", "off"], default="off")
    parser.add_argument("--gate", type=int, default=0)
    parser.add_argument("--second-gate", type=int, default=0)
    parser.add_argument("--seconds", type=float, default=0)
    parser.add_argument("--before", type=float, default=0)
    parser.add_argument("--group")
    parser.add_argument("--protocol", choices=["classic", "consumer"], default="classic")
    parser.add_argument("--session", type=int, default=3000)
    parser.add_argument("--output")
    parser.add_argument("--transactional-id")
    parser.add_argument("--timeout", type=int, default=5000)
    parser.add_argument("--inputs", type=lambda listed: [int(partition) for partition in listed.split(",")])
    parser.add_argument("--isolation", choices=["read_committed", "read_uncommitted"])
    parser.add_argument("--name")
    parser.add_argument("--instance")
    parser.add_argument("--assignor", choices=["eager", "cooperative"])
    parser.add_argument("--rebalance-timeout", type=int)
    parser.add_argument("--metadata-age", type=int)
    parser.add_argument("--backoffs", choices=["short", "default"], default="short")
    for name in ("--ca", "--certificate", "--mechanism", "--user", "--password"):
        parser.add_argument(name)
    return parser.parse_args()


def protocol(args: argparse.Namespace) -> str:
    return "SASL_SSL" if args.mechanism else "SSL"


def librdkafka_login(args: argparse.Namespace) -> dict[str, str]:
    """librdkafka's settings for TLS and SASL, except for a token."""
    if not args.ca:
        return {}
    settings = {"security.protocol": protocol(args), "ssl.ca.location": args.ca}
    if args.certificate:
        settings |= {"ssl.certificate.location": args.certificate, "ssl.key.location": args.certificate}
    if args.mechanism:
        settings |= {"sasl.mechanism": args.mechanism}
    if args.mechanism not in (None, "OAUTHBEARER"):
        settings |= {"sasl.username": args.user, "sasl.password": args.password}
    return settings


def python_login(args: argparse.Namespace, token_provider: object) -> dict[str, object]:
    """The settings for TLS and SASL that kafka-python and aiokafka share."""
    if not args.ca:
        return {}
    context = ssl.create_default_context(cafile=args.ca)
    if args.certificate:
        context.load_cert_chain(args.certificate)
    settings = {"security_protocol": protocol(args), "ssl_context": context}
    if args.mechanism:
        settings |= {"sasl_mechanism": args.mechanism, "sasl_plain_username": args.user,
                     "sasl_plain_password": args.password, "sasl_oauth_token_provider": token_provider}
    return settings


def refused(kind: str, message: object) -> None:
    """Prints the error of an attempt."""
    tell("refused", kind, str(message))


class Record:
    def __init__(self, args, number, value):
        self.number = number
        self.partition = number % args.partitions
        self.key = f"key-{number}".encode()
        self.value = value
        self.headers = [("number", str(number).encode()), ("twice", b"first"), ("twice", b"second")]


def records(args):
    with open(args.values, "rb") as values:
        for number in range(args.records):
            yield Record(args, number, values.read(args.size))


def given(settings: dict[str, object]) -> dict[str, object]:
    """The settings that have a value. The others keep the library's defaults."""
    return {name: value for name, value in settings.items() if value is not None}


class Batch:
    """A command of the mode `write`."""

    def __init__(self, line: str) -> None:
        self.command, size, *numbers = line.split()
        # Each record's number, key and value.
        self.records = [(int(n), f"key-{n}".encode(), n.zfill(int(size)).encode()) for n in numbers]

    def report(self, results: dict[int, tuple[int, int] | str]) -> None:
        """Prints each record's partition and offset, or why it has failed."""
        for number, result in results.items():
            if isinstance(result, str):
                failed(number, result)
            else:
                tell("acknowledged", number, *result)
        sys.stdout.flush()

    def aborted(self, reason: str) -> None:
        self.report({number: reason for number, _, _ in self.records})


def ready() -> None:
    tell("ready")
    sys.stdout.flush()


class Pace:
    """Waits at each gate for a line on standard input, and spreads the records after the first over --seconds.

    With `even`, the earlier records are spread evenly too. With --before, they are spread over that time in clumps, as
    long as the first gate is closed.
    """

    CLUMP = 60

    def __init__(self, args, even=False):
        self.gate = args.gate
        self.second_gate = args.second_gate
        self.started = time.monotonic()
        self.began = self.started if even else None
        self.step = args.seconds / max(1, args.records - args.gate)
        self.before = args.before / max(1, args.gate)
        self.opened = None
        self.open = threading.Event()
        self.second_open = threading.Event()
        if self.gate > 0:
            threading.Thread(target=self.open_gates, daemon=True).start()

    def open_gates(self) -> None:
        for gate in (self.open, self.second_open):
            while os.read(0, 1) not in (b"\n", b""):
                pass
            gate.set()

    def ahead(self, number):
        """The number of seconds to wait before asking again; 0 if it is time for this record."""
        if self.before and number < self.gate:
            ahead = self.started + self.before * number - time.monotonic()
            return min(ahead, 0.05) if ahead > 0 and number % self.CLUMP == 0 and not self.open.is_set() else 0
        if self.gate == 0 or number < self.gate:
            ahead = self.began + self.step * number - time.monotonic() if self.began and self.gate else 0
            return ahead if ahead > 0.005 else 0
        if self.opened is None:
            if not self.open.is_set():
                sys.stdout.flush()
                return 0.01
            self.opened = time.monotonic()
        if number == self.second_gate and not self.second_open.is_set():
            sys.stdout.flush()
            return 0.01
        ahead = self.opened + self.step * (number - self.gate) - time.monotonic()
        return ahead if ahead > 0.005 else 0


def acknowledged(number, partition, offset):
    tell("acknowledged", number, partition, offset)
    # The harness follows the progress.
    if number % 50 == 0:
        sys.stdout.flush()


def failed(number, error):
    tell("failed", number, str(error) or type(error).__name__)


def in_range(partition, beginning, end):
    tell("range", partition, beginning, end)
    sys.stdout.flush()


def read(partition, offset, key, value, headers):
    headers = [[name, text(data)] for name, data in headers or []]
    tell("read", partition, offset, text(key), zlib.crc32(value or b""), len(value or b""), headers)


def text(data):
    return None if data is None else data.decode(errors="replace")


def process(partition, offset, key, value, headers):
    """A member's work on a record: it takes a while, and is done once the line is printed."""
    read(partition, offset, key, value, headers)
    sys.stdout.flush()
    time.sleep(0.002)


class Group:
    """A member's output about its group, and the offsets that it has to commit."""

    def __init__(self):
        self.assignment = None
        self.due = {}

    def assigned(self, partitions):
        """Prints the partitions if they have changed."""
        partitions = sorted(partitions)
        if partitions != self.assignment:
            tell("assigned", partitions)
            sys.stdout.flush()
            self.assignment = partitions

    def lost(self, partitions: list[int]) -> None:
        """Prints the partitions that the member has lost without a rebalance."""
        tell("lost", partitions)
        sys.stdout.flush()

    def committed(self, partition, offset):
        """Prints an acknowledged commit."""
        tell("committed", partition, offset)
        sys.stdout.flush()

    def lag(self, partition, committed, end):
        """Prints the committed offset and the end of a partition, as reported to the client."""
        tell("lag", partition, committed, end)


def not_committed(error):
    """A rebalance, or the coordinator has moved: the records are read again, or committed with the next ones."""
    sys.stderr.write(f"commit: {error}\n")


def opened() -> None:
    """Prints that a transaction has written its output and is still open."""
    tell("open")
    sys.stdout.flush()


@contextmanager
def watchdog(timeout_ms: int) -> Iterator[None]:
    """Ends the program if a transaction outlasts its timeout, for libraries whose calls can block for ever."""

    def give_up() -> None:
        print("the client is still blocked after the transaction timeout", file=sys.stderr, flush=True)
        os._exit(1)

    timer = threading.Timer(timeout_ms / 1000, give_up)
    timer.start()
    try:
        yield
    finally:
        timer.cancel()


def until_told():
    """An event that is set when standard input ends: the harness has seen everything that it was waiting for."""
    told = threading.Event()

    def wait():
        # Not with sys.stdin: if the program exits early, Python crashes on its lock, and the reason is lost.
        while os.read(0, 4096):
            pass
        told.set()

    threading.Thread(target=wait, daemon=True).start()
    return told


def finish():
    tell("done")
    sys.stdout.flush()
