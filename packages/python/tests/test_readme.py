"""The first examples in the project's README and in docs/installing.md, as they are written there."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

pytest_plugins = ["pytester"]


def blocks(page: str, heading: str, language: str) -> list[str]:
    text = (Path(os.environ["README"]).parent / page).read_text()
    section = text.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return re.findall(f"```{language}\n(.*?)```", section, re.DOTALL)


def environment() -> dict[str, str]:
    """Has the installed package's command, and kcat."""
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}:/usr/sbin:/sbin"
    if root := os.environ.get("KCAT_ROOT"):
        libraries = ":".join(map(str, Path(root, "usr/lib").iterdir()))
        return {"PATH": f"{path}:{root}/usr/bin", "LD_LIBRARY_PATH": libraries}
    return {"PATH": path}


def test_the_shell_example(tmp_path: Path) -> None:
    (example,) = blocks("docs/installing.md", "A first cluster", "sh")
    # A broker that is slow to start shows on any machine whether the example waits for it.
    slow = 'bellwether() { if [ "$1" = broker ]; then sleep 0.5; fi; command bellwether "$@"; }'
    afterwards = "bellwether fault list; bellwether fault wait leader --topic orders --timeout 1m"
    script = "\n".join(["ip link set lo up", slow, example, afterwards, "bellwether fault records --topic orders"])
    # The example's fixed ports are free in a new network, and its broker ends with the shell.
    unshare = ["unshare", "--net", "--pid", "--kill-child", *(["--map-root-user"] if os.geteuid() else [])]
    shell = subprocess.run(
        [*unshare, "bash", "-ec", script], env=environment(), cwd=tmp_path, capture_output=True, text=True, timeout=300
    )
    assert shell.returncode == 0, shell.stdout + shell.stderr
    assert "kill" in shell.stdout
    assert "hello" in shell.stdout


def test_the_pytest_example(pytester: pytest.Pytester) -> None:
    (example,) = blocks("README.md", "Getting started", "python")
    pytester.makepyfile(example)
    pytester.runpytest("-Werror::bellwether.BellwetherWarning").assert_outcomes(passed=1)
