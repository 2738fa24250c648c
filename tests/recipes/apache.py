"""Three nodes of Apache Kafka, to stand behind the proxy. The launcher in dev/kafka starts them."""

import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import install

SETTINGS = [
    "auto.leader.rebalance.enable=false",
    "group.initial.rebalance.delay.ms=0",
    "offsets.topic.num.partitions=1",
    "transaction.state.log.num.partitions=1",
    "log.cleaner.dedupe.buffer.size=2097152",
]
LAUNCHER = ["cargo", "run", "--quiet", "--package", "bellwether-kafka", "--"]
READY = "ready bootstrap="


@dataclass
class Nodes:
    """The nodes 1, 2 and 3 of a running cluster."""

    bootstrap: str
    folder: Path
    launcher: subprocess.Popen[str]

    def do(self, verb: str, *nodes: int) -> None:
        """The verb is pause, resume, kill or start."""
        assert self.launcher.stdin and self.launcher.stdout
        for node in nodes:
            print(verb, node, file=self.launcher.stdin, flush=True)
            if self.launcher.stdout.readline().strip() != "ok":
                raise OSError(f"could not {verb} node {node} of Apache Kafka")

    def log_dir(self, node: int) -> Path:
        return self.folder / f"logs-{node}"


@contextmanager
def start(folder: Path, settings: Sequence[str] = ()) -> Iterator[Nodes]:
    """Yields the nodes, once all brokers respond."""
    folder = folder.resolve() / "kafka"
    command = [*LAUNCHER, "--version", install.KAFKA_VERSION, "--nodes", "3", "--dir", str(folder)]
    command += [f"--jvm={flag}" for flag in install.JVM_FLAGS]
    command += [word for setting in [*SETTINGS, *settings] for word in ("-c", setting)]
    # Leaving the block closes the launcher's standard input, and the launcher then kills the nodes.
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=install.ROOT, stdin=pipe, stdout=pipe, text=True) as launcher:
        assert launcher.stdout
        line = launcher.stdout.readline().strip()
        if not line.startswith(READY):
            raise OSError(f"Apache Kafka did not start {line}".strip())
        yield Nodes(line.removeprefix(READY), folder, launcher)


@contextmanager
def cluster(folder: Path) -> Iterator[str]:
    """Yields the address of a broker, once all brokers respond."""
    with start(folder) as nodes:
        yield nodes.bootstrap.split(",")[0]
