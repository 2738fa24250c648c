"""Where the report of a failed test appears, and BELLWETHER_KEEP."""

import re
import signal
import subprocess
import sys
import time
from xml.etree import ElementTree

import pytest

from bellwether._control import exchange

pytest_plugins = ["pytester"]

PRELUDE = """
import time
import unittest
import bellwether
import pytest
from confluent_kafka import Producer

def write(broker, topic):
    producer = Producer(broker.client_config())
    producer.produce(topic, b"one")
    producer.flush()

@pytest.fixture(scope="session")
def own():
    with bellwether.start() as broker:
        yield broker
"""

WITH_FIXTURE = """
def test_earlier(FIXTURE):
    write(FIXTURE, "invoices")
    time.sleep(0.05)

def test_fails(FIXTURE):
    write(FIXTURE, "orders")
    assert False
"""

WITH_BLOCK = """
def test_fails():
    with bellwether.start() as broker:
        write(broker, "orders")
        assert False
"""

WITH_TEAR_DOWN = """
class Test(unittest.TestCase):
    def setUp(self):
        self.broker = bellwether.start()

    def tearDown(self):
        self.broker.stop()

    def test_fails(self):
        write(self.broker, "orders")
        assert False
"""

SETUPS = {fixture: WITH_FIXTURE.replace("FIXTURE", fixture) for fixture in ["kafka", "kafka_session", "own"]}
SETUPS |= {"block": WITH_BLOCK, "tear_down": WITH_TEAR_DOWN}


@pytest.mark.parametrize("setup", SETUPS)
def test_the_terminal_and_junit_xml_have_the_report_on_this_test(pytester: pytest.Pytester, setup: str) -> None:
    pytester.makepyfile(PRELUDE + SETUPS[setup])
    terminal = pytester.runpytest("--junitxml=junit.xml").stdout.str()
    failure = ElementTree.parse(pytester.path / "junit.xml").findtext(".//failure", "")
    for text in [terminal, failure]:
        _, report = text.split("Kafka report")
        assert "orders" in report
        assert "invoices" not in report


def test_a_test_that_does_not_use_kafka_gets_no_report(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(PRELUDE + SETUPS["kafka_session"] + "def test_unrelated(): assert False")
    result = pytester.runpytest("-k", "test_earlier or test_unrelated")
    result.assert_outcomes(passed=1, failed=1)
    result.stdout.no_fnmatch_line("*Kafka report*")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows cannot send Ctrl-C to one process")
@pytest.mark.parametrize("setup", ["kafka", "block"])
def test_the_variable_keeps_the_broker_until_ctrl_c(
    pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch, setup: str
) -> None:
    monkeypatch.setenv("BELLWETHER_KEEP", "1")
    # A job in the background inherits SIGINT as ignored.
    pytester.makeconftest("import signal\nsignal.signal(signal.SIGINT, signal.default_int_handler)")
    # The time limit expires during the wait, however long the test has taken.
    shorten_limit = "__import__('signal').setitimer(0, 0.5); assert False"
    tests = SETUPS[setup].replace("assert False", shorten_limit)
    pytester.makepyfile(PRELUDE + tests + "def test_later(kafka): pass")
    command = [sys.executable, "-m", "pytest", "--timeout=60", "-k", "test_fails or test_later"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as run:
        assert run.stdout
        try:
            shown = ""
            while "Ctrl-C" not in shown and (line := run.stdout.readline()):
                shown += line
            assert "Kafka report" in shown
            (control,) = re.findall(r"http://(\S+)/ until", shown)
            time.sleep(0.7)
            _, state = exchange(control, "", "GET /state", "", 60)
            assert [topic["name"] for topic in state["topics"]] == ["orders"]
        finally:
            run.send_signal(signal.SIGINT)
        assert " 1 failed" in (summary := run.stdout.readlines()[-1])
        assert "passed" not in summary
