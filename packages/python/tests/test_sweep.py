"""Sweeps, and what a failed test shows."""

import re
import sys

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

UNSWEPT = """
def test_session(kafka_session):
    pass

def test_late(request):
    request.getfixturevalue("kafka")

@pytest.mark.kafka(sweep={})
def test_marked():
    pass

def test_unrelated():
    pass

@pytest.mark.kafka(sweep=False)
def test_excused(kafka_session):
    pass

class TestOwn:
    @pytest.fixture
    def kafka(self):
        pass

    def test_shadowed(self, kafka):
        pass

@pytest.fixture
def flaky():
    setups.append(1)
    assert len(setups) > 2, "not ready"

def test_flaky(flaky, kafka):
    pass

@pytest.mark.kafka(sweep={"inputs": ["orders"]})
def test_only_input(kafka):
    write(kafka)

def test_skips(kafka):
    if write(kafka) != 1:
        pytest.skip()
"""


@pytest.mark.parametrize(
    ("tests", "why"),
    [
        ("test_session", "it uses kafka_session"),
        ("test_late", "kafka as an argument"),
        ("test_marked", "kafka as an argument"),
        ("test_unrelated", "kafka as an argument"),
        ("test_shadowed or test_unrelated or test_excused", "is not Bellwether's"),
    ],
)
def test_a_test_that_is_not_swept_gets_a_warning(pytester: pytest.Pytester, tests: str, why: str) -> None:
    pytester.makepyfile(TESTS + UNSWEPT)
    result = pytester.runpytest("--kafka-sweep", "-k", tests)
    assert result.ret == 0
    (warning,) = re.findall("BellwetherWarning: this test was not swept: .*", result.stdout.str())
    assert why in warning


def test_a_run_that_checks_nothing_is_no_pass(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    pytester.makepyfile(TESTS + UNSWEPT)
    monkeypatch.setenv("BELLWETHER_SCHEDULE", "shop:Produce:orders:1:refused")
    result = pytester.runpytest("--kafka-sweep", "-k", "test_flaky or test_skips")
    result.assert_outcomes(failed=2)
    result.stdout.fnmatch_lines(["the sweep did not finish: *not ready", "*the test was skipped"])


def test_a_sweep_that_only_writes_input_fails(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(TESTS + UNSWEPT)
    pytester.runpytest("-k", "test_only_input").assert_outcomes(failed=1)


def test_a_sweep_reports_its_test_once(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    pytester.makepyfile(TESTS)
    result = pytester.runpytest("-k", "test_strict or test_lenient")
    result.assert_outcomes(failed=1, passed=1)
    result.stdout.fnmatch_lines(["FAILED when the 1st Produce to orders (client shop) took effect*", "*assert 2 <= 1*"])
    result.stdout.fnmatch_lines(["*Kafka sweep of *test_lenient*", "not tried: *", "* schedules in * runs*"])
    (schedule,) = set(re.findall(r"BELLWETHER_SCHEDULE=(\S+)", result.stdout.str()))
    monkeypatch.setenv("BELLWETHER_SCHEDULE", schedule)
    pytester.runpytest("-k", "test_strict").stdout.fnmatch_lines(["1 schedule in 1 run,*1 failed*"])


SUBTESTS = """
import unittest

@pytest.mark.kafka(sweep=True)
def test_fixture(kafka, subtests):
    with subtests.test("skipped"):
        pytest.skip()
    with subtests.test("written once"):
        assert write(kafka) == 1

@pytest.mark.kafka(sweep=True)
class TestUnittest(unittest.TestCase):
    @pytest.fixture(autouse=True)
    def broker(self, kafka):
        self.kafka = kafka

    def test_method(self):
        with self.subTest("written once"):
            assert write(self.kafka) == 1
"""


@pytest.mark.parametrize("test", ["test_fixture", "test_method"])
def test_a_sweep_sees_a_failed_subtest(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch, test: str) -> None:
    pytester.makepyfile(TESTS + SUBTESTS)
    monkeypatch.setenv("BELLWETHER_SCHEDULE", "shop:Produce:orders:1:lost-answer")
    result = pytester.runpytest("-k", test)
    assert result.parseoutcomes()["failed"] == 1
    result.stdout.fnmatch_lines(["FAILED when the 1st Produce to orders*", "*assert 2 == 1*"])


TIMED = """
import signal

@pytest.mark.kafka(sweep=True)
@pytest.mark.timeout(600, method="signal")
def test_timed(kafka):
    assert signal.getitimer(signal.ITIMER_REAL)[0] > 300
    # As if this run took half of the limit.
    signal.setitimer(signal.ITIMER_REAL, 300)
    write(kafka)
"""


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no SIGALRM")
def test_each_run_of_a_sweep_has_the_whole_time_limit(
    pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch
) -> None:
    pytester.makepyfile(TESTS + TIMED)
    monkeypatch.setenv("BELLWETHER_SCHEDULE", "shop:Produce:orders:1:refused")
    pytester.runpytest_subprocess("-k", "test_timed").assert_outcomes(passed=1)


def test_the_plugin_does_not_break_a_pytest_before_7(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("def test_sum():\n    assert 1 + 1 == 2")
    # Without -q, it prints its folder in the system's encoding, and pytester reads that as UTF-8.
    # pytest-timeout itself needs pytest 7.
    script = "import pytest; del pytest.StashKey; raise SystemExit(pytest.main(['-q', '-pno:timeout']))"
    result = pytester.runpython_c(script)
    result.assert_outcomes(passed=1)


def test_the_option_passes_over_a_test_without_clients(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(TESTS)
    result = pytester.runpytest("--kafka-sweep", "-k", "test_idle")
    result.assert_outcomes(passed=1)
    result.stdout.fnmatch_lines(["*not swept: the test never talks to the broker*"])


def test_a_failed_test_shows_the_faults_in_its_report(pytester: pytest.Pytester) -> None:
    pytester.makepyfile(TESTS)
    lines = ["*Kafka report*", "*fault 1: drop*", "*shop: Produce orders-0@0: it took effect, but got no response*"]
    pytester.runpytest("-k", "test_own_fault").stdout.fnmatch_lines(lines)
