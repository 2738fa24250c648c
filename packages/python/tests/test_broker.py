"""The calls, without the pytest plugin."""

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from client import write_and_read

import bellwether

LONG = 60_000


def test_three_nodes_keep_a_record_when_its_leader_is_killed() -> None:
    with bellwether.start(nodes=3, topics=["orders"], verify=True) as kafka:
        assert len(kafka.address.split(",")) == 3
        assert write_and_read(kafka.address, "one") == ["one"]
        kafka.wait("in-sync", topic="orders", replicas=3, timeout_ms=LONG)
        kill = kafka.fault("kill", topic="orders")
        assert kill.node is not None
        kafka.wait("leader", topic="orders", timeout_ms=LONG)
        kafka.clear(kill)
        kafka.wait("in-sync", topic="orders", timeout_ms=LONG)
        assert write_and_read(kafka.address, "two") == ["one", "two"]
        assert kafka.verdict().events > 0


def test_faults_strike_behind_the_proxy() -> None:
    with bellwether.start(topics="orders") as real, bellwether.start(proxy=real.address) as kafka:
        kafka.fault("drop", api="Produce", when="after", times=1)
        assert write_and_read(kafka.address, "one") == ["one"]
        assert [fault.struck for fault in kafka.faults()] == [1]
        kafka.clear()
        assert kafka.faults() == []


def test_a_wait_does_not_block_other_threads() -> None:
    with bellwether.start() as kafka, ThreadPoolExecutor() as threads:
        waiting = threads.submit(kafka.wait, "topic", topic="late", timeout_ms=LONG)
        with pytest.raises(bellwether.WaitTimeout):
            kafka.wait("topic", topic="late", timeout_ms=50)
        kafka.topic("late", 2, configs={"retention.ms": 1000, "preallocate": False})
        waiting.result()


def test_errors_have_the_brokers_text() -> None:
    with bellwether.start() as kafka:
        kafka.fault("cut", from_="clients")
        with pytest.raises(bellwether.ControlError, match="topic") as refused:
            kafka.fault("count", topik="orders")  # type: ignore[call-arg]
        assert refused.value.status == 400
    kafka.stop()
    with pytest.raises(bellwether.BellwetherError, match="has stopped"):
        kafka.state()


def test_a_failed_start_says_why(tmp_path: Path) -> None:
    with pytest.raises(bellwether.StartError, match=r"num\.partitions"):
        bellwether.start(configs={"num.partitons": 2})
    with pytest.raises(bellwether.StartError, match="cannot run"):
        bellwether.start(binary=tmp_path / "missing")


def test_a_bad_verdict_fails_reset_and_stop() -> None:
    kafka = bellwether.start(binary=os.environ["STAND_IN"], verify=True)
    assert kafka.log().endswith("last line\n")
    assert kafka.verdict().not_promised[0].topic == "orders"
    assert kafka.verdict().lost == [bellwether.Loss("orders", 0, 3)]
    for call in (kafka.reset, kafka.stop):
        with pytest.raises(bellwether.VerdictError, match='"é" was lost'):
            call()
    assert not kafka.running


def test_the_command_is_installed() -> None:
    command = Path(sys.executable).with_name("bellwether")
    with bellwether.start(binary=command) as kafka:
        subprocess.run([command, "fault", "--control", kafka.control, "pause"], check=True)
        assert [fault.kind for fault in kafka.faults()] == ["pause"]
