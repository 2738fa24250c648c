"""Runs a test of pytest once for each schedule that the broker hands out."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

import pytest
from _pytest.runner import runtestprotocol

from . import _timeout
from ._broker import Broker, _strings

# Characters of a failed run's output that the broker gets.
_OUTPUT = 8000


class Sweep:
    """The sweep of one test. It begins when the test's first run asks for its broker."""

    def __init__(self, options: Mapping[str, object]) -> None:
        self._options = options
        self.broker: Broker | None = None
        # The broker's latest response.
        self.step: dict[str, Any] = {}
        # Why the runs ended before the last schedule.
        self.broken_off: object = None

    @property
    def done(self) -> bool:
        return bool(self.step.get("done"))

    def begin(self, broker: Broker, topics: Sequence[str]) -> None:
        self.step = broker._call("POST", "/sweep", {**self._options, "topics": _strings(topics)})
        self.broker = broker

    def run(self, item: pytest.Item) -> None:
        """Reports none of these runs. Fixtures of a wider scope than the function stay in place."""
        while not self.done:
            reports = _run_once(item)
            if not self.broker or not self.broker.running:
                self.broken_off = _outcome(reports).get("failure", "the broker stopped")
                return
            self.step = self.broker._call("POST", "/sweep/next", _outcome(reports))


def _run_once(item: pytest.Item) -> list[pytest.TestReport]:
    """Returns the reports of the subtests that failed, and then those of the test. The time limit is for this run."""
    _timeout.restart(item)
    with _withholding_reports(item.session) as of_subtests:
        reports = runtestprotocol(item, log=False, nextitem=item.parent)  # type: ignore[arg-type]
    _timeout.cancel(item)
    item._report_sections.clear()
    return [report for report in of_subtests if report.failed] + reports


@contextmanager
def _withholding_reports(session: pytest.Session) -> Iterator[list[pytest.TestReport]]:
    """Subtests send their reports straight to the reporters, and no hook can stop them. This collects them instead."""
    reports: list[pytest.TestReport] = []
    hooks_for = session.gethookproxy

    class Hooks:
        def __init__(self, path: os.PathLike[str]) -> None:
            self._hooks = hooks_for(path)

        def __getattr__(self, name: str) -> object:
            return getattr(self._hooks, name)

        def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
            reports.append(report)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(session, "gethookproxy", Hooks)
        yield reports


def _outcome(reports: list[pytest.TestReport]) -> dict[str, object]:
    for report in reports:
        if report.failed:
            crash = getattr(report.longrepr, "reprcrash", None)
            why = crash.message if crash else f"the {report.when} failed"
            output = report.capstdout + report.capstderr + report.longreprtext
            return {"failure": why[:_OUTPUT], "output": output[-_OUTPUT:]}
    # A test that skips itself when Kafka fails has not survived the fault.
    return {"failure": "the test was skipped"} if any(report.skipped for report in reports) else {}
