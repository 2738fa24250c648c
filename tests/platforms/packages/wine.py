"""A user's project on Windows: a folder, the runtimes, and commands that run on this machine or under wine."""

from __future__ import annotations

import os
import shutil
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from subprocess import DEVNULL, PIPE, STDOUT

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
# conda-forge's builds for Windows, each with its program. From 3.12 on, Python calls a function that wine 8 lacks.
RUNTIMES = {
    "python": ("python=3.11", "python.exe"),
    "node": ("nodejs=22", "node.exe"),
    "java": ("openjdk=17", "Library/lib/jvm/bin/java.exe"),
}
SECONDS = 900

Word = str | Path


class Failed(Exception):
    """A package does not work."""


class Missing(Exception):
    """Something that the check needs is not there, and cannot be installed."""


def windows(word: Word) -> str:
    """Wine shows this machine's files as drive Z."""
    return "Z:" + str(word).replace("/", "\\") if isinstance(word, Path) else word


def execute(*command: Word, cwd: Path, env: dict[str, str] | None = None, error: type[Exception] = Failed) -> str:
    """Returns the output of a command that must succeed."""
    env, lines = {**os.environ, **(env or {})}, list[bytes]()
    try:
        process = subprocess.Popen(command, cwd=cwd, env=env, stdin=DEVNULL, stdout=PIPE, stderr=STDOUT)
    except FileNotFoundError:
        raise Missing(f"{command[0]} is not installed") from None
    reader = threading.Thread(target=lines.extend, args=[process.stdout], daemon=True)
    reader.start()
    try:
        outcome = f"exit code {code}" if (code := process.wait(SECONDS)) else None
    except subprocess.TimeoutExpired:
        process.kill()
        outcome = f"no end after {SECONDS} s"
    # If the command has started one of wine's services, that service holds the output open.
    reader.join(2)
    output = b"".join(lines).decode(errors="replace")
    if outcome:
        raise error(f"{' '.join(map(str, command))} ({outcome})\n{output}")
    return output


@contextmanager
def running() -> Iterator[None]:
    """Keeps wine's server up, which each command would otherwise start again."""
    wine = os.environ["WINE"]
    with subprocess.Popen([wine, "cmd"], stdin=PIPE, stdout=PIPE, stderr=STDOUT) as cmd:
        assert cmd.stdout
        cmd.stdout.readline()
        # Wine 8 calls itself Windows 7, which Node.js refuses.
        execute(wine, "winecfg", "-v", "win10", cwd=HERE, error=Missing)
        yield
        # The output closes when the server ends, which it does unless another program uses it.
        with suppress(subprocess.TimeoutExpired):
            cmd.communicate(timeout=10)


@dataclass
class Project:
    """`folder` is new in each run, and `cache` stays. `env` is for the programs under wine."""

    packages: Path
    cache: Path
    folder: Path
    env: dict[str, str] = field(default_factory=dict)

    def file(self, pattern: str) -> Path:
        found = sorted(self.packages.glob(pattern))
        if len(found) != 1:
            raise Missing(f"expected one file {pattern} in {self.packages}, but found {len(found)}")
        return found[0]

    def runtime(self, name: str) -> Path:
        package, program = RUNTIMES[name]
        folder = self.cache / package.replace("=", "-")
        if not (folder / "complete").exists():
            shutil.rmtree(folder, ignore_errors=True)
            options = ["--quiet", "--yes", "--platform=win-64", "--override-channels", "--channel=conda-forge"]
            self.download("micromamba", "create", *options, "--prefix", folder, package)
            # micromamba puts pip where Linux has it, and wine would confuse that folder with Lib.
            shutil.rmtree(folder / "lib", ignore_errors=True)
            (folder / "complete").touch()
        return folder / program

    def download(self, *command: Word) -> str:
        return execute(*command, cwd=self.folder, error=Missing)

    def here(self, *command: Word, **env: str) -> str:
        return execute(*command, cwd=self.folder, env=env)

    def wine(self, *command: Word, how: str = "run") -> str:
        inside = map(windows, [self.runtime("python"), "-B", HERE / "inside.py", how, *command])
        return execute(os.environ["WINE"], *inside, cwd=self.folder, env=self.env)
