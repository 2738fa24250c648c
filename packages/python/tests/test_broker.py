"""The calls, without the pytest plugin."""

import asyncio
import os
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

import pytest
from addresses import OTHER_HOST, free_address
from client import write_and_read
from confluent_kafka import Producer

import bellwether

LONG = 60_000
COMMAND = Path(sys.executable).with_name("bellwether.exe" if sys.platform == "win32" else "bellwether")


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


def test_faults_apply_behind_the_proxy() -> None:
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
    assert kafka.verdict().not_guaranteed[0].topic == "orders"
    assert kafka.verdict().lost == [bellwether.Loss("orders", 0, 3)]
    for call in (kafka.reset, kafka.stop):
        with pytest.raises(bellwether.VerdictError, match='"é" was lost'):
            call()
    assert not kafka.running
    assert kafka.log().endswith("stopped cleanly\n")


@pytest.mark.parametrize(("field", "actual"), [("version=0.1.0", "version 0.1.0"), ("", "an older build")])
def test_a_binary_of_another_version_is_refused(field: str, actual: str) -> None:
    with pytest.raises(bellwether.StartError, match=f"this package needs bellwether .* is {actual};"):
        bellwether.start(binary=os.environ["STAND_IN"], args=[f"--version-field={field}"])


def test_a_start_that_hangs_is_given_up(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr("bellwether._process._START_SECONDS", 0.1)
    # Python takes the broker's first argument for the name of a script.
    monkeypatch.chdir(tmp_path)
    Path("broker").write_text("import sys; sys.stdin.read()")
    with pytest.raises(bellwether.StartError, match="did not become ready"):
        bellwether.start(binary=sys.executable)


def test_headers_are_a_mapping_or_pairs(kafka: bellwether.Broker) -> None:
    kafka.topic("orders")
    kafka.produce("orders", "one", headers={"type": "order"})
    kafka.produce("orders", "two", headers=[("via", b"\xff"), ("via", None)])
    found = [list(record.headers) for record in kafka.records("orders")]
    assert found == [[("type", b"order")], [("via", b"\xff"), ("via", None)]]


def test_a_path_may_have_spaces_and_any_letters(tmp_path: Path) -> None:
    folder = tmp_path / "new données"
    with bellwether.start(topics="orders", configs={"log.dirs": str(folder)}) as kafka:
        kafka.produce("orders", "one")
    assert list(folder.rglob("orders-0/*.log"))


@pytest.mark.parametrize("way", ["configs", "file", "args"])
def test_the_users_address_wins(way: str, tmp_path: Path) -> None:
    listeners, file = f"PLAINTEXT://{OTHER_HOST}:0", tmp_path / "server.properties"
    file.write_text(f"listeners={listeners}")
    args = {"file": ["--config", str(file)], "args": ["--listen", f"{OTHER_HOST}:0"]}.get(way, [])
    with bellwether.start(nodes=2, configs={"listeners": listeners} if way == "configs" else {}, args=args) as kafka:
        assert [address.rpartition(":")[0] for address in kafka.address.split(",")] == [OTHER_HOST] * 2


def test_an_advertised_port_is_opened() -> None:
    with (
        free_address() as address,
        bellwether.start(configs={"advertised.listeners": f"PLAINTEXT://{address}"}) as kafka,
    ):
        assert kafka.address == address
        assert write_and_read(address, "one") == ["one"]


def test_arguments_may_repeat_the_packages_own() -> None:
    args = [f"--control={OTHER_HOST}:0", "--test-timeouts", "--verify", "--until-stdin-closes"]
    with bellwether.start(nodes=2, verify=True, configs={"node.id": 7}, args=args) as kafka:
        assert kafka.control.startswith(f"{OTHER_HOST}:")
        assert [broker["id"] for broker in kafka.state()["brokers"]] == [7, 8]
        with bellwether.start(proxy=kafka.address, args=[f"--listen={OTHER_HOST}:0"]) as proxy:
            assert proxy.address.startswith(f"{OTHER_HOST}:")
    with pytest.raises(bellwether.StartError, match="--format json"):
        bellwether.start(args=["--format=json"])


def test_what_checks_nothing_warns_once_at_the_callers_line() -> None:
    listeners = {"listeners": f"PLAINTEXT://{OTHER_HOST}:0"}

    def mistakes() -> None:
        with bellwether.start(topics="orders", verify=True, configs=listeners, args=["--listen=127.0.0.1:0"]) as kafka:
            kafka.wait("consumed", group="nobody", topic="orders")
            kafka.clear(kafka.fault("drop", topic="cleared"))
            kafka.fault("drop", topic="judged")
            kafka.verdict()
            kafka.fault("drop", topic="reset")
            kafka.reset()
            kafka.fault("drop", topic="stopped")

    with pytest.warns(bellwether.BellwetherWarning) as seen:
        mistakes()
    words = ["--listen overrides", "'nobody'", "'cleared'", "'judged'", "'reset'", "'stopped'"]
    assert len(seen) == len(words), [str(warning.message) for warning in seen]
    for word, warning in zip(words, seen):
        assert word in str(warning.message)
        assert warning.filename == __file__


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no fork")
def test_a_forked_child_uses_the_broker_and_leaves_it_running() -> None:
    # In a new process, because a fork of this one would inherit the clients' threads.
    program = """if True:
        import os, sys, bellwether
        with bellwether.start(verify=True) as kafka:
            if (child := os.fork()) == 0:
                kafka.topic("forked")
                sys.exit(not kafka.running)
            assert os.waitpid(child, 0)[1] == 0
            assert kafka.state()["topics"][0]["name"] == "forked"

            stopped, tell = os.pipe()
            if (child := os.fork()) == 0:
                os.close(tell)
                os.read(stopped, 1)
                sys.exit(kafka.running)
        os.close(tell)
        assert os.waitpid(child, 0)[1] == 0
    """
    subprocess.run([sys.executable, "-c", program], check=True)


def test_the_command_is_installed() -> None:
    with bellwether.start(binary=COMMAND) as kafka:
        subprocess.run([COMMAND, "fault", "--control", kafka.control, "pause"], check=True)
        assert [fault.kind for fault in kafka.faults()] == ["pause"]
    refused = subprocess.run([COMMAND, 'no "such" command'], capture_output=True)
    assert refused.returncode == 2
    assert b'no "such" command' in refused.stderr


def test_killing_the_command_ends_its_broker() -> None:
    with subprocess.Popen([COMMAND, "broker", "--listen=127.0.0.1:0"], stdout=subprocess.PIPE, text=True) as command:
        assert command.stdout
        port = int(command.stdout.readline().split()[1].rpartition(":")[2])
        with socket.create_connection(("127.0.0.1", port), timeout=LONG / 1000) as connection:
            command.kill()
            with suppress(ConnectionError):
                assert connection.recv(1) == b""


def test_records_are_written_and_read_without_a_client() -> None:
    async def read_while_writing(kafka: bellwether.Broker) -> list[bellwether.Record]:
        waits = asyncio.gather(
            kafka.records_async("orders", 3, timeout_ms=LONG), kafka.wait_async("topic", topic="late")
        )
        await asyncio.sleep(0.05)
        kafka.topic("late")
        kafka.produce("orders", "é", b"\xff\0", None, key="k", partition=1)
        return (await waits)[0]

    with bellwether.start(topics="orders:2") as kafka:
        records = asyncio.run(read_while_writing(kafka))
        assert [record.value for record in records] == ["é".encode(), b"\xff\0", None]
        assert (records[2].partition, records[2].offset, records[2].key) == (1, 2, b"k")


def test_a_retry_that_appends_twice_is_reported() -> None:
    with bellwether.start(topics="orders", verify=True) as kafka:
        kafka.fault("drop", api="Produce", when="after", times=1)
        producer = Producer({"bootstrap.servers": kafka.address, "client.id": "shop"})
        producer.produce("orders", b"one", key=b"k")
        producer.flush()
        (found,) = kafka.application()
        assert (found.kind, found.client_id, found.offset, found.key) == ("appended-twice", "shop", 1, "k")
        assert kafka.verdict().application == [found]
        assert [request["api"] for request in kafka.requests() if request["fault"]] == ["Produce"]
