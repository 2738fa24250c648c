"""The fixtures `kafka` and `kafka_session`, and the marker `kafka`.

They need pytest 7 or newer. But pytest loads this module in every run, so its hooks must also work with older ones.
"""

from __future__ import annotations

import warnings
from collections.abc import Generator, Iterator, Mapping
from contextlib import suppress
from typing import Any
from weakref import WeakKeyDictionary, WeakSet

import pytest

from . import BellwetherError, BellwetherWarning, Broker, StartError, VerdictError, _timeout, start
from ._broker import STARTED, _strings
from ._explainer import Explainer
from ._security import Users
from ._sweep import Sweep

_MARKER = (
    "kafka(nodes=1, topics=[], configs={}, verify=False, fresh=False, proxy=None, args=[], sweep=False, tls=False, "
    "sasl=None, users={}, schema_registry=False, seed_file=None)"
)
_BROKERS: WeakKeyDictionary[pytest.Item, Broker] = WeakKeyDictionary()
_SWEEPS: WeakKeyDictionary[pytest.Item, Sweep] = WeakKeyDictionary()
# Only the test that is running has one, and not in the runs of a sweep.
_EXPLAINERS: dict[pytest.Item, Explainer] = {}
_SESSIONS_WITH_KAFKA: WeakSet[pytest.Session] = WeakSet()
# The property of a test's report that has the text of a sweep that passed.
_PASSED_SWEEP = "kafka_sweep"
# Shared brokers that stay running, besides the one for tests without options.
_KEPT = 4


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("bellwether")
    group.addoption("--kafka-fresh", action="store_true", help="start a broker for each test, instead of sharing one")
    group.addoption("--kafka-verify", action="store_true", help="fail a test if the broker's verdict on it is bad")
    group.addoption("--kafka-sweep", action="store_true", help="run each test with each fault that Kafka could cause")
    group.addoption("--kafka-schema-registry", action="store_true", help="give each broker a Schema Registry")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", f"{_MARKER}: set up the kafka fixture")


def pytest_collection_finish(session: pytest.Session) -> None:
    if any("kafka" in getattr(item, "fixturenames", ()) for item in session.items):
        _SESSIONS_WITH_KAFKA.add(session)


def pytest_terminal_summary(terminalreporter: Any) -> None:
    """Says what each sweep that passed has tried, and what it has not."""
    for report in terminalreporter.stats.get("passed", []):
        if text := dict(getattr(report, "user_properties", [])).get(_PASSED_SWEEP):
            terminalreporter.write_sep("-", f"Kafka sweep of {report.nodeid}")
            terminalreporter.write_line(text)


@pytest.hookimpl(optionalhook=True, tryfirst=True)
def pytest_timeout_set_timer(item: pytest.Item, settings: object) -> None:
    _timeout.SETTINGS[item] = settings


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    """Sweeps a test. Its usual run follows, without faults, and reports the result."""
    wanted = _marked(item, "sweep", item.config.getoption("kafka_sweep"))
    if _is_on(wanted) and "kafka" in getattr(item, "fixturenames", ()) and not _marked(item, "proxy", None):
        sweep = _SWEEPS[item] = Sweep(wanted if isinstance(wanted, Mapping) else {})
        sweep.run(item)
        _timeout.restart(item)
    explainer = _EXPLAINERS[item] = Explainer(item)
    with explainer.watching():
        yield
    _EXPLAINERS.pop(item, None)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    """Shows what happened in Kafka when a test fails."""
    report = (yield).get_result()
    if report.failed and (explainer := _EXPLAINERS.get(item)):
        explainer.explain(report)


