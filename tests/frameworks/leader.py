"""Kills the leader of `invoices` on Apache Kafka, after it has taken a record that no follower has."""

import json
import os
import re
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager

from apache import Nodes
from languages import HERE, output

LEADER, FOLLOWERS = 3, (1, 2)
TIMEOUT_SECONDS = 300


def wait(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise OSError(f"waited {TIMEOUT_SECONDS} s for {what} on Apache Kafka")
        time.sleep(0.1)


@contextmanager
def proxy(bootstrap: str) -> Iterator[dict[str, str]]:
    """Yields the variables for its clients."""
    command = ["bellwether", "proxy", "--bootstrap", bootstrap, "--embedded"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        line = next((line for line in process.stdout if line.startswith("ready")), "")
        ready = dict(re.findall(r"(\w+)=(\S+)", line))
        if not ready:
            raise OSError("the proxy did not start")
        yield {**os.environ, "BELLWETHER_BOOTSTRAP": ready["bootstrap"], "BELLWETHER_CONTROL": ready["control"]}


def invoices_after_kill(nodes: Nodes, app: list[str]) -> list[str]:
    """Writes an order before the kill and one after it. Returns the orders with an invoice, once both are committed."""
    with ExitStack() as stack:
        env = stack.enter_context(proxy(nodes.bootstrap))
        env["BELLWETHER_DIR"] = stack.enter_context(tempfile.TemporaryDirectory())

        def fault(words: str, *values: str) -> str:
            timeout = ["--timeout", f"{TIMEOUT_SECONDS}s"] if words.startswith("wait") else []
            command = ["bellwether", "fault", *words.split(), *values, *timeout]
            return subprocess.check_output(command, env=env, text=True)

        def invoices() -> list[str]:
            return sorted(set(re.findall(r"order-\d", fault("records --topic invoices --all"))))

        subprocess.run([HERE / "reset.sh"], env=env, check=True, stdout=subprocess.DEVNULL)
        # Only the invoice is to be lost. A lost commit could make the pipeline write it again.
        for topic, leader in ("orders", FOLLOWERS[0]), ("invoices", LEADER):
            fault(f"topic {topic}")
            fault(f"elect --topic {topic} --leader {leader}")
        fault(f"move-coordinator --group billing --to {FOLLOWERS[0]}")
        # A paused follower would still get the record in the response to its last fetch, which waits for 500 ms.
        fault("delay --api Produce --topic invoices --times 1 --ms 2s")
        process = stack.enter_context(subprocess.Popen(app, cwd=HERE, env=env, stdout=subprocess.DEVNULL))
        stack.callback(process.kill)
        fault("produce --topic orders", json.dumps({"order": "order-1"}))
        fault("wait struck")
        nodes.do("pause", *FOLLOWERS)
        try:
            segment = nodes.log_dir(LEADER) / "invoices-0" / f"{0:020}.log"
            wait("the leader to take the invoice", lambda: segment.stat().st_size)
            # The leader's response follows its write.
            time.sleep(0.5)
            nodes.do("kill", LEADER)
        finally:
            nodes.do("resume", *FOLLOWERS)
        nodes.do("start", LEADER)
        describe = ["bellwether", "tool", "topics", "--describe", "--topic", "invoices", "--bootstrap-server"]
        describe.append(nodes.bootstrap.split(",")[FOLLOWERS[0] - 1])
        wait("a new leader", lambda: re.search(rf"Leader: (?!{LEADER})\d", output(*describe)))
        fault("wait in-sync --topic invoices")
        fault("produce --topic orders", json.dumps({"order": "order-2"}))
        wait("the second invoice", lambda: "order-2" in invoices())
        fault("wait consumed --group billing --topic orders")
        return invoices()
