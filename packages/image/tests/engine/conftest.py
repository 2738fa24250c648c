"""The engine, with the image loaded. The script `run` starts these tests."""

import os
from contextlib import ExitStack

import pytest

from engine import docker, engine, run

pytest.register_assert_rewrite("expected")


@pytest.fixture(scope="session", autouse=True)
def image(pytestconfig):
    """The image's name with its version."""
    with ExitStack() as stack:
        try:
            version = stack.enter_context(engine())
        except (RuntimeError, AssertionError) as error:
            pytest.exit(f"{error}. Run these tests with `cargo xtask image --engine`", 2)
        pytestconfig.pluginmanager.get_plugin("terminalreporter").write_line(version)
        docker("load", "--input", os.environ["IMAGE_ARCHIVE"])
        (name,) = set(docker("images", "--format", "{{.Repository}}:{{.Tag}}").split()) - {"bellwether:latest"}
        yield name


@pytest.fixture(autouse=True)
def clean_up(image):
    """Removes what a test has created. The logs appear if the test has failed."""
    yield
    for name in docker("ps", "--all", "--format", "{{.Names}}").split():
        print(f"== {name}\n{run('docker', 'logs', '--tail=40', name, check=False).stdout}")
        run("docker", "rm", "--force", "--volumes", name, check=False)
    docker("network", "prune", "--force")
    for volume in docker("volume", "ls", "--quiet").split():
        docker("volume", "rm", volume)
