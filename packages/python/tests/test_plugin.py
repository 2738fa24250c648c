"""The fixtures and the marker."""

import os

import pytest
from addresses import free_address
from client import write_and_read

from bellwether import BellwetherWarning, Broker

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
    @pytest.mark.filterwarnings("ignore:kafka and kafka_session are different")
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


def test_seeded_records_are_found_by_key_and_text(pytester: pytest.Pytester) -> None:
    records = "[{key: a&b, value: paid in full}, {key: a&b, value: open}, {key: a&bc, value: paid in full}]"
    pytester.makefile(".yaml", seed=f"topics: [{{name: orders, records: {records}}}]")
    pytester.makepyfile("""
        import pytest

        @pytest.mark.kafka(seed_file="seed.yaml")
        def test(kafka):
            assert [record.offset for record in kafka.records("orders", 1, key="a&b", contains="d in f")] == [0]
    """)
    pytester.runpytest().assert_outcomes(passed=1)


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


def warnings_of(pytester: pytest.Pytester, passed: int, *args: str) -> list[tuple[str, str]]:
    """Runs the tests, and returns this package's warnings, each with the name of its test."""
    run = pytester.inline_run("-Walways", *args)
    run.assertoutcome(passed=passed)
    calls = run.getcalls("pytest_warning_recorded")
    ours = [call for call in calls if call.warning_message.category is BellwetherWarning]
    return [(call.nodeid.partition("::")[2], str(call.warning_message.message)) for call in ours]


@pytest.mark.parametrize("args", [[], ["--kafka-fresh"], ["--kafka-verify"]])
def test_an_unapplied_fault_is_blamed_on_its_test(pytester: pytest.Pytester, args: list[str]) -> None:
    pytester.makepyfile("""
        def test_shared(kafka): kafka.fault("drop", topic="shared")
        def test_next(kafka): pass
        def test_session(kafka_session): kafka_session.fault("drop", topic="session")
        def test_cleared(kafka): kafka.fault("drop", topic="cleared")
        def test_last(kafka): pass
    """)
    warnings = warnings_of(pytester, 5, *args)
    assert [test for test, _ in warnings] == ["test_shared", "test_session", "test_cleared"]
    assert all(f"'{test.removeprefix('test_')}') was never applied" in text for test, text in warnings)


def test_two_different_brokers_get_a_warning(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("""
        import pytest

        @pytest.fixture(scope="session")
        def application(kafka_session): pass

        def test_both(application, kafka): pass
        def test_one(kafka): pass

        @pytest.mark.kafka(configs={"num.partitions": 2})
        def test_options(application, kafka): pass
    """)
    assert [test for test, _ in warnings_of(pytester, 3)] == ["test_options"]
    (test, text), _ = warnings_of(pytester, 3, "--kafka-fresh")
    assert test == "test_both"
    assert "--kafka-fresh" in text


def test_tests_with_other_options_can_have_the_same_fixed_port(pytester: pytest.Pytester) -> None:
    with free_address() as address:
        pytester.makepyfile(f"""
            import pytest
            pytestmark = pytest.mark.kafka(configs={{"listeners": "PLAINTEXT://{address}"}})

            @pytest.mark.parametrize("_", [
                pytest.param(0, marks=pytest.mark.kafka(**options))
                for options in [{{}}, {{"verify": True}}, {{"fresh": True}}]
            ])
            def test(kafka, _):
                assert kafka.address == "{address}"
        """)
        pytester.runpytest().assert_outcomes(passed=3)


def test_xdist_workers_have_their_own_brokers(pytester: pytest.Pytester) -> None:
    pytester.makepyfile("def test(kafka): open(f'{kafka.pid}.pid', 'x').close()")
    pytester.runpytest("-n2", "--dist=each").assert_outcomes(passed=2)
