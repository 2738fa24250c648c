"""The examples in the project's README, docs/installing.md and docs/ci.md, as they are written there."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from addresses import free_address

pytest_plugins = ["pytester"]


def blocks(page: str, heading: str, language: str) -> list[str]:
    text = (Path(os.environ["README"]).parent / page).read_text()
    section = text.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return re.findall(f"```{language}\n(.*?)```", section, re.DOTALL)


def environment() -> dict[str, str]:
    """Has the installed package's command, and kcat."""
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}:/usr/sbin:/sbin"
    if root := os.environ.get("KCAT_ROOT"):
        libraries = ":".join(map(str, Path(root, "usr/lib").iterdir()))
        return {"PATH": f"{path}:{root}/usr/bin", "LD_LIBRARY_PATH": libraries}
    return {"PATH": path}


def test_the_shell_example(tmp_path: Path) -> None:
    (example,) = blocks("docs/installing.md", "A first cluster", "sh")
    # A broker that is slow to start shows on any machine whether the example waits for it.
    slow = 'bellwether() { if [ "$1" = broker ]; then sleep 0.5; fi; command bellwether "$@"; }'
    afterwards = "bellwether fault list; bellwether fault wait leader --topic orders --timeout 1m"
    script = "\n".join(["ip link set lo up", slow, example, afterwards, "bellwether fault records --topic orders"])
    # The example's fixed ports are free in a new network, and its broker ends with the shell.
    unshare = ["unshare", "--net", "--pid", "--kill-child", *(["--map-root-user"] if os.geteuid() else [])]
    shell = subprocess.run(
        [*unshare, "bash", "-ec", script], env=environment(), cwd=tmp_path, capture_output=True, text=True, timeout=300
    )
    assert shell.returncode == 0, shell.stdout + shell.stderr
    assert "kill" in shell.stdout
    assert "hello" in shell.stdout


def test_the_pytest_example(pytester: pytest.Pytester) -> None:
    (example,) = blocks("README.md", "An example", "python")
    pytester.makepyfile(example)
    pytester.runpytest("-Werror::bellwether.BellwetherWarning").assert_outcomes(passed=1)


def test_a_fixture_that_is_already_called_kafka(pytester: pytest.Pytester) -> None:
    conftest, _ = blocks("docs/ci.md", "Under an existing suite", "python")
    pytester.makeconftest(conftest)
    pytester.makepyfile("""
        from client import write_and_read

        def test_old(kafka):
            assert write_and_read(kafka, "one") == ["one"]

        def test_with_a_fault(kafka, kafka_session):
            kafka_session.fault("error", api="Produce", error="NOT_ENOUGH_REPLICAS", times=1)
            assert write_and_read(kafka, "two") == ["one", "two"]
            kafka_session.clear()
    """)
    pytester.runpytest("-Werror::bellwether.BellwetherWarning").assert_outcomes(passed=2)


def test_a_fixed_port_and_settings_for_the_session(pytester: pytest.Pytester) -> None:
    _, conftest = blocks("docs/ci.md", "Under an existing suite", "python")
    with free_address() as address:
        pytester.makeconftest(conftest.replace("127.0.0.1:9092", address))
        pytester.makepyfile(f"""
            from client import write_and_read
            from confluent_kafka import Producer

            def test_without_a_fixture():
                assert write_and_read("{address}", "one") == ["one"]

            def test_the_settings(kafka):
                assert len(kafka.records("orders")) == 1
                producer = Producer(kafka.client_config())
                producer.produce("new", b"one")
                assert producer.flush(60) == 0
                assert len(producer.list_topics("new", timeout=60).topics["new"].partitions) == 3
        """)
        pytester.runpytest("-Werror::bellwether.BellwetherWarning").assert_outcomes(passed=2)