@pytest.hookimpl(trylast=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """Runs after the fixtures. Faults that a test injects through `kafka_session` get warnings too."""
    broker = getattr(item, "funcargs", {}).get("kafka_session")
    if isinstance(broker, Broker) and broker is not _BROKERS.get(item):
        before = broker._last_fault
        item.addfinalizer(lambda: None if broker._last_fault is before else broker._warn_of_unapplied_faults())


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after a test's body has passed. In a teardown, a bad verdict would leave the test counted as passed."""
    if broker := _BROKERS.get(item):
        broker._check()
    sweep = _SWEEPS.get(item)
    if not sweep:
        if why := _why_not_swept(item):
            warnings.warn(f"this test was not swept: {why}", BellwetherWarning, 1)
    elif not sweep.broker:
        # A fixture of the user's has the name kafka, and does not use ours.
        warnings.warn("this test was not swept: its fixture kafka is not Bellwether's", BellwetherWarning, 1)
    elif sweep.broken_off:
        pytest.fail(f"the sweep did not finish: {sweep.broken_off}", pytrace=False)
    elif sweep.done and not sweep.step["ok"]:
        # With --kafka-sweep, some tests never write, read or commit. They pass with a warning.
        if sweep.step["report"]["no_points"] and not _is_on(_marked(item, "sweep", False)):
            warnings.warn(f"this test was not swept: {sweep.step['text'].strip()}", BellwetherWarning, 1)
        else:
            # The broker has only the usual run, which passed.
            _EXPLAINERS.pop(item, None)
            pytest.fail(sweep.step["text"], pytrace=False)
    elif sweep.done:
        item.user_properties.append((_PASSED_SWEEP, sweep.step["text"].strip()))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item) -> None:
    """The test's result is known, so brokers can stop without the delay of a report."""
    if explainer := _EXPLAINERS.get(item):
        explainer.stop_watching()


@pytest.fixture
def kafka(request: pytest.FixtureRequest, _kafka_pool: _Pool) -> Iterator[Broker]:
    """An empty Kafka without faults. The marker `kafka` sets its nodes, topics and configs."""
    sweep: Sweep | None = _SWEEPS.get(request.node)
    options = _options(request.node, {**_kafka_pool.defaults, "nodes": 3} if sweep else _kafka_pool.defaults)
    topics, fresh, _ = options.pop("topics"), options.pop("fresh") and not sweep, options.pop("sweep")
    if not sweep and _is_on(_marked(request.node, "sweep", False)):
        pytest.fail("a sweep needs the fixture kafka as an argument, and no proxy", pytrace=False)
    if sweep:
        options["args"] = ["--quick-coordinators", *_strings(options["args"])]
    if "kafka_session" in request.fixturenames and (fresh or _key(options) != _key(_kafka_pool.defaults)):
        why = "a fresh broker (--kafka-fresh or fresh=True)" if fresh else "a broker with the marker's options"
        message = f"kafka and kafka_session are different brokers in this test: kafka is {why}"
        warnings.warn(f"{message}, and its faults do not reach clients of kafka_session", BellwetherWarning, 1)
    if fresh:
        broker = _kafka_pool.start({**options, "topics": topics})
    elif sweep and not sweep.done:
        broker = _kafka_pool.get(options)
        if not sweep.broker:
            sweep.begin(broker, topics)
        elif broker is not sweep.broker:
            pytest.fail("the broker stopped during the sweep", pytrace=False)
    else:
        broker = _kafka_pool.get(options)
        # A bad verdict at this reset is about an earlier test.
        with suppress(VerdictError):
            broker.reset(topics)
    _BROKERS[request.node] = broker
    if explainer := _EXPLAINERS.get(request.node):
        explainer.add(broker)
    yield broker
    del _BROKERS[request.node]
    if fresh:
        _discard(broker)
    elif broker is _kafka_pool.of_session and broker.running:
        # Fixtures of a wider scope may need it before the next reset.
        broker.clear()
    else:
        # Warn now, or the next test's reset would show this test's warnings.
        broker._warn_of_unapplied_faults()


@pytest.fixture(scope="session")
def kafka_session(_kafka_pool: _Pool) -> Broker:
    """The shared broker that `kafka` uses by default, for fixtures of a wider scope that need its address."""
    broker = _kafka_pool.of_session = _kafka_pool.get(_kafka_pool.defaults)
    broker.clear()
    # Like a broker of the user's, it can serve a test that names no fixture.
    STARTED[broker] = None
    return broker


@pytest.fixture(scope="session")
def _kafka_pool(pytestconfig: pytest.Config) -> Iterator[_Pool]:
    pool = _Pool(pytestconfig.getoption("kafka_verify"), pytestconfig.getoption("kafka_schema_registry"))
    yield pool
    pool.stop()


