"""Fixtures, and the table of start times. The script `run` starts these tests."""

import os
from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import pytest

from container import Container, Create, Image
from network import Network


@pytest.fixture(scope="session", autouse=True)
def network() -> Network:
    if os.getpid() != 1 or "IMAGE_ARCHIVE" not in os.environ:
        pytest.exit("these tests need namespaces of their own: run `cargo xtask image --test`")
    return Network()


@pytest.fixture(scope="session")
def image(tmp_path_factory: pytest.TempPathFactory) -> Image:
    return Image(os.environ["IMAGE_ARCHIVE"], tmp_path_factory.mktemp("image"))


@pytest.fixture
def create(image: Image, network: Network, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Create]:
    network.names.clear()
    with ExitStack() as stack:

        def create(environment: dict[str, str], **options: Any) -> Container:
            container = Container(image, network, tmp_path_factory.mktemp("container"), environment, **options)
            stack.callback(container.remove)
            return container

        yield create


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    for report in terminalreporter.getreports("passed"):
        for name, text in report.user_properties:
            terminalreporter.write_line(f"{name:<20} {text}")
