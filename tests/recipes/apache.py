"""Three nodes of Apache Kafka, to stand behind the proxy."""

import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import install

NODES = (1, 2, 3)
CLUSTER_ID = "YmVsbHdldGhlci1rYWZrYQ"
START_SECONDS = 300
COMMON = """\
process.roles=broker,controller
controller.listener.names=CONTROLLER
auto.leader.rebalance.enable=false
group.initial.rebalance.delay.ms=0
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
log.cleaner.dedupe.buffer.size=2097152
"""
# An ApiVersions request of version 0, with its length.
API_VERSIONS = bytes.fromhex("0000000a 0012 0000 00000001 ffff")


@contextmanager
def cluster(folder: Path) -> Iterator[str]:
    """Yields the address of a broker, once all of them answer."""
    java = install.kafka()
    with ExitStack() as stack:
        ports = {node: (stack.enter_context(reserved_port()), stack.enter_context(reserved_port())) for node in NODES}
        voters = ",".join(f"{node}@127.0.0.1:{controller}" for node, (_, controller) in ports.items())
        started = []
        for node, (broker, controller) in ports.items():
            properties = folder / f"kafka-{node}.properties"
            properties.write_text(
                f"{COMMON}node.id={node}\nlog.dirs={folder}/kafka-{node}\ncontroller.quorum.voters={voters}\n"
                f"listeners=PLAINTEXT://127.0.0.1:{broker},CONTROLLER://127.0.0.1:{controller}\n"
            )
            install.run(*java, "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", properties)
            child = stack.enter_context(subprocess.Popen([*java, "kafka.Kafka", str(properties)], stdout=2))
            stack.callback(child.kill)
            started.append((child, broker))
        deadline = time.monotonic() + START_SECONDS
        for child, port in started:
            while not answers(port):
                if child.poll() is not None or time.monotonic() > deadline:
                    raise OSError("Apache Kafka did not start")
                time.sleep(0.2)
        yield f"127.0.0.1:{ports[1][0]}"


@contextmanager
def reserved_port() -> Iterator[int]:
    """A port that Kafka can listen on, and that Linux gives to no other program meanwhile."""
    with socket.socket() as holder:
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        yield holder.getsockname()[1]


def answers(port: int) -> bool:
    try:
        with socket.create_connection(("127.0.0.1", port), timeout=5) as connection:
            connection.sendall(API_VERSIONS)
            return bool(connection.recv(1))
    except OSError:
        return False