class _Pool:
    """One shared broker for each set of options. Each xdist worker is a process, and so has its own pool."""

    def __init__(self, verify: bool, schema_registry: bool) -> None:
        self.defaults: dict[str, Any] = {"nodes": 1, "configs": {}, "verify": verify, "proxy": None, "args": []}
        self.defaults.update(tls=False, sasl=None, users=Users({}), schema_registry=schema_registry, seed_file=None)
        self.of_session: Broker | None = None
        # The least recently used comes first.
        self._brokers: dict[str, Broker] = {}

    def get(self, options: dict[str, Any]) -> Broker:
        broker = self._brokers.pop(_key(options), None)
        if broker and not broker.running:
            _discard(broker)
            broker = None
        broker = self._brokers[_key(options)] = broker or self.start(options)
        for key in [key for key in self._brokers if key != _key(self.defaults)][:-_KEPT]:
            _discard(self._brokers.pop(key))
        return broker

    def start(self, options: dict[str, Any]) -> Broker:
        try:
            return _start_unwatched(options)
        except StartError as error:
            if "cannot listen on" not in str(error):
                raise
        # The broker of an earlier test may have the same fixed port.
        for key in [key for key in self._brokers if key != _key(self.defaults)]:
            _discard(self._brokers.pop(key))
        return _start_unwatched(options)

    def stop(self) -> None:
        for broker in self._brokers.values():
            _discard(broker)


def _start_unwatched(options: dict[str, Any]) -> Broker:
    """Starts a broker whose report is shown only for the tests that get it."""
    __tracebackhide__ = True
    broker = start(**options)
    del STARTED[broker]
    return broker


def _options(item: pytest.Item, defaults: dict[str, Any]) -> dict[str, Any]:
    """Merges the markers of module, class and function. The closest wins, and configs add up."""
    __tracebackhide__ = True
    options = {**defaults, "topics": [], "fresh": item.config.getoption("kafka_fresh"), "sweep": False}
    if _marked(item, "proxy", None):
        # --kafka-schema-registry applies only to brokers.
        options["schema_registry"] = False
    for marker in reversed(list(item.iter_markers("kafka"))):
        if unknown := [*marker.args, *(name for name in marker.kwargs if name not in options)]:
            pytest.fail(f"unexpected {unknown[0]!r}: the marker takes the keywords {_MARKER}", pytrace=False)
        options.update(marker.kwargs, configs={**options["configs"], **marker.kwargs.get("configs", {})})
    return {**options, "users": Users(options["users"])}


def _key(options: dict[str, Any]) -> str:
    """Equal for options that can share a broker. The order of the users matters, because the first is the default."""
    return repr({**options, "users": list(options["users"].items())})


def _marked(item: pytest.Item, name: str, default: object) -> object:
    """An option of the closest marker that has it."""
    return next((marker.kwargs[name] for marker in item.iter_markers("kafka") if name in marker.kwargs), default)


def _is_on(sweep: object) -> bool:
    """Whether this value of the option asks for a sweep. An empty mapping does."""
    return isinstance(sweep, Mapping) or bool(sweep)


def _why_not_swept(item: pytest.Item) -> str | None:
    """Explains a test that has run without a sweep, unless nobody expects one."""
    if not _is_on(_marked(item, "sweep", item.config.getoption("kafka_sweep"))):
        return None
    if _marked(item, "proxy", None):
        return "a sweep cannot empty the cluster behind a proxy"
    # Unlike the item, its request also knows the fixtures of getfixturevalue.
    if "kafka_session" in getattr(getattr(item, "_request", item), "fixturenames", ()):
        return (
            "it uses kafka_session, but a sweep needs new clients and an empty cluster for each run. "
            "Take the address from the fixture kafka, in fixtures of function scope"
        )
    # Under --kafka-sweep, a test without Kafka gets a warning only if all tests are like it.
    if item in _BROKERS or _is_on(_marked(item, "sweep", False)) or item.session not in _SESSIONS_WITH_KAFKA:
        return "neither it nor one of its fixtures has the fixture kafka as an argument"
    return None


def _discard(broker: Broker) -> None:
    """Stops a broker whose tests have already been judged."""
    with suppress(BellwetherError):
        broker.stop()
