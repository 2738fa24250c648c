"""Runs 200 tests that each get empty topics, and prints what a test costs."""

import sys
import time
from collections.abc import Generator

import pytest

TESTS = 200


@pytest.mark.kafka(topics=["orders", "payments"])
@pytest.mark.parametrize("number", range(TESTS))
def test_with_empty_topics(kafka: object, number: int) -> None:
    """Only the fixture is measured. test_plugin.py checks that the topics are empty."""


class Stopwatch:
    ms = 0.0

    @pytest.hookimpl(wrapper=True)
    def pytest_runtestloop(self) -> Generator[None, object, object]:
        began = time.perf_counter()
        result = yield
        self.ms = (time.perf_counter() - began) * 1000
        return result


if __name__ == "__main__":
    watch = Stopwatch()
    code = pytest.main(["-q", __file__], plugins=[watch])
    print(f"{TESTS} tests with two empty topics each: {watch.ms / TESTS:.1f} ms a test, with pytest's own time")
    sys.exit(code)
