"""Adds the brokers' reports to a test of pytest that fails, and keeps those brokers if BELLWETHER_KEEP is set."""

from __future__ import annotations

import faulthandler
import os
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress

import pytest

from . import _timeout
from ._broker import BEFORE_STOP, STARTED, Broker
from ._errors import BellwetherError

_TITLE = "Kafka report"


class Explainer:
    """Follows one test. It reports on the broker of the fixture kafka, and on all that the user has started."""

    def __init__(self, item: pytest.Item) -> None:
        self._item = item
        self._began_ms = time.time_ns() // 1_000_000
        # Earlier tests may have used these, so their reports start with this test.
        self._shared = set(STARTED)
        self._of_fixture: list[Broker] = []
        # The reports of brokers that have stopped during the test, such as at the end of a `with` block.
        self._final_reports: dict[Broker, str] = {}

    def add(self, broker: Broker) -> None:
        """Also reports on this broker, which the fixture kafka has just emptied."""
        self._of_fixture.append(broker)
        self._shared.discard(broker)

    @contextmanager
    def watching(self) -> Iterator[None]:
        """Takes the report of each broker that stops meanwhile, in case the test fails."""
        BEFORE_STOP.append(self._before_stop)
        try:
            yield
        finally:
            self.stop_watching()

    def stop_watching(self) -> None:
        if self._before_stop in BEFORE_STOP:
            BEFORE_STOP.remove(self._before_stop)

    def explain(self, failure: pytest.TestReport) -> None:
        running = {broker: self._report(broker) for broker in self._running()}
        reports = {broker: text for broker, text in {**self._final_reports, **running}.items() if text}
        for broker, text in reports.items():
            title = _TITLE if len(reports) == 1 else f"{_TITLE} of {broker.address}"
            # By default, JUnit XML has the failure's own text, but none of the report's sections.
            if add_section := getattr(failure.longrepr, "addsection", None):
                add_section(title, text)
            else:
                failure.sections.append((title, text))
        self._keep(running)

    def _running(self) -> list[Broker]:
        return [broker for broker in dict.fromkeys([*self._of_fixture, *STARTED]) if broker.running]

    def _report(self, broker: Broker) -> str:
        try:
            return broker.report(since_ms=self._began_ms if broker in self._shared else None)
        except BellwetherError:
            # The test's own failure matters more.
            return ""

    def _before_stop(self, broker: Broker, error: BaseException | None) -> None:
        if broker in self._running():
            self._final_reports[broker] = self._report(broker)
            if _is_failure(error):
                self._keep({broker: self._final_reports[broker]})

    def _keep(self, reports: dict[Broker, str]) -> None:
        """Waits for Ctrl-C. Then pytest shows the failure as usual, and runs no further test."""
        session = self._item.session
        if os.environ.get("BELLWETHER_KEEP", "") in ("", "0") or not reports or session.shouldstop:
            return
        _timeout.cancel(self._item)
        faulthandler.cancel_dump_traceback_later()
        lines = ["", f"{self._item.nodeid} failed."]
        for broker, text in reports.items():
            lines += [f"{_TITLE}:", text] if text else []
            lines.append(f"BELLWETHER_KEEP: the broker's page is at http://{broker.control}/ until you press Ctrl-C.")
        capture = self._item.config.pluginmanager.getplugin("capturemanager")
        with suppress(KeyboardInterrupt), capture.global_and_fixture_disabled() if capture else nullcontext():
            # The workers of pytest-xdist share only their standard error with the terminal.
            print(*lines, sep="\n", file=sys.stderr, flush=True)
            while any(broker.running for broker in reports):
                time.sleep(0.1)
        session.shouldstop = "BELLWETHER_KEEP ends the run at the first failure"


def _is_failure(error: BaseException | None) -> bool:
    skip_of_unittest = getattr(sys.modules.get("unittest"), "SkipTest", pytest.skip.Exception)
    excused = (skip_of_unittest, pytest.xfail.Exception)
    return isinstance(error, (Exception, pytest.fail.Exception)) and not isinstance(error, excused)
