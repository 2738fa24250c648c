"""Stops and restarts the timer of pytest-timeout, if a test has one."""

from __future__ import annotations

from typing import Any
from weakref import WeakKeyDictionary

import pytest

# What pytest-timeout has passed to its hook pytest_timeout_set_timer.
SETTINGS: WeakKeyDictionary[pytest.Item, Any] = WeakKeyDictionary()


def cancel(item: pytest.Item) -> None:
    if item in SETTINGS:
        item.config.hook.pytest_timeout_cancel_timer(item=item)


def restart(item: pytest.Item) -> None:
    """Gives the test its whole limit again. With func_only, pytest-timeout does that itself for each call."""
    if item in SETTINGS and not SETTINGS[item].func_only:
        cancel(item)
        item.config.hook.pytest_timeout_set_timer(item=item, settings=SETTINGS[item])
