"""Three nodes of Apache Kafka, to stand behind the proxy. The launcher in dev/kafka starts them."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import install

SETTINGS = [
    "auto.leader.rebalance.enable=false",
    "group.initial.rebalance.delay.ms=0",
    "offsets.topic.num.partitions=1",
    "transaction.state.log.num.partitions=1",
    "log.cleaner.dedupe.buffer.size=2097152",
]
READY = "ready bootstrap="


@contextmanager
def cluster(folder: Path) -> Iterator[str]:
    """Yields the address of a broker, once all brokers respond."""
    command = ["cargo", "run", "--quiet", "--package", "bellwether-kafka", "--"]
    command += ["--version", install.KAFKA_VERSION, "--nodes", "3", "--dir", str(folder.resolve() / "kafka")]
    command += [f"--jvm={flag}" for flag in install.JVM_FLAGS]
    command += [word for setting in SETTINGS for word in ("-c", setting)]
    # Leaving the block closes the launcher's standard input, and the launcher then kills the nodes.
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=install.ROOT, stdin=pipe, stdout=pipe, text=True) as launcher:
        assert launcher.stdout
        line = launcher.stdout.readline().strip()
        if not line.startswith(READY):
            raise OSError(f"Apache Kafka did not start {line}".strip())
        yield line.removeprefix(READY).split(",")[0]
