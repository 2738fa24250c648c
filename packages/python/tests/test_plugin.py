"""The fixtures and the marker."""

import os

import pytest
from client import write_and_read

from bellwether import Broker

pytest_plugins = ["pytester"]


@pytest.mark.kafka(topics=["orders:2"])
@pytest.mark.parametrize("value", ["one", "two"])
def test_a_shared_broker_forgets_the_test_before(kafka: Broker, kafka_session: Broker, value: str) -> None:
    assert kafka is kafka_session
    assert kafka.faults() == []
    kafka.wait("leader", topic="orders", partition=1, timeout_ms=60_000)
    assert write_and_read(kafka.address, value) == [value]
    kafka.fault("kill")


def test_wider_fixtures_meet_no_faults_between_tests(kafka_session: Broker) -> None:
    assert kafka_session.faults() == []


@pytest.mark.kafka(fresh=True, topics=["outer"])
class TestFresh:
    @pytest.mark.kafka(topics=["inner"])
    def test_the_closest_marker_wins(self, kafka: Broker, kafka_session: Broker) -> None:
        assert kafka.pid != kafka_session.pid
        assert [topic["name"] for topic in kafka.state()["topics"]] == ["inner"]


def test_brokers_are_replaced_and_their_number_is_limited(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("""
        import pytest
        seen = []

        def test_stop(kafka):
            kafka.stop()

        def test_default(kafka):
            seen.append(kafka)

        @pytest.mark.parametrize("n", [
            pytest.param(n, marks=pytest.mark.kafka(configs={"num.partitions": n})) for n in range(1, 6)
        ])
        def test_options(kafka, n):
            seen.append(kafka)

        def test_running():
            assert [broker.running for broker in seen] == [True, False, True, True, True, True]
    """)
    pytester.runpytest().assert_outcomes(passed=8)


def test_a_misspelt_marker_is_an_error(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("import pytest\n@pytest.mark.kafka(node=3)\ndef test(kafka): pass")
    result = pytester.runpytest("--strict-markers")
    result.assert_outcomes(errors=1)
    result.stdout.fnmatch_lines(["*unexpected 'node'*nodes=1*"])


def test_a_bad_verdict_fails_the_test(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BELLWETHER_BINARY", os.environ["STAND_IN"])
    pytester.makepyfile("def test(kafka): pass")
    result = pytester.runpytest("--kafka-verify")
    result.assert_outcomes(failed=1)
    result.stdout.fnmatch_lines(["*was lost*"])


def test_xdist_workers_have_their_own_brokers(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("def test(kafka): open(f'{kafka.pid}.pid', 'x').close()")
    pytester.runpytest("-n2", "--dist=each").assert_outcomes(passed=2)
