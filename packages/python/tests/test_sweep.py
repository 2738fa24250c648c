"""Sweeps, and what a failed test shows."""

import re

import pytest

pytest_plugins = ["pytester"]

TESTS = """
import uuid
import pytest
from confluent_kafka import Producer

pytestmark = pytest.mark.kafka(topics=["orders"])
setups = []
# Each run writes another stamp.
STAMPS = {"expect": {"stamps": "exactly-once"}, "ignore": ["stamp"]}

@pytest.fixture(scope="module", autouse=True)
def wider():
    setups.append(1)

def write(kafka):
    quick = {"retry.backoff.ms": 1, "reconnect.backoff.ms": 1, "topic.metadata.refresh.fast.interval.ms": 1}
    producer = Producer({"bootstrap.servers": kafka.address, "client.id": "shop", "linger.ms": 0, **quick})
    producer.produce("orders", b"one")
    producer.flush()
    return len(kafka.records("orders"))

@pytest.mark.kafka(sweep=True)
def test_strict(kafka):
    assert write(kafka) <= 1

@pytest.mark.kafka(topics=["orders", "stamps"], sweep={"spare": ["nobody"], **STAMPS})
def test_lenient(kafka):
    kafka.produce("stamps", '{"stamp": "%s"}' % uuid.uuid4())
    assert write(kafka) <= 2
    assert setups == [1]

def test_idle(kafka):
    pass

def test_own_fault(kafka):
    kafka.fault("drop", api="Produce", when="after", times=1)
    assert write(kafka) == 1
"""


def test_a_sweep_reports_its_test_once(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    pytester.makepyfile(TESTS)
    result = pytester.runpytest("-k", "test_strict or test_lenient")
    result.assert_outcomes(failed=1, passed=1)
    result.stdout.fnmatch_lines(["FAILED when the 1st Produce to orders (client shop) took effect*", "*assert 2 <= 1*"])
    (schedule,) = set(re.findall(r"BELLWETHER_SCHEDULE=(\S+)", result.stdout.str()))
    monkeypatch.setenv("BELLWETHER_SCHEDULE", schedule)
    pytester.runpytest("-k", "test_strict").stdout.fnmatch_lines(["1 schedule in 1 run,*1 failed*"])


def test_the_option_passes_over_a_test_without_clients(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(TESTS)
    result = pytester.runpytest("--kafka-sweep", "-k", "test_idle")
    result.assert_outcomes(passed=1)
    result.stdout.fnmatch_lines(["*not swept: the test never talks to the broker*"])


def test_a_failed_test_shows_the_time_line(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(TESTS)
    lines = ["*Kafka time line*", "*fault 1: drop*", "*shop: Produce orders-0@0: it took effect, but got no response*"]
    pytester.runpytest("-k", "test_own_fault").stdout.fnmatch_lines(lines)
